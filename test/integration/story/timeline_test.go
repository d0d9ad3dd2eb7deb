// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package story

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// screenLines is the height of a small terminal.
const screenLines = 24

// wantTimeline fails the test unless an item's timeline has exactly these facts in this order, and fits on one screen.
func (u user) wantTimeline(item, want string) []timeline.Fact {
	u.T.Helper()
	text := u.run("timeline", item)
	u.T.Log("\n" + text)
	if n := strings.Count(text, "\n"); n > screenLines {
		u.T.Errorf("the timeline has %d lines, want at most %d", n, screenLines)
	}
	facts := runJSON[timeline.Timeline](u, "timeline", item).Facts
	var got []string
	for _, f := range facts {
		what := string(f.What)
		if f.Attempt != nil {
			what = string(f.Attempt.Outcome)
		}
		got = append(got, what)
	}
	if strings.Join(got, " ") != want {
		u.T.Errorf("the timeline shows %v, want %s", got, want)
	}
	return facts
}

func TestTimeline_ShowsALostResponse(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	lost := deliverytest.Response{Effect: true, Drop: true}
	endpoint := env.Provider("ops", deliverytest.Sequence(lost, deliverytest.Response{}), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitSentDespiteAmbiguity(env.OutboxOf("report", "ops").Name)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	facts := login(env, framework.Config()).wantTimeline("report",
		"Due Created Overdue Intent Outbox Claimed Ambiguous Accepted Sent Guarantee")
	if by := facts[2].By; !strings.HasPrefix(by, m.Name) {
		t.Errorf("the transition was committed by %q, want %s", by, m.Identity)
	}
	if calls := endpoint.Calls(); len(calls) != 2 || endpoint.Effects() != 1 || calls[0].Key != calls[1].Key {
		t.Errorf("the timeline does not match the requests: %+v", calls)
	}
}

func TestTimeline_ShowsATakeoverAfterACrash(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	endpoint := env.Provider("ops", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	first := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(endpoint, 1)
	first.Crash()
	gate.Open()
	second := env.StartManager()
	env.ShortenClaims(first.Identity, time.Second)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	facts := login(env, framework.Config()).wantTimeline("report",
		"Due Created Overdue Intent Outbox Claimed Ambiguous TakenOver Accepted Sent Guarantee")
	if facts[5].By != first.Identity || facts[6].Until == nil || facts[7].By != second.Identity {
		t.Errorf("the holders are reported as %+v", facts[5:8])
	}
}

func TestTimeline_RequiresOnlyPermissionToReadTheItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", nil)
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Create(&corev1.ServiceAccount{Namespace: env.Namespace, Name: "reader"})
	env.Allow("reader", rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"workitems"}, Verbs: []string{"get"}})
	u := login(env, env.Account(env.Namespace, "reader"))
	u.wantTimeline("report", "Due Created Overdue Intent Sent")
	story := runJSON[timeline.Timeline](u, "timeline", "report")
	if len(story.Unread) != 4 || !strings.Contains(story.Unread[0].Cause, "permission to list notificationoutboxes.workitem.dev") {
		t.Errorf("the unreadable resources are %+v", story.Unread)
	}
	if text := u.run("explain", "report"); !strings.Contains(text, "ops/overdue-1: Sent") {
		t.Errorf("the explanation is\n%s", text)
	}
}

// Reopening an item removes the completion note from it.
func TestTimeline_KeepsTheUsersNoteAfterAReopen(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	env.Item("report")
	in := func(phase v1alpha1.WorkItemPhase) func(*v1alpha1.WorkItem) bool {
		return func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == phase }
	}
	env.EventuallyItem("report", "overdue", framework.Soon, in(v1alpha1.PhaseOverdue))
	u := login(env, framework.Config())
	u.run("complete", "report", "--note", "serial 4711")
	env.EventuallyItem("report", "completed", framework.Soon, in(v1alpha1.PhaseCompleted))
	env.EventuallyEvent(v1alpha1.KindWorkItem, "report", "Completed")
	u.run("reopen", "report")
	env.EventuallyItem("report", "overdue again", framework.Soon, in(v1alpha1.PhaseOverdue))
	if story := u.run("timeline", "report"); !strings.Contains(story, "serial 4711") {
		t.Errorf("the note is missing:\n%s", story)
	}
}
