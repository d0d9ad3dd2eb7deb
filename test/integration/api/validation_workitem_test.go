// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"strings"
)

const (
	noControls = "must not contain control characters"
	dueExample = "must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	dnsLabel   = "must be a DNS label such as ops-webhook (up to 63 lowercase letters, digits and '-'"
)

var badWorkItems = map[string]invalidCase{
	"a spec is required":                       {`spec: null`, "spec", "Required value"},
	"a spec must be an object":                 {`spec: []`, "spec", "must be of type object"},
	"an unknown field of spec is an error":     {`spec: {tittle: x}`, "spec.tittle", "unknown field"},
	"an unknown field at the top is an error":  {`specs: {}`, "specs", "unknown field"},
	"field names are case-sensitive":           {`spec: {duetime: "2026-12-01T09:00:00Z"}`, "spec.duetime", "unknown field"},
	"a title is required":                      {`spec: {title: null}`, "spec.title", "Required value"},
	"a title is not empty":                     {`spec: {title: ""}`, "spec.title", "at least 1 char"},
	"a title is a string":                      {`spec: {title: 7}`, "spec.title", "must be of type string"},
	"a title has at most 256 chars":            {fmt.Sprintf(`spec: {title: %s}`, strings.Repeat("x", 257)), "spec.title", "may not be more than 256"},
	"a title has at most 256 emoji":            {fmt.Sprintf(`spec: {title: %s}`, strings.Repeat("🔥", 257)), "spec.title", "may not be more than 256"},
	"a title has no U+0001":                    {`spec: {title: "a\u0001"}`, "title", noControls},
	"a title has no NUL":                       {`spec: {title: "a\u0000"}`, "title", noControls},
	"a title is saved as UTF-8":                {`spec: {title: "caf\ufffd"}`, "spec.title", "save the file as UTF-8"},
	"a description is saved as UTF-8":          {`spec: {description: "caf\ufffd"}`, "spec.description", "save the file as UTF-8"},
	"an assignee is saved as UTF-8":            {`spec: {assignee: "J\ufffdrgen"}`, "spec.assignee", "save the file as UTF-8"},
	"a title has no vertical tab":              {`spec: {title: "a\u000b"}`, "title", noControls},
	"a title has no escape":                    {`spec: {title: "\u001b[31mred"}`, "title", noControls},
	"a title has no DEL":                       {`spec: {title: "a\u007f"}`, "title", noControls},
	"a title has no C1 control":                {`spec: {title: "a\u0085"}`, "title", noControls},
	"a title has no U+009F":                    {`spec: {title: "a\u009f"}`, "title", noControls},
	"a description has at most 4096 chars":     {fmt.Sprintf(`spec: {description: %s}`, strings.Repeat("x", 4097)), "spec.description", "may not be more than 4096"},
	"a note has no BEL":                        {`spec: {completion: {note: "a\u0007b"}}`, "note", noControls},
	"a completion is not empty":                {`spec: {completion: {}}`, "spec.completion", "have at least 1"},
	"a lastAction is not a completion":         {`spec: {lastAction: {type: Completed}}`, "spec.lastAction.type", "must be Cancelled, Snoozed, Reopened, Assigned or Rescheduled"},
	"a renewal interval has no minutes":        {`spec: {renewal: {every: 3m}}`, "spec.renewal.every", "every must be whole days"},
	"a renewal interval is not zero":           {`spec: {renewal: {every: 0d}}`, "spec.renewal.every", "every must be whole days"},
	"a renewal has an interval":                {`spec: {renewal: {from: Completion}}`, "spec.renewal.every", "Required value"},
	"a renewal has a known base":               {`spec: {renewal: {every: 1y, from: Today}}`, "spec.renewal.from", `"DueTime", "Completion"`},
	"a renewal has a portable time zone":       {`spec: {renewal: {every: 1y, timeZone: Local}}`, "spec.renewal.timeZone", "must be an IANA time zone name"},
	"a rescheduled due time exists":            {`spec: {rescheduled: {dueTime: "2027-02-30T09:00:00Z"}}`, "spec.rescheduled.dueTime", "must be an RFC 3339 time"},
	"a replaced due time has a time of day":    {`spec: {rescheduled: {dueTime: "2028-01-01T09:00:00Z", replaces: "2027-01-01"}}`, "spec.rescheduled.replaces", "must be an RFC 3339 time"},
	"a record's time is in UTC":                {`spec: {recentActions: [{number: 1, type: Edited, time: "2027-01-01T09:00:00+01:00"}]}`, "time", "time must be a UTC time"},
	"a record's dueTime is in UTC":             {`spec: {recentActions: [{number: 1, type: Edited, dueTime: "2027-01-01T09:00:00+01:00"}]}`, "dueTime", "dueTime must be a UTC time"},
	"a record's newDueTime is in UTC":          {`spec: {recentActions: [{number: 1, type: Edited, newDueTime: "2027-01-01T09:00:00+01:00"}]}`, "newDueTime", "newDueTime must be a UTC time"},
	"a record's completedDueTime is in UTC":    {`spec: {recentActions: [{number: 1, type: Edited, completedDueTime: "2027-01-01T09:00:00+01:00"}]}`, "completedDueTime", "completedDueTime must be a UTC time"},
	"a record's until is in UTC":               {`spec: {recentActions: [{number: 1, type: Edited, until: "2027-01-01T09:00:00+01:00"}]}`, "until", "until must be a UTC time"},
	"a record's former snooze is in UTC":       {`spec: {recentActions: [{number: 1, type: Edited, previousSnoozedUntil: "2027-01-01T09:00:00+01:00"}]}`, "previousSnoozedUntil", "previousSnoozedUntil must be a UTC time"},
	"records are in order":                     {`spec: {recentActions: [{number: 2, type: Edited}, {number: 1, type: Edited}]}`, "spec.recentActions", "increasing order of number"},
	"records have their own numbers":           {`spec: {recentActions: [{number: 1, type: Edited}, {number: 1, type: Edited}]}`, "spec.recentActions", "increasing order of number"},
	"a record's day exists":                    {`spec: {recentActions: [{number: 1, type: Edited, time: "2027-02-30T09:00:00Z"}]}`, "time", "time must be a UTC time"},
	"a lastAction has a type":                  {`spec: {lastAction: {by: ada}}`, "spec.lastAction.type", "Required value"},
	"a description has no BEL":                 {`spec: {description: "a\u0007b"}`, "description", noControls},
	"a description has no C1 control":          {`spec: {description: "\u009b31m"}`, "description", noControls},
	"an assignee has at most 253 chars":        {fmt.Sprintf(`spec: {assignee: %s}`, strings.Repeat("x", 254)), "spec.assignee", "may not be more than 253"},
	"an assignee is one line":                  {`spec: {assignee: "a\nb"}`, "assignee", noControls},
	"an assignee has no tab":                   {`spec: {assignee: "a\tb"}`, "assignee", noControls},
	"an assignee is a string":                  {`spec: {assignee: [a]}`, "spec.assignee", "must be of type string"},
	"a priority is one of four":                {`spec: {priority: Urgent}`, "spec.priority", `supported values: "Low", "Normal", "High", "Critical"`},
	"a priority is spelled with a capital":     {`spec: {priority: high}`, "spec.priority", `supported values: "Low", "Normal", "High", "Critical"`},
	"a priority is not empty":                  {`spec: {priority: ""}`, "spec.priority", `supported values: "Low", "Normal", "High", "Critical"`},
	"a state is one of three":                  {`spec: {state: Done}`, "spec.state", `supported values: "Active", "Completed", "Cancelled"`},
	"a phase is not a state":                   {`spec: {state: Overdue}`, "spec.state", `supported values: "Active", "Completed", "Cancelled"`},
	"escalations are a list":                   {`spec: {escalations: 1h}`, "spec.escalations", "must be of type array"},
	"there are at most 8 escalations":          {`spec: {escalations: ` + flowList(9, `{after: %dm, notify: [{providerName: a}]}`) + `}`, "spec.escalations", "must have at most 8 items"},
	"escalations increase":                     {`spec: {escalations: [{after: 2h, notify: [{providerName: a}]}, {after: 1h, notify: [{providerName: a}]}]}`, "spec.escalations", "must be in increasing order of after"},
	"escalations are not equal":                {`spec: {escalations: [{after: 1h, notify: [{providerName: a}]}, {after: 60m, notify: [{providerName: a}]}]}`, "spec.escalations", "without duplicates"},
	"the last escalation is also in order":     {`spec: {escalations: [{after: 1h, notify: [{providerName: a}]}, {after: 2h, notify: [{providerName: a}]}, {after: 90m, notify: [{providerName: a}]}]}`, "spec.escalations", "must be in increasing order of after"},
	"an escalation requires after":             {`spec: {escalations: [{notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "Required value"},
	"an escalation is not before the due time": {`spec: {escalations: [{after: -1m, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "after must be a duration such as 2h"},
	"after is a duration":                      {`spec: {escalations: [{after: later, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "after must be a duration such as 2h"},
	"after is not empty":                       {`spec: {escalations: [{after: "", notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "after must be a duration such as 2h"},
	"after is not in months":                   {`spec: {escalations: [{after: 1mo, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "such as 2h, 3d or 1d12h"},
	"steps in days are in order":               {`spec: {escalations: [{after: 3d, notify: [{providerName: a}]}, {after: 2h, notify: [{providerName: a}]}]}`, "spec.escalations", "increasing order"},
	"after is not below 1ms":                   {`spec: {escalations: [{after: 0.1ms, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "either 0s or between 1ms and 3650d"},
	"an escalation is within ten years":        {`spec: {escalations: [{after: 87600h1ms, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "either 0s or between 1ms and 3650d"},
	"an escalation does not overflow":          {`spec: {escalations: [{after: 99999999999h, notify: [{providerName: a}]}]}`, "spec.escalations[0].after", "either 0s or between 1ms and 3650d"},
	"an escalation has at least 1 provider":    {`spec: {escalations: [{after: 1h, notify: []}]}`, "spec.escalations[0].notify", "at least 1 item"},
	"an escalation requires notify":            {`spec: {escalations: [{after: 1h}]}`, "spec.escalations[0].notify", "Required value"},
	"an escalation has at most 16 providers":   {`spec: {escalations: [{after: 1h, notify: ` + flowList(17, `{providerName: p%d}`) + `}]}`, "spec.escalations[0].notify", "must have at most 16 items"},
	"escalation providers are unique":          {`spec: {escalations: [{after: 1h, notify: [{providerName: a}, {providerName: a}]}]}`, "spec.escalations[0].notify", "Duplicate value"},
}

func badDueDate(text string) invalidCase {
	return invalidCase{`spec: {dueTime: null, dueDate: "` + text + `"}`, "spec.dueDate", "must be a day that exists"}
}

var badDueTimes = map[string]invalidCase{
	"a day with a time":        badDueDate("2027-03-01T09:00:00Z"),
	"a day with an offset":     badDueDate("2027-03-01T00:00:00+01:00"),
	"a day with the year last": badDueDate("01.03.2027"),
	"a day in no leap year":    badDueDate("2100-02-29"),
	"the day 31 April":         badDueDate("2027-04-31"),
	"a day in the year 27":     badDueDate("0027-03-01"),
	"a day and a time":         {`spec: {dueDate: "2027-03-01", dueTime: "2027-03-01T09:00:00Z"}`, "spec", "dueDate and dueTime must not both be set"},
	"a day that is not whole":  {`spec: {dueTime: null, dueDate: "2027-03-01", allDay: false}`, "spec", "allDay must not be false with dueDate"},
	"a move to nowhere":        {`spec: {rescheduled: {replacesDate: "2027-03-01"}}`, "spec.rescheduled", "exactly one of dueTime and dueDate"},
	"a move from two dates": {
		`spec: {rescheduled: {dueDate: "2028-03-01", replacesDate: "2027-03-01", replaces: "2027-03-01T09:00:00Z"}}`,
		"spec.rescheduled", "replaces and replacesDate must not both be set",
	},
	"tomorrow":                   badDueTime("tomorrow"),
	"empty":                      badDueTime(""),
	"a date alone":               badDueTimeWithMessage("2026-12-01", "for a whole day, use dueDate: 2026-12-01"),
	"no zone":                    badDueTimeWithMessage("2026-12-01T09:00:00", "is missing the time zone"),
	"no seconds":                 badDueTime("2026-12-01T09:00Z"),
	"a space instead of the T":   badDueTimeWithMessage("2026-12-01 09:00:00Z", "use T as the separator"),
	"a lower-case t":             badDueTime("2026-12-01t09:00:00Z"),
	"a lower-case z":             badDueTime("2026-12-01T09:00:00z"),
	"a leap second":              badDueTime("2026-12-31T23:59:60Z"),
	"30 February":                badDueTimeWithMessage("2026-02-30T09:00:00Z", "not a valid calendar date: 2026-02-30"),
	"29 February, non-leap year": badDueTimeWithMessage("2026-02-29T09:00:00Z", "not a valid calendar date"),
	"month 13":                   badDueTimeWithMessage("2026-13-01T09:00:00Z", "not a valid calendar date"),
	"day 0":                      badDueTimeWithMessage("2026-12-00T09:00:00Z", "not a valid calendar date"),
	"24:00":                      badDueTime("2026-12-01T24:00:00Z"),
	"minute 60":                  badDueTime("2026-12-01T09:60:00Z"),
	"year 10000":                 badDueTime("10000-01-01T00:00:00Z"),
	"year 10000 by its zone":     badDueTime("9999-12-31T23:59:59-01:00"),
	"year 0":                     badDueTime("0000-01-01T00:00:00Z"),
	"a time before 1970":         badDueTime("1969-12-31T23:59:59Z"),
	"before 1970 by its zone":    badDueTime("1970-01-01T00:00:00+00:01"),
	"a zone of 24 hours":         badDueTime("2026-12-01T09:00:00+24:00"),
	"a zone without a colon":     badDueTimeWithMessage("2026-12-01T09:00:00+0100", "use 2026-12-01T09:00:00+01:00"),
	"a zone with 60 minutes":     badDueTime("2026-12-01T09:00:00+01:60"),
	"a zone by name":             badDueTime("2026-12-01T09:00:00CET"),
	"half a second":              badDueTime("2026-12-01T09:00:00.5Z"),
	"a nanosecond":               badDueTime("2026-12-01T09:00:00.000000001Z"),
	"ten digits of a second":     badDueTime("2026-12-01T09:00:00.0000000000Z"),
	"a comma in the second":      badDueTime("2026-12-01T09:00:00,0Z"),
	"a space at the end":         badDueTime("2026-12-01T09:00:00Z "),
	"a new line at the end":      badDueTime(`2026-12-01T09:00:00Z\n`),
	"a duration":                 badDueTime("2h"),
	"too long":                   {`spec: {dueTime: ` + strings.Repeat("2", 65) + `x}`, "spec.dueTime", "may not be more than 64"},
	"a number of seconds":        {`spec: {dueTime: 1796115600}`, "spec.dueTime", "must be of type string"},
}

func badDueTime(value string) invalidCase { return badDueTimeWithMessage(value, dueExample) }

// badDueTimeWithMessage is a due time with a common mistake that has a specific error message.
func badDueTimeWithMessage(value, wantMessage string) invalidCase {
	return invalidCase{fmt.Sprintf(`spec: {dueTime: "%s"}`, value), "spec.dueTime", wantMessage}
}

var badTargets = map[string]invalidCase{
	"a class with a space":                {`spec: {className: On call}`, "spec.className", className},
	"at most 16 are notified":             {`spec: {notify: ` + flowList(17, `{providerName: p%d}`) + `}`, "spec.notify", "must have at most 16 items"},
	"providers are unique":                {`spec: {notify: [{providerName: a}, {providerName: b}, {providerName: a}]}`, "spec.notify", "notify must not name a provider twice"},
	"notify lists objects":                {`spec: {notify: [a]}`, "spec.notify[0]", "must be of type object"},
	"a provider has a name":               {`spec: {notify: [{}]}`, "providerName", "Required value"},
	"a provider's name is not null":       {`spec: {notify: [{providerName: }]}`, "providerName", "Required value"},
	"a provider's name is not empty":      badProviderName(""),
	"a provider's name has no dots":       badProviderName("ops.webhook"),
	"a provider's name is lower-case":     badProviderName("Ops"),
	"a provider's name has no underscore": badProviderName("ops_webhook"),
	"a provider's name has no colon":      badProviderName("ops:1"),
	"a provider's name has one slash":     badProviderName("a/b/c"),
	"a shared provider has a name":        badProviderName("platform/"),
	"a provider is in a namespace":        badProviderName("/pager"),
	"a shared provider's name is a label": badProviderName("platform/Pager"),
	"a namespace has no dots":             badProviderName("plat.form/pager"),
	"a provider's name has no umlaut":     badProviderName("öps"),
	"a name has no leading hyphen":        badProviderName("-ops"),
	"a name has no trailing hyphen":       badProviderName("ops-"),
	"a provider's name is one line":       badProviderName(`ops\n`),
	"a provider's name is at most 63":     badProviderName(strings.Repeat("x", 64)),
	"a shared provider's is at most 63":   badProviderName("a/" + strings.Repeat("x", 64)),
	"a namespace's name is at most 63":    badProviderName(strings.Repeat("x", 64) + "/a"),
	"a provider has at most 127 chars":    {`spec: {notify: [{providerName: ` + strings.Repeat("x", 128) + `}]}`, "spec.notify[0].providerName", "may not be more than 127"},
	"an escalation's provider has a name": {`spec: {escalations: [{after: 1h, notify: [{providerName: a.b}]}]}`, "spec.escalations[0].notify[0].providerName", dnsLabel},
	"an unknown field beside the name":    {`spec: {notify: [{providerName: a, channel: b}]}`, "spec.notify[0].channel", "unknown field"},
}

func badProviderName(value string) invalidCase {
	return invalidCase{fmt.Sprintf(`spec: {notify: [{providerName: "%s"}]}`, value), "spec.notify[0].providerName", dnsLabel}
}
