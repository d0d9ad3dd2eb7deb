// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSettings_MethodFormBodyAndHelloReachTheReceiver(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook, server := env.Endpoint("hook", deliverytest.None, nil), startMailServer(t, mocks.NoTLS)
	createProvider(env, "hook", `type: Webhook, webhook: {url: %q, method: PUT, format: Expression,
		contentType: application/x-www-form-urlencoded, body: "{'text': event.data.title}"}`, env.Gateway.URL("/hook"))
	createProvider(env, "mail", `type: Email,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, hello: egress.x.test, from: work@x.test, to: [ada@x.test]}`, server.Port())
	env.StartManager()
	env.Item("renew", wrappers.Notify("hook", "mail"), func(it *v1alpha1.WorkItem) { it.Spec.Title = "a&b=c d" })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)

	call := hook.Calls()[0]
	if call.Method != http.MethodPut || call.Header.Get("Content-Type") != "application/x-www-form-urlencoded" || string(call.Body) != "text=a%26b%3Dc+d" {
		t.Errorf("the request is %s %v %s", call.Method, call.Header, call.Body)
	}
	if got := server.Commands()[0]; got != "EHLO egress.x.test" {
		t.Errorf("the greeting is %q", got)
	}
}

func TestSettings_OAuth2AuthenticatesWebhooksAndEmail(t *testing.T) {
	t.Parallel()
	const token = "acce55-t0ken"
	env := framework.New(t)
	env.Endpoint("token", deliverytest.None, deliverytest.Always(deliverytest.Response{
		Header: http.Header{"Content-Type": {"application/json"}}, Body: `{"access_token":"` + token + `","expires_in":3600}`,
	}))
	hook := env.Endpoint("hook", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: "thanks for " + token}))
	server := startMailServer(t, mocks.StartTLS, func(s *mocks.MailServer) {
		s.Replies["EHLO"] = "250-mail.test\r\n250-STARTTLS\r\n250 AUTH LOGIN XOAUTH2"
	})
	createCredentials(env, map[string]string{"secret": "cl1ent-s3cret", "ca": string(server.Target().CABundle)})
	settings := fmt.Sprintf(`oauth2: {clientID: app, clientSecretFrom: {secretKeyRef: {name: credentials, key: secret}}, tokenURL: %q}`, env.Gateway.URL("/token"))
	createProvider(env, "hook", `type: Webhook, webhook: {url: %q, %s}`, env.Gateway.URL("/hook"), settings)
	createProvider(env, "mail", `type: Email, email: {host: 127.0.0.1, port: %d, tls: {caSecretRef: {name: credentials, key: ca}},
		auth: {username: work@x.test, %s}, from: work@x.test, to: [ada@x.test]}`, server.Port(), settings)
	env.StartManager()
	env.Item("renew", wrappers.Notify("hook", "mail"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)

	if got := hook.Calls()[0].Header.Get("Authorization"); got != "Bearer "+token {
		t.Errorf("Authorization is %q", got)
	}
	login := base64.StdEncoding.EncodeToString([]byte("user=work@x.test\x01auth=Bearer " + token + "\x01\x01"))
	if server.CountCommands("AUTH XOAUTH2 "+login) == 0 {
		t.Errorf("no XOAUTH2 login in %q", server.Commands())
	}
	if state := env.State(); strings.Contains(state, token) || strings.Contains(state, "cl1ent-s3cret") {
		t.Error("a credential is in an object or in the log")
	}
}

func TestSettings_InvalidAddressNamesItsField(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createProvider(env, "mail", `type: Email, email: {host: 127.0.0.1, port: %d, tls: {mode: None},
		from: "Work items [prod] <w@x.test>", to: ["a@x.test.", "b@x..test"]}`, startMailServer(t, mocks.NoTLS).Port())
	env.StartManager()
	env.Item("renew", wrappers.Notify("mail"))
	env.Eventually("the provider names the field", framework.Soon, func() error {
		if c := readyOf(env, "mail"); c.Reason != "SpecInvalid" || !strings.HasPrefix(c.Message, "spec.email.to[1]: ") {
			return errUnexpected(c)
		}
		return nil
	})
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Email.To = p.Spec.Email.To[:1] })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
}

// Admission cannot distinguish an IPv4 address with a port from an IPv6 address.
func TestSettings_HostWithAPortIsReportedWithItsFix(t *testing.T) {
	t.Parallel()
	env, port := framework.New(t), startMailServer(t, mocks.NoTLS).Port()
	createProvider(env, "mail", `type: Email, email: {host: "127.0.0.1:%d", tls: {mode: None}, from: w@x.test, to: [a@x.test]}`, port)
	env.StartManager()
	env.Item("renew", wrappers.Notify("mail"))
	const fix = `set host to "127.0.0.1" and port to `
	env.Eventually("the provider reports the fix", framework.Soon, func() error {
		if c := readyOf(env, "mail"); c.Reason != "SpecInvalid" || !strings.Contains(c.Message, fix) {
			return errUnexpected(c)
		}
		return nil
	})
	if event := env.EventuallyEvent(v1alpha1.KindNotificationProvider, "mail", "SpecInvalid"); !strings.Contains(event.Note, fix) {
		t.Errorf("the Event is %q", event.Note)
	}
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Email.Host, p.Spec.Email.Port = "127.0.0.1", port })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
}
