// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// years uses an item at random: with actions, edits, Git commits and restarts.
type years struct {
	story

	t   *rapid.T
	now time.Time
	// formerDay is the manifest's day before the last commit.
	formerDay v1alpha1.Date
	// keepsCalendar leaves the time zone and the interval alone.
	keepsCalendar bool
	// dueTimes has the due time before each step.
	dueTimes []*metav1.Time
	// twin, if set, gets the same steps, and must respond to each action as the item does.
	twin *v1alpha1.WorkItem
}

func newYears(t *rapid.T) *years {
	spec := v1alpha1.WorkItemSpec{
		DueDate:  rapid.SampledFrom([]v1alpha1.Date{"2024-01-31", "2024-03-10", "2023-11-20"}).Draw(t, "day"),
		TimeZone: rapid.SampledFrom([]string{"", "Europe/Berlin", "Australia/Sydney"}).Draw(t, "zone"),
		Renewal:  rapid.SampledFrom([]*v1alpha1.Renewal{nil, every("1mo"), every("2w"), every("1y")}).Draw(t, "renewal"),
	}
	return &years{story: newItemStory("2024-01-01", spec), t: t, now: at("2024-01-01"), formerDay: spec.DueDate}
}

// run takes steps for three years. After most, it calls reconcile with the kinds of the steps since the last call.
func (y *years) run(reconcile func(kinds []string)) {
	const day = 24 * time.Hour
	var kinds []string
	for y.now.Before(exportTime.Add(-100 * day)) {
		y.now = y.now.Add(rapid.SampledFrom([]time.Duration{20 * day, 90 * day, 45 * day, 3 * day, 10 * time.Minute}).Draw(y.t, "wait"))
		kinds = append(kinds, y.step())
		isManagerDown := rapid.IntRange(0, 5).Draw(y.t, "manager") == 5 && len(kinds) < 3
		if !isManagerDown {
			reconcile(kinds)
			kinds = nil
		}
	}
	reconcile(kinds)
}

func (y *years) step() string {
	y.dueTimes = append(y.dueTimes, deadline.CurrentDueTime(y.item))
	due := deadline.CurrentDueTime(y.item).Time
	inDays := func(from time.Time) time.Time {
		return from.AddDate(0, 0, rapid.SampledFrom([]int{30, 365, 3, -3, -40}).Draw(y.t, "days"))
	}
	user := rapid.SampledFrom([]string{"ada", "bob"}).Draw(y.t, "user")
	kind := rapid.SampledFrom([]string{
		"complete", "commit", "complete", "reschedule", "undo", "adopt", "revert", "cancel", "assign", "snooze", "end", "edit", "restore",
	}).Draw(y.t, "step")
	spec := &y.item.Spec
	switch kind {
	case "complete":
		y.request(user, action.Complete{})
	case "end":
		y.request(user, action.Complete{IsFinal: true})
	case "cancel":
		y.request(user, action.Cancel{})
	case "undo":
		y.request(user, action.Reopen{})
	case "reschedule":
		y.request(user, action.Reschedule{To: action.Date{Time: inDays(datetime.Later(due, y.now)), IsDay: true}})
	case "assign":
		y.request(user, action.Assign{Assignee: user})
	case "snooze":
		y.request(user, action.Snooze{Until: apiutil.Timestamp(y.now.AddDate(0, 0, 7))})
	case "commit":
		y.commit(v1alpha1.DateOf(inDays(due)))
	case "adopt":
		y.commit(v1alpha1.Date(deadline.FormatDue(y.item)))
	case "revert":
		y.commit(y.formerDay)
	case "edit":
		spec.Title = "Work of " + user
		spec.Priority = rapid.SampledFrom(itemquery.Priorities).Draw(y.t, "priority")
		if !y.keepsCalendar {
			spec.TimeZone = rapid.SampledFrom([]string{"Europe/Berlin", "America/Los_Angeles"}).Draw(y.t, "zone")
			spec.Renewal = every(rapid.SampledFrom([]string{"1mo", "3mo", "2w"}).Draw(y.t, "interval"))
		}
		y.item.Generation++
	case "restore":
		y.restore()
	}
	if y.twin != nil {
		y.twin.ObjectMeta = *y.item.ObjectMeta.DeepCopy()
		y.twin.Spec = *y.item.Spec.DeepCopy()
	}
	y.t.Logf("%s %s: due %s, %s", y.now.Format(time.DateTime), kind, deadline.FormatDue(y.item), deadline.Wanted(y.item))
	return kind
}

