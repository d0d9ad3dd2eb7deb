// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxScheduledRows bounds the memory of a list or a calendar, because a far date selects hundreds for each recurring item.
const maxScheduledRows = 50_000

// scheduledLimit counts the scheduled rows of one list or calendar.
type scheduledLimit struct{ count int }

// admit reports whether there is room for an entry.
func (l *scheduledLimit) admit(e itemquery.Entry) bool {
	if !e.IsScheduled() {
		return true
	}
	l.count++
	return !l.isExceeded()
}

func (l *scheduledLimit) isExceeded() bool { return l.count > maxScheduledRows }

// omissions are the reasons why a page may lack matching deadlines.
type omissions struct {
	// gaps counts the items whose history may lack some.
	gaps int
	// truncated has the recurring work that has too many dates.
	truncated []truncation
	limit     scheduledLimit
}

// truncation is the first due time of recurring work that is omitted.
type truncation struct {
	title string
	from  time.Time
}

// visitMatches calls visit for each listed deadline that a query selects, and adds to omitted why there may be more.
func (b *server) visitMatches(inv *inventory, q *itemquery.Query, omitted *omissions, visit func(itemquery.Entry)) {
	visitListed := func(title string, selected []itemquery.Entry, omittedFrom time.Time) {
		isAnyListed := false
		for _, entry := range selected {
			if inv.isListed(entry) {
				isAnyListed = true
				visit(entry)
			}
		}
		if isAnyListed && !omittedFrom.IsZero() {
			omitted.truncated = append(omitted.truncated, truncation{title: title, from: omittedFrom})
		}
	}
	for _, timeline := range inv.timelines {
		selected := q.Select(timeline)
		visitListed(timeline.Current.Title, selected.Entries, selected.OmittedFrom)
		if q.MayLack(timeline) && inv.isListed(timeline.Current) {
			omitted.gaps++
		}
	}
	for _, f := range inv.schedules {
		planned, omittedFrom := b.selectPlanned(f, q)
		visitListed(f.schedule.Spec.Template.Spec.Title, planned, omittedFrom)
	}
}

func (b *server) listMatches(inv *inventory, q *itemquery.Query, omitted *omissions) (entries []itemquery.Entry) {
	b.visitMatches(inv, q, omitted, func(e itemquery.Entry) {
		if omitted.limit.admit(e) {
			entries = append(entries, e)
		}
	})
	return entries
}

func (o *omissions) listNotes() (notes []ui.Note) {
	if o.gaps > 0 {
		histories := apiutil.Pluralize(o.gaps, "item has a gap in its history", "items have gaps in their histories")
		notes = append(notes, ui.Note{ID: "gaps", Text: "Past deadlines may be missing, because " + histories + ". Reports mark these."})
	}
	const maxNamed = 5
	for i, truncated := range o.truncated[:min(len(o.truncated), maxNamed)] {
		from := truncated.from.UTC().Format(time.RFC3339) // The page shows a UTC timestamp in the board's time zone.
		notes = append(notes, ui.Note{
			ID:   "truncated-" + strconv.Itoa(i),
			Text: "“" + truncated.title + "” has too many dates to show. Its work is omitted from " + from + ".",
		})
	}
	if len(o.truncated) > maxNamed {
		notes = append(notes, ui.Note{ID: "truncated", Text: "Other recurring work has too many dates as well. Choose a shorter period."})
	}
	if o.limit.isExceeded() {
		text := fmt.Sprintf("Only %d of %d scheduled dates are listed. Choose a shorter period or one team.", maxScheduledRows, o.limit.count)
		notes = append(notes, ui.Note{ID: "limited", Text: text})
	}
	return notes
}
