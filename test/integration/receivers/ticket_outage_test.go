// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// proxy stands in front of Gitea, and responds with 502 until Gitea is up.
type proxy struct{ isUp atomic.Bool }

func (p *proxy) intercept(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
	if p.isUp.Load() {
		return forward()
	}
	return deliverytest.Response{Status: http.StatusBadGateway}
}

func testOutageWithBacklog(t *testing.T, g *gitea) {
	t.Helper()
	const items = 12
	p := &proxy{}
	r := g.newRepository(t, p.intercept)
	r.StartManager()
	for i := range items {
		r.Item(fmt.Sprintf("item-%d", i), remindAndEscalate(tracker))
	}
	r.AwaitCalls(r.creations, items)
	for _, item := range r.Items() {
		r.AwaitIntent(item.Name, tracker, v1alpha1.TransitionReminder, v1alpha1.NotificationPending)
		r.ChangeItem(item.Name, makeOverdue)
		r.AwaitIntent(item.Name, tracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationPending)
	}

	p.isUp.Store(true)
	for _, item := range r.Items() {
		awaitSent(r.Env, item.Name, v1alpha1.TransitionOverdue)
	}
	// A reminder that is in flight when the outage ends may be delivered too.
	for _, created := range r.wantIssues(slices.Repeat([]string{"open"}, items)...) {
		r.awaitMailAmongOthers(watcher, fmt.Sprintf("#%d Overdue", created.Number))
	}
}

func testReplayOfHeldReminder(t *testing.T, g *gitea) {
	t.Helper()
	p := &proxy{}
	r := g.newRepository(t, p.intercept)
	r.ChangeProvider(tracker, wrappers.HoldAmbiguous)
	s := startStory(r)
	s.createItem()
	held := s.AwaitIntent(itemName, tracker, v1alpha1.TransitionReminder, v1alpha1.NotificationHeld)
	p.isUp.Store(true)
	s.ShortenClaims(s.manager.Identity, time.Second)
	s.skipToDueTime(time.Minute)
	s.awaitSent(v1alpha1.TransitionOverdue)
	before := s.wantIssues("open")[0]

	s.Decide(held.OutboxName, v1alpha1.DecisionReplay, "Gitea is back", "ada")
	event := s.EventuallyEvent(v1alpha1.KindNotificationOutbox, held.OutboxName, "DecisionRefused")
	if phase := s.GetOutbox(held.OutboxName).Status.Phase; phase != v1alpha1.OutboxHeld || !strings.Contains(event.Note, v1alpha1.ReasonOutdated) {
		t.Errorf("the outbox is %s after %q, want it to stay held because it is outdated", phase, event.Note)
	}
	if after := s.wantIssues("open")[0]; after != before {
		t.Errorf("the replay changed the issue to %+v, want %+v", after, before)
	}
	s.ChangeItem(itemName, complete)
	s.awaitMail("#1 Overdue", "#1 closed #1", "#1 Completed")
}

// One item is completed before its retry, one after it, and one is deleted. The report of a fourth, which is still open, must stay.
func testReportsAfterAnOutage(t *testing.T, g *gitea) {
	t.Helper()
	var isUp atomic.Bool
	r := g.newRepository(t, func(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if isUp.Load() {
			return forward()
		}
		return deliverytest.Response{Status: http.StatusServiceUnavailable}
	})
	m := r.StartManager()
	causes := map[string]string{}
	for _, name := range []string{"early", "late", itemName, "open"} {
		r.Item(name, wrappers.Notify(tracker))
		trigger := r.AwaitIntent(name, tracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationPending).OutboxName
		failed := r.EventuallyOutbox(trigger, "has failed", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool { return len(ob.Status.History) > 0 })
		causes[name] = "it got HTTP 503 at " + failed.Status.History[0].StartTime.UTC().Format(time.RFC3339)
		m.AwaitClaimObserved(trigger)
	}
	isUp.Store(true)
	r.ChangeItem("early", complete)
	r.AwaitIntent("early", tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationPending)
	closing := r.awaitClosing("")
	r.deleteAndActivate(closing)
	r.Skip(time.Hour / 2)
	awaitSent(r.Env, "late", v1alpha1.TransitionOverdue)
	awaitSent(r.Env, "open", v1alpha1.TransitionOverdue)
	r.ChangeItem("late", complete)
	awaitSent(r.Env, "late", v1alpha1.TransitionCleared)
	r.awaitPhase(closing, v1alpha1.OutboxDeadLettered)
	if message := apiutil.DeliveredCondition(&r.GetOutbox(closing).Status).Message; !strings.Contains(message, "it got HTTP 503 at ") {
		t.Errorf("the deleted item is reported with %q, want the status and its time", message)
	}

	var command string
	awaitReport := func(name string) {
		r.EventuallyItem(name, "names the 503", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			message := framework.Condition(it, v1alpha1.ConditionDegraded).Message
			_, command, _ = strings.Cut(message, "instead, run `kubectl workitem ")
			return strings.Contains(message, causes[name])
		})
	}
	awaitReport("early")
	awaitReport("late")
	r.Eventually("only the deleted item has an unsent outbox, or a dormant one", framework.Soon, func() error {
		for _, ob := range r.Outboxes() {
			isSettled := ob.Status.Phase == v1alpha1.OutboxSent || ob.Status.Phase == v1alpha1.OutboxSuperseded
			if ob.Name != closing && !isSettled && !outbox.IsDormant(&ob) {
				return fmt.Errorf("%s has %+v", ob.Name, ob.Status)
			}
		}
		return nil
	})

	var out strings.Builder
	args := strings.Fields(strings.NewReplacer("'resolved manually'`", "checked").Replace(command) + " --yes --kubeconfig " + r.Kubeconfig())
	if code := cli.Run(t.Context(), args, genericiooptions.IOStreams{Out: &out, ErrOut: &out}); code != 0 || strings.Count(out.String(), "abandoned") != 3 {
		t.Fatalf("%q: got the exit code %d and %s, want three abandoned outboxes", args, code, &out)
	}
	for _, name := range []string{"early", "late"} {
		r.EventuallyItem(name, "has no problem", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return framework.Condition(it, v1alpha1.ConditionDegraded).Reason == ""
		})
	}
	r.ChangeItem("open", complete)
	awaitReport("open")
}

// GitHub's replicas can lag behind a creation.
func testNewIssueIsNotFoundAtFirst(t *testing.T, g *gitea) {
	t.Helper()
	var isReplicated atomic.Bool
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if strings.Contains(call.Path, "/issues/") && !isReplicated.Load() {
			return deliverytest.Response{Status: http.StatusNotFound}
		}
		return forward()
	})
	r.openIssue()
	r.ChangeItem(itemName, complete)
	r.Eventually("the closing has failed", framework.Soon, func() error {
		for _, ob := range r.Outboxes() {
			if ob.Spec.Transition == v1alpha1.TransitionCleared && len(ob.Status.History) > 0 {
				return nil
			}
		}
		return errors.New("it has no attempt")
	})
	isReplicated.Store(true)
	awaitSent(r.Env, itemName, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
}
