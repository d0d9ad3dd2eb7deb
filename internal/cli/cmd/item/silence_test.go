// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"cmp"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// tale is what happens to the item x, which notifies the provider owner, from 1 December 2026 on. A step is a command, or one of:
//
//	{JSON}         a merge patch of the spec; the first one creates the item
//	due TIME       a patch of spec.dueTime, at 09:00 if TIME is a day
//	until TIME     time passes
//	unseen STEP    the controller does not run after the step
//	instantly STEP the next step follows within the same second
//	stored STEP    the controller of a163f13e records the step, which leaves the item's phase as it is
//	restore        the item is created again without its status
//	|              earlier messages are ignored
type tale struct {
	steps string
	// want lists the messages, and then the item's phase and problem. An error of the last command replaces both.
	want string
}

type teller struct {
	*stage.Stage
	t        *testing.T
	messages []string
	failure  string
}

func runTales(t *testing.T, tales map[string]tale) {
	t.Helper()
	for name, tc := range tales {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mail := wrappers.MakeProvider("mail", "ops").Type(v1alpha1.ProviderEmail).Obj()
			mail.Spec.Email = &v1alpha1.EmailProvider{From: "a@example.com", To: []v1alpha1.EmailAddress{"team@example.com"}}
			mail.Spec.Email.AssigneeDomains = append(mail.Spec.Email.AssigneeDomains, "example.com")
			item := wrappers.MakeWorkItem("x", "ops").Notify("owner").Obj()
			owner, boss := wrappers.MakeProvider("owner", "ops").Obj(), wrappers.MakeProvider("boss", "ops").Obj()
			s := &teller{Stage: stage.New(clitest.Now, item, owner, boss, mail), t: t}
			for step := range strings.SplitSeq(tc.steps, "; ") {
				s.run(step)
			}
			state := string(s.Item.Status.Phase)
			if problem := meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionDegraded); problem != nil {
				state += " " + problem.Reason
			}
			got := cmp.Or(s.failure, strings.Join(append(s.messages, state), ", "))
			if got != tc.want && (s.failure == "" || !strings.Contains(got, tc.want)) {
				t.Errorf("%s\n got: %s\nwant: %s", tc.steps, got, tc.want)
			}
		})
	}
}

func (s *teller) run(step string) {
	verb, rest, _ := strings.Cut(step, " ")
	s.AdvanceTime(time.Second)
	switch verb {
	case "|":
		s.messages = nil
	case "unseen":
		s.edit(rest)
	case "stored":
		s.edit(rest)
		s.Item.Status.History = history.Of(s.Item, s.Now)
		s.Item.Status.ObservedGeneration = s.Item.Generation
	case "instantly":
		s.edit(rest)
		s.passTime(s.Now)
		s.AdvanceTime(-time.Second)
	case "until":
		s.passTime(s.parseTime(rest))
	default:
		s.edit(step)
		s.passTime(s.Now.Add(2 * time.Second))
	}
}

func (s *teller) edit(step string) {
	verb, rest, _ := strings.Cut(step, " ")
	switch {
	case verb == "due":
		s.UpdateSpec(wrappers.Due(s.parseTime(rest)))
	case verb == "until":
		s.Now = s.parseTime(rest)
	case verb == "restore":
		s.Item.Status = v1alpha1.WorkItemStatus{}
		s.DeleteOutboxes()
	case strings.HasPrefix(step, "{"):
		s.Item = s.Item.DeepCopy()
		s.Item.Generation++
		if err := json.Unmarshal([]byte(step), &s.Item.Spec); err != nil {
			s.t.Fatal(err)
		}
	default:
		s.runCommand(step)
	}
}

func (s *teller) runCommand(command string) {
	shell := clitest.NewShellFromStage(s.t, s.Stage, interceptor.Funcs{})
	_, errOut, code := shell.Run(command + " x")
	s.failure = ""
	if code != 0 {
		s.failure = errOut
		return
	}
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec = shell.GetItem("x").Spec })
}

func (s *teller) parseTime(text string) time.Time {
	if len(text) == len(time.DateOnly) {
		text += "T09:00"
	}
	at, err := time.Parse("2006-01-02T15:04", text)
	if err != nil {
		s.t.Fatal(err)
	}
	return at
}

