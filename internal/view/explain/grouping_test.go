// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func useSlack(p *v1alpha1.NotificationProvider) {
	p.Spec.Type, p.Spec.Webhook, p.Spec.Slack = v1alpha1.ProviderSlack, nil, &v1alpha1.SlackProvider{}
}

func groupForTenMinutes(p *v1alpha1.NotificationProvider) {
	p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 10 * time.Minute}}
}

func newGroupingStage(changes ...wrappers.ProviderChange) *stage.Stage {
	return newOverdueStage(makeWebhookProvider().With(useSlack, groupForTenMinutes).With(changes...).Obj())
}

// runGroupedAttempt records an attempt as a member of a grouped message.
func runGroupedAttempt(s *stage.Stage, res outcome.Result) *stage.Stage {
	st := &s.RunAttempt(replicaA, "hook", outbox.GroupResult(res), 0).LastOutboxFor("hook").Status
	st.LastAttempt.Group, st.History[len(st.History)-1].Group = "3f9a1c2e", "3f9a1c2e"
	return s
}

func TestWaitForGroupIsNotReportedAsAFault(t *testing.T) {
	t.Parallel()
	afterQuietHours := func(d time.Duration) *stage.Stage {
		return newGroupingStage(wrappers.Quiet("08:00", "13:00")).Dispatch("hook").AdvanceTime(time.Hour + d)
	}
	critical := newGroupingStage().AdvanceTime(2 * time.Minute)
	critical.Item.Spec.Priority = v1alpha1.PriorityCritical
	withoutEntry := newGroupingStage().AdvanceTime(time.Minute)
	withoutEntry.LastOutboxFor("hook").Spec.Payload.Entry = nil
	for name, tc := range map[string]struct {
		stage    *stage.Stage
		state    explain.State
		obstacle diagnosis.Obstacle
	}{
		"during the wait":         {newGroupingStage().AdvanceTime(9 * time.Minute), explain.WaitingForGroup, diagnosis.ObstacleGrouping},
		"behind earlier messages": {newGroupingStage().AdvanceTime(11 * time.Minute), explain.Expected, diagnosis.ObstaclePending},
		"long after the wait":     {newGroupingStage().AdvanceTime(12 * time.Minute), explain.NotWatched, diagnosis.ObstaclePending},
		"after quiet hours":       {afterQuietHours(9 * time.Minute), explain.WaitingForGroup, diagnosis.ObstacleGrouping},
		"long after quiet hours":  {afterQuietHours(12 * time.Minute), explain.NotWatched, diagnosis.ObstaclePending},
		"a Critical item":         {critical, explain.NotWatched, diagnosis.ObstaclePending},
		"an outbox without entry": {withoutEntry, explain.NotWatched, diagnosis.ObstaclePending},
		"a retry waits once again": {
			runGroupedAttempt(newGroupingStage(), httpcall.FromStatus(500)).AdvanceTime(9 * time.Minute),
			explain.WaitingForGroup, diagnosis.ObstacleAttemptFailed,
		},
	} {
		s := tc.stage
		if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); got.State != tc.state {
			t.Errorf("%s: got %+v, want %s", name, got, tc.state)
		}
		if got := diagnosis.Diagnose(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got.Undelivered != tc.obstacle {
			t.Errorf("%s: the metrics report %s, want %s", name, got.Undelivered, tc.obstacle)
		}
	}
}

func TestRefusedGroupAppearsInExplanationAndTimeline(t *testing.T) {
	t.Parallel()
	s := runGroupedAttempt(newGroupingStage(), httpcall.FromStatus(400))
	for range 2 { // During the backoff, and after it.
		got := getFinding(t, explain.Build(&s.Snapshot), firstNotification)
		if !strings.Contains(got.Why, "sent individually") || got.State == explain.WaitingForGroup || got.NeedsUserAction() {
			t.Errorf("at %s: got %+v", s.Now, got)
		}
		s.AdvanceTime(5 * time.Second)
	}
	got := fmt.Sprint(timeline.Build(&s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Snapshot))
	for _, want := range []string{
		"attempt 1 in grouped message 3f9a1c2e ended Rejected (HTTP 400 GroupRefused)", "sent individually", "attempt 2 ended",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the timeline lacks %q: %s", want, got)
		}
	}
}

func TestTimelineDoesNotClaimThatAGroupedRetryHadTheSamePayload(t *testing.T) {
	t.Parallel()
	s := runGroupedAttempt(newGroupingStage(), httpcall.FromStatus(500)).AdvanceTime(time.Hour)
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	if got := fmt.Sprint(timeline.Build(&s.Snapshot)); strings.Contains(got, "same key") {
		t.Errorf("unexpected timeline: %s", got)
	}
}

func TestMembersOfAGroupCountAsOneRequest(t *testing.T) {
	t.Parallel()
	for name, setup := range map[string]func(*stage.Stage){
		"in flight": func(other *stage.Stage) { other.AdvanceTime(time.Minute).BeginAttempt(replicaA, "hook") },
		"failed":    func(other *stage.Stage) { runGroupedAttempt(other.AdvanceTime(time.Minute), httpcall.FromStatus(500)) },
	} {
		s := newGroupingStage()
		for i := range 20 {
			addOtherOutbox(s, fmt.Sprintf("other-%d", i), setup)
		}
		if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); got.State != explain.WaitingForGroup {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestRateLimitAdviceMentionsGroupingWhereItHelps(t *testing.T) {
	t.Parallel()
	for s, want := range map[*stage.Stage]bool{
		newOverdueStage(makeWebhookProvider().With(useSlack).Obj()): true,
		newOverdueStage(makeWebhookProvider().Obj()):                false,
		newGroupingStage(): false,
	} {
		p, ob := s.Provider("hook"), s.LastOutboxFor("hook")
		p.Spec.RateLimit = &v1alpha1.RateLimit{Requests: 1, Period: v1alpha1.Duration{Duration: time.Second}}
		ob.Status = outbox.MarkRateLimited(ob, s.Now)
		if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); strings.Contains(got.Do, "spec.grouping") != want {
			t.Errorf("%s with grouping %v: got %+v", p.Spec.Type, p.Spec.Grouping, got)
		}
	}
}

func TestSharedProviderMayBeGrouping(t *testing.T) {
	t.Parallel()
	shared := wrappers.MakeProvider("chat", "platform").With(useSlack).Obj()
	s := stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("platform/chat").Obj(), shared).Reconcile()
	if got := getFinding(t, explain.Build(&s.Snapshot), "platform/chat/overdue-1"); !strings.Contains(got.Next, "spec.grouping") {
		t.Errorf("got %+v", got)
	}
}
