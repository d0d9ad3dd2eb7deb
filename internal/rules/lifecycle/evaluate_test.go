// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"math"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// noon is the default time of a decision in these tests.
var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func metaTime(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }

func targets(providers ...string) []v1alpha1.NotifyTarget {
	var out []v1alpha1.NotifyTarget
	for _, p := range providers {
		out = append(out, v1alpha1.NotifyTarget{ProviderName: p})
	}
	return out
}

func item() *wrappers.WorkItem { return wrappers.MakeWorkItem("renew", "ops").Notify("hook") }

func TestEvaluate(t *testing.T) {
	t.Parallel()
	hourAgo, inAnHour := noon.Add(-time.Hour), noon.Add(time.Hour)
	overdueFiring := lifecycle.Firing{Transition: v1alpha1.TransitionOverdue, Notify: targets("hook")}
	step := func(level int32, providers ...string) lifecycle.Firing {
		return lifecycle.Firing{Transition: v1alpha1.TransitionEscalated, Level: level, Notify: targets(providers...)}
	}
	cases := map[string]struct {
		item *wrappers.WorkItem
		want lifecycle.Decision
	}{
		"a new item without a due time is open and not requeued": {
			item: item(),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, HasChanged: true},
		},
		"a new item is open until it is due": {
			item: item().Due(inAnHour),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, HasChanged: true, NextCheck: inAnHour},
		},
		"an open item that is not due is unchanged": {
			item: item().Due(inAnHour).Phase(v1alpha1.PhaseOpen),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, NextCheck: inAnHour},
		},
		"one nanosecond before the due time is not overdue": {
			item: item().Due(noon.Add(time.Nanosecond)).Phase(v1alpha1.PhaseOpen),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, NextCheck: noon.Add(time.Nanosecond)},
		},
		"at the due time the item is overdue": {
			item: item().Due(noon).Phase(v1alpha1.PhaseOpen),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: metaTime(noon), Fired: []lifecycle.Firing{overdueFiring}, HasChanged: true},
		},
		"an item first seen past its due time is overdue in its first decision": {
			item: item().Due(hourAgo),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: metaTime(hourAgo), Fired: []lifecycle.Firing{overdueFiring}, HasChanged: true},
		},
		"a step of 0s fires together with the due time": {
			item: item().Due(noon).Phase(v1alpha1.PhaseOpen).Escalate(0, "pager"),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Level: 1, OverdueTime: metaTime(noon), Fired: []lifecycle.Firing{overdueFiring, step(1, "pager")}, HasChanged: true},
		},
		"missed steps fire in order, and the next one is scheduled": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOpen).Escalate(0, "a").Escalate(time.Minute, "b", "c").Escalate(time.Hour, "d").Escalate(2*time.Hour, "e"),
			want: lifecycle.Decision{
				Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Level: 3, OverdueTime: metaTime(hourAgo), HasChanged: true, NextCheck: hourAgo.Add(2 * time.Hour),
				Fired: []lifecycle.Firing{overdueFiring, step(1, "a"), step(2, "b", "c"), step(3, "d")},
			},
		},
		"an overdue item waits for its next step": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOverdue).Occurrence(4).OverdueTime(hourAgo).Escalate(2*time.Hour, "pager"),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 4, OverdueTime: metaTime(hourAgo), NextCheck: hourAgo.Add(2 * time.Hour)},
		},
		"a step that fired does not fire again": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOverdue).Occurrence(1).Level(1).OverdueTime(hourAgo).Escalate(0, "pager"),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Level: 1, OverdueTime: metaTime(hourAgo)},
		},
		"the level follows when the list of steps shrinks": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOverdue).Occurrence(1).Level(3).OverdueTime(hourAgo).Escalate(0, "pager"),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Level: 1, OverdueTime: metaTime(hourAgo), HasChanged: true},
		},
		"moving the due time into the future opens the item": {
			item: item().Due(inAnHour).Phase(v1alpha1.PhaseOverdue).Occurrence(2).Level(1).OverdueTime(hourAgo),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, Occurrence: 2, Level: 1, OverdueTime: metaTime(hourAgo), HasChanged: true, NextCheck: inAnHour},
		},
		"removing the due time opens the item": {
			item: item().Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(hourAgo),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, Occurrence: 2, OverdueTime: metaTime(hourAgo), HasChanged: true},
		},
		"moving the due time within the past is the same occurrence": {
			item: item().Due(noon.Add(-time.Minute)).Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(hourAgo),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 2, OverdueTime: metaTime(hourAgo)},
		},
		"a due time that was set while overdue and has passed starts a new occurrence": {
			item: item().Due(noon.Add(-time.Minute)).Status(v1alpha1.WorkItemStatus{
				Phase: v1alpha1.PhaseOverdue, Occurrence: 2, EscalationLevel: 1, OverdueTime: metaTime(hourAgo), OccurrenceTime: metaTime(hourAgo),
			}),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 3, OverdueTime: metaTime(noon.Add(-time.Minute)), Fired: []lifecycle.Firing{overdueFiring}, HasChanged: true},
		},
		"the same due time does not start a second occurrence": {
			item: item().Due(hourAgo).Status(v1alpha1.WorkItemStatus{
				Phase: v1alpha1.PhaseOverdue, Occurrence: 2, OverdueTime: metaTime(hourAgo), OccurrenceTime: metaTime(hourAgo),
			}),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 2, OverdueTime: metaTime(hourAgo)},
		},
		"a reopened item that becomes overdue again starts a new occurrence at level 0": {
			item: item().Due(noon).Phase(v1alpha1.PhaseOpen).Occurrence(2).Level(3).OverdueTime(hourAgo).Escalate(time.Hour, "pager"),
			want: lifecycle.Decision{
				Phase: v1alpha1.PhaseOverdue, Occurrence: 3, OverdueTime: metaTime(noon), HasChanged: true, NextCheck: inAnHour,
				Fired: []lifecycle.Firing{overdueFiring},
			},
		},
		"an item completed before it is due never fires": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOpen).State(v1alpha1.StateCompleted).Escalate(0, "pager"),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseCompleted, HasChanged: true},
		},
		"an overdue item can be completed": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(hourAgo).State(v1alpha1.StateCompleted),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseCompleted, Occurrence: 1, OverdueTime: metaTime(hourAgo), HasChanged: true},
		},
		"a completed item can be cancelled": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseCompleted).Occurrence(1).OverdueTime(hourAgo).State(v1alpha1.StateCancelled),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseCancelled, Occurrence: 1, OverdueTime: metaTime(hourAgo), HasChanged: true},
		},
		"a completed item stays completed however late it is": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseCompleted).Occurrence(1).OverdueTime(hourAgo).State(v1alpha1.StateCompleted),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseCompleted, Occurrence: 1, OverdueTime: metaTime(hourAgo)},
		},
		"an item re-activated past its due time begins a new occurrence": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseCompleted).Occurrence(1).Level(2).OverdueTime(hourAgo).Escalate(0, "pager"),
			want: lifecycle.Decision{
				Phase: v1alpha1.PhaseOverdue, Occurrence: 2, Level: 1, OverdueTime: metaTime(hourAgo), HasChanged: true,
				Fired: []lifecycle.Firing{overdueFiring, step(1, "pager")},
			},
		},
		"an item re-activated before its due time is open again": {
			item: item().Due(inAnHour).Phase(v1alpha1.PhaseCancelled).Occurrence(1).OverdueTime(hourAgo),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOpen, Occurrence: 1, OverdueTime: metaTime(hourAgo), HasChanged: true, NextCheck: inAnHour},
		},
		"an item without providers still becomes overdue": {
			item: wrappers.MakeWorkItem("quiet", "ops").Due(hourAgo).Phase(v1alpha1.PhaseOpen),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: metaTime(hourAgo), HasChanged: true, Fired: []lifecycle.Firing{{Transition: v1alpha1.TransitionOverdue}}},
		},
		"an edited Overdue status gets its missing overdueTime and fires nothing": {
			item: item().Due(hourAgo).Phase(v1alpha1.PhaseOverdue).Occurrence(1),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: metaTime(hourAgo)},
		},
		"an empty state defaults to Active": {
			item: item().Due(hourAgo).State(""),
			want: lifecycle.Decision{Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: metaTime(hourAgo), HasChanged: true, Fired: []lifecycle.Firing{overdueFiring}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := tc.item.Obj()
			before := obj.DeepCopy()
			got := lifecycle.Evaluate(obj, nil, noon)
			if diff := cmp.Diff(tc.want, got, cmpopts.EquateEmpty(), cmpopts.IgnoreFields(got, "NotifyOccurrence", "Deadline", "Edit")); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, obj); diff != "" {
				t.Errorf("Evaluate changed the item (-before +after):\n%s", diff)
			}
		})
	}
}

