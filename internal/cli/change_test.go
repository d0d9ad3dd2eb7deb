// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// meanwhile has somebody else write an item just before the first patch arrives.
func meanwhile(t *testing.T, write func(c client.Client, item *v1alpha1.WorkItem) error) interceptor.Funcs {
	t.Helper()
	done := false
	return interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if !done {
			done = true
			item := &v1alpha1.WorkItem{}
			if err := c.Get(ctx, client.ObjectKeyFromObject(obj), item); err != nil {
				return err
			}
			if err := write(c, item); err != nil {
				return err
			}
		}
		return c.Patch(ctx, obj, patch, opts...)
	}}
}

func (s *shell) item(name string) *v1alpha1.WorkItem {
	s.t.Helper()
	item := &v1alpha1.WorkItem{}
	if err := s.client.Get(s.t.Context(), client.ObjectKey{Namespace: "ops", Name: name}, item); err != nil {
		s.t.Fatal(err)
	}
	return item
}

func TestChange_ItDecidesAgainWhenTheOperatorWroteMeanwhile(t *testing.T) {
	t.Parallel()
	s := newShell(t, meanwhile(t, func(c client.Client, item *v1alpha1.WorkItem) error {
		item.Status.Phase = v1alpha1.PhaseOverdue
		return c.Status().Update(t.Context(), item)
	}), wrappers.MakeWorkItem("x", "ops").Obj())
	out, errOut, code := s.run("complete x")
	if code != exitDone || out != "workitem.workitem.dev/x completed\n" {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if item := s.item("x"); item.Spec.State != v1alpha1.StateCompleted || item.Status.Phase != v1alpha1.PhaseOverdue {
		t.Errorf("the item is %+v", item)
	}
}

func TestChange_WhatAPersonChangedMeanwhileStands(t *testing.T) {
	t.Parallel()
	s := newShell(t, meanwhile(t, func(c client.Client, item *v1alpha1.WorkItem) error {
		item.Spec.DueTime = timeOf(now.Add(time.Hour))
		item.Generation++ // The API server does this.
		return c.Update(t.Context(), item)
	}), wrappers.MakeWorkItem("x", "ops").Obj())
	_, errOut, code := s.run("snooze x --for 3d")
	if code != exitFailed || !strings.Contains(errOut, "changed by somebody else") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
	if got := s.item("x").Spec.DueTime; !got.Time.Equal(now.Add(time.Hour)) {
		t.Errorf("the due time is %s", got)
	}
}

func TestVerbs_ChangeWhatTheySay(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]struct {
		says  string
		state v1alpha1.WorkItemState
		// until is how long the item is snoozed; 0 is not at all.
		until time.Duration
	}{
		"complete open":            {"completed", v1alpha1.StateCompleted, 0},
		"complete done":            {"unchanged", v1alpha1.StateCompleted, 0},
		"cancel open --yes":        {"cancelled", v1alpha1.StateCancelled, 0},
		"reopen done":              {"reopened", v1alpha1.StateActive, 0},
		"reopen done --for 2h":     {"reopened, snoozed until 2026-12-01T11:00:00Z", v1alpha1.StateActive, 2 * time.Hour},
		"reopen open":              {"unchanged", v1alpha1.StateActive, 0},
		"snooze open --for 1d":     {"snoozed until 2026-12-02T09:00:00Z", v1alpha1.StateActive, 24 * time.Hour},
		"snooze open --until 8:30": {"snoozed until 2026-12-02T08:30:00Z", v1alpha1.StateActive, 23*time.Hour + 30*time.Minute},
	} {
		s := newShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("open", "ops").Due(now.Add(-time.Hour)).Obj(),
			wrappers.MakeWorkItem("done", "ops").Due(now.Add(-time.Hour)).State(v1alpha1.StateCompleted).Obj())
		out, errOut, code := s.run(command)
		name := strings.Fields(command)[1]
		if line := "workitem.workitem.dev/" + name + " " + want.says + "\n"; code != exitDone || out != line {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		item := s.item(name)
		if item.Spec.State != want.state || !item.Spec.DueTime.Time.Equal(now.Add(-time.Hour)) {
			t.Errorf("%s: the item is %s, due %s", command, item.Spec.State, item.Spec.DueTime)
		}
		if until := item.Spec.SnoozedUntil; (until == nil) != (want.until == 0) || (until != nil && !until.Time.Equal(now.Add(want.until))) {
			t.Errorf("%s: the item is snoozed until %s", command, until)
		}
	}
}

