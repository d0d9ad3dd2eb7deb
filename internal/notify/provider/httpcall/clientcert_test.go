// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"crypto/tls"
	"encoding/pem"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func newIdentity(t *testing.T) deliverytest.Identity {
	t.Helper()
	identity, err := deliverytest.NewIdentity()
	if err != nil {
		t.Fatal(err)
	}
	return identity
}

func TestClientCertificateIsSentOnRequest(t *testing.T) {
	t.Parallel()
	identity := newIdentity(t)
	for name, opts := range map[string]deliverytest.ServerOptions{
		"TLS 1.3": {}, "TLS 1.2": {MaxTLS: tls.VersionTLS12}, "HTTP/2": {HTTP2: true},
	} {
		opts.TLS, opts.ClientCABundle = true, identity.Certificate
		for order, bundle := range map[string][]byte{
			"certificate first": slices.Concat(identity.Certificate, identity.PrivateKey),
			"private key first": slices.Concat(identity.PrivateKey, identity.Certificate),
		} {
			t.Run(name+", "+order, func(t *testing.T) {
				t.Parallel()
				server := deliverytest.StartServer(t, opts)
				endpoint := server.Endpoint("/hook", deliverytest.None, nil)
				sender := newSender(t, httpcall.Config{URL: endpoint.URL(), CABundle: server.CABundle(), ClientCertificate: bundle})
				checkResult(t, "with the certificate", sender.Send(t.Context(), newMessage()), httpcall.FromStatus(200))
			})
		}
	}
}

// Sending the certificate makes the receiver report it as untrusted rather than missing.
func TestUntrustedClientCertificateIsStillSent(t *testing.T) {
	t.Parallel()
	wanted, other := newIdentity(t), newIdentity(t)
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true, MaxTLS: tls.VersionTLS12, ClientCABundle: wanted.Certificate})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	sender := newSender(t, httpcall.Config{
		URL: endpoint.URL(), CABundle: server.CABundle(), ClientCertificate: slices.Concat(other.Certificate, other.PrivateKey),
	})
	got := sender.Send(t.Context(), newMessage())
	checkResult(t, "with another certificate", got, outcome.NotSent(outcome.ReasonTLSFailed, ""))
	if strings.Contains(got.Message, "certificate required") {
		t.Errorf("%q reports a missing certificate", got.Message)
	}
}

func TestBrokenClientCertificates(t *testing.T) {
	t.Parallel()
	one, other := newIdentity(t), newIdentity(t)
	encrypted := pem.EncodeToMemory(&pem.Block{Type: "ENCRYPTED PRIVATE KEY", Bytes: []byte("hunter2222")})
	for name, tc := range map[string]struct {
		bundle  []byte
		wantErr string
	}{
		"no PEM":                  {[]byte("hunter2222"), "client certificate"},
		"no private key":          {one.Certificate, "private key"},
		"no certificate":          {one.PrivateKey, "certificate"},
		"mismatched key":          {slices.Concat(one.Certificate, other.PrivateKey), "does not match"},
		"a key with a passphrase": {slices.Concat(one.Certificate, encrypted), "without a passphrase"},
	} {
		_, err := httpcall.New(httpcall.Config{URL: "https://example.com/", ClientCertificate: tc.bundle})
		if err == nil || !strings.Contains(err.Error(), tc.wantErr) {
			t.Errorf("%s: %v, want %q", name, err, tc.wantErr)
			continue
		}
		for _, secret := range []string{"hunter2222", strings.Split(string(one.PrivateKey), "\n")[1]} {
			if strings.Contains(err.Error(), secret) {
				t.Errorf("%s: %v leaks a secret", name, err)
			}
		}
	}
}