// passTime runs the controller whenever it has asked for that, and delivers each notification.
func (s *teller) passTime(end time.Time) {
	for !s.Now.After(end) {
		s.Reconcile()
		s.deliver()
		s.Reconcile()
		next := lifecycle.Evaluate(s.Item, nil, s.Now).NextCheck
		if next.IsZero() || next.After(end) {
			break
		}
		s.Now = next
	}
	s.Now = end
}

func (s *teller) deliver() {
	for i := range s.Outboxes {
		ob := &s.Outboxes[i]
		if ob.Status.Phase == v1alpha1.OutboxSent {
			continue
		}
		sent := wrappers.OutboxFrom(ob).Attempts(1, s.Now).Finished(v1alpha1.OutboxSent, s.Now)
		*ob = *sent.Delivered(metav1.ConditionTrue, v1alpha1.ReasonSent).Obj()
		s.messages = append(s.messages, s.Now.UTC().Format("2006-01-02 ")+ob.Spec.ProviderName+" "+string(ob.Spec.Transition))
	}
}

const (
	missed    = "due 2026-11-16; |; "
	completed = `{"state":"Completed"}; `
	escalates = `{"escalations":[{"after":"48h","notify":[{"providerName":"boss"}]}]}; `
	yearly    = `{"renewal":{"every":"1y"}}; `
)

func TestFinishing_HoldsForItsDate(t *testing.T) {
	t.Parallel()
	const (
		nextYear = "due 2027-11-16; until 2027-11-17"
		notified = "2027-11-16 owner Overdue, Overdue"
		soon     = "due 2026-12-02; until 2026-12-03"
		missSoon = "2026-12-02 owner Overdue, Overdue"
	)
	runTales(t, map[string]tale{
		"patch":                     {missed + completed + nextYear, notified},
		"patch, next day":           {missed + completed + soon, missSoon},
		"cancel":                    {missed + "cancel --yes; " + nextYear, notified},
		"never notified":            {"due 2027-01-20; " + completed + nextYear, notified},
		"without a date":            {completed + nextYear, notified},
		"earlier but ahead":         {"due 2027-06-01; complete; " + soon, missSoon},
		"later but passed":          {missed + completed + "due 2026-11-30", "2026-12-01 owner Overdue, Overdue"},
		"mistyped year":             {missed + `{"state":"Completed","completion":{"dueTime":"2062-11-16T09:00:00Z"}}; ` + nextYear, notified},
		"controller down":           {missed + "unseen " + completed + nextYear, notified},
		"cancel, controller down":   {missed + "unseen cancel --yes; " + nextYear, notified},
		"done and next due":         {missed + `{"state":"Completed","dueTime":"2027-11-16T09:00:00Z"}; until 2027-11-17`, notified},
		"cancelled with a date":     {missed + `{"state":"Cancelled","dueTime":"2027-11-16T09:00:00Z"}; until 2027-11-17`, "Cancelled"},
		"new date, controller down": {missed + "unseen due 2027-11-16; cancel --yes --due 2027-11-16T09:00:00Z", "Cancelled"},
		"done for the new date":     {missed + "instantly due 2027-11-16; " + completed + "until 2027-11-17", "Completed"},
		"and then moved again":      {missed + "instantly due 2027-10-16; " + completed + nextYear, notified},
		"corrected":                 {missed + completed + "due 2026-11-10", "Completed"},
		"correction reverted":       {missed + completed + "due 2026-11-10; due 2026-11-16", "Completed"},
		"another hour of the day":   {`{"allDay":true}; due 2027-01-20; cancel --yes; due 2027-01-20T17:00; until 2027-02-01`, "Cancelled"},
		"reverted":                  {missed + "cancel --yes; due 2027-11-16; due 2026-11-16; until 2028-01-01", "Cancelled"},
		"reverted when overdue":     {missed + completed + soon + "; |; due 2026-11-16; until 2028-01-01", "Completed"},
		"reverted twice":            {missed + completed + "due 2027-11-16; due 2026-11-16; " + nextYear, notified},
		"restored with a new date":  {missed + "cancel --yes; unseen due 2027-11-16; restore; until 2027-11-17", notified},
		"restored":                  {missed + "cancel --yes; restore; until 2027-11-17", "Cancelled"},
		"assigned afterwards":       {missed + "cancel --yes; due 2027-11-16; assign --to bob; until 2027-11-17", notified},
		"cancelled again":           {missed + "cancel --yes; due 2027-11-16; cancel --yes; until 2027-11-17", "Cancelled"},
		"completed again":           {missed + completed + "due 2027-11-16; complete; until 2027-11-17", "Completed"},
		"cancelled again by patch":  {missed + `cancel --yes; due 2027-11-16; {"lastAction":{"note":"again"}}; until 2027-11-17`, "Cancelled"},
		"third year":                {missed + "cancel --yes; due 2027-10-16; cancel --yes; " + nextYear, notified},
		"escalates":                 {escalates + missed + completed + soon + "; |; until 2026-12-05", "2026-12-04 boss Escalated, Overdue"},
	})
}

