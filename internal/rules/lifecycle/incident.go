// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Providers has the capabilities of providers, by the name that an item uses. A provider that is absent has none.
type Providers map[string]intent.Capabilities

// NewProviders returns the capabilities of the named providers. find returns nil for an unknown one.
func NewProviders(names []string, find func(name string) *v1alpha1.NotificationProvider) Providers {
	providers := Providers{}
	for _, name := range names {
		if p := find(name); p != nil {
			providers[name] = intent.CapabilitiesOf(p)
		}
	}
	return providers
}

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

// incident groups the intents that concern one alert or message at the receiver. It is derived from the status and never
// stored. A message to a provider without incidents, such as Slack, is modelled as an incident too. The provider's
// capabilities decide which follow-ups it gets.
type incident struct {
	// delivery covers the trigger and the retriggers.
	delivery
	// trigger is the reminder, overdue notification, escalation or repeat that opens the incident.
	trigger *v1alpha1.Intent
	// retriggers are the later repeats that have the same incident key, oldest first.
	retriggers []*v1alpha1.Intent
	// followUps are the Acknowledged and Cleared intents that refer to the trigger, oldest first.
	followUps []*v1alpha1.Intent
	provider  intent.Capabilities
	// desired is the state that the decision calls for.
	desired incidentState
	// appliedBefore is true if the trigger still applied according to the committed status, before the current decision.
	appliedBefore bool
}

// delivery is the progress of one or more triggers.
type delivery struct{ hasOutbox, mayHaveArrived, isSent, hasReceipt, isFinished bool }

// plus combines the progress of two triggers. The result is finished only if both are.
func (d delivery) plus(other delivery) delivery {
	return delivery{
		hasOutbox:      d.hasOutbox || other.hasOutbox,
		mayHaveArrived: d.mayHaveArrived || other.mayHaveArrived,
		isSent:         d.isSent || other.isSent,
		hasReceipt:     d.hasReceipt || other.hasReceipt,
		isFinished:     d.isFinished && other.isFinished,
	}
}

// newDelivery returns the progress of one trigger. If ob is nil, the progress is derived from the intent alone.
func newDelivery(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) delivery {
	phase := PhaseOf(in, ob)
	d := delivery{hasOutbox: ob != nil, isSent: phase == v1alpha1.NotificationSent, isFinished: !intent.IsPending(phase)}
	d.hasReceipt = in.Receipt != ""
	switch {
	case ob != nil:
		d.hasReceipt = ob.Status.Receipt != ""
		d.mayHaveArrived = apiutil.MayHaveArrived(ob)
	case in.PreviousKey != "":
		d.mayHaveArrived = true // The intent comes from a backup, and may have been sent after the backup was taken.
	default:
		d.mayHaveArrived = d.isFinished && !intent.WasNeverSent(in)
	}
	return d
}

// sumDeliveries returns the combined progress of the triggers among some intents.
func sumDeliveries(f Facts, intents []*v1alpha1.Intent) delivery {
	sum := delivery{isFinished: true} // plus clears isFinished as soon as one trigger is unfinished.
	for _, in := range intents {
		if !intent.IsFollowUp(in.Transition) {
			sum = sum.plus(newDelivery(in, f.Outboxes[in.OutboxName]))
		}
	}
	return sum
}

// observed returns the state that the incident will have at the receiver once its recorded notifications are delivered.
func (inc *incident) observed() incidentState {
	switch {
	case inc.isFinished && !inc.mayHaveArrived:
		return notTriggered
	case inc.has(v1alpha1.TransitionCleared):
		return resolved
	case inc.has(v1alpha1.TransitionAcknowledged):
		return acknowledged
	}
	return triggered
}

// has reports whether the incident has a follow-up of this transition that is not superseded.
func (inc *incident) has(transition v1alpha1.Transition) bool {
	return slices.ContainsFunc(inc.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == transition && in.Phase != v1alpha1.NotificationSuperseded
	})
}

// mayBeAcknowledged reports whether the receiver may have the incident as acknowledged, now or soon. An Acknowledged
// follow-up with the reason GivenUp counts too: it was superseded, but one of its attempts may have arrived.
func (inc *incident) mayBeAcknowledged() bool {
	if inc.has(v1alpha1.TransitionAcknowledged) {
		return true
	}
	return slices.ContainsFunc(inc.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionAcknowledged && in.Reason == v1alpha1.ReasonGivenUp
	})
}