// The latest due time and the longest step that validation allows must not overflow.
func TestEvaluateFarFuture(t *testing.T) {
	t.Parallel()
	last := time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
	d := lifecycle.Evaluate(item().Due(last).Escalate(87600*time.Hour, "pager").Obj(), nil, noon)
	if !d.NextCheck.Equal(last) || d.Phase != v1alpha1.PhaseOpen {
		t.Errorf("got phase %s, next check %s; want Open until %s", d.Phase, d.NextCheck, last)
	}
	d = lifecycle.Evaluate(item().Due(last).Escalate(87600*time.Hour, "pager").Obj(), nil, last)
	if want := last.Add(87600 * time.Hour); !d.NextCheck.Equal(want) {
		t.Errorf("next check %s, want %s", d.NextCheck, want)
	}
	// A duration that validation would reject must not fire a step early.
	d = lifecycle.Evaluate(item().Due(noon).Escalate(time.Duration(math.MaxInt64), "pager").Obj(), nil, noon)
	if d.Level != 0 {
		t.Errorf("a step of 292 years fired at once: level %d", d.Level)
	}
}

// Ten thousand missed ticks are handled in exactly one reconcile.
func TestMissedTicksNeedOneReconcile(t *testing.T) {
	t.Parallel()
	obj := item().Due(noon.Add(-365*24*time.Hour)).Escalate(time.Hour, "pager").Phase(v1alpha1.PhaseOpen).Obj()
	d := lifecycle.Evaluate(obj, nil, noon)
	if len(d.Fired) != 2 || d.Occurrence != 1 {
		t.Errorf("fired %d transitions in occurrence %d, want 2 in 1", len(d.Fired), d.Occurrence)
	}
}

