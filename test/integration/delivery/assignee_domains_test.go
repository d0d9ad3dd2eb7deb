// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"bytes"
	"net/mail"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createDomainProvider creates the provider "mail", whose server rejects gone@x.test. fields are added to its spec.
func createDomainProvider(env *framework.Env, domains, fields string) *mocks.MailServer {
	env.T.Helper()
	server := startMailServer(env.T, mocks.NoTLS, func(s *mocks.MailServer) {
		s.Recipient = func(address string) string {
			if address == "gone@x.test" {
				return "550 5.1.1 unknown user"
			}
			return "250 ok"
		}
	})
	createProvider(env, "mail", `type: Email, onEnd: Tell, %s,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, from: work@x.test, to: [ops@x.test], assigneeDomains: [%s]}`,
		fields, server.Port(), domains)
	return server
}

func createAssignedMailItem(env *framework.Env, name, assignee string) {
	env.T.Helper()
	env.Item(name, wrappers.Notify("mail"), func(it *v1alpha1.WorkItem) { it.Spec.Title, it.Spec.Assignee = name, assignee })
}

// listMailRecipients returns the To header of each message that names an item, in the order of arrival.
func listMailRecipients(t *testing.T, server *mocks.MailServer, item string) []string {
	t.Helper()
	var recipients []string
	for _, raw := range server.Mails() {
		m, err := mail.ReadMessage(bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		if _, text, _ := mocks.ReadMail(m); strings.Contains(text, item) {
			recipients = append(recipients, strings.Trim(m.Header.Get("To"), "<>"))
		}
	}
	return recipients
}

func TestAssigneeDomains_RouteNotificationsAndFollowUps(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	server := createDomainProvider(env, "x.test", "recipients: {bob@x.test: deputy@y.test}")
	env.StartManager()
	items := map[string]struct{ assignee, want string }{
		"item-listed":    {"Ada@X.test", "ada@x.test"},
		"item-mapped":    {"bob@x.test", "deputy@y.test"},
		"item-subdomain": {"eve@eu.x.test", "ops@x.test"},
		"item-relayed":   {"eve%y.test@x.test", "ops@x.test"},
		"item-two":       {"ada@x.test, eve@y.test", "ops@x.test"},
		"item-rejected":  {"gone@x.test", "ops@x.test"},
	}
	for name, item := range items {
		createAssignedMailItem(env, name, item.assignee)
	}
	for name := range items {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	}
	for name, item := range items {
		env.AwaitReported(name, v1alpha1.NotificationSent, 2)
		if diff := cmp.Diff([]string{item.want, item.want}, listMailRecipients(t, server, name)); diff != "" {
			t.Errorf("the recipients of %s (-want +got):\n%s", name, diff)
		}
	}
	commands := server.Commands()
	hasEve := slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, "eve") })
	if hasEve || server.CountCommands("RCPT TO:<ada@x.test>") != 2 || server.CountCommands("RCPT TO:<gone@x.test>") != 1 {
		t.Errorf("want two envelopes for ada, one for the rejected address and none for eve, got %q", commands)
	}
	event := env.EventuallyEvent(v1alpha1.KindNotificationProvider, "mail", outcome.ReasonRecipientRefused)
	if !strings.Contains(event.Note, "gone@x.test was rejected") || !strings.Contains(event.Note, "assignee of the item item-rejected") {
		t.Errorf("the Event is %q", event.Note)
	}
	if ready := readyOf(env, "mail"); ready.Status != metav1.ConditionTrue {
		t.Errorf("the provider is not Ready: %s", ready.Message)
	}
}

func TestAssigneeDomains_NotifyAgainOnlyAfterAReassignment(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	server := createDomainProvider(env, "", "maxInFlight: 1")
	first := env.StartManager()
	for _, name := range []string{"item-kept", "item-moved"} {
		createAssignedMailItem(env, name, "ada@x.test")
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	// The new manager reconciles every item, and its cache cannot hold the earlier provider.
	first.Stop()
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Email.AssigneeDomains = []v1alpha1.EmailDomain{"x.test"}
	})
	env.StartManager()

	env.ChangeItem("item-kept", func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "ADA@x.test" })
	kept := env.EventuallyItem("item-kept", "the edit is observed", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
	if n := len(kept.Status.Notifications); n != 1 {
		t.Errorf("got %d notifications, want only the one from before the domain was listed", n)
	}
	env.ChangeItem("item-moved", func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "bob@x.test" })
	env.AwaitReported("item-moved", v1alpha1.NotificationSent, 2)
	for name, want := range map[string][]string{"item-kept": {"ops@x.test"}, "item-moved": {"ops@x.test", "bob@x.test"}} {
		if diff := cmp.Diff(want, listMailRecipients(t, server, name)); diff != "" {
			t.Errorf("the recipients of %s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAssigneeDomains_GroupsContainOnlyTheRecipientsItems(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	server := createDomainProvider(env, "x.test", "grouping: {wait: 1s}")
	items := map[string]string{"item-a1": "ada@x.test", "item-a2": "Ada@x.test", "item-b1": "bob@x.test", "item-b2": "bob@x.test"}
	for name, assignee := range items {
		createAssignedMailItem(env, name, assignee)
	}
	env.StartManager()
	for name := range items {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	for name, assignee := range items {
		if diff := cmp.Diff([]string{strings.ToLower(assignee)}, listMailRecipients(t, server, name)); diff != "" {
			t.Errorf("the recipients of %s (-want +got):\n%s", name, diff)
		}
	}
}