// replaces reports whether inc takes the place of an earlier incident, which can then be resolved. An acknowledged incident
// does not alert again, so a repeat after the acknowledgement opens a new incident in its place.
func (inc *incident) replaces(earlier *incident) bool {
	if inc.trigger.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	if !inc.isSent {
		return false // The earlier incident stays open until the receiver has the new one.
	}
	if inc.trigger.IncidentKey == "" {
		// The repeat is a plain message, or it was stored without an incident key. In the second
		// case, replacing the earlier incident would make an upgrade send a resolve.
		return false
	}
	return isSameProviderAndOccurrence(inc.trigger, earlier.trigger) && earlier.mayBeAcknowledged()
}

func isSameProviderAndOccurrence(a, b *v1alpha1.Intent) bool {
	return a.ProviderName == b.ProviderName && a.Occurrence == b.Occurrence
}

// incidents are the incidents of one item, oldest first.
type incidents []*incident

// newIncidents groups intents into incidents, and sets the desired state of each incident. The incidents hold pointers into
// intents, so they see later changes to those elements.
func newIncidents(f Facts, d Decision, intents []v1alpha1.Intent) incidents {
	var view incidents
	for i := range intents {
		in := &intents[i]
		if intent.IsFollowUp(in.Transition) {
			view.attach(in)
			continue
		}
		progress := newDelivery(in, f.Outboxes[in.OutboxName])
		if opened := view.findOpenedBefore(in); opened != nil {
			opened.retriggers = append(opened.retriggers, in)
			opened.delivery = opened.plus(progress)
			continue
		}
		view = append(view, &incident{
			delivery:      progress,
			trigger:       in,
			provider:      findCapabilities(f, in),
			appliedBefore: appliedToStatus(&f.Item.Status, in),
		})
	}
	for i, inc := range view {
		inc.desired = inc.findDesiredState(f, d, view[i+1:])
	}
	return view
}

// findDesiredState returns the state that an incident should have after a decision.
func (inc *incident) findDesiredState(f Facts, d Decision, later incidents) incidentState {
	isReplaced := slices.ContainsFunc(later, func(other *incident) bool { return other.replaces(inc) })
	switch {
	case isReplaced || !d.appliesTo(f.Item, inc.trigger) || inc.isWithdrawnBySnooze(f, d):
		return resolved
	case d.IsAcknowledged:
		return acknowledged
	}
	return triggered
}

// isWithdrawnBySnooze reports whether a new snooze ends the incident of a reminder (guarantee I14). resendReminders sends the
// reminder again when the snooze ends. A snooze that the status has observed is not new, so an upgrade sends nothing.
func (inc *incident) isWithdrawnBySnooze(f Facts, d Decision) bool {
	if !d.Edit.HasNewSnooze || d.Phase != v1alpha1.PhaseOpen {
		return false
	}
	if inc.provider.HasTickets {
		return false // Without comments, a Cleared would close the ticket. With them, reconcileTickets announces the snooze.
	}
	current := deadline.Of(f.Item)
	if current.IsSnoozedAt(f.Now) {
		return true
	}
	// The snooze began and ended while no controller was running. There is nothing to announce, but if a reminder fires now,
	// its incident replaces this one.
	isFromBeforeSnoozeEnd := inc.trigger.TransitionTime.Before(current.SnoozeEnd)
	return inc.provider.OpensIncidents && isFromBeforeSnoozeEnd && d.notifies(inc.trigger.ProviderName)
}

// findCapabilities returns the capabilities that decide which follow-ups a trigger gets. They are usually its provider's.
func findCapabilities(f Facts, trigger *v1alpha1.Intent) intent.Capabilities {
	provider := f.Providers[trigger.ProviderName]
	if trigger.IncidentKey != "" && !provider.OpensIncidents {
		// The provider was deleted, unshared or given another type, but the incident must still be resolved.
		return intent.Capabilities{OpensIncidents: true, SendsResolved: trigger.OnEnd != v1alpha1.EndIgnore}
	}
	if apiutil.IsDigest(f.Item) {
		// A digest is an item that only summarizes other items. It gets no Acknowledged, and gets a Cleared only to resolve
		// an incident.
		provider.SendsAcknowledged = false
		if !provider.OpensIncidents {
			provider.SendsResolved = false
		}
	}
	return provider
}

// ResolvesIncident reports whether a trigger opens an incident that the operator resolves, even if its provider is missing.
func ResolvesIncident(f Facts, trigger *v1alpha1.Intent) bool {
	provider := findCapabilities(f, trigger)
	return provider.OpensIncidents && provider.SendsResolved
}

// findOpenedBefore returns the incident that a notification triggers again, or nil if it opens its own.
func (v incidents) findOpenedBefore(in *v1alpha1.Intent) *incident {
	if !intent.IsRetrigger(in) {
		return nil
	}
	for _, inc := range v {
		if intent.IncidentKey(inc.trigger) == in.IncidentKey {
			return inc
		}
	}
	return nil
}

