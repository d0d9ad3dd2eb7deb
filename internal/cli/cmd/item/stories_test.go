// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// story is what users do with the item of makeContract. A step is a command, or one of these edits: "every INTERVAL" (or
// "every none"), "zone NAME", "sync TIME", "activate" and "wait DURATION". The controller reconciles the item after each step.
type story struct {
	steps string
	// state is the item's state and due day at the end.
	state string
	// output is part of the last step's output. With the prefix "!", the output must not contain it.
	output string
	code   int
}

func runStories(t *testing.T, stories map[string]story) {
	t.Helper()
	for name, tc := range stories {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil), makeContract("ops"))
			var output string
			var code int
			for step := range strings.SplitSeq(tc.steps, "; ") {
				reconcile(t, s)
				s.Clock.Step(time.Minute)
				output, code = runStep(t, s, step)
			}
			item := s.GetItem("x")
			if got := string(deadline.Wanted(item)) + deadline.CurrentDueTime(item).UTC().Format(" 2006-01-02"); got != tc.state {
				t.Errorf("the item is %s, want %s", got, tc.state)
			}
			text, isUnwanted := strings.CutPrefix(tc.output, "!")
			if code != tc.code || strings.Contains(output, text) == isUnwanted {
				t.Errorf("got the exit code %d, want %d and %q:\n%s", code, tc.code, tc.output, output)
			}
		})
	}
}

func reconcile(t *testing.T, s *clitest.Shell) {
	t.Helper()
	item := s.GetItem("x")
	now := s.Clock.Now()
	item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
	if err := s.Client.Status().Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
}

