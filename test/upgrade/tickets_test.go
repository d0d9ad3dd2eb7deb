// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// ticketTest follows the tickets of items whose titles are their names.
type ticketTest struct {
	*framework.Env
	services *services
}

// sampleSpec returns the spec of the Gitea sample, with the address of a provider's receiver and without a credential.
func (tt ticketTest) sampleSpec(provider string) v1alpha1.NotificationProviderSpec {
	tt.T.Helper()
	text, err := os.ReadFile("../../config/samples/providers/gitea-issues.yaml")
	tt.Await("reading the sample", err)
	_, manifest, _ := strings.Cut(string(text), "\n---\n")
	var sample v1alpha1.NotificationProvider
	tt.Await("decoding the sample", yaml.UnmarshalStrict([]byte(manifest), &sample))
	sample.Spec.Ticket.URL = tt.services.endpoints[provider].URL()
	sample.Spec.Ticket.URLFrom = nil
	sample.Spec.Ticket.Headers = nil
	return sample.Spec
}

func (tt ticketTest) useSample() {
	tt.T.Helper()
	spec := tt.sampleSpec(ticketProvider)
	tt.ChangeProvider(ticketProvider, func(p *v1alpha1.NotificationProvider) { p.Spec = spec })
}

// wantTickets waits until an item has no pending notification to the tracker, and then checks its tickets. Each is given as
// its state and the state in each comment, as in "closed overdue completed".
func (tt ticketTest) wantTickets(name string, want ...string) {
	tt.T.Helper()
	tt.EventuallyItem(name, "has notified the tracker", framework.Later, func(item *v1alpha1.WorkItem) bool {
		return isReconciled(item) && !slices.ContainsFunc(item.Status.Notifications, isPendingForTracker)
	})
	var got []string
	for _, ticket := range tt.services.tracker.list() {
		if !strings.Contains(ticket.Title, name) {
			continue
		}
		words := []string{ticket.State}
		for _, comment := range ticket.Comments {
			words = append(words, strings.ToLower(statePattern.FindString(comment)))
		}
		got = append(got, strings.Join(words, " "))
	}
	if !slices.Equal(got, want) {
		tt.T.Errorf("the tickets of %s are %q, want %q", name, got, want)
	}
}

var statePattern = regexp.MustCompile(`(?i)overdue|snoozed|completed|rescheduled|reassigned|replaced`)

func isPendingForTracker(in v1alpha1.Intent) bool {
	if in.ProviderName != ticketProvider && in.ProviderName != commentingProvider {
		return false
	}
	return in.Phase == v1alpha1.NotificationRecorded || in.Phase == v1alpha1.NotificationPending
}

func (tt ticketTest) countRequests() int { return len(tt.services.listReceived()[ticketProvider]) }

// takeOverTickets restores the items that have tickets, calls resume to end the suspension of their provider, and starts a
// manager. That must send the creation and the closing that were pending, and nothing else.
func takeOverTickets(t *testing.T, resume func(ticketTest)) (ticketTest, plugin) {
	t.Helper()
	env := newFixtureEnv(t)
	tt := ticketTest{Env: env, services: startServices(env)}
	clk := restoreSelected(env, withRenewals, tt.services, func(name string) bool {
		return name == ticketProvider || name == editingProvider || strings.Contains(name, "tracked-")
	})
	resume(tt)
	env.StartManager(framework.WithClock(clk))
	for name, state := range map[string]string{
		"tracked-open": "open", "tracked-acknowledged": "open", "tracked-held": "open", "tracked-pending": "open",
		"tracked-completed": "closed", "tracked-renewed": "closed", "tracked-closing": "closed",
	} {
		// The edit shows when the manager has reconciled the item.
		env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.Description = "Edited after the upgrade" })
		tt.wantTickets(name, state)
	}
	if got := tt.countRequests(); got != 2 {
		t.Errorf("the tracker got %d creations and updates, want the 2 that were pending", got)
	}
	return tt, newCurrentPlugin(env, clk)
}

