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

// Roots returns the certificate authorities in a bundle in PEM, for a receiver that is
// trusted if one of them says so; nil, which stands for the system's, if it is empty.
func Roots(bundle []byte) (*x509.CertPool, error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(bundle) {
		return nil, errors.New("the CA bundle holds no certificate in PEM")
	}
	return pool, nil
}

// Unconnected returns the reason for an error with which no connection came about. It does not
// tell errors of TLS from others: whoever shakes hands knows.
func Unconnected(err error) string {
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
