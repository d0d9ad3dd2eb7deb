// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// notifiedDue is the due time of the item that makeMovedItem returns, before it moved.
const notifiedDue = " --due 2026-12-01T06:00:00Z"

// makeMovedItem returns an item that was due three hours ago and notified an hour later. It is now due after offset.
func makeMovedItem(offset time.Duration, changes ...wrappers.ItemChange) *v1alpha1.WorkItem {
	item := wrappers.MakeWorkItem("x", "ops").Due(clitest.Now.Add(-3 * time.Hour)).Notify("hook").Obj()
	return stage.New(clitest.Now.Add(-2*time.Hour), item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile().
		AdvanceTime(2 * time.Hour).UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = clitest.MetaTime(clitest.Now.Add(offset))
		for _, change := range changes {
			change(item)
		}
	}).Reconcile().Item
}

func markMovedBySource(item *v1alpha1.WorkItem) {
	item.Labels = map[string]string{v1alpha1.LabelSource: "certificates"}
	item.Annotations = map[string]string{v1alpha1.AnnotationPreviousDate: "2026-12-01T06:00:00Z"}
}

func TestDue_ActsOnlyOnTheDeadlineThatTheUserSaw(t *testing.T) {
	t.Parallel()
	commands := []string{"ack x", "snooze x --for 1w", "cancel x --yes"}
	for name, tc := range map[string]struct {
		offset        time.Duration
		shouldProceed bool
	}{
		"not moved":                  {-3 * time.Hour, true},
		"corrected to an earlier":    {-4 * time.Hour, true},
		"corrected to a later":       {-150 * time.Minute, true},
		"moved and overdue again":    {-time.Hour, false},
		"moved to a future due time": {time.Hour, false},
	} {
		for _, command := range commands {
			s := clitest.NewShell(t, clitest.FakeOperator(nil), makeMovedItem(tc.offset))
			out, errOut, code := s.Run(command + notifiedDue)
			isSkipped := strings.HasSuffix(out, " unchanged\n") && strings.Contains(errOut, "stays active")
			if code != cmdutil.ExitOK || isSkipped == tc.shouldProceed || strings.Contains(errOut, "Warning") {
				t.Errorf("%s, %s: exit code %d\n%s%s", name, command, code, out, errOut)
			}
		}
	}
	for _, command := range commands { // A reminder named the due time, which then moved earlier.
		moved := stage.New(clitest.Now, makeMovedItem(23*24*time.Hour)).UpdateSpec(wrappers.Due(clitest.Now.Add(time.Hour))).Reconcile()
		s := clitest.NewShell(t, clitest.FakeOperator(nil), moved.Item)
		if out, errOut, _ := s.Run(command + " --due 2026-12-24T09:00:00Z"); !strings.HasSuffix(out, " unchanged\n") {
			t.Errorf("%s:\n%s%s", command, out, errOut)
		}
	}
}

func TestDue_CompletesAsIfBeforeTheMove(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		item            *v1alpha1.WorkItem
		operation, note string
		isActive        bool
	}{
		"not moved":       {makeMovedItem(-3 * time.Hour), "completed", "", false},
		"later":           {makeMovedItem(time.Hour), "completed for 2026-12-01T06:00:00Z", "use --due 2026-12-01T10:00:00Z", true},
		"later, but past": {makeMovedItem(-time.Hour), "completed for 2026-12-01T06:00:00Z", "stays active", true},
		"earlier":         {makeMovedItem(-4 * time.Hour), "completed", "completed for the due time 2026-12-01T05:00:00Z", false},
		"source, later":   {makeMovedItem(time.Hour, markMovedBySource), "completed for 2026-12-01T06:00:00Z", "stays active", true},
		"source, earlier": {makeMovedItem(-4*time.Hour, markMovedBySource), "unchanged", "stays active", true},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), tc.item)
		out, errOut, code := s.Run("complete x" + notifiedDue)
		hasNote := strings.Contains(errOut, tc.note) && (errOut == "") == (tc.note == "")
		if code != cmdutil.ExitOK || out != "workitem.workitem.dev/x "+tc.operation+"\n" || !hasNote {
			t.Errorf("%s: exit code %d\n%s%s", name, code, out, errOut)
		}
		s.Clock.Step(time.Minute)
		if out, _, _ := s.Run("complete x" + notifiedDue); !strings.HasSuffix(out, " unchanged\n") {
			t.Errorf("%s: the second command printed %s", name, out)
		}
		if got := deadline.Of(s.GetItem("x")).IsActive(); got != tc.isActive {
			t.Errorf("%s: active is %t", name, got)
		}
	}
}