func TestSilencing_HoldsForItsDate(t *testing.T) {
	t.Parallel()
	const (
		snoozed  = missed + "snooze --for 8w; "
		later    = "due 2027-06-01; snooze --until 2027-07-01; "
		reminds  = `{"reminders":[{"before":"60d"}]}; `
		patchAck = `{"acknowledgement":{"occurrence":1}}; `
	)
	runTales(t, map[string]tale{
		"late work, new date":  {snoozed + "due 2026-12-02; until 2026-12-03", "2026-12-02 owner Overdue, Overdue"},
		"late work, corrected": {snoozed + "due 2026-11-20; until 2027-01-27", "2027-01-26 owner Overdue, Overdue"},
		"much earlier":         {later + "due 2026-12-02; until 2026-12-03", "2026-12-02 owner Overdue, Overdue"},
		"minutes later":        {later + "due 2027-06-01T09:05; until 2027-06-02", "2027-06-01 owner Overdue, Overdue"},
		"another hour of the day": {
			`{"allDay":true}; ` + later + "due 2027-06-01T08:00; until 2027-07-01T12:00", "2027-07-01 owner Overdue, Overdue",
		},
		"reverted":      {later + "due 2027-01-10; due 2027-06-01; until 2027-07-02", "2027-07-01 owner Overdue, Overdue"},
		"snoozed again": {later + "due 2027-01-10; snooze --until 2027-07-01; until 2027-07-02", "2027-07-01 owner Overdue, Overdue"},
		"released":      {later + "due 2027-01-10; ack; reopen; until 2027-01-11", "2027-01-10 owner Overdue, Overdue"},
		"cancelled too": {snoozed + "cancel --yes; due 2026-12-02; until 2026-12-03", "2026-12-02 owner Overdue, Overdue"},
		"restored":      {later + "unseen due 2027-01-10; restore; until 2027-01-11", "2027-01-10 owner Overdue, Overdue"},
		"next year's reminder": {
			reminds + snoozed + "due 2027-02-01; until 2026-12-04", "2026-12-03 owner Reminder, Open",
		},
		"acknowledged by patch": {
			reminds + "due 2027-01-20; " + patchAck + "|; due 2027-02-01; until 2026-12-04", "2026-12-03 owner Reminder, Open",
		},
		"acknowledged date returns":   {reminds + "due 2027-03-01; " + patchAck + "due 2027-04-01; due 2027-03-01; until 2027-02-01", "Open"},
		"acknowledged date corrected": {escalates + "due 2026-11-30; " + patchAck + "|; due 2026-11-29T10:00; until 2026-12-01T23:00", "Overdue"},
		"mistyped snooze":             {missed + "snooze --until 2072-01-11", "more than 10 years"},
		"mistyped acknowledgement":    {missed + "ack --until 2072-01-11", "more than 10 years"},
		"mistyped reopening":          {missed + completed + "reopen --until 2072-01-11", "more than 10 years"},
	})
}

