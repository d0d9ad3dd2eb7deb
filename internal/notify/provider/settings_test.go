// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestContentTypeSelectsTheBodyEncoding(t *testing.T) {
	t.Parallel()
	const form = "application/x-www-form-urlencoded; charset=utf-8"
	for _, tc := range []struct{ contentType, body, want string }{
		{form, `{'to': ['a', 'b'], 'n': 1000000, 'on': true, 'no': null, 'p': {'k': 'v'}}`, "n=1000000&on=true&p=%7B%22k%22%3A%22v%22%7D&to=a&to=b"},
		{form, `['a']`, ""},
		{form, `{}`, ""},
		{"application/xml", `'<a/>'`, "<a/>"},
		{"application/vnd.api+json", `{'a': 1}`, `{"a":1}`},
	} {
		p := wrappers.MakeProvider("hook", "ops").Obj()
		p.Spec.Webhook.Format, p.Spec.Webhook.Body, p.Spec.Webhook.ContentType = v1alpha1.FormatExpression, tc.body, tc.contentType
		got, err := provider.RenderPayload(p, newEvent(message.TypeOverdue, "Renew", ""))
		if err != nil || (got.ExpressionError != "") != (tc.want == "") {
			t.Errorf("%s: got %v, %q", tc.body, err, got.ExpressionError)
		}
		if tc.want != "" && (got.Body != tc.want || got.ContentType != tc.contentType) {
			t.Errorf("%s: got %+v", tc.body, got)
		}
	}
}

func TestCertificateIsVerifiedAgainstServerName(t *testing.T) {
	t.Parallel()
	web := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	relay, err := channels.StartMailServer(t.Context(), channels.StartTLS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(relay.Close)
	ca := v1alpha1.SecretKeyReference{Name: "ca", Key: "ca.crt"}
	readCA := func(v1alpha1.SecretKeyReference) (string, error) {
		return string(web.CABundle()) + string(relay.Target().CABundle), nil
	}
	network := delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}
	for name, want := range map[string]string{"hooks.test": outcome.ReasonAccepted, "other.test": outcome.ReasonTLSFailed} {
		p := wrappers.MakeProvider("hook", "ops").URL(web.Endpoint("/hook", deliverytest.None, nil).URL()).With(wrappers.Timeout(time.Minute)).Obj()
		p.Spec.Webhook.TLS = &v1alpha1.WebhookTLS{CASecretRef: ca, ServerName: name}
		p.Spec.Email = &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: relay.Port(), From: "w@x.test", To: []v1alpha1.EmailAddress{"a@x.test"},
			TLS: &v1alpha1.EmailTLS{CASecretRef: &ca, ServerName: name},
		}
		for _, p.Spec.Type = range []v1alpha1.ProviderType{v1alpha1.ProviderWebhook, v1alpha1.ProviderEmail} {
			kind, _ := provider.TypeOf(p)
			sender, err := kind.Open(p, readCA, network)
			if err != nil {
				t.Fatal(err)
			}
			if got := sender.Send(t.Context(), delivery.Message{Key: "key", Body: []byte(`{"subject":"x"}`)}); got.Reason != want {
				t.Errorf("%s, %s: got %+v", p.Spec.Type, name, got)
			}
			sender.Close()
		}
	}
}
