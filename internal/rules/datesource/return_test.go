// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// dateHistory reconciles an object whose date changes.
type dateHistory struct {
	t      *testing.T
	source *datesource.Source
	items  []*v1alpha1.WorkItem
	date   string
}

// setDate gives the object a date, or none if it is empty, and reconciles until nothing changes.
func (h *dateHistory) setDate(date string) {
	h.t.Helper()
	h.date = date
	for range 5 {
		var task *datesource.Task
		if date != "" {
			task = taskFor(h.t, h.source, date)
		}
		steps := h.source.PlanSteps(newCertificate(), task, h.items, february.Time)
		if len(steps.Change) == 0 && len(steps.Create) == 0 {
			return
		}
		for _, change := range steps.Change {
			change.To.Generation += 2 // With a generation of 1, a moved item would look restored.
			h.items[slices.Index(h.items, change.From)] = change.To
		}
		for _, task := range steps.Create {
			h.items = append(h.items, h.source.NewItem(newCertificate(), task, "shop", func(string) bool { return false }))
		}
	}
	h.t.Fatal("the source keeps writing")
}

// finish completes or cancels the item with an index, after it has been overdue.
func (h *dateHistory) finish(index int, state v1alpha1.WorkItemState) {
	h.t.Helper()
	item := h.items[index]
	item.Status.OverdueTime = item.Spec.DueTime
	item.Spec.State = state
	if state == v1alpha1.StateCompleted {
		item.Spec.Completion = &v1alpha1.Completion{DueTime: item.Spec.DueTime}
	}
	h.setDate(h.date)
}

func (h *dateHistory) editSource(expression string) {
	h.t.Helper()
	h.source = mustCompile(h.t, newSource(expression))
	h.setDate(h.date)
}

// String lists the items with their state and the month in which they are due.
func (h *dateHistory) String() string {
	var states []string
	for _, item := range h.items {
		states = append(states, string(deadline.Wanted(item))+item.Spec.DueTime.Format(" Jan"))
	}
	return strings.Join(states, ", ")
}

func TestFinishedItemReopensWhenItsDateReturnsAfterAnother(t *testing.T) {
	t.Parallel()
	const (
		january    = "2027-01-01T12:00:00Z"
		expression = "object.status.notAfter"
		completed  = v1alpha1.StateCompleted
	)
	for name, tc := range map[string]struct {
		// between starts with an open item for March. The date is March again afterwards.
		between func(h *dateHistory)
		want    string
	}{
		"completed, then replaced": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(june)
		}, "Active Mar, Cancelled Jun"},
		"cancelled, then replaced": {func(h *dateHistory) {
			h.finish(0, v1alpha1.StateCancelled)
			h.setDate(june)
		}, "Active Mar, Cancelled Jun"},
		"replaced, then completed": {func(h *dateHistory) {
			h.setDate(june)
			h.items[0].Spec.State = completed
			h.setDate(june)
		}, "Active Mar, Cancelled Jun"},
		"replaced, then completed with the old date": {func(h *dateHistory) {
			completion := &v1alpha1.Completion{DueTime: h.items[0].Spec.DueTime}
			h.setDate(june)
			h.items[0].Spec.State = completed
			h.items[0].Spec.Completion = completion
		}, "Active Mar"},
		"replaced by an earlier date": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(january)
		}, "Active Mar, Cancelled Jan"},
		"both completed": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(june)
			h.finish(1, completed)
		}, "Active Mar, Completed Jun"},
		"replaced, then without a date": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(june)
			h.setDate("")
		}, "Active Mar, Cancelled Jun"},
		"replaced before the source was edited": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(june)
			h.editSource("timestamp(" + expression + ")")
		}, "Active Mar, Cancelled Jun"},
		"replaced while a163f13e ran": {func(h *dateHistory) {
			h.finish(0, completed)
			h.items = append(h.items, newItem(h.t, h.source, june))
			h.setDate(june) // The upgraded planner starts.
		}, "Active Mar, Cancelled Jun"},

		"only without a date": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate("")
		}, "Completed Mar"},
		"completed again": {func(h *dateHistory) {
			h.finish(0, completed)
			h.setDate(june)
			h.finish(1, completed)
			h.setDate(march)
			h.finish(0, completed)
		}, "Completed Mar, Completed Jun"},
		"an edit of the source is reverted": {func(h *dateHistory) {
			h.finish(0, completed)
			h.editSource("timestamp(" + expression + ") + duration('2208h')")
			h.editSource(expression)
		}, "Completed Mar, Cancelled Jun"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := &dateHistory{t: t, source: mustCompile(t, newSource(expression))}
			h.setDate(march)
			tc.between(h)
			h.setDate(march)
			if got := h.String(); got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func TestEarlierActionsDoNotSilenceAReopenedItem(t *testing.T) {
	t.Parallel()
	h := &dateHistory{t: t, source: mustCompile(t, newSource("object.status.notAfter"))}
	h.setDate(march)
	h.items[0].Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1}
	h.items[0].Spec.SnoozedUntil = h.items[0].Spec.DueTime
	h.finish(0, v1alpha1.StateCompleted)
	h.setDate(june)
	h.setDate(march)
	if spec := h.items[0].Spec; spec.Acknowledgement != nil || spec.SnoozedUntil != nil || spec.Completion != nil {
		t.Errorf("got %+v, want no acknowledgement, snooze or completion", spec)
	}
}
