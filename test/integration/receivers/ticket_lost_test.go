// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// deleteDuringCreation deletes the item and its outbox after Gitea has opened the issue, and before the manager gets the response.
func deleteDuringCreation(t *testing.T, g *gitea, isResponseLost bool) (r *repository, closing string) {
	t.Helper()
	opened := make(chan struct{})
	deleted := make(chan struct{})
	r = g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		if isCreation(call) {
			close(opened)
			select {
			case <-deleted:
			case <-t.Context().Done():
			}
			response.Drop = isResponseLost
		}
		return response
	})
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	closing = r.awaitClosing("")
	<-opened
	trigger := r.GetOutbox(r.GetItem(itemName).Status.Notifications[0].OutboxName)
	r.Await("deleting the item", r.Client.Delete(t.Context(), r.GetItem(itemName)))
	r.Await("collecting its outbox", r.Client.Delete(t.Context(), trigger))
	r.EventuallyOutbox(closing, "is activated", framework.Soon, outbox.IsBacklog)
	close(deleted)
	if !isResponseLost {
		r.EventuallyOutbox(closing, "knows the issue", framework.Soon, hasReceipt)
	}
	r.skipActivationDelay(m)
	return r, closing
}

func testDeletionDuringCreation(t *testing.T, g *gitea) {
	t.Helper()
	r, closing := deleteDuringCreation(t, g, false)
	r.awaitPhase(closing, v1alpha1.OutboxSent)
	r.wantIssues("closed")
}

func testDeletionDuringLostCreation(t *testing.T, g *gitea) {
	t.Helper()
	r, closing := deleteDuringCreation(t, g, true)
	r.awaitPhase(closing, v1alpha1.OutboxDeadLettered)
	r.EventuallyEvent(v1alpha1.KindNotificationOutbox, closing, string(v1alpha1.OutboxDeadLettered))
	r.wantUnresolved(v1alpha1.ReasonDeadLettered)
}

func testDeletionDuringRetry(t *testing.T, g *gitea) {
	t.Helper()
	var creations atomic.Int32
	deleted := make(chan struct{})
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		if !isCreation(call) {
			return response
		}
		if creations.Add(1) == 1 {
			response.Drop = true
			return response
		}
		select {
		case <-deleted:
		case <-t.Context().Done():
		}
		return response
	})
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	closing := r.awaitClosing("")
	r.Eventually("the creation is retried", framework.Soon, func() error {
		r.ShortenAmbiguousWaits()
		if count := creations.Load(); count < 2 {
			return fmt.Errorf("there were %d creations", count)
		}
		return nil
	})
	trigger := r.GetItem(itemName).Status.Notifications[0].OutboxName
	r.Await("deleting the item", r.Client.Delete(t.Context(), r.GetItem(itemName)))
	r.Await("collecting its outbox", r.Client.Delete(t.Context(), r.GetOutbox(trigger)))
	r.EventuallyOutbox(closing, "is activated", framework.Soon, outbox.IsBacklog)
	close(deleted)
	r.EventuallyOutbox(closing, "knows the second issue", framework.Soon, hasReceipt)
	r.skipActivationDelay(m)
	r.awaitPhase(closing, v1alpha1.OutboxDeadLettered)
	r.wantIssues("open", "closed")
	r.EventuallyEvent(v1alpha1.KindNotificationOutbox, closing, string(v1alpha1.OutboxDeadLettered))
	r.wantUnresolved(v1alpha1.ReasonDeadLettered)
}

func testLostCreationAtNewURL(t *testing.T, g *gitea) {
	t.Helper()
	old := g.newRepository(t, nil)
	old.openIssue().Stop()
	r := old.move(dropCreations)
	r.completeAfterLostEscalation()
	r.wantIssues("open")
}

// The sender learns only from its read that the escalation needs a new issue.
func testLostReplacement(t *testing.T, g *gitea) {
	t.Helper()
	var isReplaced atomic.Bool
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if isReplaced.Load() {
			return dropCreations(call, forward)
		}
		return forward()
	})
	r.openIssue().Stop()
	r.replaceRepository()
	isReplaced.Store(true)
	r.completeAfterLostEscalation()
	r.wantIssues("open", "open")
}

func testCrashDuringReplacement(t *testing.T, g *gitea) {
	t.Helper()
	var doomed atomic.Pointer[framework.Manager]
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		if m := doomed.Load(); m != nil && isCreation(call) {
			m.Crash()
		}
		return response
	})
	m := r.openIssue()
	r.replaceRepository()
	doomed.Store(m)
	r.ChangeItem(itemName, escalate)
	r.Eventually("the manager crashes", framework.Soon, func() error {
		if !m.Crashed() {
			return errors.New("it is running")
		}
		return nil
	})
	r.ChangeItem(itemName, complete)
	r.ShortenClaims(m.Identity, time.Second)
	r.StartManager()
	r.abandonBothIssues()
	r.wantIssues("open", "open")
}