func runStep(t *testing.T, s *clitest.Shell, step string) (output string, code int) {
	t.Helper()
	item := s.GetItem("x")
	var err error
	switch verb, value, _ := strings.Cut(step, " "); verb {
	case "every":
		item.Spec.Renewal = &v1alpha1.Renewal{Every: value}
		if value == "none" {
			item.Spec.Renewal = nil
		}
	case "zone":
		item.Spec.Renewal.TimeZone = value
	case "sync":
		item.Spec.DueTime = &metav1.Time{}
		err = item.Spec.DueTime.UnmarshalQueryParameter(value)
	case "activate":
		item.Spec.State = v1alpha1.StateActive
	case "wait":
		var d time.Duration
		d, err = time.ParseDuration(value)
		s.Clock.Step(d)
	default:
		out, errOut, code := s.Run(step)
		return out + errOut, code
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Client.Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
	return "", cmdutil.ExitOK
}

func TestComplete_RenewsOnceAfterTheDateMovedEarlier(t *testing.T) {
	t.Parallel()
	const moved, complete = "reschedule x --to 2026-12-02; ", "complete x --due 2026-12-11T06:00:00Z"
	runStories(t, map[string]story{
		"moved":           {steps: moved + complete, state: "Active 2027-12-02", output: "next due"},
		"synced":          {steps: "sync 2026-12-05T06:00:00Z; " + complete, state: "Active 2027-12-05", output: "next due"},
		"with a date":     {steps: moved + complete + " --next 2027-06-01", state: "Active 2027-06-01", output: "next due"},
		"retried":         {steps: moved + complete + "; " + complete, state: "Active 2027-12-02", output: "unchanged"},
		"retried, weekly": {steps: "every 1w; " + moved + complete + "; " + complete, state: "Active 2026-12-09", output: "unchanged"},
		"retried, synced": {steps: moved + complete + "; sync 2027-12-02T06:00:00Z; " + complete, state: "Active 2027-12-02", output: "unchanged"},
		"after a snooze": {
			steps: "complete x --next 2026-12-12; snooze x --until 2026-12-14T06:00:00Z; wait 400h; complete x --due 2026-12-14T06:00:00Z",
			state: "Active 2027-12-12", output: "next due",
		},
		"moved later": {steps: "reschedule x --to 2026-12-20; " + complete, state: "Active 2026-12-20", output: "stays active"},
	})
}

func TestComplete_AppliesToAnOverdueDateThatWasCorrected(t *testing.T) {
	t.Parallel()
	const overdue, sync = "sync 2026-11-20T06:00:00Z; ", "sync 2026-11-22T06:00:00Z; "
	const complete = "complete x --due 2026-11-20T06:00:00Z"
	const completed = overdue + sync + complete
	runStories(t, map[string]story{
		"with an interval": {steps: completed, state: "Active 2027-11-22", output: "next due"},
		"without":          {steps: "every none; " + completed, state: "Completed 2026-11-22"},
		"with a date":      {steps: completed + " --next 2027-11-20", state: "Active 2027-11-20"},
		"final":            {steps: completed + " --next none", state: "Completed 2026-11-22"},
		"date added later": {steps: completed + " --next none; " + complete + " --next 2027-11-20", state: "Active 2027-11-20"},
		"retried":          {steps: completed + "; " + complete, state: "Active 2027-11-22", output: "unchanged"},
		"a year later":     {steps: completed + "; wait 9000h; " + complete, state: "Active 2027-11-22", output: "unchanged"},
		"cancelled":        {steps: overdue + sync + "cancel x --yes; " + complete, state: "Cancelled 2026-11-22"},
		"after a snooze":   {steps: overdue + "snooze x --for 1h; wait 2h; " + sync + complete, state: "Active 2027-11-22"},
		"corrected twice":  {steps: "sync 2026-11-18T06:00:00Z; " + completed, state: "Active 2027-11-22"},
		"by an hour":       {steps: "wait 240h; sync 2026-12-11T07:00:00Z; complete x --due 2026-12-11T06:00:00Z", state: "Active 2027-12-11"},
		"never its date":   {steps: sync + complete, state: "Active 2026-11-22", output: "typo", code: cmdutil.ExitFailed},
		"still ahead":      {steps: overdue + "sync 2026-12-02T06:00:00Z; " + complete, state: "Active 2026-12-02", output: "stays active"},
		"notified again":   {steps: overdue + "wait 48h; sync 2026-12-02T06:00:00Z; " + complete, state: "Active 2026-12-02", output: "stays active"},
	})
}

func TestComplete_DoesNotMistakeAMoveForARenewal(t *testing.T) {
	t.Parallel()
	const moved, late = "reschedule x --to 2027-01-20; ", "complete x --due 2026-12-11T06:00:00Z; "
	const start, completed = "every none; " + moved + late, "Completed 2027-01-20"
	const renewed = "every none; complete x; complete x --next 2027-01-20; "
	runStories(t, map[string]story{
		"no interval":      {steps: start + "complete x", state: completed},
		"short interval":   {steps: "every 1w; " + moved + late + "complete x", state: "Active 2027-01-27"},
		"with a date":      {steps: start + "complete x --next 2027-06-01", state: "Active 2027-06-01"},
		"assigned since":   {steps: start + "assign x --to bob; complete x", state: completed},
		"moved again":      {steps: start + "reschedule x --to 2027-01-25; complete x", state: "Completed 2027-01-25"},
		"adopted":          {steps: start + "sync 2027-01-20T06:00:00Z; complete x", state: completed},
		"another hour":     {steps: start + "sync 2027-01-20T09:00:00Z; complete x", state: completed},
		"reopened before":  {steps: "complete x; reopen x; " + start + "complete x", state: completed},
		"then renewed":     {steps: start + "complete x --next 2027-06-01; complete x", state: "Active 2027-06-01", output: "already renewed"},
		"next date added":  {steps: renewed + "complete x", state: "Active 2027-01-20", output: "already renewed"},
		"renewal restored": {steps: renewed + "sync 2026-12-11T07:00:00Z; complete x; complete x", state: "Active 2027-01-20", output: "already renewed"},
		"warning":          {steps: "every none; wait 240h; " + moved + late + "complete x", state: completed, output: "!was renewed"},
		"slow clock":       {steps: "complete x; wait -5m; " + moved + "complete x", state: "Active 2027-01-20", output: "already renewed"},
	})
}

func TestComplete_DistinguishesAMoveFromARenewalWithinOneSecond(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]v1alpha1.WorkItemState{
		"reschedule x --to 2027-01-20; complete x --due 2026-12-11T06:00:00Z": v1alpha1.StateCompleted,
		"complete x; complete x --next 2027-01-20":                            v1alpha1.StateActive,
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), makeContract("ops"))
		for step := range strings.SplitSeq("every none; "+steps+"; complete x", "; ") {
			runStep(t, s, step)
		}
		if got := deadline.Wanted(s.GetItem("x")); got != want {
			t.Errorf("%s: another completion leaves the item %s, want %s", steps, got, want)
		}
	}
}

