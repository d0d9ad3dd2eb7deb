// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// march returns noon of a day in the month in which each test starts.
func march(day int) time.Time { return noon.AddDate(0, 0, day-1) }

func (l *fixture) reconcileAt(now time.Time) {
	l.Helper()
	l.clock.SetTime(now)
	l.reconcile()
}

func (l *fixture) editStatus(change func(*v1alpha1.WorkItemScheduleStatus)) {
	l.Helper()
	s := l.schedule()
	change(&s.Status)
	if err := l.client.Status().Update(l.Context(), s); err != nil {
		l.Fatal(err)
	}
}

// rewriteInOlderFormat leaves only what a163f13e keeps when it writes the status.
func (l *fixture) rewriteInOlderFormat() {
	l.Helper()
	l.editStatus(func(st *v1alpha1.WorkItemScheduleStatus) {
		*st = v1alpha1.WorkItemScheduleStatus{
			Conditions: st.Conditions, ObservedGeneration: l.schedule().Generation,
			ObservedSchedule: st.ObservedSchedule, ObservedRecurrence: st.ObservedRecurrence,
			StartTime: st.StartTime, LastDueTime: st.LastDueTime, StartedDueTimes: st.StartedDueTimes,
			NextDueTime: st.NextDueTime, UpcomingDueTime: st.UpcomingDueTime, OpenItems: st.OpenItems,
		}
		if ready := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReady); ready.Reason == v1alpha1.ReasonScheduleInvalid {
			st.StartTime = nil
		}
	})
}

func (l *fixture) expectMissed(times string) {
	l.Helper()
	missed := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionMissedTimes)
	if missed == nil || !strings.Contains(missed.Message, "for "+times+" because") {
		l.Errorf("got %+v, want MissedTimes for %s", missed, times)
	}
}

// newIdleFixture returns a schedule without items that is due on the 5th, 10th and 15th.
func newIdleFixture(t *testing.T) *fixture {
	t.Helper()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Schedule, s.Status.ObservedSchedule = "0 9 5,10,15 * *", "0 9 5,10,15 * * UTC"
	})
	l.setQuota(100)
	l.reconcile()
	return l
}

func mistypeZone(spec *v1alpha1.WorkItemScheduleSpec) { spec.TimeZone = "Europe/Berln" }
func removeZone(spec *v1alpha1.WorkItemScheduleSpec)  { spec.TimeZone = "" }

func TestRepair_CreatesTheLatestMissedItem(t *testing.T) {
	t.Parallel()
	for name, mistake := range map[string]func(*v1alpha1.WorkItemScheduleSpec){
		"time zone": mistypeZone,
		"cron":      func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Schedule = "0 25 5,10,15 * *" },
		"exclusion": func(spec *v1alpha1.WorkItemScheduleSpec) {
			spec.Schedule, spec.Recurrence = "", &v1alpha1.Recurrence{Cron: spec.Schedule, Exclude: []v1alpha1.ExcludedDate{"02-30"}}
		},
		"reminder": func(spec *v1alpha1.WorkItemScheduleSpec) {
			spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "soon"}}
		},
		"too many due times": func(spec *v1alpha1.WorkItemScheduleSpec) {
			spec.Schedule, spec.Template.Spec.Reminders = "* 9 5,10,15 * *", []v1alpha1.Reminder{{Before: "1y"}}
		},
		"digest": func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Digest = &v1alpha1.Digest{Within: "soon"} },
	} {
		for writer, rewrite := range map[string]func(*fixture){
			"this version": func(*fixture) {}, "a163f13e": (*fixture).rewriteInOlderFormat,
		} {
			t.Run(name+" seen by "+writer, func(t *testing.T) {
				t.Parallel()
				l := newIdleFixture(t)
				working := l.schedule().Spec
				l.editSpec(mistake)
				l.reconcile()
				rewrite(l)
				l.reconcileAt(march(7))
				l.expectItems("while it is invalid")

				l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { *spec = working })
				l.reconcileAt(march(11))
				l.expectItems("after the repair", "review-20270310t0900")
				l.expectMissed("2027-03-05T09:00:00Z")
			})
		}
	}
}

func TestRepair_WithOtherDueTimesCreatesOneItem(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		zone     string
		repaired time.Time
		want     string
	}{
		"both times have passed":       {"Europe/Berlin", march(6), "review-20270305t0800"},
		"only the new time has passed": {"Europe/Berlin", march(5).Add(-210 * time.Minute), "review-20270305t0800"},
		"only the old time has passed": {"America/New_York", march(5), "review-20270305t0900"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newIdleFixture(t)
			l.editSpec(mistypeZone)
			l.reconcile()
			l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.TimeZone = c.zone })
			l.reconcileAt(c.repaired)
			l.reconcile()
			l.expectItems("after the repair", c.want)
		})
	}
}

