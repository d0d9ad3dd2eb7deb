// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"testing"
)

const (
	beforeExample     = "before must be a period such as 30d, 2w, 36h or 1d12h"
	repeatExample     = "repeatEvery must be a period such as 1d, 4h or 30m"
	duplicateReminder = "each reminder must have a different before value"
)

var badReminders = map[string]invalidCase{
	"reminders are a list":              {`spec: {reminders: 30d}`, "spec.reminders", "must be of type array"},
	"a reminder is not a string":        {`spec: {reminders: [30d]}`, "spec.reminders[0]", "must be of type object"},
	"a reminder requires before":        {`spec: {reminders: [{notify: [{providerName: a}]}]}`, "spec.reminders[0].before", "Required value"},
	"there are at most 8 reminders":     {`spec: {reminders: ` + flowList(9, `{before: %dm}`) + `}`, "spec.reminders", "must have at most 8 items"},
	"a reminder is not zero":            badReminder("0d"),
	"a reminder is at least a minute":   badReminder("59s"),
	"a reminder is not a decimal":       badReminder("1.5d"),
	"a reminder's units are in order":   badReminder("12h1d"),
	"a reminder has no sign":            badReminder("-1d"),
	"a reminder is within 520 weeks":    badReminder("520w1m"),
	"a reminder is not a number":        {`spec: {reminders: [{before: 30}]}`, "spec.reminders[0].before", "must be of type string"},
	"reminders are unique":              {`spec: {reminders: [{before: 1d}, {before: 1d}]}`, "spec.reminders", duplicateReminder},
	"a day and 24 hours are the same":   {`spec: {reminders: [{before: 1w}, {before: 1d}, {before: 24h}]}`, "spec.reminders", duplicateReminder},
	"a year and 12 months are the same": {`spec: {reminders: [{before: 1y}, {before: 12mo}]}`, "spec.reminders", duplicateReminder},
	"reminder providers are unique":     {`spec: {reminders: [{before: 1d, notify: [{providerName: a}, {providerName: a}]}]}`, "spec.reminders[0].notify", "Duplicate value"},
	"at most 16 reminder providers":     {`spec: {reminders: [{before: 1d, notify: ` + flowList(17, `{providerName: p%d}`) + `}]}`, "spec.reminders[0].notify", "must have at most 16 items"},
	"a reminder's provider has a name":  {`spec: {reminders: [{before: 1d, notify: [{providerName: a.b}]}]}`, "spec.reminders[0].notify[0].providerName", dnsLabel},
	"repeatEvery has a unit":            badRepeatEvery("30"),
	"repeatEvery is not empty":          {`spec: {repeatEvery: ""}`, "spec.repeatEvery", "at least 2 char"},
	"repeatEvery is at least 5m":        badRepeatEvery("4m"),
	"repeatEvery is within 520 weeks":   badRepeatEvery("3641d"),
	"repeatEvery is a period":           badRepeatEvery("daily"),
}

func badReminder(before string) invalidCase {
	return invalidCase{fmt.Sprintf(`spec: {reminders: [{before: "%s"}]}`, before), "spec.reminders[0].before", beforeExample}
}

func badRepeatEvery(every string) invalidCase {
	return invalidCase{fmt.Sprintf(`spec: {repeatEvery: "%s"}`, every), "spec.repeatEvery", repeatExample}
}

var badAcknowledgements = map[string]invalidCase{
	"an acknowledgement names the occurrence":    {`spec: {acknowledgement: {by: ada}}`, "spec.acknowledgement.occurrence", "Required value"},
	"occurrences count from 1":                   {`spec: {acknowledgement: {occurrence: 0}}`, "spec.acknowledgement.occurrence", "greater than or equal to 1"},
	"phase is Open or Overdue":                   {`spec: {acknowledgement: {occurrence: 1, phase: Completed}}`, "spec.acknowledgement.phase", "phase must be Open or Overdue"},
	"until is a timestamp":                       {`spec: {acknowledgement: {occurrence: 1, until: tomorrow}}`, "spec.acknowledgement.until", "until must be an RFC 3339 time"},
	"dueTime is a timestamp":                     {`spec: {acknowledgement: {occurrence: 1, dueTime: today}}`, "spec.acknowledgement.dueTime", "dueTime must be an RFC 3339 time"},
	"time is a timestamp":                        {`spec: {acknowledgement: {occurrence: 1, time: now}}`, "spec.acknowledgement.time", "time must be an RFC 3339 time"},
	"an acknowledgement's author is on one line": {`spec: {acknowledgement: {occurrence: 1, by: "a\nb"}}`, "spec.acknowledgement.by", noControls},
	"an acknowledgement's note has no BEL":       {`spec: {acknowledgement: {occurrence: 1, note: "a\u0007"}}`, "spec.acknowledgement.note", noControls},
	"an acknowledgement has no other fields":     {`spec: {acknowledgement: {occurrence: 1, reason: x}}`, "spec.acknowledgement.reason", "unknown field"},
}

func TestRemindersAndActionsAreAccepted(t *testing.T) {
	for _, patch := range []string{
		`spec: {reminders: [], repeatEvery: 5m}`,
		`spec: {reminders: ` + flowList(8, `{before: 1%dd, notify: [{providerName: a}]}`) + `}`,
		`spec: {reminders: [{before: 3mo}, {before: 3m}, {before: 3y}, {before: 1y}, {before: 2y}]}`,
		`spec: {acknowledgement: {occurrence: 1}}`,
		`spec: {acknowledgement: {occurrence: 2, phase: Overdue, by: ada@example.com, time: "2026-12-01T09:00:00Z", until: "2026-12-01T10:00:00+01:00", note: "a\nb", uid: 5d0c, dueTime: "2026-12-01T09:00:00Z"}}`,
	} {
		if _, err := workItem.create(t, encode(t, workItem.withPatch(t, patch)), dryRun); err != nil {
			t.Errorf("%s: %v", patch, err)
		}
	}
}
