// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// selection is what a download contains. Without a due range, that is the listed items with all their deadlines. A due
// range is the period of the report, as for "kubectl workitem export", and the other filters then apply to each deadline.
type selection struct {
	viewer *viewer
	view   *view
	now    time.Time
	period report.Period
	// query has the filters of the view, other than the due range.
	query itemquery.Query
}

func newSelection(viewer *viewer, v *view, now time.Time) *selection {
	s := &selection{viewer: viewer, view: v, now: now, query: v.query}
	if !v.query.HasDueRange() {
		return s
	}
	// Due times are whole seconds. A bound such as "now" is not.
	s.period.From = v.query.DueFrom.Truncate(time.Second)
	if !v.query.DueTo.IsZero() {
		s.period.To = v.query.DueTo.Truncate(time.Second).Add(time.Second) // DueTo is included, and the end of a period is not.
	}
	s.query.DueFrom = time.Time{}
	s.query.DueTo = time.Time{}
	// The list omits finished items by default, but a report without them would show that nothing was completed.
	if !v.params.Has(itemquery.ParamPhase) || slices.Equal(v.query.Phases, allPhases) {
		s.query.Phases = nil
	}
	return s
}

// isMatch reports whether a deadline of the period belongs in the download.
func (s *selection) isMatch(item *v1alpha1.WorkItem, d *report.Deadline) bool {
	if s.view.isNow(itemquery.ParamDueTo) && s.isOpenDay(item, d) {
		return false // As in the list, it is not overdue, even if it has already notified.
	}
	entry := withShownPhase(itemquery.NewEntry(item, s.now), s.now)
	if s.view.query.HasDueRange() && !d.IsCurrent {
		entry = newEarlierEntry(item, d)
	}
	return s.viewer.isListed(entry) && s.query.IsMatch(entry)
}

// isOpenDay reports whether a deadline is unfinished all-day work whose day has not ended.
func (s *selection) isOpenDay(item *v1alpha1.WorkItem, d *report.Deadline) bool {
	calendar := deadline.CalendarOf(item)
	if !calendar.IsAllDay || d.Outcome != report.OutcomeOpen {
		return false
	}
	return !calendar.IsLate(d.DueTime, s.now)
}

// phasesByOutcome has no phase for a due time that was moved, so only a download of all phases includes it.
var phasesByOutcome = map[report.Outcome]v1alpha1.WorkItemPhase{
	report.OutcomeCompletedOnTime: v1alpha1.PhaseCompleted,
	report.OutcomeCompletedLate:   v1alpha1.PhaseCompleted,
	report.OutcomeCompleted:       v1alpha1.PhaseCompleted,
	report.OutcomeCancelled:       v1alpha1.PhaseCancelled,
}

// newEarlierEntry returns an item as it was when an earlier deadline ended. For example, ada has renewed a contract that is
// now open and assigned to bob. The deadline that she met is completed, and is hers.
func newEarlierEntry(item *v1alpha1.WorkItem, d *report.Deadline) itemquery.Entry {
	earlier := *item
	earlier.Spec.Title = cmp.Or(d.Title, item.Spec.Title)
	if !d.IsAssigneeUnknown {
		earlier.Spec.Assignee = d.Assignee
	}
	return itemquery.Entry{Item: &earlier, Phase: phasesByOutcome[d.Outcome], Due: d.DueTime}
}

// describe returns the description of the filters that is printed in a download, so that a reader knows that the file is
// only a selection. An example is "deadlines visible to ada · Status: Unfinished · Priority: High". user is the viewer's name.
func (s *selection) describe(user string) string {
	params := s.view.params
	parts := []string{"deadlines visible to " + user}
	if s.viewer.isMineOnly {
		parts = []string{"deadlines owned by " + user}
	}
	if len(s.query.Namespaces) > 0 {
		parts = append(parts, "Team: "+strings.Join(s.query.Namespaces, ", "))
	}
	if params.Has(itemquery.ParamSearch) {
		parts = append(parts, "Search: "+params.Get(itemquery.ParamSearch))
	}
	for _, field := range listFields() {
		value := params.Get(field.Name)
		isStatus := field.Name == itemquery.ParamPhase // Without a value, it still omits finished work.
		if isStatus && len(s.query.Phases) == 0 {
			value = itemquery.AllPhases
		}
		isSet := value != "" && slices.Contains(filterParams, field.Name)
		if isSet || isStatus {
			parts = append(parts, field.Label+": "+describeValue(fillField(field, value)))
		}
	}
	return strings.Join(parts, " · ")
}