// request takes an action that names the current due time, a former one or none.
func (y *years) request(user string, a action.Action) {
	latest := y.dueTimes[max(0, len(y.dueTimes)-4):]
	seen := rapid.SampledFrom(slices.Concat([]*metav1.Time{deadline.CurrentDueTime(y.item), nil}, latest)).Draw(y.t, "seen")
	request := action.Request{Action: a, Actor: action.User{Name: user}, SeenDue: seen, Note: "by " + user, Time: y.now}
	result := action.Apply(y.item, request)
	if y.twin != nil {
		if diff := cmp.Diff(result, action.Apply(y.twin, request)); diff != "" {
			y.t.Fatalf("the result of %T (-item +twin):\n%s", a, diff)
		}
	}
	if result.IsChanged() {
		y.item.Spec = *result.Spec
		y.item.Generation++
	}
}

func (y *years) commit(day v1alpha1.Date) {
	y.formerDay = y.item.Spec.DueDate
	y.item.Spec.DueDate = day
	y.item.Generation++
}

// restore keeps only what is stored, as a restart does. A restore from a backup also gives the item a new creation time.
func (y *years) restore() {
	encoded, err := json.Marshal(y.item)
	if err != nil {
		y.t.Fatal(err)
	}
	*y.item = v1alpha1.WorkItem{}
	if err := json.Unmarshal(encoded, y.item); err != nil {
		y.t.Fatal(err)
	}
	y.item.CreationTimestamp = *apiutil.Timestamp(y.now)
}

func listRecords(item *v1alpha1.WorkItem) []*v1alpha1.DeadlineRecord {
	return past.List(item.Status.History.Deadlines.DeepCopy())
}

func TestEndedDeadlineKeepsItsRecord(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		y := newYears(rt)
		y.run(func(kinds []string) {
			before := listRecords(y.item)
			wasFinished := y.item.Status.Phase == v1alpha1.PhaseCompleted || y.item.Status.Phase == v1alpha1.PhaseCancelled
			_, added := history.Observe(y.item, y.now)
			y.reconcile(y.now)
			after := listRecords(y.item)
			for i, record := range before {
				if slices.ContainsFunc(after, func(other *v1alpha1.DeadlineRecord) bool { return cmp.Equal(record, other) }) {
					continue
				}
				isLatest := i == len(before)-1
				if !slices.ContainsFunc(added, func(a v1alpha1.ActionRecord) bool { return mayChange(&a, record, isLatest, wasFinished) }) {
					rt.Fatalf("%s has changed the record %+v, want it unchanged in %s", kinds, record, cmp.Diff(before, after))
				}
			}
		})

		var sum []string
		for _, period := range []string{"2023", "2024-Q1", "2024-Q2", "2024-Q3", "2024-Q4", "2025", "2026"} {
			sum = append(sum, listOutcomes(newReport(t, period, y.story))...)
		}
		whole := slices.DeleteFunc(listOutcomes(newReport(t, "", y.story)), func(line string) bool { return line < "2023" || line > "2027" })
		if diff := cmp.Diff(whole, sum); diff != "" {
			rt.Errorf("the periods do not add up (-whole +sum):\n%s", diff)
		}
	})
}

