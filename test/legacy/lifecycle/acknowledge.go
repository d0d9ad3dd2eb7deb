// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// withAcknowledgements returns the intents of a status with those of the transition Acknowledged. While
// somebody has the item, they stop every incident from ringing that a notification of it has opened, or
// may still open.
func withAcknowledgements(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for i := range intents {
		if in := &intents[i]; in.Transition == v1alpha1.TransitionAcknowledged {
			weigh(f, d, in, intents)
		}
	}
	if !d.IsAcknowledged {
		return intents
	}
	for i := range intents {
		in := intents[i]
		if !f.Hears[in.ProviderName].rings() || intent.IsFollowUp(in.Transition) || !intent.AppliesIn(f.Item, d.Phase, d.Occurrence, &in) || intent.IsCleared(intents, &in) ||
			slices.ContainsFunc(intents, func(a v1alpha1.Intent) bool { return a.Acknowledges == in.OutboxName }) {
			continue
		}
		if arrived, ended := fate(&in, f.Outboxes[in.OutboxName]); arrived || !ended {
			ack := referring(f, v1alpha1.TransitionAcknowledged, &in, intents)
			ack.Acknowledges = in.OutboxName
			intents = append(intents, ack)
		}
	}
	return intents
}

// forget leaves out what nobody needs any more, so that the status stays bounded however often an item
// becomes overdue, and people are reminded of it. It comes last, because the numbers of new intents go on
// from those of the old ones.
func forget(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	var out []v1alpha1.Intent
	for i := range intents {
		if in := &intents[i]; !reported(f, in) || awaited(f, in, intents) || in.Occurrence >= d.Occurrence && !forgettable(f, d, in, intents) {
			out = append(out, *in)
		}
	}
	return out
}

// reported tells whether a notification has ended, and the committed status says so.
func reported(f Facts, in *v1alpha1.Intent) bool {
	was := f.Item.Status.Notification(in.OutboxName)
	return was != nil && was.Phase == in.Phase && !IsPending(in.Phase) && PhaseOf(in, f.Outboxes[in.OutboxName]) == in.Phase
}

// mostIncidents is how many repetitions a status keeps for each provider whose incidents have to be resolved when the
// item ends. Each is a new incident, as somebody had answered the one before.
const mostIncidents = 50

func forgettable(f Facts, d Decision, in *v1alpha1.Intent, intents []v1alpha1.Intent) bool {
	later := func(counts func(*v1alpha1.Intent) bool) (n int) {
		for i := range intents {
			o := &intents[i]
			if o.Transition == in.Transition && o.ProviderName == in.ProviderName && o.Occurrence == in.Occurrence &&
				intent.SequenceNumber(o) > intent.SequenceNumber(in) && counts(o) {
				n++
			}
		}
		return n
	}
	switch in.Transition {
	case v1alpha1.TransitionReminder:
		return in.Occurrence > d.Occurrence && !intent.AppliesIn(f.Item, d.Phase, d.Occurrence, in) && remindedOfAnother(in, intents)
	case v1alpha1.TransitionRepeated:
		ob := f.Outboxes[in.OutboxName]
		came, _ := fate(in, ob)
		needless := 1
		if came && ob != nil && ob.Spec.Payload.Format == v1alpha1.ProviderPagerDuty {
			needless = mostIncidents
		}
		return later(func(o *v1alpha1.Intent) bool {
			arrived, _ := fate(o, f.Outboxes[o.OutboxName])
			return !came || arrived
		}) >= needless
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
		return later(func(*v1alpha1.Intent) bool { return true }) > 0 && len(intent.ReferencedBy(intents, in)) == 0
	case v1alpha1.TransitionOverdue, v1alpha1.TransitionEscalated:
	}
	return false
}

// remindedOfAnother tells whether people were reminded of another due time after a reminder. Until then, its
// due time may come back.
func remindedOfAnother(in *v1alpha1.Intent, intents []v1alpha1.Intent) bool {
	_, due, _ := intent.ParseReminder(in)
	since := false
	for i := range intents {
		_, other, ok := intent.ParseReminder(&intents[i])
		if since && ok && !other.Equal(due) {
			return true
		}
		since = since || intents[i].OutboxName == in.OutboxName
	}
	return false
}
