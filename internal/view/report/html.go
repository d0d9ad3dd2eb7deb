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

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

//go:embed report.html
var htmlTemplate string

// WriteHTML writes a page that needs no other file and no script.
func (r *Report) WriteHTML(w io.Writer) error {
	page, err := template.New("report").Funcs(template.FuncMap{
		"formatTime":     (*Report).formatMinute,
		"formatDue":      (*Report).formatDue,
		"inZoneOf":       r.inZoneOf,
		"formatOverdue":  r.formatOverdue,
		"describeUser":   r.describeUser,
		"describeOwners": r.describeOwners,
		"listEntries":    (*Report).listEntries,
		"describeGaps":   (*Report).describeGaps,
		"reportZone":     func() string { return r.TimeZone },
		"lower":          func(o Outcome) string { return strings.ToLower(string(o)) },
	}).Parse(htmlTemplate)
	if err != nil {
		return err
	}
	rows := listRows(r.Items)
	snoozed := 0
	for _, row := range rows {
		if !row.Deadline.SnoozedUntil.IsZero() {
			snoozed++
		}
	}
	usualOutcomes := []Outcome{OutcomeCompletedOnTime, OutcomeCompletedLate, OutcomeMissed, OutcomeOverdue, OutcomeOpen, OutcomeCancelled}
	shown := slices.DeleteFunc(append(slices.Clone(outcomes), OutcomeUnknown), func(o Outcome) bool {
		return r.Summary.Outcomes[o] == 0 && !slices.Contains(usualOutcomes, o)
	})
	return page.Execute(w, map[string]any{
		"Report": r, "Scope": r.describeScope(), "Period": r.describePeriod(), "Outcomes": shown, "Snoozed": snoozed,
		"Rows": rows, "EarlierRows": listRows(r.EarlierOverdue),
		"Extended": OutcomeExtended, "Missed": OutcomeMissed, "Skipped": OutcomeSkipped,
	})
}

// describeOwners returns a text such as "bob (ada when due), now eve", or "" if no one has had the deadline.
func (r *Report) describeOwners(row row) string {
	d := row.Deadline
	owner := r.describeOwner(d.Assignee, d.IsAssigneeUnknown)
	whenDue := r.describeOwner(d.AssigneeWhenDue, d.IsAssigneeWhenDueUnknown)
	current := r.omitPrefix(row.Item.Assignee)
	if cmp.Or(owner, whenDue, current) == "" {
		return ""
	}
	text := cmp.Or(owner, "none")
	if whenDue != owner {
		text += " (" + cmp.Or(whenDue, "none") + " when due)"
	}
	if current != owner {
		text += ", now " + cmp.Or(current, "none")
	}
	return text
}

func (r *Report) formatOverdue(d *Deadline) string {
	if days := d.daysOverdue(r.zone()); days > 0 {
		return apiutil.Pluralize(days, "day", "days")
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
	formatDue := func(due time.Time) string { return r.formatDue(d.Calendar, due) }
	for _, a := range d.Actions {
		if a.isRenewalMove {
			continue
		}
		a = r.withShownNames(a)
		a.Note = apiutil.OmitLinkName(a.Note, a.LinkUser)
		text := r.formatAction(a, a.Describe(r.formatMinute, formatDue))
		entries = append(entries, entry{Text: text, time: cmp.Or(a.findTime(), r.ExportTime)})
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return a.time.Compare(b.time) })
	return entries
}
