// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProviderTest_SendsTestEventWithUniqueKey(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, nil)
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("ops", "ops").URL(endpoint.URL()).Obj())
	for range 2 {
		if out, errOut, code := s.Run("provider test ops" + clitest.LoopbackFlags(t)); code != cmdutil.ExitOK || !strings.HasPrefix(out, "Accepted after ") {
			t.Fatalf("got %d %q %q", code, out, errOut)
		}
	}
	calls := endpoint.Calls()
	if len(calls) != 2 || calls[0].Key == calls[1].Key {
		t.Fatalf("want two requests with different keys, got %+v", calls)
	}
	var event struct{ ID, Type, Source string }
	if err := json.Unmarshal(calls[0].Body, &event); err != nil {
		t.Fatal(err)
	}
	if event.Type != "dev.workitem.test.v1" || event.Source != "/namespaces/ops/notificationproviders/ops" || event.ID != calls[0].Key {
		t.Errorf("unexpected event %+v with key %s", event, calls[0].Key)
	}
}

// A shared provider is addressed as namespace/name, as in a WorkItem.
func TestProviderTest_SupportsSharedProvider(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, nil)
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("pager", "platform").URL(endpoint.URL()).Obj())
	if out, errOut, code := s.Run("provider test platform/pager" + clitest.LoopbackFlags(t)); code != cmdutil.ExitOK || len(endpoint.Calls()) != 1 {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
	if _, _, code := s.Run("provider test pager" + clitest.LoopbackFlags(t)); code == cmdutil.ExitOK {
		t.Error("the shared provider was found without its namespace")
	}
}

func TestProviderTest_ReportsOutcome(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, deliverytest.AlwaysStatus(401))
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("ops", "ops").URL(endpoint.URL()).Obj())
	out, errOut, code := s.Run("provider test ops -o json" + clitest.LoopbackFlags(t))
	var got struct {
		Provider, Outcome, Reason string
		HTTPStatus                int
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil {
		t.Fatalf("%v: %s %s", err, out, errOut)
	}
	if got.Outcome != "Rejected" || got.Reason != "Unauthorized" || got.HTTPStatus != 401 || got.Provider != "ops" || code != cmdutil.ExitFailed {
		t.Errorf("got %d %+v", code, got)
	}
	if !strings.Contains(errOut, "from your machine") {
		t.Errorf("stderr does not mention where the request is sent from: %s", errOut)
	}
}

func TestProviderTest_ShowsResponseBodyOnSuccess(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, deliverytest.Sequence(deliverytest.Response{Body: "delivery failed, the channel returned 429"}))
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("ops", "ops").URL(endpoint.URL()).Obj())
	if out, errOut, code := s.Run("provider test ops" + clitest.LoopbackFlags(t)); code != cmdutil.ExitOK || !strings.Contains(out, "200: delivery failed, the channel returned 429\n") {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
}

func TestProviderTest_BlocksLoopbackByDefault(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, nil)
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("ops", "ops").URL(endpoint.URL()).Obj())
	if out, errOut, code := s.Run("provider test ops" + clitest.StartAPIServer(t)); code != cmdutil.ExitFailed || !strings.Contains(out, "AddressForbidden") {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
	if n := len(endpoint.Calls()); n != 0 {
		t.Errorf("the receiver got %d requests, want none", n)
	}
}

// volatilePattern matches the parts of a dry run's output that change between runs.
var volatilePattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|v1,[A-Za-z0-9+/=]{44}|workitem-operator/\S+`)

func TestProviderTest_DryRunRedactsSecrets(t *testing.T) {
	t.Parallel()
	secret := &corev1.Secret{
		Namespace: "ops", Name: "hook",
		Data: map[string][]byte{"whsec": []byte("whsec_QUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUE="), "token": []byte("Bearer s3cr3t")},
	}
	provider := wrappers.MakeProvider("ops", "ops").Signed("hook", "whsec").HeaderFrom("Authorization", "hook", "token").Obj()
	provider.UID = "u"
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, secret, provider).Run("provider test ops --dry-run" + clitest.StartAPIServer(t))
	want := `POST https://hooks.example.com/ops HTTP/1.1
Host: hooks.example.com
User-Agent: …
Content-Length: 643
Authorization: [REDACTED]
Content-Type: application/cloudevents+json; charset=utf-8
Idempotency-Key: "provider-test:…"
Webhook-Id: provider-test:…
Webhook-Signature: …
Webhook-Timestamp: 1796115600

