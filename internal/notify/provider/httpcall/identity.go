// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
)

// loadClientCertificate returns what a TLS configuration asks for the client's certificate; nil if
// there is none. bundle has the certificate, those between it and its authority, and the
// private key, in PEM. Errors never show any of it.
//
// The certificate is sent to whoever asks for one. By default it would be kept back if the
// server names its authorities and the issuer is not among them, as it need not be where the
// issuer is an intermediate one; and the server would complain that there was none.
func loadClientCertificate(bundle []byte) (func(*tls.CertificateRequestInfo) (*tls.Certificate, error), error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	if bytes.Contains(bundle, []byte("ENCRYPTED")) {
		return nil, errors.New("the client certificate's private key is encrypted: store it without a passphrase")
	}
	identity, err := tls.X509KeyPair(bundle, bundle)
	if err != nil {
		return nil, fmt.Errorf("the client certificate cannot be used with its private key: %w", err)
	}
	return func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &identity, nil }, nil
}
