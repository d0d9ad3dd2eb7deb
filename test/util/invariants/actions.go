// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func isAcknowledged(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

func isFollowUp(in *v1alpha1.Intent) bool {
	return in.Transition == v1alpha1.TransitionCleared || in.Transition == v1alpha1.TransitionAcknowledged
}

// checkActionsApplyToTheirDeadline checks the first half of I13: a completion or an acknowledgement never silences a
// deadline other than the one that it names.
func (c *checker) checkActionsApplyToTheirDeadline(item *objectHistory[*v1alpha1.WorkItem]) {
	for _, v := range item.versions {
		spec, st := &v.obj.Spec, &v.obj.Status
		if st.ObservedGeneration != v.obj.Generation || st.UID != v.obj.UID || deadline.CurrentDueTime(v.obj) == nil {
			continue // The status is about another spec, or an older version wrote it.
		}
		if done := spec.Completion; st.Phase == v1alpha1.PhaseCompleted && done != nil && done.DueTime.Before(deadline.CurrentDueTime(v.obj)) {
			c.addViolation("I13", "%s is Completed for the due time %s, and is due at %s", v.obj.Name, done.DueTime, deadline.CurrentDueTime(v.obj))
		}
		if isAcknowledged(v.obj) && !isAcknowledgementCurrent(v.obj) {
			c.addViolation("I13", "%s is acknowledged in occurrence %d by %+v", v.obj.Name, st.Occurrence, spec.Acknowledgement)
		}
	}
}

// isAcknowledgementCurrent reports whether an item's acknowledgement names its current deadline.
func isAcknowledgementCurrent(item *v1alpha1.WorkItem) bool {
	ack, st := item.Spec.Acknowledgement, &item.Status
	switch {
	case ack == nil:
		return false
	case item.Annotations[v1alpha1.AnnotationResumedOccurrences] != "":
		return true // The item's source has carried the acknowledgement over.
	case st.Phase == v1alpha1.PhaseOpen:
		return ack.Occurrence == st.Occurrence+1 && (ack.DueTime == nil || ack.DueTime.Equal(deadline.CurrentDueTime(item)))
	}
	return ack.Occurrence == st.Occurrence
}

// checkSilencesEnd checks the second half of I13: the write that ends the acknowledgement of an ongoing occurrence
// records a notification, unless one that the acknowledgement deferred is requeued. A snooze ends with a new
// occurrence, which checkTransitions covers.
func (c *checker) checkSilencesEnd(item *objectHistory[*v1alpha1.WorkItem]) {
	for n := 1; n < len(item.versions); n++ {
		before, after := item.versions[n-1].obj, item.versions[n].obj
		if !isAcknowledged(before) || isAcknowledged(after) || !shouldAnnounceEnd(before, after) {
			continue
		}
		if !slices.ContainsFunc(after.Status.Notifications, func(in v1alpha1.Intent) bool {
			was := before.Status.Notification(in.OutboxName)
			isDeferred := was != nil && was.Reason == v1alpha1.ReasonLapsed
			return !isFollowUp(&in) && (was == nil || (isDeferred && c.mayBeRequeued(item, n, in.OutboxName)))
		}) {
			c.addViolation("I13", "the acknowledgement of %s ends without a notification", after.Name)
		}
	}
}

// shouldAnnounceEnd reports whether the end of an acknowledgement between two versions requires a notification. Older
// versions of the operator, which write no status.uid, send none, and neither does an upgrade from them.
func shouldAnnounceEnd(before, after *v1alpha1.WorkItem) bool {
	was, is := &before.Status, &after.Status
	isOngoing := was.Phase == v1alpha1.PhaseOverdue && is.Phase == v1alpha1.PhaseOverdue && was.Occurrence == is.Occurrence
	targets := after.Settings().Notify
	if level := min(int(is.EscalationLevel), len(after.Settings().Escalations)); level > 0 {
		targets = after.Settings().Escalations[level-1].Notify
	}
	return isOngoing && was.UID != "" && is.UID != "" && len(targets) > 0
}

// mayBeRequeued reports whether an intent is requeued in or after the nth version, or the history ends too early to show
// that. If the intent has an outbox, the dispatcher requeues that, and the item reports it later.
func (c *checker) mayBeRequeued(item *objectHistory[*v1alpha1.WorkItem], n int, outboxName string) bool {
	if c.world.InProgress || item.deleted != 0 || item.last().obj.Generation != item.versions[n].obj.Generation {
		return true
	}
	in := item.last().obj.Status.Notification(outboxName)
	return in == nil || in.Phase != v1alpha1.NotificationSuperseded || in.Reason != v1alpha1.ReasonLapsed
}
