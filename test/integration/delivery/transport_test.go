// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/base64"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The outbox was created for a provider with the CloudEvents format, as older operator versions do for every provider.
// The frozen payload is sent with the content type of the provider's current format.
func TestPendingNotificationIsSentInTheUpdatedFormat(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	provider := env.Provider("ops", ok, wrappers.Suspended)
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	env.EventuallyOutbox(ob.Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.Format, p.Spec.Suspend = v1alpha1.FormatJSON, false
	})
	call := env.AwaitCalls(provider, 1)[0]
	if got := call.Header.Get("Content-Type"); got != "application/json" {
		t.Errorf("it was sent as %q", got)
	}
	if string(call.Body) != ob.Spec.Payload.Body {
		t.Errorf("the body is %s, and %s was frozen", call.Body, ob.Spec.Payload.Body)
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
}

// The Secret has the layout that cert-manager and kubectl create. It is missing at first, then invalid, and then fixed.
func TestDeliveryWithAClientCertificate(t *testing.T) {
	t.Parallel()
	identity, err := deliverytest.NewIdentity()
	if err != nil {
		t.Fatal(err)
	}
	other, err := deliverytest.NewIdentity()
	if err != nil {
		t.Fatal(err)
	}
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true, ClientCABundle: identity.Certificate})
	hook := server.Endpoint("/hook", deliverytest.None, ok)
	env := framework.New(t)
	env.StartManager()
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "ca", Data: map[string][]byte{"ca.crt": server.CABundle()},
	})
	env.Create(env.NewProvider("ops", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.URL = hook.URL()
		p.Spec.Webhook.TLS = &v1alpha1.WebhookTLS{
			CASecretRef:         v1alpha1.SecretKeyReference{Name: "ca", Key: "ca.crt"},
			ClientCertSecretRef: &v1alpha1.SecretKeyReference{Name: "client", Key: corev1.TLSCertKey},
		}
	}))
	env.Item("report", wrappers.Notify("ops"))
	awaitReason := func(reason string) {
		t.Helper()
		env.Eventually("the provider is not Ready: "+reason, framework.Soon, func() error {
			c := providerReady(env)
			if c.Status != metav1.ConditionFalse || c.Reason != reason {
				return errUnexpected(c)
			}
			if strings.Contains(c.Message, "PRIVATE KEY") {
				t.Errorf("%q shows the private key", c.Message)
			}
			return nil
		})
	}
	awaitReason(v1alpha1.ReasonSecretNotFound)
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "client", Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: identity.Certificate, corev1.TLSPrivateKeyKey: other.PrivateKey},
	})
	awaitReason(v1alpha1.ReasonSecretInvalid)
	framework.Change(env, &corev1.Secret{}, "client", func(s *corev1.Secret) { s.Data[corev1.TLSPrivateKeyKey] = identity.PrivateKey })
	env.AwaitCalls(hook, 1)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, hook, 1, 1)
}

// The test runs the manager binary with the flags for a corporate proxy. The address 0.0.0.0 refers to this machine, so
// a request reaches the test's server with or without the proxy, but unlike loopback it does not bypass the proxy.
func TestDeliveryThroughAnHTTPProxy(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	hook := server.Endpoint("/hook", deliverytest.None, ok)
	proxy, err := deliverytest.NewProxy()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(proxy.Close)
	address := strings.TrimPrefix(server.URL(), "http://")
	target := strings.Replace(address, "127.0.0.1", "0.0.0.0", 1)
	proxy.Route(target, address)
	proxy.RejectWith(407)

	env := framework.New(t)
	p := env.StartProcess("--allow-provider-cidr=0.0.0.0/32", "--provider-proxy="+strings.Replace(proxy.URL(), "//", "//team:hunter2222@", 1))
	at := func(way v1alpha1.WebhookProxy) wrappers.ProviderChange {
		return func(p *v1alpha1.NotificationProvider) {
			p.Spec.Webhook.URL, p.Spec.Webhook.Proxy = "http://"+target+"/hook", way
		}
	}
	env.Create(env.NewProvider("direct", at(v1alpha1.ProxyNone)))
	env.Create(env.NewProvider("ops", at("")))
	env.Item("inside", wrappers.Notify("direct"))
	env.AwaitReported("inside", v1alpha1.NotificationSent, 1)
	if requests := proxy.Requests(); len(requests) > 0 {
		t.Errorf("the proxy got requests: %v", requests)
	}

	env.Item("outside", wrappers.Notify("ops"))
	rejected := env.EventuallyOutbox(env.OutboxOf("outside", "ops").Name, "the proxy rejects the request", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeRejected
	})
	if message := rejected.Status.LastAttempt.Message; !strings.Contains(message, "the proxy "+strings.TrimPrefix(proxy.URL(), "http://")) {
		t.Errorf("%q does not name the proxy", message)
	}
	proxy.RejectWith(0)
	env.AwaitReported("outside", v1alpha1.NotificationSent, 1)
	wantCalls(t, hook, 2, 2)
	if got, want := proxy.Requests()[0].Authorization, "Basic "+base64.StdEncoding.EncodeToString([]byte("team:hunter2222")); got != want {
		t.Errorf("the proxy got the credentials %q, want %q", got, want)
	}
	for _, line := range p.Log() {
		if strings.Contains(line, "hunter2222") {
			t.Errorf("the log shows the password: %s", line)
		}
	}
}