func TestUpgrade_ReopensSilencedItems(t *testing.T) {
	t.Parallel()
	const finished = escalates + "due 2026-11-30; " + completed + "|; stored due 2027-01-10; "
	const snoozed = escalates + "due 2026-11-30; snooze --for 26w; |; stored due 2027-01-10; "
	const reopened = "2027-02-01 owner Overdue, 2027-02-03 boss Escalated, Overdue"
	runTales(t, map[string]tale{
		"ahead":              {finished + "until 2027-01-11", "2027-01-10 owner Overdue, Overdue"},
		"passed":             {finished + "unseen until 2027-02-01; until 2027-02-04", reopened},
		"tidied":             {finished + `unseen until 2027-02-01; until 2027-02-02; {"state":"Active"}; until 2027-02-04`, reopened},
		"long ago":           {finished + "unseen until 2027-02-10; until 2027-03-01", "Completed MovedWhileFinished"},
		"long ago, new date": {finished + "unseen until 2027-02-10; due 2027-03-01; until 2027-03-02", "2027-03-01 owner Overdue, Overdue"},
		"reverted":           {finished + "until 2026-12-05; due 2026-11-30", "Completed"},
		"snoozed":            {snoozed + "unseen until 2027-02-01; until 2027-02-04", reopened},
		"snoozed, long ago":  {snoozed + "unseen until 2027-02-10; until 2027-03-01", "Open MovedWhileSnoozed"},
		"series ended":       {yearly + "due 2027-01-10; complete --next none; until 2027-02-01", "Completed NotRenewed"},
	})
}

func TestFinishing_RefusesADoubtfulDeadline(t *testing.T) {
	t.Parallel()
	const (
		both    = "use --due 2026-11-16T09:00:00Z. To complete the new one, use --due "
		unknown = "has no record of the due time"
	)
	runTales(t, map[string]tale{
		"next year":        {missed + "due 2027-11-16; complete", both + "2027-11-16T09:00:00Z"},
		"next week":        {missed + "due 2026-12-08; complete", both + "2026-12-08T09:00:00Z"},
		"corrected twice":  {missed + "due 2027-11-16; due 2027-11-17; complete", both + "2027-11-17T09:00:00Z"},
		"controller down":  {missed + "unseen due 2027-11-16; complete", both + "2027-11-16T09:00:00Z"},
		"renewal":          {yearly + missed + "due 2027-11-16; complete", both + "2027-11-16T09:00:00Z"},
		"cancel":           {missed + "due 2027-11-16; cancel --yes", "To cancel the new one, use --due 2027-11-16T09:00:00Z"},
		"renewed early":    {"due 2026-12-20; due 2027-12-20; complete", "use --due 2026-12-20T09:00:00Z"},
		"former named":     {missed + "due 2027-11-16; complete --due 2026-11-16T09:00:00Z; until 2027-11-17", "2027-11-16 owner Overdue, Overdue"},
		"new one named":    {missed + "due 2027-11-16; complete --due 2027-11-16T09:00:00Z", "Completed"},
		"new one notified": {missed + "due 2026-12-08; until 2026-12-09; |; complete", "Completed"},
		"extended":         {"due 2026-12-10; due 2026-12-20; complete", "Completed"},
		"rescheduled":      {missed + "reschedule --to 2026-12-08; complete", "Completed"},
		"reused":           {missed + "complete; due 2027-11-16; complete", "Completed"},

		"late period":     {missed + "complete --next 2y", "--next 2028-11-16 to count from that due time, or --next 2028-12-01"},
		"mistyped year":   {"due 2027-01-12; complete --due 2026-01-12T09:00:00Z", unknown},
		"swapped digits":  {"due 2027-01-12; complete --due 2027-01-21T09:00:00Z", unknown},
		"ack":             {"due 2027-01-12; ack --due 2027-01-21T09:00:00Z", unknown},
		"snooze":          {missed + "snooze --for 1h --due 2026-11-15T09:00:00Z", unknown},
		"mistyped cancel": {missed + "cancel --yes --due 2026-11-15T09:00:00Z", unknown},
	})
}

func TestSeries_EndIsAnnouncedOnce(t *testing.T) {
	t.Parallel()
	const told = "2026-12-01 owner Cleared, Completed NotRenewed"
	const named = `{"state":"Completed","completion":{"dueTime":"2027-11-16T09:00:00Z"}}; `
	runTales(t, map[string]tale{
		"overdue":         {yearly + missed + completed + `{"title":"Other"}; until 2028-01-01`, told},
		"never notified":  {yearly + "due 2027-01-20; " + completed + "until 2028-01-01", told},
		"second year":     {yearly + missed + "complete; " + named + "until 2028-01-01", told},
		"continued":       {yearly + missed + completed + "|; complete --next 2027-11-16; until 2027-11-17", "2027-11-16 owner Overdue, Overdue"},
		"date returns":    {yearly + missed + completed + "due 2027-11-16; |; due 2026-11-16", "Completed NotRenewed"},
		"restored":        {yearly + missed + completed + "|; restore", "Completed NotRenewed"},
		"ended by a user": {yearly + missed + "complete --next none", "Completed NotRenewed"},
		"no renewal":      {missed + completed + "until 2028-01-01", "Completed"},
	})
}