// appliedToStatus reports whether a trigger applied when the status was committed. A reminder applies before its due time,
// and every trigger applies while its occurrence is overdue. Unlike intent.Applies, appliedToStatus does not read the spec,
// which may have changed since.
func appliedToStatus(st *v1alpha1.WorkItemStatus, trigger *v1alpha1.Intent) bool {
	if trigger.Deadline != committedDeadline(st) {
		return false
	}
	_, due, isReminder := intent.ParseReminder(trigger)
	if isReminder && st.Phase == v1alpha1.PhaseOpen {
		isUpcoming := trigger.Occurrence == st.Occurrence+1
		isForOtherDueTime := st.ReminderDueTime != nil && st.ReminderDueTime.Unix() != due.Unix()
		return isUpcoming && !isForOtherDueTime
	}
	return intent.IsOngoing(st, trigger.Occurrence)
}

// attach adds a follow-up to each incident that it updates.
func (v incidents) attach(followUp *v1alpha1.Intent) {
	for _, inc := range v {
		if inc.isUpdatedBy(followUp) {
			inc.followUps = append(inc.followUps, followUp)
		}
	}
}

func (inc *incident) isUpdatedBy(followUp *v1alpha1.Intent) bool {
	if !intent.RefersTo(followUp, inc.trigger) {
		return false
	}
	if intent.IsTicketChange(followUp) {
		// A ticket can have any number of changes. Only the one that withdraws the trigger is kept with it in the status.
		return intent.WithdrawsTriggers(followUp) && !inc.has(v1alpha1.TransitionCleared)
	}
	return true
}

// referencedBy returns the incidents that a follow-up refers to.
func (v incidents) referencedBy(followUp *v1alpha1.Intent) incidents {
	return slices.DeleteFunc(slices.Clone(v), func(inc *incident) bool { return !slices.Contains(inc.followUps, followUp) })
}

// findAlerting returns the provider's incident that is still alerting in an occurrence, or nil. A repeat triggers that
// incident again instead of opening a new one. Only the provider's latest incident is considered, and reminders are
// ignored.
func (v incidents) findAlerting(occurrence int32, provider string) *incident {
	for _, inc := range slices.Backward(v) {
		if inc.trigger.ProviderName != provider || !intent.IsAboutOverdue(inc.trigger, occurrence) {
			continue
		}
		if inc.observed() == notTriggered {
			continue // The receiver never got this trigger, so its latest incident is an earlier one.
		}
		if !inc.provider.OpensIncidents {
			return nil
		}
		if inc.mayBeAcknowledged() {
			return nil // Triggering an acknowledged incident again would alert no one.
		}
		return inc
	}
	return nil
}

// recordIncidents stores the incident key and the provider's onEnd in each trigger, because the provider and the outbox
// may be gone when the incident ends.
func recordIncidents(f Facts, intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isPendingTrigger := intent.IsPending(in.Phase) && !intent.IsFollowUp(in.Transition)
		if isPendingTrigger && f.Providers[in.ProviderName].OpensIncidents {
			in.IncidentKey = intent.IncidentKey(in) // If no incident key is set yet, the intent's idempotency key is used.
		}
		in.OnEnd = findEndPolicy(f, in)
	}
}

// joinAlertingIncident gives a new repeat the key of its provider's incident, if the incident is still alerting. The repeat
// then triggers that incident again instead of opening a second one.
func joinAlertingIncident(f Facts, d Decision, repeat *v1alpha1.Intent, committed []v1alpha1.Intent) {
	provider := repeat.ProviderName
	// The type of a missing provider is unknown, so it may be one that opens incidents.
	mayOpenIncidents := f.Providers[provider].OpensIncidents || f.MissingProviders[provider]
	if !mayOpenIncidents {
		return
	}
	view := newIncidents(f, d, committed)
	if alerting := view.findAlerting(d.Occurrence, provider); alerting != nil {
		repeat.IncidentKey = intent.IncidentKey(alerting.trigger)
	}
}

// findEndPolicy returns the value for an intent's onEnd. The value is EndIgnore if the intent opens an incident that the
// operator must not resolve, and empty otherwise. If the provider is gone, findCapabilities falls back to the intent's own
// onEnd, so the value does not change.
func findEndPolicy(f Facts, in *v1alpha1.Intent) v1alpha1.EndPolicy {
	if intent.HasTicketReceipt(in) {
		return in.OnEnd // See recordTicketEndPolicies.
	}
	if in.IncidentKey != "" && !findCapabilities(f, in).SendsResolved {
		return v1alpha1.EndIgnore
	}
	return ""
}
