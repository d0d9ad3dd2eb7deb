// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"errors"
	"net/mail"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// mailRoom is the server of the provider "mail".
type mailRoom struct {
	*mocks.MailServer

	term    *terminal
	isFixed atomic.Bool
}

// openMailRoom starts a manager and a mail server, which gives a reply to every address but the default one until it is fixed.
func openMailRoom(term *terminal, reply string, changes ...wrappers.ProviderChange) *mailRoom {
	term.T.Helper()
	room := &mailRoom{term: term}
	server, err := mocks.StartMailServer(term.T.Context(), mocks.NoTLS, func(s *mocks.MailServer) {
		s.Recipient = func(address string) string {
			if room.isFixed.Load() || address == "ops@x.test" {
				return "250 ok"
			}
			return reply
		}
	})
	term.Await("starting the mail server", err)
	term.T.Cleanup(server.Close)
	room.MailServer = server
	provider := term.NewProvider("mail", changes...)
	provider.Spec.Type = v1alpha1.ProviderEmail
	provider.Spec.Webhook = nil
	provider.Spec.Email = &v1alpha1.EmailProvider{
		Host: "127.0.0.1", Port: server.Port(), From: "work@x.test", To: []v1alpha1.EmailAddress{"ops@x.test"},
		TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS}, AssigneeDomains: []v1alpha1.EmailDomain{"x.test"},
	}
	term.Create(provider)
	term.StartManager()
	return room
}