func TestDefaults_KeepNotifying(t *testing.T) {
	t.Parallel()
	const (
		allDay   = `{"allDay":true,"timeZone":"Europe/Berlin"}; due 2026-12-02; `
		dueToday = "2026-12-02 owner Overdue, "
		mistyped = `{"notify":[{"providerName":"mail"}],"assignee":"onwer@example.com","reminders":[{"before":"14d"}]}; due 2026-12-10; |; `
		reminded = "2026-12-01 mail Reminder, Open"
		fixOwner = `{"assignee":"owner@example.com"`
		early    = `{"escalations":[{"after":"4h","notify":[{"providerName":"boss"}]}]}; `
	)
	runTales(t, map[string]tale{
		"acknowledgement ends": {missed + "ack; until 2026-12-09", "2026-12-02 owner Repeated, Overdue"},
		"also for the owner":   {escalates + missed + "ack; until 2026-12-09", "2026-12-02 boss Repeated, 2026-12-02 owner Repeated, Overdue"},
		"a note keeps the end": {missed + "ack --for 72h; ack --note waiting; until 2026-12-09", "2026-12-04 owner Repeated, Overdue"},
		"a patch without an end": {
			escalates + missed + "unseen ack; " + `{"acknowledgement":{"until":null}}; ack --note waiting; until 2026-12-09`,
			"2026-12-02 boss Repeated, 2026-12-02 owner Repeated, Overdue",
		},
		"ack before the due time": {
			`{"reminders":[{"before":"2d"}]}; due 2026-12-10; ack; until 2026-12-11`, "2026-12-10 owner Overdue, Overdue",
		},

		"day not over": {allDay + "until 2026-12-02T22:59", dueToday + "Overdue"},
		"day missed":   {allDay + "until 2026-12-09", dueToday + "2026-12-02 owner Repeated, Overdue"}, // At midnight in Berlin.
		"day missed, escalated": {
			early + allDay + "until 2026-12-02T20:00; |; until 2026-12-09", "2026-12-02 boss Repeated, 2026-12-02 owner Repeated, Overdue",
		},
		"day missed, controller down": {allDay + "until 2026-12-02T10:00; unseen until 2026-12-05; until 2026-12-09", dueToday + "2026-12-05 owner Repeated, Overdue"},
		"day missed, with repeats":    {`{"repeatEvery":"1d"}; ` + allDay + "until 2026-12-03T12:00", dueToday + "2026-12-03 owner Repeated, Overdue"},
		"day missed, acknowledged":    {allDay + "until 2026-12-02T10:00; ack; until 2026-12-09", dueToday + "2026-12-03 owner Repeated, Overdue"},
		"day done":                    {allDay + "until 2026-12-02T10:00; complete; until 2026-12-09", dueToday + "Completed"},
		"day already over":            {`{"allDay":true}; ` + missed + "until 2026-12-09", "Overdue"},

		"owner and later hour":   {mistyped + fixOwner + `,"dueTime":"2026-12-10T15:00:00Z"}; until 2026-12-10`, reminded},
		"owner and earlier hour": {mistyped + fixOwner + `,"dueTime":"2026-12-10T07:00:00Z"}; until 2026-12-09`, reminded},
		"owner after the move":   {mistyped + "due 2026-12-10T15:00; " + fixOwner + "}; until 2026-12-10", reminded},
		"owner and next day":     {mistyped + fixOwner + `,"dueTime":"2026-12-11T09:00:00Z"}; until 2026-12-10`, reminded},
		"owner and earlier day":  {mistyped + fixOwner + `,"dueTime":"2026-12-09T09:00:00Z"}; until 2026-12-08`, reminded},
		"handover after a move":  {mistyped + "reschedule --to 2026-12-11; assign --to owner@example.com; until 2026-12-10", reminded},
		"only the hour":          {mistyped + "due 2026-12-10T15:00; until 2026-12-10", "Open"},
	})
}
