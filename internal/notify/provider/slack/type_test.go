// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// workspace is a mock Slack workspace with a fake clock.
type workspace struct {
	*channels.Workspace
	now time.Time
}

func startWorkspace(t *testing.T, initial ...*channels.Channel) *workspace {
	t.Helper()
	w := &workspace{now: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)}
	w.Workspace, _ = channels.NewWorkspace(deliverytest.StartServer(t, deliverytest.ServerOptions{}), func() time.Time { return w.now }, initial...)
	return w
}

// change modifies the workspace and advances the clock by a minute.
func (w *workspace) change(mutate func()) {
	w.Change(func() {
		mutate()
		w.now = w.now.Add(time.Minute)
	})
}

// open opens a provider with the given spec.slack.
func open(t *testing.T, secrets map[string]string, spec string) (delivery.Previewer, error) {
	t.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := yaml.UnmarshalStrict([]byte("spec: {type: Slack, slack: "+spec+"}"), p); err != nil {
		t.Fatal(err)
	}
	sender, err := slack.Type{}.Open(p, func(ref v1alpha1.SecretKeyReference) (string, error) {
		if diff := cmp.Diff([]v1alpha1.SecretKeyReference{ref}, slack.Type{}.Secrets(p)); diff != "" {
			t.Errorf("Secrets() differs from the Secrets that Open reads: %s", diff)
		}
		if value := secrets[ref.Name+"/"+ref.Key]; value != "" {
			return value, nil
		}
		return "", errors.New("no such Secret")
	}, loopback)
	if err != nil {
		return nil, err
	}
	t.Cleanup(sender.Close)
	return sender.(delivery.Previewer), nil
}

// openBot opens a provider that uses a bot token.
func openBot(t *testing.T, w *workspace, channel string) delivery.Previewer {
	t.Helper()
	sender, err := open(t, map[string]string{"slack/token": channels.Token + "\n"},
		`{tokenFrom: {secretKeyRef: {name: slack, key: token}}, channel: "`+channel+`", apiURL: "`+w.URL+`/api"}`)
	if err != nil {
		t.Fatal(err)
	}
	return sender
}

func renderMessage(event message.Event, thread string) delivery.Message {
	body, contentType := slack.Type{}.Render(nil, event)
	return delivery.Message{Key: "key", Body: []byte(body), ContentType: contentType, Thread: thread, Time: time.Unix(1796115600, 0)}
}

// send advances the clock by a minute and sends a message.
func send(t *testing.T, w *workspace, sender delivery.Sender, msg delivery.Message) outcome.Result {
	t.Helper()
	w.change(func() {})
	return sender.Send(t.Context(), msg)
}

func expectAccepted(t *testing.T, got outcome.Result) string {
	t.Helper()
	if got.Class != outcome.Accepted {
		t.Fatalf("got %+v", got)
	}
	return got.Receipt
}

func TestFollowUpIsThreadedAndBroadcast(t *testing.T) {
	t.Parallel()
	for _, configured := range []string{"C0OPS", "#ops"} {
		ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
		w := startWorkspace(t, ops)
		sender := openBot(t, w, configured)
		receipt := expectAccepted(t, send(t, w, sender, renderMessage(overdue(), "")))
		if again := expectAccepted(t, send(t, w, sender, renderMessage(escalated(), receipt))); again != receipt {
			t.Errorf("%s: the reply has the receipt %q, and the first message %q", configured, again, receipt)
		}
		if reply := ops.Posts[1]; reply.Thread != ops.Posts[0].Time || !reply.Shown || !strings.HasPrefix(reply.Notification, "Escalation 2, overdue: Renew") {
			t.Errorf("%s: got %+v", configured, reply)
		}

		// Deleting the first message does not hide later ones.
		w.change(func() { ops.Posts = nil })
		expectAccepted(t, send(t, w, sender, renderMessage(escalated(), receipt)))
		if got := ops.Posts[0]; got.Thread != "" || !got.Shown {
			t.Errorf("%s: got %+v after the first message was deleted", configured, got)
		}
	}
}

func TestChannelChangeAppliesToFollowUps(t *testing.T) {
	t.Parallel()
	ops, dev := &channels.Channel{ID: "C0OPS", Name: "ops"}, &channels.Channel{ID: "C0DEV", Name: "dev"}
	w := startWorkspace(t, ops, dev)
	receipt := expectAccepted(t, send(t, w, openBot(t, w, "#ops"), renderMessage(overdue(), "")))
	expectAccepted(t, send(t, w, openBot(t, w, "#dev"), renderMessage(escalated(), receipt)))
	if len(ops.Posts) != 1 || len(dev.Posts) != 1 || dev.Posts[0].Thread != "" {
		t.Errorf("got %+v and %+v", ops.Posts, dev.Posts)
	}
}