// The steps of an item whose snooze is over count from its end.
func TestReopen_LeavesASnoozeThatIsOver(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("late", "ops").Due(now.Add(-2 * time.Hour)).Obj()
	item.Spec.SnoozedUntil = timeOf(now.Add(-time.Hour))
	s := newShell(t, interceptor.Funcs{}, item)
	if out, errOut, code := s.run("reopen late"); out != "workitem.workitem.dev/late unchanged\n" || errOut != "" || code != exitDone {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if s.item("late").Spec.SnoozedUntil == nil {
		t.Error("the end of the snooze is forgotten")
	}
}

// A late item that is said again each day has a time ahead, and no step that belongs to it.
func TestReopen_AnItemThatRepeats(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("late", "ops").Due(now.Add(-2 * time.Hour)).Notify("hook").State(v1alpha1.StateCompleted).Obj()
	item.Spec.RepeatEvery = "1d"
	s := newShell(t, interceptor.Funcs{}, item)
	if out, errOut, code := s.run("reopen late"); out != "workitem.workitem.dev/late reopened\n" || !strings.Contains(errOut, "tells hook") || code != exitDone {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
}

func TestSnooze_WhatIsDoneIsReopenedInstead(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("done", "ops").State(v1alpha1.StateCancelled).Obj())
	if _, errOut, code := s.run("snooze done --for 1d"); code != exitFailed || !strings.Contains(errOut, "reopen") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
}

func TestASnoozeBringsNoDueTimeForward(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("late", "ops").Due(now.Add(-time.Hour)).Obj(),
		wrappers.MakeWorkItem("week", "ops").Due(now.Add(7*24*time.Hour)).Obj(), wrappers.MakeWorkItem("never", "ops").Obj())
	out, errOut, code := s.run("snooze late week never --for 1m")
	want := `workitem.workitem.dev/late snoozed until 2026-12-01T09:01:00Z
workitem.workitem.dev/week unchanged
workitem.workitem.dev/never due 2026-12-01T09:01:00Z
`
	wantErr := `Note: week is due 2026-12-08T09:00:00Z, which is not before that: a snooze brings no due time forward
Note: never had no due time: it has one now
`
	if out != want || errOut != wantErr || code != exitDone {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if week := s.item("week"); !week.Spec.DueTime.Time.Equal(now.Add(7*24*time.Hour)) || week.Spec.SnoozedUntil != nil {
		t.Errorf("the item is due %s, snoozed until %s", week.Spec.DueTime, week.Spec.SnoozedUntil)
	}
}

func TestComplete_KeepsTheEvidence(t *testing.T) {
	t.Parallel()
	s := newShell(t, decider(nil), wrappers.MakeWorkItem("x", "ops").Due(now.Add(-time.Hour)).Obj())
	for _, command := range []string{"complete x --note serial", "complete x"} {
		if _, errOut, code := s.run(command); code != exitDone || errOut != "" {
			t.Fatalf("%s: exit code %d\n%s", command, code, errOut)
		}
		s.clock.Step(time.Hour)
	}
	want := &v1alpha1.Completion{By: "anna", Time: timeOf(now), Note: "serial", DueTime: timeOf(now.Add(-time.Hour))}
	if diff := cmp.Diff(want, s.item("x").Spec.Completion); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if _, errOut, code := s.run("reopen x"); code != exitDone || s.item("x").Spec.Completion != nil {
		t.Errorf("exit code %d\n%s%+v", code, errOut, s.item("x").Spec)
	}
}

// Whoever completed an item first is the one who did. Others hear of it, and lose no words unnoticed.
func TestComplete_TheFirstAnswerStands(t *testing.T) {
	t.Parallel()
	const serial = "was completed by ada 5m ago (serial)"
	for command, want := range map[string]struct {
		by         string
		says, errs string
		code       int
		answer     v1alpha1.Completion
	}{
		"complete x --note mine":             {"ada", "", "error: work item x " + serial + "; --take-over replaces that\n", exitFailed, v1alpha1.Completion{By: "ada", Note: "serial"}},
		"complete x":                         {"ada", "unchanged", "Note: x " + serial + "\n", exitDone, v1alpha1.Completion{By: "ada", Note: "serial"}},
		"complete x --note mine --take-over": {"ada", "completed", "", exitDone, v1alpha1.Completion{By: "anna", Note: "mine"}},
		"complete x --note serial":           {"anna", "unchanged", "", exitDone, v1alpha1.Completion{By: "anna", Note: "serial"}},
		"complete x --note corrected":        {"anna", "completed", "", exitDone, v1alpha1.Completion{By: "anna", Note: "corrected"}},
		"complete x --take-over":             {"anna", "unchanged", "", exitDone, v1alpha1.Completion{By: "anna", Note: "serial"}},
	} {
		item := wrappers.MakeWorkItem("x", "ops").Due(now.Add(-time.Hour)).State(v1alpha1.StateCompleted).Obj()
		first := timeOf(now.Add(-5 * time.Minute))
		item.Spec.Completion = &v1alpha1.Completion{By: want.by, Time: first, Note: "serial", DueTime: item.Spec.DueTime}
		s := newShell(t, decider(nil), item)
		out, errOut, code := s.run(command)
		if want.says != "" {
			want.says = "workitem.workitem.dev/x " + want.says + "\n"
		}
		if out != want.says || errOut != want.errs || code != want.code {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		want.answer.Time, want.answer.DueTime = first, item.Spec.DueTime
		if want.answer.By != want.by {
			want.answer.Time = timeOf(now)
		}
		if diff := cmp.Diff(&want.answer, s.item("x").Spec.Completion); diff != "" {
			t.Errorf("%s (-want +got)\n%s", command, diff)
		}
	}
}

func TestNotes_SayWhatPeopleMayNotExpect(t *testing.T) {
	t.Parallel()
	late := wrappers.MakeWorkItem("late", "ops").Due(now.Add(-time.Hour)).Phase(v1alpha1.PhaseOverdue)
	done := wrappers.MakeWorkItem("done", "ops").Due(now.Add(-time.Hour)).State(v1alpha1.StateCompleted)
	escalated := wrappers.MakeWorkItem("escalated", "ops").Due(now.Add(-26*time.Hour)).State(v1alpha1.StateCompleted).Notify("chat").
		Escalate(2*time.Hour, "chat").Escalate(24*time.Hour, "chat", "pager").Escalate(48*time.Hour, "boss")
	for command, want := range map[string]string{
		"reopen done":          "Note: done was due 60m ago: it becomes overdue again now\n",
		"reopen done --for 1d": "",
		"reopen late":          "",
		"reopen escalated": "Note: escalated was due 26h ago: it becomes overdue again now, and tells chat, pager. " +
			"2 steps of its escalations follow at once. The next step, in 22h, tells boss\n",
	} {
		if _, errOut, code := newShell(t, interceptor.Funcs{}, late.Obj(), done.Obj(), escalated.Obj()).run(command); errOut != want || code != exitDone {
			t.Errorf("%s: exit code %d, it says %q, want %q", command, code, errOut, want)
		}
	}
}

func TestSnooze_AllThatIsOverdue(t *testing.T) {
	t.Parallel()
	labelled := late("b").Obj()
	labelled.Labels = map[string]string{"team": "sre"}
	for command, want := range map[string]string{
		"snooze --overdue --until tomorrow": "a b",
		"snooze --overdue tomorrow":         "a b",
		"snooze --overdue 1d":               "a b",
		"snooze --overdue -l team=sre 1d":   "b",
		"snooze --overdue -l team=none 1d":  "",
		"snooze --overdue a --for 1d":       "",
		"snooze -l team=sre a --for 1d":     "",
		"snooze --overdue":                  "",
	} {
		s := newShell(t, interceptor.Funcs{}, late("a").Obj(), labelled.DeepCopy(), late("done").State(v1alpha1.StateCompleted).Obj(),
			wrappers.MakeWorkItem("open", "ops").Due(now.Add(time.Hour)).Phase(v1alpha1.PhaseOpen).Obj())
		out, errOut, code := s.run(command)
		var got []string
		for _, name := range []string{"a", "b", "done", "open"} {
			if until := s.item(name).Spec.SnoozedUntil; until != nil && until.Time.Equal(now.Add(24*time.Hour)) {
				got = append(got, name)
			}
		}
		if strings.Join(got, " ") != want || strings.Count(out, "snoozed until") != len(got) || (want == "") != (errOut != "") {
			t.Errorf("%s: exit code %d, snoozed are %s\n%s%s", command, code, got, out, errOut)
		}
	}
}

func TestCancelWarnsThatAWithdrawnItemMayReopen(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").State(v1alpha1.StateCancelled).Obj()
	item.Annotations = map[string]string{v1alpha1.AnnotationWithdrawnDate: "2027-03-01"}
	if _, stderr, code := newShell(t, interceptor.Funcs{}, item).run("cancel x --yes"); code != 0 || !strings.Contains(stderr, "reopens if the date returns") {
		t.Errorf("exit code %d: %s", code, stderr)
	}
}