func TestRepair_SkipsOnlyTheTimeOfASuspension(t *testing.T) {
	t.Parallel()
	suspend := func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = true }
	resume := func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = false }
	both := func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend, spec.TimeZone = false, "" }
	type edits map[int]func(*v1alpha1.WorkItemScheduleSpec) // By day.
	for name, c := range map[string]struct {
		edits edits
		want  []string
	}{
		"resumed and repaired at once": {edits{2: suspend, 3: mistypeZone, 6: both}, nil},
		"resumed, then repaired":       {edits{2: mistypeZone, 3: suspend, 6: resume, 7: removeZone}, nil},
		"repaired, then resumed":       {edits{2: mistypeZone, 3: suspend, 6: removeZone, 7: resume}, nil},
		"due after it was resumed":     {edits{2: suspend, 3: mistypeZone, 6: resume, 11: removeZone}, []string{"review-20270310t0900"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newIdleFixture(t)
			for day := range 12 {
				if edit := c.edits[day]; edit != nil {
					l.editSpec(edit)
					l.reconcileAt(march(day))
				}
			}
			l.expectItems("at the end", c.want...)
			if missed := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionMissedTimes); missed != nil {
				t.Errorf("got %+v, want no missed due time", missed)
			}
		})
	}
}

func TestRepair_OfANewScheduleCountsFromItsCreation(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		mistypeZone(&s.Spec)
		s.CreationTimestamp.Time = noon
		s.Status = v1alpha1.WorkItemScheduleStatus{ObservedGeneration: -1}
	})
	l.setQuota(100)
	l.reconcile()
	l.editSpec(removeZone)
	l.reconcileAt(march(3))
	l.expectItems("after the repair", "review-20270303t0900")
	l.expectMissed("2027-03-02T09:00:00Z")
}

func TestRepair_RetriesARejectedItemOfThePreviousRule(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.editSpec(mistypeZone)
	l.reconcile()
	l.rewriteInOlderFormat()
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Schedule, spec.TimeZone = "0 9 20 * *", "" })
	l.setQuota(0)
	l.reconcileAt(march(6))
	l.setQuota(100)
	l.reconcile()
	l.expectItems("once it is accepted", "review-20270305t0900")
}

func TestRepair_DoesNotRecreateAnItemOfAStartedDueTime(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}, {Name: "shop"}}
	})
	l.setQuota(1)
	l.reconcileAt(march(5))
	l.deleteItem("review-billing-20270305t0900")
	l.editSpec(mistypeZone)
	l.reconcile()
	l.editSpec(removeZone)
	l.setQuota(100)
	l.reconcile()
	l.expectItems("after the repair", "review-shop-20270305t0900")
}

func TestRepair_CatchesUpOnADueTimeFromBeforeTheMistake(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.editSpec(mistypeZone)
	l.reconcileAt(march(6)) // The planner was down on the 5th.
	l.editSpec(removeZone)
	l.reconcile()
	l.expectItems("after the repair", "review-20270305t0900")
}

func TestRepair_DoesNotRecreateAnItemThatWasCreatedInAdvance(t *testing.T) {
	t.Parallel()
	for _, cron := range []string{"0 9 5,10,15 * *", "0 9 5,10,25 * *"} {
		l := newFixtureWithEntries(t)
		l.deleteItem("review-20270305t0900")
		l.deleteItem("review-20270310t0900")
		l.apply(mistypeZone)
		l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Schedule, spec.TimeZone = cron, "" })
		l.clock.SetTime(march(6))
		l.apply(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Reminders = nil })
		l.reconcileAt(march(11))
		l.expectItems("after the repair to " + cron)
	}
}

func TestSuspension_ReportsWhatAnInvalidScheduleHasMissed(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.apply(mistypeZone)
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = true })
	l.reconcileAt(march(6))
	l.apply(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend, spec.TimeZone = false, "" })
	l.expectMissed("2027-03-05T09:00:00Z")
}

// The previous release removes the start time too, so the two would keep overwriting each other.
func TestInvalidSchedule_DoesNotRestoreItsStartTime(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.editSpec(mistypeZone)
	l.reconcile()
	l.rewriteInOlderFormat()
	l.reconcile()
	if start := l.status().StartTime; start != nil {
		t.Errorf("got the start time %s, want none", start)
	}
}

func TestUpgrade_CatchesUpOnAScheduleThatItMakesValid(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.editSpec(mistypeZone) // It stands for the long exclusion, which only a163f13e rejects.
	l.reconcile()
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Schedule, spec.TimeZone, spec.Recurrence = "", "", &v1alpha1.Recurrence{
			Cron: spec.Schedule, Exclude: []v1alpha1.ExcludedDate{"SAT-SUN", "2027-07-01/2099-12-31"}, OnExcluded: v1alpha1.ExclusionNextWorkingDay,
		}
	})
	l.rewriteInOlderFormat()
	l.reconcileAt(march(11))
	l.reconcile()
	l.expectItems("after the upgrade", "review-20270310t0900")
	l.expectMissed("2027-03-05T09:00:00Z")
}