func TestRejectedReplyFallsBackToChannel(t *testing.T) {
	t.Parallel()
	for name, mutate := range map[string]func(w *workspace, ops *channels.Channel){
		"locked": func(_ *workspace, ops *channels.Channel) { ops.Locked = true },
		"archived and name reused": func(w *workspace, ops *channels.Channel) {
			ops.Archived, ops.Name = true, "ops-of-last-year"
			w.Channels = append(w.Channels, &channels.Channel{ID: "C0NEW", Name: "ops"})
		},
	} {
		ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
		w := startWorkspace(t, ops)
		sender := openBot(t, w, "#ops")
		receipt := expectAccepted(t, send(t, w, sender, renderMessage(overdue(), "")))
		w.change(func() { mutate(w, ops) })

		msg := renderMessage(escalated(), receipt)
		if got := send(t, w, sender, msg); got.Class != outcome.Rejected || got.Follow != outcome.FollowRetry || !strings.Contains(got.Message, "replying in the thread failed") {
			t.Errorf("%s: got %+v", name, got)
		}
		expectAccepted(t, send(t, w, sender, msg))
		posts := w.Channels[len(w.Channels)-1].Posts
		if last := posts[len(posts)-1]; last.Thread != "" || !strings.HasPrefix(last.Notification, "Escalation 2") {
			t.Errorf("%s: got %+v", name, last)
		}
	}
}

func TestBotErrors(t *testing.T) {
	t.Parallel()
	ops := &channels.Channel{ID: "C0OPS", Name: "ops", Closed: true}
	w := startWorkspace(t, ops)
	sender, msg := openBot(t, w, "#ops"), renderMessage(overdue(), "")
	if got := send(t, w, sender, msg); got.Follow != outcome.FollowPause || !strings.Contains(got.Message, "not_in_channel: invite the bot") {
		t.Errorf("got %+v", got)
	}
	w.change(func() { ops.Closed = false })
	expectAccepted(t, sender.Send(t.Context(), msg))
	if got := sender.Send(t.Context(), msg); got.Class != outcome.Rejected || got.Follow != outcome.FollowRetry || got.RetryAfter != 30*time.Second {
		t.Errorf("got %+v", got)
	}
	if got := send(t, w, openBot(t, w, "#opps"), msg); got.Follow != outcome.FollowPause || !strings.Contains(got.Message, "channel_not_found") {
		t.Errorf("got %+v", got)
	}
	if len(ops.Posts) != 1 {
		t.Errorf("%d messages", len(ops.Posts))
	}
}

func TestIncomingWebhookFromManifest(t *testing.T) {
	t.Parallel()
	ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
	w := startWorkspace(t, ops)
	const spec = `{webhookURLFrom: {secretKeyRef: {name: slack, key: url}}}`
	sender, err := open(t, map[string]string{"slack/url": w.URL + "/services/T0/B0/secret\n"}, spec)
	if err != nil {
		t.Fatal(err)
	}
	msg := renderMessage(overdue(), "C0OPS/1796115600.000100")
	if receipt := expectAccepted(t, send(t, w, sender, msg)); receipt != "" || ops.Posts[0].Notification != "Overdue: Renew the certificate <ingress> & co." {
		t.Errorf("got %q, %+v", receipt, ops.Posts)
	}
	w.change(func() { ops.Closed = true })
	if got := send(t, w, sender, msg); got.Follow != outcome.FollowPause || !strings.Contains(got.Message, "no_service: create a new incoming webhook") {
		t.Errorf("got %+v", got)
	}
}

// This test only previews the request and sends nothing.
func TestDefaultAPIURL(t *testing.T) {
	t.Parallel()
	sender, err := open(t, map[string]string{"slack/token": channels.Token}, `{tokenFrom: {secretKeyRef: {name: slack, key: token}}, channel: "#ops"}`)
	if err != nil {
		t.Fatal(err)
	}
	preview, err := sender.Preview(renderMessage(overdue(), ""))
	if err != nil || !strings.HasPrefix(preview, "POST https://slack.com/api/chat.postMessage HTTP/1.1\n") || strings.Contains(preview, channels.Token) {
		t.Errorf("got %v, %s", err, preview)
	}
}

func TestOpenReportsConfigurationErrors(t *testing.T) {
	t.Parallel()
	for spec, tc := range map[string]struct{ value, wantErr string }{
		`{webhookURLFrom: {secretKeyRef: {name: slack, key: k}}}`:          {"xoxb-hunter22", "the key k of the Secret slack is invalid: the value is a token, not a URL; use tokenFrom"},
		`{tokenFrom: {secretKeyRef: {name: slack, key: k}}, channel: ops}`: {"hunter22\nand more", "the key k of the Secret slack: the token contains invalid characters"},
		`{tokenFrom: {secretKeyRef: {name: other, key: k}}, channel: ops}`: {"hunter22", "no such Secret"},
		`null`: {"hunter22", "spec.slack must set webhookURLFrom or tokenFrom"},
	} {
		sender, err := open(t, map[string]string{"slack/k": tc.value}, spec)
		if err == nil || sender != nil || !strings.Contains(err.Error(), tc.wantErr) || strings.Contains(err.Error(), "hunter22") {
			t.Errorf("%s: got %v, want an error containing %q", spec, err, tc.wantErr)
		}
	}
}
