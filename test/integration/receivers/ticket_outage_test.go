// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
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
