// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// checkTransitions checks I1 and the first half of I2: occurrences and escalation levels increase one at a time, and each is
// committed in the same version as its intents. Editing the steps renumbers them, so levels are checked only until then.
func (c *checker) checkTransitions(item *objectHistory[*v1alpha1.WorkItem]) {
	var before v1alpha1.WorkItemStatus
	isEdited := false
	for _, v := range item.versions {
		st := &v.obj.Status
		isEdited = isEdited || !equality.Semantic.DeepEqual(v.obj.Settings().Escalations, item.versions[0].obj.Settings().Escalations)
		if hasRestoredStatus(v.obj) {
			before = *st // These transitions were committed before the backup.
		}
		switch {
		case st.Occurrence < before.Occurrence, st.Occurrence > before.Occurrence+1:
			c.addViolation("I1", "%s goes from occurrence %d to %d", v.obj.Name, before.Occurrence, st.Occurrence)
		case st.Occurrence == before.Occurrence && st.EscalationLevel < before.EscalationLevel && !isEdited:
			c.addViolation("I1", "%s goes from level %d back to %d in occurrence %d", v.obj.Name, before.EscalationLevel, st.EscalationLevel, st.Occurrence)
		}
		if st.Occurrence > before.Occurrence {
			if st.Phase != v1alpha1.PhaseOverdue {
				c.addViolation("I1", "occurrence %d of %s begins in phase %s", st.Occurrence, v.obj.Name, st.Phase)
			}
			c.checkIntentsCommitted(v.obj, v1alpha1.TransitionOverdue, 0, v.obj.Settings().Notify)
			before.EscalationLevel = 0
		}
		for level := before.EscalationLevel + 1; level <= st.EscalationLevel; level++ {
			if int(level) <= len(v.obj.Settings().Escalations) && !isEdited {
				c.checkIntentsCommitted(v.obj, v1alpha1.TransitionEscalated, level, v.obj.Settings().Escalations[level-1].Notify)
			}
		}
		c.checkIntentsDistinct(v.obj)
		before = *st
	}
}

// checkIntentsCommitted checks that the version that commits a transition contains its intents.
func (c *checker) checkIntentsCommitted(item *v1alpha1.WorkItem, transition v1alpha1.Transition, level int32, targets []v1alpha1.NotifyTarget) {
	for _, target := range targets {
		found := false
		for _, in := range item.Status.Notifications {
			found = found || (in.Transition == transition && in.EscalationLevel == level &&
				in.Occurrence == item.Status.Occurrence && in.ProviderName == target.ProviderName)
		}
		if !found {
			c.addViolation("I2", "%s is %s %d in occurrence %d without an intent for %s", item.Name, transition, level, item.Status.Occurrence, target.ProviderName)
		}
	}
}

// checkIntentsDistinct checks that no two intents share an idempotency key or an outbox name.
func (c *checker) checkIntentsDistinct(item *v1alpha1.WorkItem) {
	keys, names := map[string]bool{}, map[string]bool{}
	for _, in := range item.Status.Notifications {
		if keys[in.IdempotencyKey] || names[in.OutboxName] {
			c.addViolation("I3", "%s has two intents with the key %s", item.Name, in.IdempotencyKey)
		}
		keys[in.IdempotencyKey], names[in.OutboxName] = true, true
	}
}

func isPending(phase v1alpha1.NotificationPhase) bool {
	return phase == v1alpha1.NotificationRecorded || phase == v1alpha1.NotificationPending
}

// checkIntentsRetained checks I9: no intent disappears before its outcome is reported, and a Sent intent stays Sent.
func (c *checker) checkIntentsRetained(item *objectHistory[*v1alpha1.WorkItem]) {
	var before []v1alpha1.Intent
	for _, v := range item.versions {
		now := map[string]*v1alpha1.Intent{}
		for i := range v.obj.Status.Notifications {
			now[v.obj.Status.Notifications[i].IdempotencyKey] = &v.obj.Status.Notifications[i]
		}
		for _, was := range before {
			is := now[was.IdempotencyKey]
			switch {
			case is == nil && isPending(was.Phase):
				c.addViolation("I9", "the intent %s of %s vanishes while it is %s", was.IdempotencyKey, v.obj.Name, was.Phase)
			case is == nil:
			case was.Phase == v1alpha1.NotificationSent && is.Phase != v1alpha1.NotificationSent:
				c.addViolation("I9", "the intent %s of %s was Sent and is %s", was.IdempotencyKey, v.obj.Name, is.Phase)
			case was.OutboxName != is.OutboxName || was.Occurrence != is.Occurrence || was.ProviderName != is.ProviderName:
				c.addViolation("I3", "the intent %s of %s has changed its outbox name, occurrence or provider", was.IdempotencyKey, v.obj.Name)
			}
		}
		before = v.obj.Status.Notifications
		if hasRestoredStatus(v.obj) {
			before = nil // The next write changes keys; see checkRestore.
		}
	}
}

// checkIntentsFinished checks the other half of I9: every intent has reached a terminal phase with a reason, and that phase matches
// its outbox.
func (c *checker) checkIntentsFinished(item *objectHistory[*v1alpha1.WorkItem]) {
	if c.world.InProgress || item.deleted != 0 {
		return
	}
	last := item.last().obj
	for _, in := range last.Status.Notifications {
		if isPending(in.Phase) {
			c.addViolation("I9", "the intent %s of %s has not finished: it is %s", in.IdempotencyKey, last.Name, in.Phase)
			continue
		}
		if in.Phase != v1alpha1.NotificationSent && in.Reason == "" {
			c.addViolation("I9", "the intent %s of %s finished as %s without a reason", in.IdempotencyKey, last.Name, in.Phase)
		}
		for _, ob := range c.history.outboxes {
			now := ob.last().obj
			if now.Spec.IdempotencyKey == in.IdempotencyKey && ob.deleted == 0 && string(now.Status.Phase) != string(in.Phase) {
				c.addViolation("I9", "%s reports that %s is %s, and the outbox reports %s", last.Name, in.OutboxName, in.Phase, now.Status.Phase)
			}
		}
	}
}