`
	head, body, _ := strings.Cut(volatilePattern.ReplaceAllString(out, "…"), "{")
	if diff := cmp.Diff(want, head); diff != "" || code != cmdutil.ExitOK || errOut != "" {
		t.Errorf("exit code %d, %s (-want +got)\n%s", code, errOut, diff)
	}
	if !json.Valid([]byte("{" + body)) {
		t.Errorf("the body is not valid JSON: {%s", body)
	}
}

// newBotShell returns a shell with the Slack bot "chat", whose default channel is #ops.
func newBotShell(t *testing.T, change wrappers.ProviderChange) (s *clitest.Shell, ops, payments *channels.Channel) {
	t.Helper()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	ops, payments = &channels.Channel{ID: "C0OPS", Name: "ops"}, &channels.Channel{ID: "C0PAY", Name: "payments"}
	slack, _ := channels.NewWorkspace(server, time.Now, ops, payments)
	p := wrappers.MakeProvider("chat", "ops").Type(v1alpha1.ProviderSlack).Obj()
	p.Spec.Webhook = nil
	p.Spec.Slack = &v1alpha1.SlackProvider{
		Channel: "#ops", APIURL: slack.URL + "/api", TokenFrom: &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "chat", Key: "token"}},
	}
	change(p)
	secret := &corev1.Secret{Namespace: "ops", Name: "chat", Data: map[string][]byte{"token": []byte(channels.Token)}}
	return clitest.NewShell(t, interceptor.Funcs{}, p, secret), ops, payments
}

func TestProviderTest_SendsToNamespaceRecipient(t *testing.T) {
	t.Parallel()
	s, ops, payments := newBotShell(t, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "U0ADA", "billing": "#billing"}
		p.Spec.NamespaceRecipients = map[string]v1alpha1.Recipient{"shop": "#payments", "ops": "#platform"}
	})
	command := "provider test chat" + clitest.LoopbackFlags(t)
	out, errOut, code := s.Run(command + " --for-namespace shop --recipient ada")
	if code != cmdutil.ExitOK || !strings.HasPrefix(out, "Accepted for U0ADA in #payments after ") {
		t.Fatalf("got %d %q %q, want a mention in the team's channel", code, out, errOut)
	}
	if len(ops.Posts) != 0 || len(payments.Posts) != 1 || !slices.Equal(payments.Posts[0].Notified, []string{"U0ADA"}) {
		t.Errorf("got %+v and %+v, want only a mention in #payments", ops, payments)
	}
	for flags, channel := range map[string]string{
		"": "#ops", " --for-namespace shop": "#payments", " --for-namespace shop --recipient billing": "#billing",
	} {
		if out, errOut, _ := s.Run(command + " --dry-run" + flags); !strings.Contains(out, `"channel":"`+channel+`"`) {
			t.Errorf("%q: got %q %q, want a post to %s", flags, out, errOut, channel)
		}
	}
	if _, errOut, code := s.Run(command + " --for-namespace shpo"); code != cmdutil.ExitUsage || !strings.Contains(errOut, "only for ops, shop") {
		t.Errorf("got %d %q, want a usage error that lists the entries", code, errOut)
	}
}

func TestProviderTest_SendsToAssigneeRecipient(t *testing.T) {
	t.Parallel()
	s, ops, payments := newBotShell(t, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "#payments"}
	})
	if out, errOut, code := s.Run("provider test chat --dry-run --recipient Payments" + clitest.LoopbackFlags(t)); code != cmdutil.ExitOK || !strings.Contains(out, `"channel":"#payments"`) {
		t.Errorf("dry run: %d %q %q", code, out, errOut)
	}
	out, errOut, code := s.Run("provider test chat --recipient payments" + clitest.LoopbackFlags(t))
	if code != cmdutil.ExitOK || !strings.HasPrefix(out, "Accepted for #payments after ") || len(payments.Posts) != 1 || len(ops.Posts) != 0 {
		t.Errorf("%d %q %q, channels %+v and %+v", code, out, errOut, ops, payments)
	}
	if _, errOut, code := s.Run("provider test chat --recipient payment" + clitest.LoopbackFlags(t)); code != cmdutil.ExitUsage || !strings.Contains(errOut, "has recipients only for payments") {
		t.Errorf("%d %q", code, errOut)
	}
}

func TestProviderTest_NamesMissingPermission(t *testing.T) {
	t.Parallel()
	forbidSecrets := interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
		if _, ok := obj.(*corev1.Secret); ok {
			cause := errors.New(`User "anna" cannot get resource "secrets" in API group "" in the namespace "ops"`)
			return apierrors.NewForbidden(schema.GroupResource{Resource: "secrets"}, key.Name, cause)
		}
		return c.Get(ctx, key, obj, opts...)
	}}
	_, errOut, code := clitest.NewShell(t, forbidSecrets, wrappers.MakeProvider("ops", "ops").Signed("hook", "whsec").Obj()).Run("provider test ops" + clitest.StartAPIServer(t))
	if code != cmdutil.ExitDenied || !strings.Contains(errOut, "you (anna) lack permission to get secrets in namespace ops") {
		t.Errorf("got %d %q", code, errOut)
	}
}

// The test event has no assignee, so an expression may fail for it that works for items.
func TestProviderTest_ReportsExpressionError(t *testing.T) {
	t.Parallel()
	endpoint := clitest.StartReceiver(t, nil)
	p := wrappers.MakeProvider("ops", "ops").URL(endpoint.URL()).Obj()
	p.Spec.Webhook.Format, p.Spec.Webhook.Body = v1alpha1.FormatExpression, "{'to': event.data.assignee.split('@')[1]}"
	s := clitest.NewShell(t, interceptor.Funcs{}, p)
	out, errOut, code := s.Run("provider test ops" + clitest.LoopbackFlags(t))
	if code != cmdutil.ExitOK || !strings.Contains(errOut, "Note: spec.webhook.body failed: line 1, column ") || len(endpoint.Calls()) != 1 {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
}

func TestProviderTest_FailsUnlessAllRecipientsAreAccepted(t *testing.T) {
	t.Parallel()
	for _, reply := range []string{"450 greylisted", "550 unknown user"} {
		server, err := channels.StartMailServer(t.Context(), channels.NoTLS, func(s *channels.MailServer) { s.Replies["RCPT TO:<bob"] = reply })
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(server.Close)
		p := wrappers.MakeProvider("mail", "ops").Type(v1alpha1.ProviderEmail).With(wrappers.Timeout(time.Minute)).Obj()
		p.Spec.Email = &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: server.Port(), TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS},
			From: "w@x.test", To: []v1alpha1.EmailAddress{"ada@x.test", "bob@x.test"},
		}
		out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, p).Run("provider test mail" + clitest.LoopbackFlags(t))
		if code != cmdutil.ExitFailed || !strings.Contains(out, "bob@x.test: "+reply) || !strings.Contains(errOut, "only some recipients") {
			t.Errorf("got %d %q %q", code, out, errOut)
		}
	}
}

func TestProviderTest_SendsOnlyToAssigneeDomains(t *testing.T) {
	t.Parallel()
	server, err := channels.StartMailServer(t.Context(), channels.NoTLS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := wrappers.MakeProvider("mail", "ops").Type(v1alpha1.ProviderEmail).With(wrappers.Timeout(time.Minute)).Obj()
	p.Spec.Email = &v1alpha1.EmailProvider{
		Host: "127.0.0.1", Port: server.Port(), TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS},
		From: "w@x.test", To: []v1alpha1.EmailAddress{"ops@x.test"}, AssigneeDomains: []v1alpha1.EmailDomain{"x.test"},
	}
	s, command := clitest.NewShell(t, interceptor.Funcs{}, p), "provider test mail"+clitest.LoopbackFlags(t)+" --recipient "
	if out, errOut, code := s.Run(command + "Ada@x.test"); code != cmdutil.ExitOK || !strings.HasPrefix(out, "Accepted for ada@x.test ") {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
	_, errOut, code := s.Run(command + "ada@y.test")
	if code != cmdutil.ExitUsage || !strings.Contains(errOut, "only for plain addresses in x.test") {
		t.Errorf("got %d %q", code, errOut)
	}
	if len(server.Mails()) != 1 || server.CountCommands("RCPT TO:<ada@x.test>") != 1 {
		t.Errorf("want one message to ada, got %q", server.Commands())
	}
}