func TestDue_KeepsTheOutcomeOfALaterDeadline(t *testing.T) {
	t.Parallel()
	byAda := deadline.Author{By: "ada", Time: clitest.Now}
	for name, change := range map[string]wrappers.ItemChange{
		"completed":                  wrappers.Complete(byAda),
		"completed without a record": func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted },
		"completed and moved again":  func(item *v1alpha1.WorkItem) { deadline.Complete(item, clitest.MetaTime(clitest.Now), byAda) },
		"cancelled":                  func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled },
	} {
		for _, command := range []string{"complete x --take-over --note mine", "cancel x --yes"} {
			item := stage.New(clitest.Now.Add(time.Second), makeMovedItem(time.Hour)).UpdateSpec(change).Reconcile().Item
			s := clitest.NewShell(t, clitest.FakeOperator(nil), item.DeepCopy())
			_, errOut, code := s.Run(command + notifiedDue)
			if diff := cmp.Diff(item.Spec, s.GetItem("x").Spec); diff != "" || code != cmdutil.ExitOK || errOut == "" {
				t.Errorf("%s, %s: exit code %d\n%s%s", name, command, code, errOut, diff)
			}
		}
	}
}

func TestActions_WarnIfTheDueTimeMovedSinceTheNotification(t *testing.T) {
	t.Parallel()
	const warning = "Warning: x was moved to 2026-12-01T10:00:00Z after its last notification, and this action applies to the new " +
		"due time. To undo it, run: kubectl workitem -n ops reopen x\n"
	for _, command := range []string{"ack x", "snooze x --for 1w"} {
		for offset, shouldWarn := range map[time.Duration]bool{time.Hour: true, -3 * time.Hour: false, -time.Hour: false} {
			out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), makeMovedItem(offset)).Run(command)
			if code != cmdutil.ExitOK || strings.Contains(errOut, "Warning") != shouldWarn || strings.HasSuffix(errOut, warning) != shouldWarn {
				t.Errorf("%s, due in %s: exit code %d\n%s%s", command, offset, code, out, errOut)
			}
		}
	}
}

func TestActions_ApplyToTheNotifiedDateOfASourceItem(t *testing.T) {
	t.Parallel()
	remind := func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}} }
	for name, tc := range map[string]struct {
		item          *v1alpha1.WorkItem
		command, want string
	}{
		"ack":            {makeMovedItem(time.Hour, markMovedBySource), "ack x", "x unchanged"},
		"snooze":         {makeMovedItem(time.Hour, markMovedBySource), "snooze x --for 1w", "x unchanged"},
		"complete":       {makeMovedItem(time.Hour, markMovedBySource), "complete x", "creates a new item"},
		"cancel":         {makeMovedItem(time.Hour, markMovedBySource), "cancel x --yes", "creates a new item"},
		"new date named": {makeMovedItem(time.Hour, markMovedBySource), "ack x --due 2026-12-01T11:00:00+01:00", "x acknowledged"},
		"reminded":       {makeMovedItem(time.Hour, markMovedBySource, remind), "ack x", "x acknowledged"},
		"overdue again":  {makeMovedItem(-time.Hour, markMovedBySource), "ack x", "x acknowledged"},
	} {
		out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), tc.item).Run(tc.command)
		if code != cmdutil.ExitOK || !strings.Contains(out+errOut, tc.want) {
			t.Errorf("%s: exit code %d\n%s%s", name, code, out, errOut)
		}
	}
}

