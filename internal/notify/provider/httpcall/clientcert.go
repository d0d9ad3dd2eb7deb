// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
)

// loadClientCertificate returns a GetClientCertificate callback, or nil if bundle is empty. bundle holds the
// PEM-encoded leaf, intermediates and private key. Errors never quote it.
//
// The callback sends the certificate whenever the server requests one. By default, crypto/tls withholds it if the
// issuer is not among the CAs that the server lists, which can happen with an intermediate CA. The server would then
// report a missing certificate.
func loadClientCertificate(bundle []byte) (func(*tls.CertificateRequestInfo) (*tls.Certificate, error), error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	if bytes.Contains(bundle, []byte("ENCRYPTED")) {
		return nil, errors.New("the client certificate's private key is encrypted: store it without a passphrase")
	}
	identity, err := tls.X509KeyPair(bundle, bundle)
	if err != nil {
		return nil, fmt.Errorf("invalid client certificate or private key: %w", err)
	}
	return func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &identity, nil }, nil
}