// createItem creates an item of ada@x.test that has a reminder 30 days before its due time.
func (r *mailRoom) createItem(name string, dueIn time.Duration) {
	r.term.T.Helper()
	r.term.Item(name, wrappers.Notify("mail"), wrappers.DueIn(dueIn), func(it *v1alpha1.WorkItem) {
		it.Spec.Title = name
		it.Spec.Assignee = "ada@x.test"
		it.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
}

// expectMails checks the recipients of the mails about an item.
func (r *mailRoom) expectMails(item string, want ...string) {
	r.term.T.Helper()
	var got []string
	for _, raw := range r.Mails() {
		m, err := mail.ReadMessage(bytes.NewReader(raw))
		r.term.Await("reading a mail", err)
		if strings.Contains(m.Header.Get("Subject"), item) {
			got = append(got, strings.Trim(m.Header.Get("To"), "<>"))
		}
	}
	if !slices.Equal(got, want) {
		r.term.T.Errorf("the mails about %s went to %q, want %q", item, got, want)
	}
}

// awaitProblem returns the message of an item's problem, once the controller has seen the latest edit.
func awaitProblem(term *terminal, item, reason string) string {
	term.T.Helper()
	it := term.EventuallyItem(item, "its problem is "+reason, framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation && framework.Condition(it, v1alpha1.ConditionDegraded).Reason == reason
	})
	return framework.Condition(it, v1alpha1.ConditionDegraded).Message
}

func TestOutboxReplaySendsOnlyWhatIsStillTrue(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	term := openTerminal(t)
	room := openMailRoom(term, "451 4.3.5 Server configuration error", wrappers.Retry(time.Second, time.Second, time.Second))
	failed := map[string]*v1alpha1.NotificationOutbox{}
	for name, dueIn := range map[string]time.Duration{"appeal": 28 * day, "licence": -day, "audit": -day, "permit": 7 * day} {
		room.createItem(name, dueIn)
	}
	for _, name := range []string{"appeal", "licence", "audit", "permit"} {
		term.AwaitReported(name, v1alpha1.NotificationDeadLettered, 1)
		failed[name] = term.OutboxOf(name, "mail")
	}
	room.isFixed.Store(true)
	inDays := func(n int) string { return time.Now().AddDate(0, 0, n).UTC().Format(time.RFC3339) }
	term.expect("kubectl workitem reschedule appeal --to "+inDays(16), 0)
	term.expect("kubectl workitem complete licence --next "+inDays(365), 0)
	term.expect("kubectl workitem snooze audit --for 48h", 0)
	term.AwaitIntent("appeal", "mail", v1alpha1.TransitionReminder, v1alpha1.NotificationSent)
	awaitProblem(term, "licence", "")
	advice := awaitProblem(term, "audit", v1alpha1.ReasonDeadLettered)
	if strings.Contains(advice, "Replay") {
		t.Errorf("the problem advises a replay that is rejected: %s", advice)
	}

	term.expect("kubectl workitem outbox replay --provider mail --yes", 0,
		failed["appeal"].Name+" skipped, out of date (", failed["licence"].Name+" skipped, out of date (WorkItemCompleted)",
		failed["audit"].Name+" skipped, out of date (Snoozed)", failed["permit"].Name+" replayed and sent")
	term.expect("kubectl workitem outbox replay audit", 0, "skipped")
	term.expect("kubectl workitem outbox replay "+failed["audit"].Name, 1, "out of date (Snoozed)", "--mark abandoned")
	for _, name := range []string{"appeal", "licence", "audit"} {
		term.Decide(failed[name].Name, v1alpha1.DecisionReplay, "without the plugin", "ada")
		event := term.EventuallyEvent(v1alpha1.KindNotificationOutbox, failed[name].Name, "DecisionRefused")
		if !strings.Contains(event.Note, "out of date") {
			t.Errorf("the Event is %q, want it to give the reason", event.Note)
		}
		if diff := cmp.Diff(failed[name].Status, term.GetOutbox(failed[name].Name).Status); diff != "" {
			t.Errorf("a rejected replay changed the outbox of %s (-before +after):\n%s", name, diff)
		}
	}
	room.expectMails("appeal", "ada@x.test") // This is the reminder of the new date.
	room.expectMails("permit", "ada@x.test")
	room.expectMails("licence")
	room.expectMails("audit")

	if got := awaitProblem(term, "audit", v1alpha1.ReasonDeadLettered); got != advice {
		t.Errorf("the problem is %q, want it unchanged", got)
	}
	term.expect(regexp.MustCompile("kubectl -n [^ ]* annotate [^`]*").FindString(advice), 0)
	awaitProblem(term, "audit", "")
}

func TestOutboxReplaySkipsAFollowUpThatTheItemHasContradicted(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	term := openTerminal(t)
	withFollowUps := func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }
	room := openMailRoom(term, "451 4.3.5 Server configuration error", wrappers.Retry(time.Second, time.Second, time.Second), withFollowUps)
	inDays := func(n int) string { return time.Now().AddDate(0, 0, n).UTC().Format(time.RFC3339) }
	room.isFixed.Store(true)
	room.createItem("permit", 16*day)
	room.createItem("audit", -day)
	room.createItem("licence", -day)
	names := []string{"permit", "audit", "licence"}
	for _, name := range names {
		term.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}

	room.isFixed.Store(false)
	term.expect("kubectl workitem reschedule permit --to "+inDays(24), 0)
	term.expect("kubectl workitem complete audit licence", 0)
	failed := map[string]string{}
	for _, name := range names {
		failed[name] = term.AwaitIntent(name, "mail", v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered).OutboxName
	}

	room.isFixed.Store(true)
	term.expect("kubectl workitem reschedule permit --to "+inDays(7), 0)
	term.expect("kubectl workitem reopen audit", 0)
	term.Eventually("both changes are announced", framework.Soon, func() error {
		if len(room.Mails()) < len(names)+2 {
			return errors.New("a mail is missing")
		}
		return nil
	})

	term.expect("kubectl workitem outbox replay --provider mail --yes", 0,
		failed["permit"]+" skipped, superseded (Outdated)", failed["audit"]+" skipped, superseded (Outdated)",
		failed["licence"]+" replayed and sent")
	room.expectMails("permit", "ada@x.test", "ada@x.test")  // These are the reminders of the first and the last date.
	room.expectMails("audit", "ada@x.test", "ada@x.test")   // Both say that it is overdue.
	room.expectMails("licence", "ada@x.test", "ada@x.test") // The second is the replay.
}

func TestAssigneeNotReachedNamesACommandThatReachesTheOwner(t *testing.T) {
	t.Parallel()
	for name, dueIn := range map[string]time.Duration{"reminded": 7 * 24 * time.Hour, "late": -time.Hour} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			term := openTerminal(t)
			room := openMailRoom(term, "550 5.1.1 User unknown")
			room.createItem(name, dueIn)
			advice := awaitProblem(term, name, v1alpha1.ReasonAssigneeNotReached)
			command := regexp.MustCompile("kubectl workitem [^`]*").FindString(advice)
			if command == "" {
				t.Fatalf("the problem is %q, want a command", advice)
			}
			room.isFixed.Store(true)
			term.expect(command, 0)
			term.SkipSnooze(name)
			awaitProblem(term, name, "")
			term.Eventually("the second mail has arrived", framework.Soon, func() error {
				if n := len(room.Mails()); n < 2 {
					return errors.New("there is only one")
				}
				return nil
			})
			room.expectMails(name, "ops@x.test", "ada@x.test")
		})
	}
}
