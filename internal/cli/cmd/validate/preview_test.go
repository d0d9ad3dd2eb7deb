// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var columnGap = regexp.MustCompile(` {2,}`)

// The clock shows 2026-12-01T09:00:00Z.
func TestPreview_ListsNotificationsInOrder(t *testing.T) {
	t.Parallel()
	quiet := formatProvider("mail", webhook+", quiet: {timeZone: UTC, weekly: [{from: '20:00', to: '07:00'}]}")
	const night = `title: A, dueTime: "2027-01-04T22:00:00Z", ` + notify
	const escalation = ", escalations: [{after: 2h, notify: [{providerName: pager}]}]"
	for name, c := range map[string]struct{ input, flags, want string }{
		"item": {formatItem(due + notify + escalation + ", reminders: [{before: 1w}], repeatEvery: 1d"), "", `
2026-12-28T09:00:00Z a Reminder mail
2027-01-04T09:00:00Z a Overdue mail
2027-01-04T11:00:00Z a Escalated (step 1) pager
2027-01-05T09:00:00Z a Repeated (every 1d) pager`},
		"already overdue": {formatItem(`title: A, dueTime: "2026-12-01T08:00:00Z", ` + notify + escalation), "", `
2026-12-01T09:00:00Z a Overdue mail (when applied)
2026-12-01T10:00:00Z a Escalated (step 1) pager`},
		"quiet hours": {quiet + formatItem(night+escalation+", reminders: [{before: 1h}]"), "", `
2027-01-04T19:00:00Z a Reminder mail
2027-01-05T00:00:00Z a Escalated (step 1) pager
2027-01-05T07:00:00Z a Overdue mail (after quiet hours)`},
		"escalation keeps its interval": {quiet + strings.Replace(quiet, "mail", "pager", 1) + formatItem(night+escalation), "", `
2027-01-05T07:00:00Z a Overdue mail (after quiet hours)
2027-01-05T09:00:00Z a Escalated (step 1) pager (after quiet hours)`},
		"schedule": {
			formatSchedule("schedule: 0 9 1 */3 *, timeZone: Europe/Berlin, each: [{name: db}], " +
				"template: {spec: {title: A, reminders: [{before: 6w}], " + notify + "}}"), "--preview-due-times 2", `
2026-12-01T09:00:00Z a-db-20270101t0800 Reminder mail (when applied)
2027-01-01T08:00:00Z a-db-20270101t0800 Overdue mail
2027-02-18T07:00:00Z a-db-20270401t0700 Reminder mail
2027-04-01T07:00:00Z a-db-20270401t0700 Overdue mail`,
		},
		"interval": {formatSchedule("recurrence: {every: 2w, start: '2027-01-04T09:00', exclude: ['2027-01-18'], onExcluded: Skip}, " + template), "", `
2027-01-04T09:00:00Z a-20270104t0900 Overdue mail
2027-02-01T09:00:00Z a-20270201t0900 Overdue mail
2027-02-15T09:00:00Z a-20270215t0900 Overdue mail`},
		"limit": {formatSchedule("schedule: '@daily', digest: {}, " + template), "--preview-due-times 50 --preview-limit 1", `
2026-12-02T00:00:00Z a-20261202t0000 Digest mail
Note: the preview omits 49 later notifications; raise --preview-limit to see more`},
	} {
		out, code := validate(t, c.input, "--preview "+c.flags)
		_, got, _ := strings.Cut(columnGap.ReplaceAllString(out, " "), "TIME ITEM NOTIFICATION PROVIDER")
		if diff := cmp.Diff(c.want+"\n", got); diff != "" || code != 0 {
			t.Errorf("%s: exit code %d:\n%s\n%s", name, code, diff, out)
		}
	}
}

func TestPreview_OmitsWhatSendsNothing(t *testing.T) {
	t.Parallel()
	const none = "send no notifications"
	runCases(t, map[string]testCase{
		"completed":    {formatItem(due + notify + ", state: Completed"), "--preview", 0, none},
		"no due time":  {formatItem("title: A, " + notify), "--preview", 0, none},
		"suspended":    {formatSchedule("schedule: '@daily', suspend: true, " + template), "--preview", 0, none},
		"unknown zone": {formatSchedule("schedule: '@daily', timeZone: Berlin, " + template), "--preview", 1, none},
	})
}