func endSnooze(item *v1alpha1.WorkItem) { deadline.SetSnooze(item, nil) }

func remindNow(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "365d"}} }

func TestTicketsContinueWithAnUnchangedProvider(t *testing.T) {
	t.Parallel()
	tt, runPlugin := takeOverTickets(t, func(tt ticketTest) {
		tt.ChangeProvider(ticketProvider, func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	})
	for _, name := range []string{"tracked-open", "tracked-pending"} {
		runPlugin("snooze", name, "--for=2h")
		tt.wantTickets(name, "closed")
		tt.ChangeItem(name, endSnooze)
		tt.wantTickets(name, "open")
		runPlugin("complete", name)
		tt.wantTickets(name, "closed")
	}
	runPlugin("reopen", "tracked-completed")
	tt.wantTickets("tracked-completed", "open")
	tt.ChangeItem("tracked-renewed", remindNow)
	tt.wantTickets("tracked-renewed", "closed", "open")
}

func TestTicketsContinueAfterSwitchingToComments(t *testing.T) {
	t.Parallel()
	tt, runPlugin := takeOverTickets(t, ticketTest.useSample)
	for _, name := range []string{"tracked-open", "tracked-pending"} {
		runPlugin("snooze", name, "--for=2h")
		tt.wantTickets(name, "open snoozed")
		tt.ChangeItem(name, endSnooze)
		tt.wantTickets(name, "open snoozed overdue")
		runPlugin("complete", name)
		tt.wantTickets(name, "closed snoozed overdue completed")
	}
	runPlugin("complete", "tracked-acknowledged")
	tt.wantTickets("tracked-acknowledged", "closed completed")
	runPlugin("reopen", "tracked-completed")
	tt.wantTickets("tracked-completed", "open overdue")
	tt.ChangeItem("tracked-renewed", remindNow)
	tt.wantTickets("tracked-renewed", "closed", "open")
}

func TestDeletingAnItemClosesItsStoredTicket(t *testing.T) {
	t.Parallel()
	tt, _ := takeOverTickets(t, ticketTest.useSample)
	const name = "tracked-open"
	dormant := awaitDormantOutbox(tt.Env, name)
	tt.Await("deleting the item", tt.Client.Delete(t.Context(), tt.GetItem(name)))
	tt.EventuallyOutbox(dormant, "is activated", framework.Soon, framework.HasReason(v1alpha1.ReasonResolvingAfterDeletion))
	framework.ChangeStatus(tt.Env, &v1alpha1.NotificationOutbox{}, dormant, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.NextAttemptTime = &ob.Status.Conditions[0].LastTransitionTime // Skips the wait for requests in flight.
	})
	tt.EventuallyOutbox(dormant, "is sent", framework.Soon, framework.HasReason(v1alpha1.ReasonSent))
	checkTicketIsClosed(t, tt.services, name)
}

func checkTicketIsClosed(t *testing.T, services *services, item string) {
	t.Helper()
	isClosed := func(ticket issue) bool { return strings.Contains(ticket.Title, item) && ticket.State == "closed" }
	if tickets := services.tracker.list(); !slices.ContainsFunc(tickets, isClosed) {
		t.Errorf("the tickets are %+v, want that of %s closed", tickets, item)
	}
}

// awaitDormantOutbox returns the name of the outbox that would close an item's ticket or incident, once that has its receipt.
func awaitDormantOutbox(env *framework.Env, item string) (name string) {
	env.T.Helper()
	env.Eventually(item+" has a dormant outbox with a receipt", framework.Soon, func() error {
		for _, ob := range env.Outboxes() {
			if ob.Spec.WorkItemRef.Name == item && outbox.IsDormant(&ob) && ob.Status.Receipt != "" {
				name = ob.Name
				return nil
			}
		}
		return errors.New("it has none")
	})
	return name
}
