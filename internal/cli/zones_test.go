// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

const inSydney = "--time-zone Australia/Sydney"

func TestOnlyADateWithoutATimeIsAllDay(t *testing.T) {
	t.Parallel()
	for due, want := range map[string]bool{"monday": true, "today": true, "2027-03-01T09:00": false, "5pm": false, "14d": false, "now": false} {
		s := newDayStory(t)
		s.run("create tax --due " + due)
		s.expectItem(strconv.FormatBool(want))
	}
	for cell, want := range map[string]bool{"2027-03-01 00:00": true, "2027-03-01 09:00": false, "2027-03-01 5pm": false, "n/a": true} {
		s := newDayStory(t)
		s.importDue("2027-03-01", inSydney)
		s.importDue(cell, "")
		s.expectItem(strconv.FormatBool(want))
	}
}

// spellAsTime gives an all-day item the spelling of bccaab6f's plugin.
func spellAsTime(item *v1alpha1.WorkItem) {
	item.Spec.DueTime = deadline.ManifestDueTime(item)
	item.Spec.AllDay = deadline.IsAllDay(item)
	item.Spec.DueDate = ""
}

func asImportedByOlderRelease(item *v1alpha1.WorkItem) {
	spellAsTime(item)
	item.Spec.AllDay = false
	item.Spec.TimeZone = ""
	record := item.Annotations[v1alpha1.AnnotationLastImported]
	item.Annotations[v1alpha1.AnnotationLastImported] = regexp.MustCompile(`"allDay":"[^"]*",`).ReplaceAllString(record, "")
}

func TestImportedRowGainsItsDayOnlyFromAKnownZone(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-01-15", inSydney)
	s.edit(asImportedByOlderRelease)
	s.importDue("2027-01-15", "")
	s.expectItem("2027-01-14T22:00:00Z true Australia/Sydney")

	s.edit(func(item *v1alpha1.WorkItem) { item.Spec.AllDay = false })
	s.importDue("2027-01-15", inSydney)
	s.expectItem("false")

	// A completed item keeps its due time, which is on the 14th in Berlin.
	s.edit(asImportedByOlderRelease)
	s.run("complete tax")
	s.importDue("2027-01-15", "--time-zone Europe/Berlin")
	s.expectItem("2027-01-14T22:00:00Z false")

	local := newDayStory(t)
	local.importDue("2027-01-15", "")
	local.edit(asImportedByOlderRelease)
	local.importDue("2027-01-15", "")
	local.expectItem("false")
}

func TestRelativeDayIsReadInTheItemsZone(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-01-15", inSydney)
	s.Clock.SetTime(s.Clock.Now().In(loadZone(t, "America/Los_Angeles")))
	s.run("reschedule tax --to monday")
	s.expectItem("2026-12-06T22:00:00Z")
	s.run("reschedule tax --to today") // It is 20:00 in Sydney.
	s.expectItem("2026-11-30T22:00:00Z")
	s.run("complete tax --next friday")
	s.expectItem("2026-12-03T22:00:00Z")
}

func TestItemZoneReplacesOnlyTheDefault(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.run("create tax --notify mail --due 2027-03-01T00:00:00+01:00")
	s.edit(func(item *v1alpha1.WorkItem) {
		item.Spec.TimeZone = "Europe/Berlin"
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
	})
	s.Clock.SetTime(s.GetItem("tax").Spec.DueTime.UTC())
	s.expect("the mail", s.renderMessage(v1alpha1.ProviderEmail), "Overdue: Tax", "1 March 2027, 00:00 CET")
	s.reader = time.UTC
	s.expect("the mail", s.renderMessage(v1alpha1.ProviderEmail), "28 February 2027, 23:00 UTC")
	s.run("complete tax")
	s.expectItem("2027-03-31T22:00:00Z")
}

func TestScheduledDayBelongsToItsMonthForEveryReader(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	schedule := &v1alpha1.WorkItemSchedule{Spec: v1alpha1.WorkItemScheduleSpec{Schedule: "0 9 1 * *", TimeZone: "Australia/Sydney"}}
	schedule.Namespace, schedule.Name = "ops", "rent"
	schedule.CreationTimestamp.Time = s.Clock.Now()
	schedule.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{Title: "Rent", AllDay: true}
	if err := s.Client.Create(t.Context(), schedule); err != nil {
		t.Fatal(err)
	}
	s.expect("the calendar", s.run("export -o ics --period 2027-04"), "DTSTART;VALUE=DATE:20270401", "DTEND;VALUE=DATE:20270402")
}