func TestComplete_DoesNotEndTheNextDeadlineRightAfterARenewal(t *testing.T) {
	t.Parallel()
	const renewed = "every none; complete x --next 2027-12-11; "
	runStories(t, map[string]story{
		"repeated":    {steps: renewed + "complete x", state: "Active 2027-12-11", output: "is already renewed"},
		"with a note": {steps: renewed + "complete x --note done", state: "Active 2027-12-11", output: "is already renewed"},
		"adopted":     {steps: renewed + "sync 2027-12-11T06:00:00Z; complete x", state: "Active 2027-12-11", output: "is already renewed"},
		"corrected":   {steps: renewed + "reschedule x --to 2027-12-01; complete x", state: "Active 2027-12-01", output: "is already renewed"},
		"named":       {steps: renewed + "complete x --due 2027-12-11T06:00:00Z", state: "Completed 2027-12-11"},
		"final":       {steps: renewed + "complete x --next none", state: "Completed 2027-12-11"},
		"much later":  {steps: renewed + "wait 5000h; complete x", state: "Completed 2027-12-11"},
		"no renewal":  {steps: "every none; complete x; sync 2027-12-11T06:00:00Z; complete x", state: "Completed 2027-12-11"},
	})
}

func TestComplete_KeepsARenewalThatACorrectionDropped(t *testing.T) {
	t.Parallel()
	const dropped = "complete x --next 2028-03-01; sync 2026-12-13T06:00:00Z; "
	runStories(t, map[string]story{
		"with an interval": {steps: dropped + "complete x", state: "Active 2028-03-01", output: "!Warning: x had"},
		"without":          {steps: "every none; " + dropped + "complete x", state: "Active 2028-03-01", output: "next due"},
		"an old message":   {steps: dropped + "complete x --due 2026-12-12T06:00:00Z; complete x", state: "Active 2028-03-01"},
		"final":            {steps: dropped + "complete x --next none", state: "Completed 2026-12-13", output: "had the due time 2028-03-01"},
		"another date":     {steps: dropped + "complete x --next 2028-04-01", state: "Active 2028-04-01", output: "had the due time 2028-03-01"},
		"confirmed":        {steps: dropped + "reschedule x --to 2026-12-13; complete x --next none", state: "Completed 2026-12-13", output: "!had the"},
		"confirmed late":   {steps: dropped + "wait 400h; reschedule x --to 2026-12-13", state: "Active 2026-12-13", output: "rescheduled"},
		"another past day": {steps: dropped + "wait 400h; reschedule x --to 2026-12-12", state: "Active 2026-12-13", output: "in the past", code: cmdutil.ExitUsage},
	})
}

func TestComplete_RenewsAnItemThatWasCompletedForALaterDueTime(t *testing.T) {
	t.Parallel()
	runStories(t, map[string]story{
		"synced": {steps: "complete x --next none; sync 2026-12-05T06:00:00Z; complete x --next 2026-12-08", state: "Active 2026-12-08"},
	})
}

func TestActions_WarnOfLikelyMistakes(t *testing.T) {
	t.Parallel()
	runStories(t, map[string]story{
		"next year's date": {steps: "cancel x --yes; sync 2027-12-11T06:00:00Z; complete x", state: "Active 2028-12-11", output: "more than half of its renewal interval"},
		"reminded":         {steps: "every 1w; complete x", state: "Active 2026-12-18", output: "!more than half"},
		"distant renewal":  {steps: "complete x --next 2207-12-11", state: "Active 2207-12-11", output: "more than 10 years away"},
		"distant move":     {steps: "reschedule x --to 2207-12-11", state: "Active 2207-12-11", output: "more than 10 years away"},
		"distant snooze":   {steps: "wait 300h; snooze x --until 2207-12-11", state: "Active 2026-12-11", output: "more than 10 years", code: cmdutil.ExitFailed},
		"long interval":    {steps: "every 20y; complete x", state: "Active 2046-12-11", output: "!years away"},
		"skipped":          {steps: "every 1mo; wait 1800h; complete x", state: "Active 2027-03-11", output: "2027-01-11T06:00:00Z, 2027-02-11T06:00:00Z"},
		"series shifted":   {steps: "every 1mo; reschedule x --to 2026-12-20", state: "Active 2026-12-20", output: "complete x --next 2027-01-11T06:00:00Z"},
		"series kept":      {steps: "every 1mo; reschedule x --to 2027-01-11", state: "Active 2027-01-11", output: "!Warning"},
		"series restored":  {steps: "every 1mo; reschedule x --to 2026-12-20; reschedule x --to 2026-12-11", state: "Active 2026-12-11", output: "!Warning"},
		"move by minutes":  {steps: "reschedule x --to 6m", state: "Active 2026-12-01", output: "6m is in minutes, not months"},
		"next in minutes":  {steps: "wait 240h; complete x --next 6m", state: "Active 2026-12-11", output: "6m is in minutes, not months"},
		"minutes meant":    {steps: "reschedule x --to 0h6m", state: "Active 2026-12-01", output: "!in minutes"},
		"reverted before":  {steps: "every none; complete x; activate; complete x", state: "Completed 2026-12-11", output: "state: Active"},
	})
}