func TestActions_RejectInvalidFlags(t *testing.T) {
	t.Parallel()
	for _, command := range []string{
		"complete x --due 2026-13-01", "complete x --due=", "ack x --due 2h", "complete x --timeout 1m", "cancel x --yes --wait --timeout -1s",
		"assign x", "assign x --to=", "assign x --to bob --unassign", "assign --to bob", "assign x -l a=b --to bob", "assign -l= --to bob",
		"assign x --to bob --dry-run=maybe",
	} {
		item := makeMovedItem(time.Hour)
		s := clitest.NewShell(t, clitest.FakeOperator(nil), item.DeepCopy())
		if _, errOut, code := s.Run(command); code != cmdutil.ExitUsage || !cmp.Equal(item.Spec, s.GetItem("x").Spec) {
			t.Errorf("%s: exit code %d\n%s", command, code, errOut)
		}
	}
}

// Neither a completion nor a snooze of one deadline may silence the next.
func TestComplete_LeavesNothingThatSilencesTheNextDeadline(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]wrappers.ItemChange{
		"due time removed": func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil },
		"snoozed": func(item *v1alpha1.WorkItem) {
			item.Spec.SnoozedUntil = new(metav1.NewTime(item.Spec.DueTime.AddDate(0, 1, 0)))
		},
	} {
		item := makeMovedItem(-3 * time.Hour)
		next := new(metav1.NewTime(item.Spec.DueTime.AddDate(0, 0, 7)))
		change(item)
		s := clitest.NewShell(t, clitest.FakeOperator(nil), item)
		s.Run("complete x" + notifiedDue)
		got := s.GetItem("x")
		if deadline.Wanted(got) != v1alpha1.StateCompleted {
			t.Errorf("%s: the item is not completed", name)
		}
		got.Spec.DueTime = next
		if deadline.Wanted(got) != v1alpha1.StateActive || !deadline.DueAt(got).Equal(next) {
			t.Errorf("%s: with the next due time, the item is %s and due %s", name, deadline.Wanted(got), deadline.DueAt(got))
		}
	}
}

func TestComplete_AsksForTheDueTimeIfThePreviousDueTimeWasNotCompleted(t *testing.T) {
	t.Parallel()
	for _, wasCompleted := range []bool{false, true} {
		s := stage.New(clitest.Now, wrappers.MakeWorkItem("x", "ops").Due(clitest.Now.Add(time.Hour)).Obj()).Reconcile()
		if wasCompleted {
			s = s.UpdateSpec(wrappers.Complete(deadline.Author{Time: clitest.Now})).Reconcile()
		}
		item := s.UpdateSpec(wrappers.Due(clitest.Now.AddDate(1, 0, 0))).Reconcile().Item
		_, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), item).Run("complete x")
		if (code == cmdutil.ExitOK) != wasCompleted || strings.Contains(errOut, "use --due 2027-12-01T09:00:00Z") == wasCompleted {
			t.Errorf("completed before: %t, exit code %d\n%s", wasCompleted, code, errOut)
		}
	}
}

// Exit code 2 would promise that nothing has changed.
func TestDue_WithADayFailsOnlyForTheItemThatHasATime(t *testing.T) {
	t.Parallel()
	timed := makeMovedItem(time.Hour)
	allDay := wrappers.MakeWorkItem("y", "ops").Obj()
	allDay.Spec.DueTime = nil
	allDay.Spec.DueDate = "2026-12-01"
	s := clitest.NewShell(t, clitest.FakeOperator(nil), timed.DeepCopy(), allDay)
	_, errOut, code := s.Run("complete x y --due 2026-12-01")
	if code != cmdutil.ExitFailed || !strings.Contains(errOut, "work item x is not an all-day item") {
		t.Errorf("got exit code %d, want 1 and the cause:\n%s", code, errOut)
	}
	if !cmp.Equal(timed.Spec, s.GetItem("x").Spec) || s.GetItem("y").Spec.State != v1alpha1.StateCompleted {
		t.Error("want only the all-day item to be completed")
	}
}
