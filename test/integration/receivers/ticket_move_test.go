// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// move points the provider at a new repository, and returns that.
func (r *repository) move(intercept interceptor) *repository {
	r.T.Helper()
	next := r.gitea.createRepository(r.Env, r.Namespace+"-new", intercept)
	r.ChangeProvider(tracker, next.storeURL())
	return next
}

// setURL gives a provider the repository's URL.
func (r *repository) setURL(p *v1alpha1.NotificationProvider) {
	p.Spec.Ticket.URL = r.apiURL()
}

// storeURL puts the repository's URL into a new Secret, and returns the change that makes a provider use it.
func (r *repository) storeURL() wrappers.ProviderChange {
	r.T.Helper()
	r.Create(&corev1.Secret{
		Namespace: r.Namespace, Name: "moved",
		StringData: map[string]string{"url": r.apiURL()},
	})
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Ticket.URL = ""
		p.Spec.Ticket.URLFrom = &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "moved", Key: "url"}}
	}
}

func testMoveWithBacklog(t *testing.T, g *gitea) {
	t.Helper()
	old := g.newRepository(t, nil)
	m := old.StartManager()
	old.Item(itemName, remindAndEscalate(tracker))
	awaitSent(old.Env, itemName, v1alpha1.TransitionReminder)
	m.Stop()
	r := old.move(nil)
	r.ChangeItem(itemName, makeOverdue)
	r.ChangeItem(itemName, escalate)
	r.StartManager()
	awaitSent(r.Env, itemName, v1alpha1.TransitionEscalated)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
	old.wantIssues("open")
}

func testCrashAfterMove(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	m := r.StartManager()
	r.Item(itemName, remindAndEscalate(tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionReminder)
	m.Stop()
	var toCrash atomic.Pointer[framework.Manager]
	r = r.move(func(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		if m := toCrash.Swap(nil); m != nil {
			m.Crash()
			response.Drop = true
		}
		return response
	})
	m = r.StartManager()
	toCrash.Store(m)
	r.ChangeItem(itemName, makeOverdue)
	r.Eventually("the manager crashes", framework.Soon, func() error {
		if !m.Crashed() {
			return errors.New("it is running")
		}
		return nil
	})
	r.StartManager()
	r.ShortenClaims(m.Identity, time.Second)
	held := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld)

	r.ChangeItem(itemName, escalate)
	next := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionEscalated, v1alpha1.NotificationPending)
	waiting := r.EventuallyOutbox(next.OutboxName, "waits", framework.Soon, framework.HasReason(v1alpha1.ReasonWaitingForOrder))
	r.wantIssues("open")
	lookup := diagnosis.Lookup{Outbox: r.GetOutbox, Provider: func(string) *v1alpha1.NotificationProvider { return nil }}
	if !outbox.IsWaitingForOrder(diagnosis.NewFacts(r.GetItem(itemName), waiting, lookup, time.Now())) {
		t.Error("a view that cannot read the URL does not show the wait")
	}

	r.deleteIssue(1)
	r.Decide(held.OutboxName, v1alpha1.DecisionReplay, "deleted the issue", "ada")
	awaitSent(r.Env, itemName, v1alpha1.TransitionEscalated)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
}

// Leaving a tracker that no longer responds must not hold its backlog.
func testMoveAfterLostUpdate(t *testing.T, g *gitea) {
	t.Helper()
	var isDown atomic.Bool
	r := g.newSilentRepository(t, func(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if isDown.Load() {
			return deliverytest.Response{Drop: true}
		}
		return forward()
	})
	r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker), wrappers.Escalate(time.Hour, tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionOverdue)
	isDown.Store(true)
	r.ChangeItem(itemName, escalate)
	update := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionEscalated, v1alpha1.NotificationPending)
	r.EventuallyOutbox(update.OutboxName, "has failed", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return slices.ContainsFunc(ob.Status.History, func(a v1alpha1.Attempt) bool { return a.Outcome == v1alpha1.OutcomeAmbiguous })
	})
	r = r.move(nil)
	awaitSent(r.Env, itemName, v1alpha1.TransitionEscalated)
	r.wantIssues("open")
}