// mayChange reports whether an action undoes a deadline's end, returns to it or corrects its completion. isLatest is true for the
// last record, which is the current deadline if the item is finished.
func mayChange(a *v1alpha1.ActionRecord, record *v1alpha1.DeadlineRecord, isLatest, isFinished bool) bool {
	isItsDay := func(due *metav1.Time) bool { return due != nil && due.Sub(record.DueTime.Time).Abs() < 24*time.Hour }
	if a.Type != v1alpha1.ActionRescheduled {
		isNewCompletion := a.Type == v1alpha1.ActionCompleted && (a.Time != nil || !record.Outcome.IsCompletion())
		isAboutEnd := a.Type == v1alpha1.ActionReopened || a.Type == v1alpha1.ActionCancelled || isNewCompletion
		// The completion of a former due time belongs to the deadline that the item has kept.
		isForFormerDueTime := record.Outcome.IsCompletion() && record.NewDueTime != nil
		return isAboutEnd && (isItsDay(a.DueTime) || (isLatest && (isFinished || isForFormerDueTime)))
	}
	if a.Origin == v1alpha1.MovedByUser && record.Outcome.IsFinish() && isItsDay(a.DueTime) {
		return true // A revert has opened that date again, and its user says that the work is not done.
	}
	isQuickCorrection := record.Outcome == v1alpha1.DeadlineExtended && a.RecordedTime.Sub(record.OutcomeTime.Time) < time.Hour
	revertsExtension := isQuickCorrection && a.NewDueTime.Sub(record.DueTime.Time) < 28*24*time.Hour
	return revertsExtension || (!record.Outcome.IsCompletion() && isItsDay(a.NewDueTime))
}

func TestNothingDependsOnTheListOfActions(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		y := newYears(rt)
		y.twin = y.item.DeepCopy()
		y.run(func([]string) {
			y.reconcile(y.now)
			story{y.twin}.reconcile(y.now)
			y.twin.Status.History.Actions = nil
			if diff := cmp.Diff(y.item.Status.History.Deadlines, y.twin.Status.History.Deadlines, cmpopts.EquateEmpty()); diff != "" {
				rt.Fatalf("the records (-with actions +without):\n%s", diff)
			}
			if diff := cmp.Diff(y.item.Status.Conditions, y.twin.Status.Conditions); diff != "" {
				rt.Fatalf("the conditions (-with actions +without):\n%s", diff)
			}
		})
	})
}

// dropRecords gives an item the format bccaab6f.
func (s story) dropRecords() story {
	h := s.item.Status.History
	h.Deadlines = nil
	h.Observed.Priority = ""
	h.Observed.TimeZone = ""
	h.Observed.AllDay = false
	for i := range h.Actions {
		h.Actions[i].Origin = ""
		h.Actions[i].Undone = ""
	}
	return s
}

func TestRecordsAreBuiltAgainAfterARollback(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		y := newYears(rt)
		y.keepsCalendar = true
		isUnclear := false
		wasCancelled := false
		y.run(func(kinds []string) {
			y.reconcile(y.now)
			// The actions do not show whether a finished item stayed so when Git gave it another date, or returned to a cancelled one.
			h := y.item.Status.History
			hasCommit := slices.Contains(kinds, "commit") || slices.Contains(kinds, "revert")
			wasCancelled = wasCancelled || slices.Contains(kinds, "cancel")
			isFinished := h.Deadlines != nil && h.Deadlines.Current.Outcome != ""
			isUnclear = isUnclear || (hasCommit && (isFinished || wasCancelled))
			if h.DroppedActions > 0 || isUnclear {
				return
			}
			want := listOutcomes(newReport(t, "", y.story))
			stored := story{y.item.DeepCopy()}.dropRecords()
			for _, state := range []string{"before", "after"} {
				if diff := cmp.Diff(want, listOutcomes(newReport(t, "", stored))); diff != "" {
					rt.Fatalf("%s the first write (-want +got):\n%s", state, diff)
				}
				stored.reconcile(y.now)
			}
		})
	})
}
