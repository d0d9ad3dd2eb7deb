// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Providers has the capabilities of providers, by the name that an item uses. Callers omit providers that they cannot
// read.
type Providers map[string]intent.Capabilities

type incidentState int

const (
	notTriggered incidentState = iota
	triggered
	acknowledged
	resolved
)

// stateAfter is the state that each follow-up notification puts an incident in.
var stateAfter = map[v1alpha1.Transition]incidentState{
	v1alpha1.TransitionAcknowledged: acknowledged,
	v1alpha1.TransitionCleared:      resolved,
}

// incident is the receiver's view of one reminder, overdue notification, escalation or repeat. It is derived from the
// status and never stored. A provider without incidents is modelled the same way; its capabilities decide which
// follow-ups it gets.
type incident struct {
	delivery
	trigger   *v1alpha1.Intent
	followUps []*v1alpha1.Intent
	provider  intent.Capabilities
	desired   incidentState
	// applied is true if the trigger applied to the committed status, before the decision.
	applied bool
}

// delivery is the progress of a trigger.
type delivery struct{ hasOutbox, mayHaveArrived, isFinished bool }

func newDelivery(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) delivery {
	isFinished := !IsPending(PhaseOf(in, ob))
	if ob != nil {
		return delivery{hasOutbox: true, mayHaveArrived: apiutil.MayHaveArrived(ob), isFinished: isFinished}
	}
	wasNeverSent := in.Phase == v1alpha1.NotificationSuperseded && in.Reason != v1alpha1.ReasonGivenUp
	return delivery{mayHaveArrived: isFinished && !wasNeverSent, isFinished: isFinished}
}

// observed returns the state of the incident once its recorded notifications are delivered.
func (i *incident) observed() incidentState {
	switch {
	case i.isFinished && !i.mayHaveArrived:
		return notTriggered
	case i.has(v1alpha1.TransitionCleared):
		return resolved
	case i.has(v1alpha1.TransitionAcknowledged):
		return acknowledged
	}
	return triggered
}

// has reports whether a follow-up was sent or will be.
func (i *incident) has(transition v1alpha1.Transition) bool {
	return slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == transition && in.Phase != v1alpha1.NotificationSuperseded
	})
}

// isLost reports whether the trigger may have failed and will not be sent again. A trigger that a user abandoned
// needs no replacement.
func (i *incident) isLost(item *v1alpha1.WorkItem) bool {
	in := i.trigger
	if in.Phase == v1alpha1.NotificationSuperseded && in.Reason != v1alpha1.ReasonAbandoned {
		return !intent.IsReversible(in.Reason) || !intent.IsTargeted(item, in)
	}
	return in.Phase == v1alpha1.NotificationDeadLettered
}

// incidents are the incidents of one item, oldest first.
type incidents []*incident

// newIncidents builds the view of intents, to which it keeps pointers.
func newIncidents(f Facts, d Decision, intents []v1alpha1.Intent) incidents {
	var view incidents
	for i := range intents {
		in := &intents[i]
		if intent.IsFollowUp(in.Transition) {
			view.attach(in)
			continue
		}
		desired := triggered
		if !intent.AppliesIn(f.Item, d.Phase, d.Occurrence, in) {
			desired = resolved
		} else if d.IsAcknowledged {
			desired = acknowledged
		}
		view = append(view, &incident{
			delivery: newDelivery(in, f.Outboxes[in.OutboxName]), trigger: in, provider: f.Providers[in.ProviderName],
			desired: desired, applied: appliedToStatus(&f.Item.Status, in),
		})
	}
	return view
}

// appliedToStatus is intent.Applies without the spec, which may have changed since the status was committed.
func appliedToStatus(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	if _, due, isReminder := intent.ParseReminder(in); isReminder && st.Phase == v1alpha1.PhaseOpen {
		return in.Occurrence == st.Occurrence+1 && (st.ReminderDueTime == nil || st.ReminderDueTime.Unix() == due.Unix())
	}
	return intent.IsOngoing(st, in.Occurrence)
}

func (v incidents) attach(followUp *v1alpha1.Intent) {
	for _, i := range v {
		if intent.RefersTo(followUp, i.trigger) {
			i.followUps = append(i.followUps, followUp)
		}
	}
}

// referencedBy returns the incidents that a follow-up refers to.
func (v incidents) referencedBy(followUp *v1alpha1.Intent) incidents {
	return slices.DeleteFunc(slices.Clone(v), func(i *incident) bool { return !slices.Contains(i.followUps, followUp) })
}

// sumDeliveries reports whether any trigger may have arrived, and whether all have finished.
func (v incidents) sumDeliveries() (mayHaveArrived, isFinished bool) {
	return slices.ContainsFunc(v, func(i *incident) bool { return i.mayHaveArrived }),
		!slices.ContainsFunc(v, func(i *incident) bool { return !i.isFinished })
}

// isAlerting reports whether a provider has an unacknowledged incident for an overdue occurrence, or will have one.
// Such a provider needs no repeats.
func (v incidents) isAlerting(item *v1alpha1.WorkItem, occurrence int32, provider string) bool {
	for _, i := range slices.Backward(v) {
		in := i.trigger
		if in.ProviderName == provider && in.Occurrence == occurrence && in.Transition != v1alpha1.TransitionReminder && !i.isLost(item) {
			return i.provider.OpensIncidents && !i.has(v1alpha1.TransitionAcknowledged)
		}
	}
	return false
}