func TestUnknownZoneIsAProblemButStillNotifies(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2026-12-01", inSydney+" --notify mail")
	s.edit(spellAsTime)
	s.edit(func(item *v1alpha1.WorkItem) { item.Spec.TimeZone = "Sydney" })
	s.expect("list", s.run("list"), v1alpha1.ReasonTimeZoneUnknown)
	s.expect("explain", s.run("explain tax"), "Australia/Sydney")
	s.expect("the mail", s.renderMessage(v1alpha1.ProviderEmail), "30 November 2026, 22:00 UTC")
}

func TestValidateAcceptsAnyOffsetButNoUnknownZone(t *testing.T) {
	t.Parallel()
	const manifest = `apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: tax}
spec:
  title: Tax
  dueTime: "2027-03-01T00:00:00+01:00"
  notify: [{providerName: mail}]
`
	const command = "validate -f - --strict --known-provider mail -o json"
	s := newDayStory(t)
	s.Input = manifest
	s.expect("validate", s.run(command), `"findings": []`)
	s.Input = manifest + "  timeZone: Berlin"
	out, _, _ := s.Run(command)
	s.expect("validate", out, "use Europe/Berlin")
}

func TestValidateNotesZonesThatChangeTheDay(t *testing.T) {
	t.Parallel()
	const fields = "title: Tax, notify: [{providerName: mail}], allDay: true, timeZone: America/New_York"
	const template = "template: {spec: {" + fields + "}}"
	const source = "resource: {version: v1, resource: namespaces}, dueTimeExpression: object.metadata.name, "
	for _, tc := range []struct{ kind, spec, want string }{
		{"WorkItem", fields + ", dueTime: '2027-03-01T00:00:00Z'", "replace it with dueDate: 2027-03-01"},
		{"WorkItem", fields + ", dueTime: '2027-03-01T00:00:00-05:00', renewal: {every: 1mo, timeZone: UTC}", `"findings": []`},
		{"WorkItem", fields + ", dueTime: '2027-03-01T22:00:00-05:00', renewal: {every: 1mo, timeZone: UTC}", "count from 2027-03-02"},
		{"WorkItemSchedule", "schedule: '0 0 1 * *', " + template, "set spec.timeZone to America/New_York"},
		{"WorkItemSource", source + template, "set spec.timeZone to America/New_York"},
		{"WorkItemSource", source + template + ", timeZone: America/New_York", `"findings": []`},
	} {
		s := newDayStory(t)
		s.Input = "apiVersion: workitem.dev/v1alpha1\nmetadata: {name: tax}\nkind: " + tc.kind + "\nspec: {" + tc.spec + "}"
		s.expect("validate", s.run("validate -f - --strict --known-provider mail -o json"), tc.want)
	}
}

func TestRowIsAllDayAgainWithoutItsTime(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-01-15", "")
	wasAllDay := deadline.IsAllDay(s.GetItem("tax")) // The local zone may have no name.
	s.importDue("2027-01-15 14:00", "")
	s.importDue("2027-01-16", "")
	s.expectItem(strconv.FormatBool(wasAllDay))
}

func TestAdoptingHandedOverItemsKeepsTheirDayAndChoices(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-01-15", inSydney+" --column status=")
	s.edit(func(item *v1alpha1.WorkItem) { delete(item.Labels, v1alpha1.LabelImport) })
	s.run("reschedule tax --to 2027-01-16")
	s.importDue("2027-01-15", "--adopt")
	s.expectItem("2027-01-15T22:00:00Z true Australia/Sydney")
	s.expect("the record", s.GetItem("tax").Annotations[v1alpha1.AnnotationLastImported], `"status":""`)
}

func TestTimeOfDayForAnAllDayItemGetsANote(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"reschedule tax --to", "complete tax --next"} {
		s := newDayStory(t)
		s.run("create tax --due 2027-01-15")
		_, messages, _ := s.Run(command + " 2027-02-01T12:00")
		s.expect(command, messages, "on time for the whole day")
	}
}

func TestCorrectingOnlyOneZoneIsAProblem(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-03-01", inSydney+" --notify mail --renew 1mo")
	s.edit(func(item *v1alpha1.WorkItem) { item.Spec.TimeZone = "America/Chicago" })
	s.expect("list", s.run("list"), "TimeZoneMismatch")
	s.expect("explain", s.run("explain tax"), "spec.renewal.timeZone")
}

func TestReminderInMonthsIsOnItsDayInSydney(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.Input = "{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, metadata: {name: tax}, spec: {title: Tax, dueDate: 2027-12-31, " +
		"timeZone: Australia/Sydney, notify: [{providerName: mail}], reminders: [{before: 3mo}]}}"
	s.expect("the preview", s.run("validate -f - --strict --known-provider mail --preview"), "2027-09-29T23:00:00Z")
}

