// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"bytes"
	"net/mail"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The manager's cluster name, the provider's settings and the item's label reach the messages and the page.
func TestMessagesIdentifyTheItemAndItsCompletion(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	page, inbox, ops := env.NewActionPage(), createMailProvider(env), createSlackProvider(env)
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.OnEnd, p.Spec.TimeZone = v1alpha1.EndNotify, "Asia/Tokyo"
	})
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.OnEnd, p.Spec.Slack.FollowUps = v1alpha1.EndNotify, v1alpha1.SlackFollowUpsQuiet
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"sre": "S0614TZR7"}
	})
	env.StartManager(framework.Run(options.WorkItem, options.Dispatcher, options.Answers), framework.WithActionPage(page), framework.WithClusterName("prod-eu"))
	env.Item("review", wrappers.Notify("mail", "slack"), wrappers.DueIn(-73*time.Hour), func(it *v1alpha1.WorkItem) {
		it.Spec.Title, it.Spec.Assignee = "Review access", "sre"
		metav1.SetMetaDataLabel(&it.ObjectMeta, v1alpha1.LabelEntry, "billing")
	})
	env.AwaitReported("review", v1alpha1.NotificationSent, 2)
	const headline = "[prod-eu] 3 days overdue: Review access (billing)"
	expectMail(t, inbox.Mails()[0], headline, "3 days overdue", "Review access (billing)", " JST", "prod-eu", "kubectl workitem ack review")
	if _, body := requestPage(t, extractLink(t, inbox.Mails()[0]), nil); !strings.Contains(body, "prod-eu") || !strings.Contains(body, "billing") {
		t.Errorf("the page does not name the cluster and the entry:\n%s", body)
	}

	env.ChangeItem("review", func(it *v1alpha1.WorkItem) {
		it.Spec.State, it.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "link:mail", Note: "Removed two accounts"}
	})
	env.AwaitReported("review", v1alpha1.NotificationSent, 4)
	expectMail(t, inbox.Mails()[1], "[prod-eu] Completed: Review access (billing)", "a recipient (via mail link)", "Removed two accounts")
	if first := ops.Posts[0]; first.Notification != headline || !slices.Equal(first.Notified, []string{"S0614TZR7"}) {
		t.Errorf("the first post is %+v", first)
	}
	if last := ops.Posts[1]; last.Thread != ops.Posts[0].Time || last.Shown || len(last.Notified) > 0 {
		t.Errorf("the follow-up is not quiet: %+v", last)
	}
}

// expectMail checks the subject of an email, and that both of its bodies contain each part.
func expectMail(t *testing.T, raw []byte, wantSubject string, parts ...string) {
	t.Helper()
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	subject, text, html := channels.ReadMail(m)
	if subject != wantSubject {
		t.Errorf("the subject is %q, want %q", subject, wantSubject)
	}
	for _, part := range parts {
		if !strings.Contains(text, part) || !strings.Contains(html, part) {
			t.Errorf("a body lacks %q:\n%s\n%s", part, text, html)
		}
	}
}
