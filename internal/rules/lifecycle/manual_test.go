// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// dateChange is a story, and a last step that changes the due time.
type dateChange struct{ story, step string }

// documentedChanges has examples for each row of the manual's table of due time changes, by the start of the row.
var documentedChanges = map[string][]dateChange{
	"A [missed date is corrected]":            {{"day:11", "sync:8"}, {"day:8 sync:5", "sync:7"}},
	"The previous deadline's due time":        {{"renew:375 day:4", "undo"}},
	"A [source]":                              {{"source day:9", "sync:15"}},
	"A source sets an earlier date":           {{"source day:2", "sync:8"}, {"source day:3", "sync:5"}, {"day:2 sync:9", "hour-earlier"}},
	"Anyone else sets an earlier day":         {{"day:3", "sync:9"}, {"day:3", "move:9"}},
	"A user [renews]":                         {{"day:9", "renew:15"}, {"day:9 complete", "sync:15"}},
	"The time moves later by less than a day": {{"day:4", "hour-later"}},
	"A user reschedules the item":             {{"day:9", "move:15"}},
	"A manifest or a sheet sets a later date": {{"day:9", "sync:40"}, {"day:11", "sync:375"}},
	"A manifest or a sheet sets any other":    {{"day:9", "sync:15"}, {"day:11", "sync:17"}},
}

var changeRowPattern = regexp.MustCompile(`(?m)^\| (.+) \| (Same|Next|Previous)[^|]* \| (Not sent|Sent at once|Sent halfway).*\|$`)

func TestDueTimeChangesAreAsTheManualSays(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/reference/due-time-changes.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := changeRowPattern.FindAllStringSubmatch(string(manual), -1)
	if len(rows) != len(documentedChanges) {
		t.Fatalf("the table has %d rows, want one for each of the %d lists of examples", len(rows), len(documentedChanges))
	}
	for _, row := range rows {
		for _, change := range examplesOf(t, row[1]) {
			gotDeadline, gotReminder := observeChange(t, change)
			if gotDeadline != row[2] || gotReminder != row[3] {
				t.Errorf("%s, %v: got %s and %s, want %s and %s", row[1], change, gotDeadline, gotReminder, row[2], row[3])
			}
		}
	}
}

func examplesOf(t *testing.T, row string) []dateChange {
	t.Helper()
	for start, examples := range documentedChanges {
		if strings.HasPrefix(row, start) {
			return examples
		}
	}
	t.Fatalf("the row %q has no examples", row)
	return nil
}

// observeChange returns what a change does to the deadline and to the passed reminder, in the words of the manual.
func observeChange(t *testing.T, change dateChange) (toDeadline, toReminder string) {
	t.Helper()
	tell := func(steps string) *story { return runStory(t, intent.Capabilities{}, change.story+" "+steps) }
	countReminders := func(s *story) int { return strings.Count(strings.Join(s.received, " "), "Reminder") }
	before := tell("")
	after := tell(change.step)

	toDeadline = "Same"
	if after.item.Status.Deadline > before.item.Status.Deadline {
		toDeadline = "Next"
	}
	if after.item.Status.Deadline < before.item.Status.Deadline {
		toDeadline = "Previous"
	}

	if countReminders(after) > countReminders(before) {
		return toDeadline, "Sent at once"
	}
	today := int(after.now.Sub(minute(0)).Minutes()) / day
	dueDay := int(deadline.CurrentDueTime(after.item).Sub(minute(0)).Minutes()) / day
	dayAfterHalfway := max(today, (today+dueDay)/2+1)
	if countReminders(tell(fmt.Sprintf("%s day:%d", change.step, dayAfterHalfway))) > countReminders(before) {
		return toDeadline, "Sent halfway"
	}
	return toDeadline, "Not sent"
}