// I1: an item becomes overdue once. A replica whose clock is behind must not reopen it, or a second occurrence and a
// duplicate notification would follow.
func TestLaggingClockDoesNotReopenItem(t *testing.T) {
	t.Parallel()
	for _, behind := range []time.Duration{time.Millisecond, time.Second, 10 * time.Minute} {
		t.Run(behind.String(), func(t *testing.T) {
			t.Parallel()
			due := noon
			obj := item().Due(due).Phase(v1alpha1.PhaseOpen).Obj()
			ahead := lifecycle.Evaluate(obj, nil, due)
			obj.Status = lifecycle.NextStatus(lifecycle.Facts{Item: obj, Now: due}, ahead).Status

			other := lifecycle.Evaluate(obj, nil, due.Add(-behind))
			if other.Phase != v1alpha1.PhaseOverdue {
				t.Errorf("a clock %s behind returns %s for an item that is overdue since %s", behind, other.Phase, due)
			}
			obj.Status = lifecycle.NextStatus(lifecycle.Facts{Item: obj, Now: due.Add(-behind)}, other).Status
			if again := lifecycle.Evaluate(obj, nil, due); again.Occurrence != 1 || len(again.Fired) > 0 {
				t.Errorf("occurrence %d fires %v, but the due time passed only once", again.Occurrence, again.Fired)
			}
		})
	}
}