func TestRenewalWithoutAZoneGivesNoUserAnotherDay(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.run("create tax --notify mail --due 2027-03-01T00:00:00+01:00")
	s.edit(func(item *v1alpha1.WorkItem) { item.Spec.Renewal = &v1alpha1.Renewal{Every: "1mo"} })
	s.Clock.SetTime(s.GetItem("tax").Spec.DueTime.In(loadZone(t, "Europe/Berlin")))
	_, refusal, _ := s.Run("complete tax")
	s.expect("the refusal", refusal, "2027-04-01T00:00:00+02:00", "2027-03-29T01:00:00+02:00", "--next")
	s.expectItem("2027-02-28T23:00:00Z")
	s.run("complete tax --next 2027-04-01T00:00:00+02:00")
	s.expectItem("2027-03-31T22:00:00Z")
}

func TestAdoptionKeepsADueDateAndItsZone(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.run("create tax --due 2027-03-01 " + inSydney)
	s.importDue("2027-03-02", "--adopt")
	if spec := s.GetItem("tax").Spec; spec.DueDate != "2027-03-02" || spec.TimeZone != "Australia/Sydney" {
		t.Errorf("got %q in %s, want 2027-03-02 in Sydney", spec.DueDate, spec.TimeZone)
	}
}

func TestValidateNamesTheRightSpelling(t *testing.T) {
	t.Parallel()
	for field, want := range map[string]string{
		"renewEvery: 90d": "reminders, renewal, repeatEvery", "repeatEvery: 30": "such as 1d", "dueDate: 20270301": "written as 2027-03-01",
	} {
		s := newDayStory(t)
		s.Input = "{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, metadata: {name: tax}, spec: {title: Tax, " + field + "}}"
		out, errOut, _ := s.Run("validate -f -")
		s.expect("validate", out+errOut, want)
	}
}

func TestDueDateWorksInCommandsAndViews(t *testing.T) {
	t.Parallel()
	s := newDayStory(t)
	s.importDue("2027-02-01", inSydney+" --notify mail --renew 1mo")
	for _, flags := range []string{"--time-zone Pacific/Honolulu", inSydney} {
		s.importDue("2027-03-01", flags)
		if spec := s.GetItem("tax").Spec; spec.DueDate != "2027-03-01" || spec.DueTime != nil || !strings.HasSuffix(flags, spec.TimeZone) {
			t.Fatalf("%s stored %q and %v in %s, want only dueDate, in that zone", flags, spec.DueDate, spec.DueTime, spec.TimeZone)
		}
	}
	s.zone = loadZone(t, "Australia/Sydney")
	s.reader = loadZone(t, "Pacific/Honolulu")
	day := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	s.checkDay(day)
	s.expect("the timeline", s.run("timeline tax -o json"), "spec.dueDate")
	s.run("complete tax --due 2027-03-01")
	s.checkOutcome(day, report.OutcomeCompletedOnTime)
	s.checkDay(day.AddDate(0, 1, 0))
}

func TestValidateNamesTheResultingDayAndStillPasses(t *testing.T) {
	t.Parallel()
	const (
		item     = "title: Tax, notify: [{providerName: mail}], allDay: true, "
		template = "template: {spec: {" + item + "timeZone: America/New_York}}"
		quiet    = `"findings": []`
	)
	for _, tc := range []struct{ kind, labels, spec, want string }{
		{"WorkItem", "", item + "dueTime: '2027-03-01T00:00:00Z', timeZone: America/Chicago", "2027-02-28 in America/Chicago"},
		{"WorkItem", "", item + "dueDate: '2027-03-01T00:00:00Z', timeZone: America/Chicago", quiet},
		{"WorkItem", "", item + "dueTime: '2027-05-31T22:00:00Z', timeZone: Europe/Madrid", quiet},
		{"WorkItem", "", item + "dueTime: '2027-02-28T22:00:00Z', timeZone: Australia/Sydney", quiet},
		{"WorkItem", "", item + "dueTime: '2027-03-01T00:00:00Z', timeZone: Europe/Berlin", quiet},
		{"WorkItem", "workitem.dev/schedule: tax", item + "dueTime: '2027-02-28T23:00:00Z', timeZone: Europe/Berlin", quiet},
		{"WorkItem", "workitem.dev/source: tax", item + "dueTime: '2027-03-01T00:00:00Z', timeZone: America/New_York", quiet},
		{"WorkItemSchedule", "", "schedule: '0 0 1 3 *', " + template, "2027-03-01 is 2027-02-28 in America/New_York"},
		{"WorkItemSchedule", "", "schedule: '0 0 1 3 *', timeZone: America/New_York, " + template, quiet},
	} {
		s := newDayStory(t)
		s.Input = "apiVersion: workitem.dev/v1alpha1\nmetadata: {name: tax, labels: {" + tc.labels + "}}\nkind: " + tc.kind + "\nspec: {" + tc.spec + "}"
		s.expect("validate", s.run("validate -f - --strict --known-provider mail -o json"), tc.want)
	}
}
