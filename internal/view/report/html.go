// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	_ "embed"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

//go:embed report.html
var htmlTemplate string

// WriteHTML writes a page that needs no other file and no script.
func (r *Report) WriteHTML(w io.Writer) error {
	page, err := template.New("report").Funcs(template.FuncMap{
		"formatTime":    (*Report).formatMinute,
		"formatDueTime": r.formatDueTime,
		"inZoneOf":      r.inZoneOf,
		"formatOverdue": formatOverdue,
		"describeUser":  r.describeUser,
		"listEntries":   (*Report).listEntries,
		"describeGaps":  (*Report).describeGaps,
		"lower":         func(o Outcome) string { return strings.ToLower(string(o)) },
	}).Parse(htmlTemplate)
	if err != nil {
		return err
	}
	rows := r.listRows()
	snoozed := 0
	for _, row := range rows {
		if !row.Deadline.SnoozedUntil.IsZero() {
			snoozed++
		}
	}
	shown := outcomes
	if r.Summary.Outcomes[OutcomeUnknown] > 0 {
		shown = append(slices.Clone(outcomes), OutcomeUnknown)
	}
	return page.Execute(w, map[string]any{
		"Report": r, "Scope": r.describeScope(), "Period": r.describePeriod(), "Rows": rows, "Outcomes": shown, "Snoozed": snoozed,
	})
}

// inZoneOf returns the report that formats the times of an item's row. For an all-day item, they are in the zone of its day.
// Otherwise, work that was done on its evening in Los Angeles would be "on time" a day late in Berlin.
func (r *Report) inZoneOf(item *Item) *Report {
	if !item.calendar.IsAllDay {
		return r
	}
	zoned := *r
	zoned.options.Now = r.options.Now.In(item.calendar.Zone)
	zoned.TimeZone = item.calendar.Zone.String()
	return &zoned
}

func (r *Report) describeUser(by string, linkUser *v1alpha1.LinkUser) string {
	return apiutil.DescribeUser(strings.TrimPrefix(by, r.options.UserPrefix), linkUser)
}

func formatOverdue(d *Deadline) string {
	if d.Calendar.IsAllDay {
		return apiutil.Pluralize(d.daysOverdue(), "day", "days")
	}
	return duration.HumanDuration(time.Duration(d.OverdueSeconds) * time.Second)
}

// entry is a line in the history of a deadline.
type entry struct {
	Text           string
	IsNotification bool
	time           time.Time
}

// listEntries returns a deadline's notifications and actions in chronological order.
func (r *Report) listEntries(d *Deadline) []entry {
	var entries []entry
	for _, n := range d.Notifications {
		text := r.formatMinute(n.Time) + " " + n.Describe(d.Calendar, d.DueTime)
		entries = append(entries, entry{Text: text, IsNotification: true, time: n.Time})
	}
	formatDue := func(due time.Time) string { return d.Calendar.Format(due, r.options.Now.Location(), dueLayout) }
	for _, a := range d.Actions {
		if a.isRenewalMove { // The move of an undo stays, because it explains the row of the abandoned due time.
			continue
		}
		a.By = strings.TrimPrefix(a.By, r.options.UserPrefix)
		a.Note = apiutil.OmitLinkName(a.Note, a.LinkUser)
		text := r.formatAction(a, a.Describe(r.formatMinute, formatDue))
		entries = append(entries, entry{Text: text, time: cmp.Or(a.findTime(), r.ExportTime)})
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return a.time.Compare(b.time) })
	return entries
}
