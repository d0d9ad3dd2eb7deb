// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildHistory returns the user actions and finished notifications of an item, newest first.
func buildHistory(item *v1alpha1.WorkItem, now time.Time) ui.History {
	h := history.Of(item, now)
	out := ui.History{
		Limits: "The history is best-effort: it is bounded, and it is lost if the item is deleted or the operator is rolled back.",
	}
	if dropped := int(h.DroppedActions) + int(h.DroppedDeliveries); dropped > 0 {
		out.Limits += " " + pluralize(dropped, "older record was", "older records were") + " dropped."
	}
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		out.Records = append(out.Records, ui.Record{
			At: apiutil.TimeOf(d.Time).Local(), Summary: summarizeDelivery(d), Due: apiutil.TimeOf(d.DueTime).Local(),
		})
	}
	for i := range h.Actions {
		a := &h.Actions[i]
		out.Records = append(out.Records, ui.Record{
			At: apiutil.TimeOf(history.TimeOf(a)).Local(), Summary: summarizeAction(a), Note: a.Note, Due: apiutil.TimeOf(a.DueTime).Local(),
		})
	}
	slices.SortStableFunc(out.Records, func(a, b ui.Record) int { return a.At.Compare(b.At) })
	slices.Reverse(out.Records)
	return out
}

func summarizeAction(a *v1alpha1.ActionRecord) string {
	text := string(a.Type)
	switch {
	case a.Assignee != "":
		text += " to " + a.Assignee
	case a.NewDueTime != nil:
		text += " to " + printers.Timestamp(a.NewDueTime)
	case a.Until != nil:
		text += " until " + printers.Timestamp(a.Until)
	case a.Type == v1alpha1.ActionAssigned:
		text = "Assignee removed"
	case a.Type == v1alpha1.ActionRescheduled:
		text = "Due time removed"
	}
	if a.By != "" {
		text += " by " + apiutil.DescribeActor(a.By)
	}
	return text
}

func summarizeDelivery(d *v1alpha1.DeliveryRecord) string {
	subjects := map[v1alpha1.Transition]string{
		v1alpha1.TransitionOverdue: "Overdue notification", v1alpha1.TransitionRepeated: "Repeat",
		v1alpha1.TransitionEscalated: fmt.Sprintf("Escalation step %d", d.EscalationLevel),
	}
	results := map[v1alpha1.NotificationPhase]string{
		v1alpha1.NotificationSent: "sent", v1alpha1.NotificationDeadLettered: "not delivered", v1alpha1.NotificationHeld: "delivery unconfirmed",
	}
	text := cmp.Or(subjects[d.Transition], string(d.Transition)) + " to " + d.ProviderName
	if d.Recipient != "" {
		text += " (" + string(d.Recipient) + ")"
	}
	text += ": " + cmp.Or(results[d.Result], string(d.Result))
	if d.Count > 1 {
		text += fmt.Sprintf(" %d times", d.Count)
	}
	if d.Reason != "" {
		text += " (" + d.Reason + ")"
	}
	return text
}
