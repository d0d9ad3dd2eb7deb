// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// Hearing says how a provider hears that an item is not overdue any more.
type Hearing int

const (
	// HearsNothing means that it does not hear of it.
	HearsNothing Hearing = iota
	// HearsOnce means that one message tells it that all notifications of the occurrence are settled.
	HearsOnce
	// HearsEach means that it hears it for each notification, because each has opened an incident.
	HearsEach
	// HearsAnswers means that each notification opens an incident, and that the provider does not hear of
	// the end.
	HearsAnswers
)

// rings tells whether a provider has an incident for each notification, which rings until somebody answers.
func (h Hearing) rings() bool { return h == HearsEach || h == HearsAnswers }

// ofEnd tells whether a provider hears that an item is not overdue any more.
func (h Hearing) ofEnd() bool { return h == HearsEach || h == HearsOnce }

// withClearings returns the intents of a status with those of the transition Cleared. They are
// recorded in the write that ends an occurrence, for the providers that were notified of it or may
// still be. Whether they were is known once these notifications have ended. Until then a Cleared has
// no outbox, so it never comes before what it clears.
//
// An older version of the operator may lead meanwhile, and knows nothing of this. It leaves
// incidents open, supersedes a Cleared, or drops what it is about. All of this is made up for here.
func withClearings(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for i := range intents {
		if in := &intents[i]; in.Transition == v1alpha1.TransitionCleared {
			relink(f, d, in, intents)
			weigh(f, d, in, intents)
		}
	}
	for i := range intents {
		in := intents[i]
		if intent.IsFollowUp(in.Transition) || intent.AppliesIn(f.Item, d.Phase, d.Occurrence, &in) {
			continue
		}
		if hearing := f.Hears[in.ProviderName]; hearing.ofEnd() && clearable(f, &in, hearing, intents) {
			intents = append(intents, clearing(f, d, &in, hearing, intents))
		}
	}
	return intents
}

// clearable tells whether a provider has to hear that a notification does not hold any more, and is
// not going to yet.
func clearable(f Facts, in *v1alpha1.Intent, hearing Hearing, intents []v1alpha1.Intent) bool {
	undone := false // By an older version.
	for _, c := range intent.ClearingsOf(intents, in.OutboxName) {
		if undone = c.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(c.Reason); !undone {
			return false
		}
	}
	ob := f.Outboxes[in.OutboxName]
	arrived, ended := fate(in, ob)
	return (endsNow(f, in) || undone || hearing == HearsEach && ob != nil) && (arrived || !ended)
}

// clearing is a new intent to tell a provider that a notification does not hold any more.
func clearing(f Facts, d Decision, in *v1alpha1.Intent, hearing Hearing, intents []v1alpha1.Intent) v1alpha1.Intent {
	out := referring(f, v1alpha1.TransitionCleared, in, intents)
	out.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d)}
	if hearing == HearsEach {
		out.Cleared.OutboxName = in.OutboxName
	}
	return out
}

// referring is a new intent, with the next number, to tell a provider something of an earlier one.
func referring(f Facts, transition v1alpha1.Transition, in *v1alpha1.Intent, intents []v1alpha1.Intent) v1alpha1.Intent {
	number := 1
	for i := range intents {
		other := &intents[i]
		if other.Transition == transition && other.ProviderName == in.ProviderName && other.Occurrence == in.Occurrence {
			number = max(number, intent.SequenceNumber(other)+1)
		}
	}
	return intent.New(intent.Identity{
		WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID, Transition: transition, Detail: strconv.Itoa(number),
		Occurrence: in.Occurrence, Provider: in.ProviderName,
	}, f.Now)
}

// clearReason says why an item is not overdue any more.
func clearReason(item *v1alpha1.WorkItem, d Decision) v1alpha1.ClearReason {
	switch {
	case d.Phase == v1alpha1.PhaseCompleted:
		return v1alpha1.ClearCompleted
	case d.Phase == v1alpha1.PhaseCancelled:
		return v1alpha1.ClearCancelled
	case intent.IsSnoozed(item), item.Spec.SnoozedUntil != nil && item.Spec.SnoozedUntil.Equal(item.Spec.DueAt()):
		return v1alpha1.ClearSnoozed
	}
	return v1alpha1.ClearRescheduled
}

