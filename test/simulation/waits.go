// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"path"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// waitSampler records the pending triggers of unattended items in the history, whenever time has passed.
type waitSampler struct {
	previous time.Time
	since    map[types.UID]time.Time
}

func (s *waitSampler) sample(w *world) {
	now := time.Now()
	since := map[types.UID]time.Time{}
	for _, obj := range w.store.objects.list(v1alpha1.KindNotificationOutbox) {
		ob, _ := obj.(*v1alpha1.NotificationOutbox)
		if ob.Status.FinishedTime != nil || intent.IsFollowUp(ob.Spec.Transition) {
			continue
		}
		item := w.store.objects.findItem(ob.Spec.WorkItemRef.Name)
		if item == nil || item.UID != ob.Spec.WorkItemRef.UID || isAttended(item, s.previous) {
			continue
		}
		in := item.Status.Notification(ob.Name)
		if in == nil {
			continue // It is the replay of an event that the item has left behind.
		}
		if in.Deadline < item.Status.Deadline {
			continue // Its deadline has ended, for example with a renewal.
		}
		if in.Reason == v1alpha1.ReasonOutdated && ob.Status.Decision == nil {
			continue // A later reminder has replaced it, and only its last attempt has yet to end.
		}
		since[ob.UID] = s.previous // Nothing has changed since the previous sample's instant.
		if earlier, isKnown := s.since[ob.UID]; isKnown {
			since[ob.UID] = earlier
		}
		sample := oracle.Wait{At: now, Since: since[ob.UID], Item: item.Name, Provider: path.Base(ob.Spec.ProviderName)}
		if degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
			sample.Problem = degraded.Reason
		}
		w.history.Waits = append(w.history.Waits, sample)
	}
	s.previous = now
	s.since = since
}

// isAttended reports whether a user has finished, acknowledged or snoozed an item.
func isAttended(item *v1alpha1.WorkItem, at time.Time) bool {
	isSnoozed := toTimestamp(at).Before(item.Spec.SnoozedUntil)
	return !isActive(item) || isSnoozed || meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}