func TestReopen_UndoesOneActionAtATime(t *testing.T) {
	t.Parallel()
	runStories(t, map[string]story{
		"snooze":             {steps: "complete x; snooze x --for 60w; reopen x", state: "Active 2027-12-11", output: "is no longer snoozed"},
		"snooze and renewal": {steps: "complete x; snooze x --for 60w; reopen x; reopen x", state: "Active 2026-12-11", output: "is no longer renewed"},
		"acknowledgement":    {steps: "complete x; ack x; reopen x", state: "Active 2027-12-11", output: "is no longer acknowledged"},
		"snoozed twice":      {steps: "complete x; snooze x --for 60w; reopen x --for 70w; reopen x; reopen x", state: "Active 2026-12-11"},
		"cancellation":       {steps: "complete x; cancel x --yes; reopen x; reopen x", state: "Active 2026-12-11"},
	})
}

func TestReopen_RestoresWhatWasThere(t *testing.T) {
	t.Parallel()
	const due = "Active 2026-12-11"
	runStories(t, map[string]story{
		"snooze":          {steps: "snooze x --for 60w; complete x; reopen x", state: due, output: "is still snoozed until"},
		"acknowledgement": {steps: "wait 2000h; ack x; complete x; reopen x", state: due, output: "is still acknowledged"},
		"under a snooze":  {steps: "ack x; snooze x --for 60w; reopen x", state: due, output: "is still acknowledged"},
		"then released":   {steps: "wait 2000h; ack x; complete x; reopen x; reopen x", state: due, output: "is no longer acknowledged"},
		"two renewals":    {steps: "complete x; complete x --due 2027-12-11T06:00:00Z; reopen x; reopen x", state: due},
	})
}

func TestReschedule_ToTheCurrentDueTimeDiscardsADroppedOne(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil), makeContract("ops"))
	for _, step := range []string{"complete x", "sync 2026-12-13T06:00:00Z", "reschedule x --to 2026-12-13"} {
		runStep(t, s, step)
		reconcile(t, s)
	}
	if warning := deadline.Of(s.GetItem("x")).Warning; warning != deadline.NoWarning {
		t.Errorf("got the warning %s, want none", warning)
	}
}

func TestActions_NameTheDroppedDueTimeThatTheyDiscard(t *testing.T) {
	t.Parallel()
	const dropped, named = "every none; complete x --next 2027-12-11; sync 2026-12-13T06:00:00Z; ", "had the due time 2027-12-11"
	runStories(t, map[string]story{
		"moved":           {steps: dropped + "reschedule x --to 2027-01-05", state: "Active 2027-01-05", output: named},
		"confirmed":       {steps: dropped + "reschedule x --to 2026-12-13", state: "Active 2026-12-13", output: named},
		"reopened":        {steps: dropped + "reopen x", state: "Active 2026-12-13", output: named},
		"restored":        {steps: dropped + "reschedule x --to 2027-12-11", state: "Active 2027-12-11", output: "!" + named},
		"restored late":   {steps: dropped + "wait 9600h; reschedule x --to 2027-12-11T06:00:00Z", state: "Active 2027-12-11"},
		"acknowledged":    {steps: dropped + "ack x", state: "Active 2026-12-13", output: "!" + named},
		"cancel undone":   {steps: dropped + "cancel x --yes; reopen x; complete x", state: "Active 2027-12-11"},
		"moved, complete": {steps: dropped + "reschedule x --to 2027-01-05; complete x", state: "Completed 2027-01-05"},
	})
}

func TestComplete_DoesNotMistakeACorrectionForARenewal(t *testing.T) {
	t.Parallel()
	const late = "complete x --due 2026-12-11T06:00:00Z; "
	const synced = "sync 2027-01-11T09:00:00Z; sync 2027-01-11T10:00:00Z; complete x --due 2027-01-11T09:00:00Z; "
	runStories(t, map[string]story{
		"synced":        {steps: synced + "complete x", state: "Active 2028-01-11"},
		"no interval":   {steps: "every none; " + synced + "complete x --next 2027-06-01", state: "Active 2027-06-01"},
		"then moved":    {steps: synced + "reschedule x --to 2027-01-20; complete x", state: "Active 2028-01-20"},
		"rescheduled":   {steps: "reschedule x --to 2027-01-20; " + late + "complete x", state: "Active 2028-01-20"},
		"next year":     {steps: "sync 2027-12-11T06:00:00Z; " + late + "complete x", state: "Active 2027-12-11", output: "already renewed"},
		"short renewal": {steps: "complete x --next 2027-02-01; complete x", state: "Active 2027-02-01", output: "already renewed"},
	})
}

