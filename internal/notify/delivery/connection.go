// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"crypto/x509"
	"errors"
	"net"
	"syscall"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// ParseCABundle parses a PEM bundle of CA certificates for verifying a receiver. For an empty bundle it returns nil, which
// selects the system roots.
func ParseCABundle(bundle []byte) (*x509.CertPool, error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(bundle) {
		return nil, errors.New("the CA bundle contains no PEM certificate")
	}
	return pool, nil
}

// ClassifyDialError returns the outcome reason for a failure to connect. It does not recognize TLS errors; the caller that
// performs the handshake classifies those.
func ClassifyDialError(err error) string {
	_, unresolved := errors.AsType[*net.DNSError](err)
	switch {
	case errors.Is(err, ErrAddressForbidden):
		return outcome.ReasonAddressForbidden
	case unresolved:
		return outcome.ReasonNameNotResolved
	case errors.Is(err, syscall.ECONNREFUSED):
		return outcome.ReasonConnectionRefused
	}
	return outcome.ReasonConnectionFailed
}
