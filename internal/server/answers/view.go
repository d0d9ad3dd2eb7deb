// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxHistory is the maximum number of past notifications on a page.
const maxHistory = 20

// buildItemPage returns the page for an item, without the form.
func buildItemPage(item *v1alpha1.WorkItem, cluster string, now time.Time) ui.Item {
	spec := &item.Spec
	state := observeState(item, now)
	p := ui.Item{
		Title:       spec.Title,
		State:       "Not due yet",
		Description: strings.TrimSpace(normalizeNewlines(spec.Description)),
		Name:        item.Namespace + "/" + item.Name,
		Upcoming:    listUpcoming(item, now),
		History:     listHistory(item),
	}
	if item.DueAt() == nil {
		p.State = "No due time"
	}
	if state.phase == v1alpha1.PhaseOverdue {
		p.State = "Overdue"
		p.IsOverdue = true
	}
	if wanted := item.Wanted(); wanted != v1alpha1.StateActive {
		p.State = string(wanted)
	}
	p.Due = apiutil.TimeOf(item.CurrentDueTime()).Local()
	if apiutil.IsSnoozedAt(item, now) {
		p.State = "Snoozed"
		p.SnoozedUntil = spec.SnoozedUntil.Local()
	}
	p.Facts = slices.DeleteFunc([]ui.Fact{
		{Name: "Entry", Value: item.Labels[v1alpha1.LabelEntry]},
		{Name: "Assignee", Value: spec.Assignee},
		{Name: "Priority", Value: string(spec.Priority)},
		{Name: "Cluster", Value: cluster},
	}, func(fact ui.Fact) bool { return fact.Value == "" })
	for _, l := range spec.Links {
		p.Links = append(p.Links, ui.Link{Title: cmp.Or(strings.TrimSpace(l.Title), l.URL), URL: l.URL})
	}
	if state.isAcknowledged {
		ack := spec.Acknowledgement
		p.Acknowledgement = &ui.Acknowledgement{
			By:    describeActor(ack.By),
			Since: apiutil.TimeOf(ack.Time).Local(),
			Until: apiutil.TimeOf(ack.Until).Local(),
			Note:  ack.Note,
		}
	}
	return p
}

// transitionLabels describes the transitions that the page lists.
var transitionLabels = map[v1alpha1.Transition]string{
	v1alpha1.TransitionReminder: "Reminder", v1alpha1.TransitionOverdue: "Overdue notification",
	v1alpha1.TransitionEscalated: "Escalation", v1alpha1.TransitionRepeated: "Repeat notification",
}

// listHistory returns the item's notifications, newest first. It omits superseded ones.
func listHistory(item *v1alpha1.WorkItem) []ui.Event {
	problems := map[v1alpha1.NotificationPhase]string{
		v1alpha1.NotificationRecorded: "pending", v1alpha1.NotificationPending: "pending",
		v1alpha1.NotificationHeld: "delivery unconfirmed", v1alpha1.NotificationDeadLettered: "delivery failed",
	}
	var out []ui.Event
	for _, in := range slices.Backward(item.Status.Notifications) {
		label, ok := transitionLabels[in.Transition]
		if !ok || in.Phase == v1alpha1.NotificationSuperseded || in.TransitionTime == nil {
			continue
		}
		out = append(out, ui.Event{
			At: in.TransitionTime.Local(), Recipient: in.ProviderName, Description: label, Problem: problems[in.Phase],
		})
	}
	slices.SortStableFunc(out, func(a, b ui.Event) int { return b.At.Compare(a.At) })
	return out[:min(len(out), maxHistory)]
}

// listUpcoming lists the notifications that follow if no user acts. Among reminders and repeats, it includes only the
// next one.
func listUpcoming(item *v1alpha1.WorkItem, now time.Time) []ui.Event {
	var out []ui.Event
	for next := range lifecycle.Forecast(item, nil, now) {
		if len(out) == 0 || intent.IsStep(next.Transition) {
			out = append(out, describeUpcoming(next.At, next.Transition, next.Notify))
		}
	}
	if every, err := datetime.ParsePeriod(item.Spec.RepeatEvery); err == nil && len(out) > 0 {
		interval := strings.TrimPrefix(datetime.DescribePeriod(every), "1 ") // "every day", not "every 1 day".
		out = append(out, ui.Event{Description: "The latest notification repeats every " + interval + "."})
	}
	return out
}

// listSteps lists the overdue notification and the escalations that follow if no user acts.
func listSteps(item *v1alpha1.WorkItem, now time.Time) (out []ui.Event) {
	for next := range lifecycle.Forecast(item, nil, now) {
		if intent.IsStep(next.Transition) {
			out = append(out, describeUpcoming(next.At, next.Transition, next.Notify))
		}
	}
	return out
}

func describeUpcoming(at time.Time, transition v1alpha1.Transition, targets []v1alpha1.NotifyTarget) ui.Event {
	if len(targets) == 0 {
		return ui.Event{At: at.Local(), Description: transitionLabels[transition] + " (no recipients configured)"}
	}
	var names []string
	for _, target := range targets {
		names = append(names, target.ProviderName)
	}
	return ui.Event{At: at.Local(), Recipient: strings.Join(names, ", "), Description: transitionLabels[transition]}
}