// relink finds out again what a Cleared is about, after an older version has dropped that: the first
// notification that no other one clears.
func relink(f Facts, d Decision, c *v1alpha1.Intent, intents []v1alpha1.Intent) {
	if c.Cleared != nil {
		return
	}
	c.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d)}
	if f.Hears[c.ProviderName] != HearsEach {
		return
	}
	for i := range intents {
		in := &intents[i]
		free := !intent.IsFollowUp(in.Transition) && in.ProviderName == c.ProviderName && in.Occurrence == c.Occurrence
		for j := range intents {
			free = free && (intents[j].Cleared == nil || intents[j].Cleared.OutboxName != in.OutboxName)
		}
		if free {
			c.Cleared.OutboxName = in.OutboxName
			return
		}
	}
}

// weigh supersedes a Cleared or an Acknowledged once it is certain that the provider knows of nothing
// that it would refer to, and records it again if that turns out to be wrong. A reminder whose due time
// has come back may be sent after all. It is not cleared before the due time goes again.
func weigh(f Facts, d Decision, c *v1alpha1.Intent, intents []v1alpha1.Intent) {
	if f.Outboxes[c.OutboxName] != nil {
		return
	}
	about := intent.ReferencedBy(intents, c)
	arrived, ended := settled(f, about)
	holds := slices.ContainsFunc(about, func(in *v1alpha1.Intent) bool { return intent.AppliesIn(f.Item, d.Phase, d.Occurrence, in) })
	wanted := !holds
	if c.Transition == v1alpha1.TransitionAcknowledged {
		wanted = holds && d.IsAcknowledged
	}
	switch needless := c.Phase == v1alpha1.NotificationSuperseded && c.Reason == v1alpha1.ReasonNothingToClear; {
	case IsPending(c.Phase) && ended && !arrived:
		c.Phase, c.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonNothingToClear
	case needless && arrived && wanted:
		c.Phase, c.Reason = v1alpha1.NotificationRecorded, ""
		if c.Cleared != nil {
			c.Cleared = &v1alpha1.Clearing{OutboxName: c.Cleared.OutboxName, Reason: clearReason(f.Item, d)}
		}
	}
}

// Speakable tells whether a Cleared or an Acknowledged may be sent: everything that it is about has
// ended, and the provider may know of it.
func Speakable(f Facts, in *v1alpha1.Intent) bool {
	arrived, ended := settled(f, intent.ReferencedBy(f.Item.Status.Notifications, in))
	return arrived && ended
}

// settled tells whether any of some notifications may have arrived, and whether all of them have ended.
func settled(f Facts, about []*v1alpha1.Intent) (arrived, ended bool) {
	ended = true
	for _, in := range about {
		came, over := fate(in, f.Outboxes[in.OutboxName])
		arrived, ended = arrived || came, ended && over
	}
	return arrived, ended
}

// fate tells whether a notification may have arrived, and whether it has ended. ob is its outbox;
// nil if there is none.
func fate(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) (arrived, ended bool) {
	phase := PhaseOf(in, ob)
	if ob != nil {
		return apiutil.MayHaveArrived(ob), !IsPending(phase)
	}
	return !IsPending(phase) && (phase != v1alpha1.NotificationSuperseded || in.Reason == v1alpha1.ReasonGivenUp), !IsPending(phase)
}

// awaited tells whether a Cleared that has not ended is about an intent, or will be once this occurrence has
// ended.
func awaited(f Facts, in *v1alpha1.Intent, intents []v1alpha1.Intent) bool {
	if intent.IsFollowUp(in.Transition) {
		return false
	}
	if f.Hears[in.ProviderName].ofEnd() && endsNow(f, in) {
		return true
	}
	clearings := slices.Concat(intent.ClearingsOf(f.Item.Status.Notifications, in.OutboxName), intent.ClearingsOf(intents, in.OutboxName))
	return slices.ContainsFunc(clearings, func(c *v1alpha1.Intent) bool { return IsPending(c.Phase) })
}

// endsNow tells, of an intent that does not hold any more, whether it did until now.
func endsNow(f Facts, in *v1alpha1.Intent) bool {
	st := &f.Item.Status
	if _, due, ok := intent.ParseReminder(in); ok && st.Phase == v1alpha1.PhaseOpen {
		return in.Occurrence == st.Occurrence+1 && (st.ReminderDueTime == nil || st.ReminderDueTime.Unix() == due.Unix())
	}
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == in.Occurrence
}