// abandonBothIssues expects the report of an unknown issue after that of the first one, which could not be closed.
func (r *repository) abandonBothIssues() {
	r.T.Helper()
	failed := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	r.Decide(failed.OutboxName, v1alpha1.DecisionAbandon, "closed the first issue", "ada")
	r.abandonReportedIssue("response was lost")
}

// completeAfterLostEscalation completes the item before the retry of an escalation, and expects the reports of both issues.
func (r *repository) completeAfterLostEscalation() {
	r.T.Helper()
	r.ChangeProvider(tracker, wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
	m := r.StartManager()
	// If the operator recorded the new configuration only after the attempt, it would retry at once.
	r.Eventually("the provider's status is current", framework.Soon, func() error {
		if p := awaitReadyReason(r.Env, tracker, v1alpha1.ReasonReconciled); p.Status.ObservedGeneration != p.Generation {
			return fmt.Errorf("it has %+v", p.Status)
		}
		return nil
	})
	m.AwaitCached(&v1alpha1.NotificationProvider{}, tracker)
	r.ChangeItem(itemName, escalate)
	r.awaitLostResponse(m, v1alpha1.TransitionEscalated)
	r.ChangeItem(itemName, complete)
	r.abandonBothIssues()
}

// awaitLostResponse returns the name of a transition's outbox once its first attempt has ended, and lets its claim expire soon.
func (r *repository) awaitLostResponse(m *framework.Manager, transition v1alpha1.Transition) string {
	r.T.Helper()
	var name string
	r.EventuallyItem(itemName, "has the notification", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		for _, in := range it.Status.Notifications {
			if in.Transition == transition {
				name = in.OutboxName
			}
		}
		return name != ""
	})
	r.EventuallyOutbox(name, "has lost its response", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return len(ob.Status.History) > 0
	})
	r.ShortenClaims(m.Identity, time.Second)
	return name
}

func isCreation(call deliverytest.Call) bool {
	return call.Method == http.MethodPost && strings.HasSuffix(call.Path, "/issues")
}

func dropCreations(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
	response := forward()
	response.Drop = isCreation(call)
	return response
}

func hasReceipt(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Receipt != "" }

// openIssueTwice loses the response to the first creation, so that the retry opens a second issue.
func openIssueTwice(t *testing.T, g *gitea) (*repository, *framework.Manager) {
	t.Helper()
	var hasLost atomic.Bool
	r := g.newRepository(t, func(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		response.Drop = !hasLost.Swap(true)
		return response
	})
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionOverdue)
	r.wantIssues("open", "open")
	return r, m
}

func testRetriedCreation(t *testing.T, g *gitea) {
	t.Helper()
	r, _ := openIssueTwice(t, g)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("open", "closed")
	r.abandonReportedIssue("response was lost")
}

func testRetriedCreationOfDeletedItem(t *testing.T, g *gitea) {
	t.Helper()
	r, m := openIssueTwice(t, g)
	known := r.awaitClosing("2")
	unknown := r.awaitClosing("")
	r.deleteAndActivate(known, unknown)
	r.skipActivationDelay(m)
	r.awaitPhase(known, v1alpha1.OutboxSent)
	r.awaitPhase(unknown, v1alpha1.OutboxDeadLettered)
	r.wantIssues("open", "closed")
	r.wantUnresolved(v1alpha1.ReasonDeadLettered)
}

// One command must end the report, and no second report may follow it.
func testCompletionAfterLostCreation(t *testing.T, g *gitea, isHeld bool) {
	t.Helper()
	r := g.newRepository(t, dropCreations)
	r.ChangeProvider(tracker, wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
	if isHeld {
		r.ChangeProvider(tracker, wrappers.HoldAmbiguous)
	}
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	trigger := r.awaitLostResponse(m, v1alpha1.TransitionOverdue)
	r.ChangeItem(itemName, complete)
	if !isHeld {
		r.abandonReportedIssue("response was lost at ")
		for _, ob := range r.Outboxes() {
			if ob.Status.Phase == v1alpha1.OutboxDeadLettered {
				t.Errorf("%s has %+v, want no dead letter", ob.Name, ob.Status)
			}
		}
		return
	}
	r.EventuallyItem(itemName, "reports the issue", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		message := framework.Condition(it, v1alpha1.ConditionDegraded).Message
		return strings.Contains(message, "response was lost") && strings.Contains(message, outbox.AbandonCommand(r.Namespace, trigger))
	})
	r.Decide(trigger, v1alpha1.DecisionAbandon, "closed the issue", "ada")
	r.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationSuperseded)
	r.EventuallyItem(itemName, "has no problem", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return !meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionDegraded)
	})
}
