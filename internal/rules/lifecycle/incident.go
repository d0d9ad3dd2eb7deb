// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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

// incident is the receiver's view of one reminder, overdue notification, escalation or repeat, together with the repeats
// that trigger it again. It is derived from the status and never stored. A provider without incidents is modelled the
// same way; its capabilities decide which follow-ups it gets.
type incident struct {
	// delivery covers the trigger and the retriggers.
	delivery
	trigger    *v1alpha1.Intent
	retriggers []*v1alpha1.Intent
	followUps  []*v1alpha1.Intent
	provider   intent.Capabilities
	desired    incidentState
	// applied is true if the trigger applied to the committed status, before the decision.
	applied bool
}

// delivery is the progress of one or more triggers.
type delivery struct{ hasOutbox, mayHaveArrived, isSent, isFinished bool }

func (d delivery) plus(other delivery) delivery {
	return delivery{
		hasOutbox:      d.hasOutbox || other.hasOutbox,
		mayHaveArrived: d.mayHaveArrived || other.mayHaveArrived,
		isSent:         d.isSent || other.isSent,
		isFinished:     d.isFinished && other.isFinished,
	}
}

func newDelivery(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) delivery {
	phase := PhaseOf(in, ob)
	d := delivery{hasOutbox: ob != nil, isSent: phase == v1alpha1.NotificationSent, isFinished: !intent.IsPending(phase)}
	switch {
	case ob != nil:
		d.mayHaveArrived = apiutil.MayHaveArrived(ob)
	case in.PreviousKey != "":
		d.mayHaveArrived = true // It was restored, and may have been sent after the backup.
	default:
		d.mayHaveArrived = d.isFinished && !intent.WasNeverSent(in)
	}
	return d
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

// mayBeAcknowledged reports whether an acknowledgement was sent, will be, or was stopped after an ambiguous attempt.
func (i *incident) mayBeAcknowledged() bool {
	if i.has(v1alpha1.TransitionAcknowledged) {
		return true
	}
	return slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionAcknowledged && in.Reason == v1alpha1.ReasonGivenUp
	})
}

// replaces reports whether a repeat has opened this incident in place of an earlier, acknowledged one.
func (i *incident) replaces(earlier *incident) bool {
	if i.trigger.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	if !i.isSent {
		return false // The earlier incident stays open until the receiver has the new one.
	}
	if i.trigger.IncidentKey == "" {
		return false // The repeats of older versions have no incident key. They replace nothing, so that an upgrade sends nothing.
	}
	return isSameProviderAndOccurrence(i.trigger, earlier.trigger) && earlier.mayBeAcknowledged()
}

func isSameProviderAndOccurrence(a, b *v1alpha1.Intent) bool {
	return a.ProviderName == b.ProviderName && a.Occurrence == b.Occurrence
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
		progress := newDelivery(in, f.Outboxes[in.OutboxName])
		if opened := view.findOpenedBefore(in); opened != nil {
			opened.retriggers = append(opened.retriggers, in)
			opened.delivery = opened.plus(progress)
			continue
		}
		view = append(view, &incident{
			delivery: progress,
			trigger:  in,
			provider: findCapabilities(f, in),
			applied:  appliedToStatus(&f.Item.Status, in),
		})
	}
	for n, i := range view {
		isReplaced := slices.ContainsFunc(view[n+1:], func(later *incident) bool { return later.replaces(i) })
		switch {
		case isReplaced || !intent.AppliesIn(f.Item, d.Phase, d.Occurrence, i.trigger):
			i.desired = resolved
		case d.IsAcknowledged:
			i.desired = acknowledged
		default:
			i.desired = triggered
		}
	}
	return view
}

// findCapabilities returns the capabilities of a trigger's provider. An incident must be resolved even if its provider
// has since been deleted, unshared or given another type. A digest gets no other follow-up: it is not a task, so its
// completion needs no notification.
func findCapabilities(f Facts, trigger *v1alpha1.Intent) intent.Capabilities {
	provider := f.Providers[trigger.ProviderName]
	if trigger.IncidentKey != "" && !provider.OpensIncidents {
		return intent.Capabilities{OpensIncidents: true, SendsResolved: trigger.OnEnd != v1alpha1.EndIgnore}
	}
	if apiutil.IsDigest(f.Item) {
		provider.SendsAcknowledged = false
		if !provider.OpensIncidents {
			provider.SendsResolved = false
		}
	}
	return provider
}

// findOpenedBefore returns the incident that a notification triggers again, or nil if it opens its own.
func (v incidents) findOpenedBefore(in *v1alpha1.Intent) *incident {
	if !intent.IsRetrigger(in) {
		return nil
	}
	for _, i := range v {
		if intent.IncidentKey(i.trigger) == in.IncidentKey {
			return i
		}
	}
	return nil
}

// appliedToStatus is intent.Applies without the spec, which may have changed since the status was committed.
func appliedToStatus(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	_, due, isReminder := intent.ParseReminder(in)
	if !isReminder || st.Phase != v1alpha1.PhaseOpen {
		return intent.IsOngoing(st, in.Occurrence)
	}
	isUpcoming := in.Occurrence == st.Occurrence+1
	isForOtherDueTime := st.ReminderDueTime != nil && st.ReminderDueTime.Unix() != due.Unix()
	return isUpcoming && !isForOtherDueTime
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

// findAlerting returns a provider's latest incident of an overdue occurrence, or nil if there is none or if it is
// acknowledged. Triggering an acknowledged incident again would alert no one.
func (v incidents) findAlerting(occurrence int32, provider string) *incident {
	for _, i := range slices.Backward(v) {
		if i.trigger.ProviderName != provider || !intent.IsAboutOverdue(i.trigger, occurrence) {
			continue
		}
		if i.observed() == notTriggered {
			continue
		}
		if !i.provider.OpensIncidents || i.mayBeAcknowledged() {
			return nil
		}
		return i
	}
	return nil
}

// recordIncidents stores the incident key and the provider's onEnd in each trigger, because the provider and the outbox
// may be gone when the incident ends. The intents from index firstNew on are being committed now. Only they can share the key of
// an earlier incident, because the others may have an outbox already.
func recordIncidents(f Facts, d Decision, intents []v1alpha1.Intent, firstNew int) {
	for n := range intents {
		in := &intents[n]
		opensIncidents := f.Providers[in.ProviderName].OpensIncidents
		mayOpenIncidents := opensIncidents || f.MissingProviders[in.ProviderName]
		isNewRepeat := n >= firstNew && in.Transition == v1alpha1.TransitionRepeated
		if isNewRepeat && mayOpenIncidents {
			committed := newIncidents(f, d, intents[:firstNew])
			if alerting := committed.findAlerting(d.Occurrence, in.ProviderName); alerting != nil {
				in.IncidentKey = intent.IncidentKey(alerting.trigger)
			}
		}
		isPendingTrigger := intent.IsPending(in.Phase) && !intent.IsFollowUp(in.Transition)
		if isPendingTrigger && opensIncidents {
			in.IncidentKey = intent.IncidentKey(in) // This keeps a key that is set, and otherwise takes the intent's own.
		}
		// in.OnEnd is assigned last, because findCapabilities reads it if the provider is gone.
		var onEnd v1alpha1.EndPolicy
		if in.IncidentKey != "" && !findCapabilities(f, in).SendsResolved {
			onEnd = v1alpha1.EndIgnore
		}
		in.OnEnd = onEnd
	}
}