func TestReschedule_AdvisesACommandThatKeepsTheSeries(t *testing.T) {
	t.Parallel()
	const renewed = "every 1mo; complete x; reschedule x --to 2027-01-20; reschedule x --to 2027-01-22"
	const advice = "complete x --next 2027-02-11T06:00:00Z --due 2027-01-22T06:00:00Z"
	runStories(t, map[string]story{
		"moved twice": {
			steps: "every 1mo; reschedule x --to 2026-12-20; reschedule x --to 2026-12-22",
			state: "Active 2026-12-22", output: "complete x --next 2027-01-11T06:00:00Z",
		},
		"renewed":    {steps: renewed, state: "Active 2027-01-22", output: advice},
		"followed":   {steps: renewed + "; " + advice, state: "Active 2027-02-11"},
		"moved back": {steps: renewed + "; reschedule x --to 2027-01-11", state: "Active 2027-01-11", output: "!series"},
	})
}

func TestActions_ReadDaysInTheItemsTimeZone(t *testing.T) {
	t.Parallel()
	const sydney = "every 1mo; zone Australia/Sydney; sync 2027-02-28T22:00:00Z; "
	const complete = sydney + "complete x --due 2027-02-28T22:00:00Z --next "
	runStories(t, map[string]story{
		"misspelled":  {steps: "zone Australia/Sidney; complete x", state: "Active 2027-12-11", output: `"Australia/Sidney"`},
		"renewed":     {steps: complete + "2027-04-01", state: "Active 2027-03-31", output: "due 2027-03-31T22:00:00Z"},
		"rescheduled": {steps: sydney + "reschedule x --to 2027-03-10", state: "Active 2027-03-09", output: "to 2027-03-09T22:00:00Z"},
		"default day": {steps: complete + "2027-03-31", state: "Active 2027-03-31", output: "!time zone"},
		"exact time":  {steps: complete + "2027-04-01T22:00:00Z", state: "Active 2027-04-01", output: "!time zone"},
		"no zone":     {steps: "sync 2027-02-28T22:00:00Z; reschedule x --to 2027-03-10", state: "Active 2027-03-10", output: "!time zone"},
	})
}

func TestReopen_UndoesARenewalWhateverTheState(t *testing.T) {
	t.Parallel()
	runStories(t, map[string]story{
		"state synced": {steps: "complete x; activate; reopen x", state: "Active 2026-12-11", output: "is no longer renewed"},
		"rescheduled":  {steps: "complete x; reschedule x --to 2027-12-20; reopen x", state: "Active 2026-12-11", output: "(renewal undone)"},
		"same second":  {steps: "complete x; wait -2m; reschedule x --to 2027-12-20; reopen x", state: "Active 2026-12-11"},
		"a manifest has set the date": {
			steps: "complete x --next none; sync 2027-12-11T06:00:00Z; reschedule x --to 2027-12-20; reopen x",
			state: "Active 2027-12-20", output: "unchanged",
		},
	})
}

func TestActions_CallARenewalARenewal(t *testing.T) {
	t.Parallel()
	const want = "was renewed to 2027-12-11T06:00:00Z after its last notification"
	runStories(t, map[string]story{
		"ack":    {steps: "complete x; ack x", state: "Active 2027-12-11", output: want},
		"snooze": {steps: "complete x; snooze x --for 60w", state: "Active 2027-12-11", output: want},
		"cancel": {steps: "complete x; cancel x --yes", state: "Cancelled 2027-12-11", output: want},
	})
}

func TestComplete_SaysOnceHowToUndoIt(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil), makeContract("ops"))
	reconcile(t, s)
	runStep(t, s, "sync 2027-12-11T06:00:00Z")
	reconcile(t, s)
	output, _ := runStep(t, s, "complete x --due 2027-12-11T06:00:00Z --next 2207-12-11")
	if strings.Count(output, "Warning") != 2 || strings.Count(output, "To undo it") != 1 {
		t.Errorf("want two warnings and one way to undo the action:\n%s", output)
	}
}
