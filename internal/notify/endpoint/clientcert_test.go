// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package endpoint_test

import (
	"errors"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

func newIdentity(t *testing.T) (cert, key string) {
	t.Helper()
	identity, err := deliverytest.NewIdentity()
	if err != nil {
		t.Fatal(err)
	}
	return string(identity.Certificate), string(identity.PrivateKey)
}

func providerWithClientCert(name, key string) *v1alpha1.NotificationProvider {
	provider := hook().Obj()
	provider.Spec.Webhook.TLS = &v1alpha1.WebhookTLS{ClientCertSecretRef: &v1alpha1.SecretKeyReference{Name: name, Key: key}}
	return provider
}

func TestClientCertificateSecretLayouts(t *testing.T) {
	t.Parallel()
	cert, key := newIdentity(t)
	_, other := newIdentity(t)
	for name, tc := range map[string]struct {
		data    map[string]string
		ref     string
		reason  string // Empty if the certificate is usable.
		wantErr string
	}{
		"kubernetes.io/tls Secret":   {map[string]string{"tls.crt": cert, "tls.key": key}, "tls.crt", "", ""},
		"combined PEM":               {map[string]string{"client.pem": cert + key}, "client.pem", "", ""},
		"combined PEM in tls.crt":    {map[string]string{"tls.crt": key + cert, "tls.key": other}, "tls.crt", "", ""},
		"two files":                  {map[string]string{"client.crt": cert, "client.key": key}, "client.crt", "", ""},
		"missing tls.key":            {map[string]string{"tls.crt": cert}, "tls.crt", v1alpha1.ReasonSecretNotFound, "under the key tls.key"},
		"PEM without a private key":  {map[string]string{"client.pem": cert}, "client.pem", v1alpha1.ReasonSecretInvalid, "client.pem of the Secret client is invalid: the value contains no private key"},
		"mismatched private key":     {map[string]string{"tls.crt": cert, "tls.key": other}, "tls.crt", v1alpha1.ReasonSecretInvalid, "does not match"},
		"private key as certificate": {map[string]string{"tls.key": key}, "tls.key", v1alpha1.ReasonSecretInvalid, "certificate"},
		"empty Secret":               {nil, "tls.crt", v1alpha1.ReasonSecretNotFound, "tls.crt"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := newAPI(secret("client", tc.data)).resolver().Resolve(t.Context(), providerWithClientCert("client", tc.ref), endpoint.Recent)
			if tc.reason == "" {
				if err != nil {
					t.Error(err)
				}
				return
			}
			problem, ok := errors.AsType[*endpoint.Problem](err)
			if !ok || problem.Reason != tc.reason || !strings.Contains(problem.Message, tc.wantErr) {
				t.Errorf("got %#v, want %s with %q", err, tc.reason, tc.wantErr)
			}
			for line := range strings.Lines(key + other) {
				if err != nil && strings.Contains(err.Error(), strings.TrimSpace(line)) {
					t.Errorf("%v leaks a private key", err)
				}
			}
		})
	}
}

// Once a renewed certificate has been read, no request uses a connection that was opened with the old one.
func TestRenewedClientCertificateIsUsedImmediately(t *testing.T) {
	t.Parallel()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{TLS: true, HTTP2: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	receiver := server.Endpoint("/hook", deliverytest.None, nil)
	cert, key := newIdentity(t)
	a := newAPI(secret("client", map[string]string{"tls.crt": cert, "tls.key": key}), secret("ca", map[string]string{"ca.crt": string(server.CABundle())}))
	r := endpoint.NewResolver(a, a.clock, delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil), UserAgent: "test"})
	provider := providerWithClientCert("client", "tls.crt")
	provider.Spec.Webhook.URL = receiver.URL()
	provider.Spec.Webhook.TLS.CASecretRef = v1alpha1.SecretKeyReference{Name: "ca", Key: "ca.crt"}
	send := func() {
		t.Helper()
		ep, err := r.Resolve(t.Context(), provider, endpoint.Recent)
		if err != nil {
			t.Fatal(err)
		}
		msg := delivery.Message{Key: "a", Body: []byte("{}"), Time: noon}
		if got := ep.Sender.Send(t.Context(), msg); got.Class != outcome.Accepted {
			t.Fatalf("got %+v", got)
		}
	}
	send()
	send()
	if got := server.Connections(); got != 1 {
		t.Fatalf("%d connections for one certificate", got)
	}
	cert, key = newIdentity(t)
	a.set(t, "client", map[string]string{"tls.crt": cert, "tls.key": key})
	a.clock.SetTime(noon.Add(2 * time.Second))
	send()
	if got := server.Connections(); got != 2 {
		t.Errorf("%d connections for two certificates", got)
	}
}
