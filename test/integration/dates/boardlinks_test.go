// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"bytes"
	"html"
	"net/mail"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	boardURL = "https://board.example.com"
	teamURL  = boardURL + "/?mine=false"
)

// mailbox has the messages of the provider "mail".
type mailbox struct {
	env    *framework.Env
	server *channels.MailServer
}

func newMailbox(env *framework.Env) mailbox {
	env.T.Helper()
	server, err := channels.StartMailServer(env.T.Context(), channels.NoTLS)
	if err != nil {
		env.T.Fatal(err)
	}
	env.T.Cleanup(server.Close)
	env.Create(env.NewProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type = v1alpha1.ProviderEmail
		p.Spec.Webhook = nil
		p.Spec.OnEnd = v1alpha1.EndNotify
		p.Spec.Email = &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: server.Port(), TLS: &v1alpha1.EmailTLS{Mode: channels.NoTLS},
			From: "deadlines@example.com", To: []v1alpha1.EmailAddress{"team@example.com"},
		}
	}))
	return mailbox{env: env, server: server}
}

var hrefPattern = regexp.MustCompile(`href="([^"]*)"`)

// expectLinks waits for the message whose subject contains a text, and checks all of its links.
func (m mailbox) expectLinks(subject string, want ...string) {
	t := m.env.T
	t.Helper()
	for i := 0; ; i++ {
		if err := m.server.WaitForMessages(m.env.Within(framework.Later), i+1); err != nil {
			t.Fatalf("want a message with the subject %q: %v", subject, err)
		}
		parsed, err := mail.ReadMessage(bytes.NewReader(m.server.Mails()[i]))
		if err != nil {
			t.Fatal(err)
		}
		gotSubject, _, page := channels.ReadMail(parsed)
		if !strings.Contains(gotSubject, subject) {
			continue
		}
		var got []string
		for _, match := range hrefPattern.FindAllStringSubmatch(page, -1) {
			got = append(got, html.UnescapeString(match[1]))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("links of %q (-want +got):\n%s", gotSubject, diff)
		}
		return
	}
}

func itemURL(env *framework.Env, name string) string {
	return boardURL + "/items/" + env.Namespace + "/" + name
}

func TestMessageAndFollowUpLinkToTheBoard(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	inbox := newMailbox(env)
	env.StartManager(framework.WithBoardURL(boardURL + "/"))
	env.Item("lease", wrappers.Notify("mail"))
	inbox.expectLinks("verdue", itemURL(env, "lease"))
	env.ChangeItem("lease", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	inbox.expectLinks("Cancelled", itemURL(env, "lease"))
}

func TestGroupedEntriesLinkToTheBoard(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	inbox := newMailbox(env)
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Suspend = true
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 5 * time.Second}}
	})
	env.StartManager(framework.WithBoardURL(boardURL))
	for _, name := range []string{"a", "b", "c"} {
		env.Item(name, wrappers.Notify("mail"))
		env.OutboxOf(name, "mail")
	}
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	inbox.expectLinks("3 work items", itemURL(env, "a"), itemURL(env, "b"), itemURL(env, "c"), teamURL)
}

func TestPersonalDigestsLinkToTheBoard(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	inbox := newMailbox(env)
	assignees := map[string]string{"audit": "ada+x@example.com", "lease": "ada+x@example.com", "tax": "", "long": strings.Repeat("é", 253)}
	for name, assignee := range assignees {
		env.Item(name, wrappers.Due(dueOn(2)), func(item *v1alpha1.WorkItem) {
			item.Spec.Title = "The same title"
			item.Spec.Assignee = assignee
		})
	}
	newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Each = []v1alpha1.ScheduledFor{{Name: v1alpha1.EntryWildcard}}
		spec.Template.Spec.Assignee = "lead@example.com" // She gets the digest of the unassigned items.
		spec.Template.Spec.Notify = wrappers.Targets([]string{"mail"})
	}).reconcileAt(dueOn(1))
	env.StartManager(framework.WithBoardURL(boardURL))
	inbox.expectLinks("(ada", boardURL+"/?assignee=ada%2Bx%40example.com", itemURL(env, "audit"), itemURL(env, "lease"))
	inbox.expectLinks("(unassigned)", boardURL+"/?assignee=none", itemURL(env, "tax"))
	inbox.expectLinks("(ééé", teamURL, itemURL(env, "long"))
}

func TestScheduledWorkInADigestHasNoLinkToTheBoard(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	inbox := newMailbox(env)
	monthly := newSchedule(env, "monthly", "0 9 5 * *")
	createStartedSchedule(env, monthly, dueOn(1))
	env.Item("audit", wrappers.Due(dueOn(9)))
	newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Template.Spec.Assignee = "lead@example.com" // Without spec.each, this does not select items.
		spec.Template.Spec.Notify = wrappers.Targets([]string{"mail"})
	}).reconcileAt(dueOn(1))
	env.StartManager(framework.WithBoardURL(boardURL))
	inbox.expectLinks("2 due within", teamURL, itemURL(env, "audit"))
}
