// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// itemInfo holds the WorkItem fields that the model uses.
type itemInfo struct {
	phase      v1alpha1.WorkItemPhase
	occurrence int32
	active     bool
	// intents marks the slots that have an intent, open those whose intent is pending, and suppressed those that the
	// item's current state suppresses.
	intents, open, suppressed uint8
	// acknowledged is true if the item is acknowledged.
	acknowledged bool
	// needsDeletionResolve is true if the incident of the first slot may be open.
	needsDeletionResolve bool
	// intent is each slot's entry in the item's status.
	intent [maxSlots]v1alpha1.Intent
	// violation describes the invariant that this version violates by itself.
	violation string
}

func (r *rules) summarizeItem(item *v1alpha1.WorkItem) itemInfo {
	st := &item.Status
	info := itemInfo{phase: st.Phase, occurrence: st.Occurrence, active: deadline.Of(item).IsActive(), acknowledged: intent.IsAcknowledged(item)}
	info.needsDeletionResolve = intent.FindIncident(item, r.identity(0).Key()).NeedsDeletionResolve
	for _, in := range st.Notifications {
		k := r.slotOf(in.OutboxName)
		must(k >= 0, "the space has no slot for %s", in.OutboxName)
		info.intents |= 1 << k
		info.intent[k] = in
		if intent.IsPending(in.Phase) {
			info.open |= 1 << k
		}
		if intent.IsSuppressed(item, &in) {
			info.suppressed |= 1 << k
		}
		if !intent.IsPending(in.Phase) && in.Phase != v1alpha1.NotificationSent && in.Reason == "" {
			info.violation = "I9: " + in.OutboxName + " ended as " + string(in.Phase) + " without a reason"
		}
		if in.IdempotencyKey != r.identity(k).Key() {
			info.violation = "I3: the key of the intent is " + in.IdempotencyKey
		}
	}
	if st.Phase == v1alpha1.PhaseOverdue {
		for k := range r.slots {
			if r.slots[k].transitionOrDefault() == v1alpha1.TransitionOverdue && r.slots[k].occurrence == st.Occurrence && itemNames[r.slots[k].item] == item.Name && info.intents&r.findAliases(k) == 0 {
				info.violation = "I2: the item is Overdue, and has no intent to notify " + r.slots[k].provider
			}
		}
	}
	return info
}

// normalizeItem removes the transition times and the history. An escalation gets the time of its step, because that
// shows that the step has fired.
func (r *rules) normalizeItem(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	item.Status.TransitionTime, item.Status.History = nil, nil
	if r.timeless && item.Status.OccurrenceTime != nil {
		item.Status.OccurrenceTime = &metav1.Time{Time: toWallTime(startTime, 0)}
	}
	normalizeConditions(item.Status.Conditions)
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		in.TransitionTime = nil
		if in.Transition == v1alpha1.TransitionEscalated {
			in.TransitionTime = item.Status.OverdueTime
		}
	}
	return item
}

// initialItem returns an item as the user creates it, due at startTime.
func (r *rules) initialItem(i int) id {
	item := wrappers.MakeWorkItem(itemNames[i], namespace).UID(itemUIDs[i]).Due(toWallTime(startTime, 0)).Obj()
	for _, s := range r.slots {
		target := v1alpha1.NotifyTarget{ProviderName: s.provider}
		switch {
		case s.item != i:
		case s.transitionOrDefault() == v1alpha1.TransitionEscalated:
			item.Spec.Escalations = []v1alpha1.EscalationStep{{Notify: []v1alpha1.NotifyTarget{target}}}
		case s.transitionOrDefault() == v1alpha1.TransitionOverdue && !slices.Contains(item.Spec.Notify, target):
			item.Spec.Notify = append(item.Spec.Notify, target)
		}
	}
	return r.items.put(item)
}

// planKey holds the inputs of an entrant's plan.
type planKey struct {
	item    id
	boxes   [maxSlots]id
	absent  uint8
	missing bool
	now     instant
	skew    int
}

// plan is what an entrant derives from its facts: the results of lifecycle.Evaluate, lifecycle.FindUnverified and
// lifecycle.NextStatus, and the conditions in createMissingOutboxes (controllers/workitem/commit.go).
type plan struct {
	// changed is true if a transition must be committed. write is true if the status must be written at all.
	changed, write bool
	// put is the item with the planned status, and begins the occurrence that this status begins.
	put    id
	begins int32
	// unverified marks the slots whose outbox must be read from the API server, reopened those whose cached outbox
	// contradicts its reported terminal phase, and missing those whose outbox must be created.
	unverified, reopened, missing uint8
	// requeueAt is when the item is requeued.
	requeueAt instant
}

func (r *rules) plan(q planKey) plan {
	if p, ok := r.plans[q]; ok {
		return p
	}
	item, now := r.items.get(q.item), toWallTime(q.now, q.skew)
	f := lifecycle.Facts{
		Item: item, Now: now, Outboxes: map[string]*v1alpha1.NotificationOutbox{},
		AbsentOutboxes: map[string]bool{}, MissingProviders: map[string]bool{}, NameConflicts: map[string]bool{}, CreateErrors: map[string]string{},
		Providers: lifecycle.Providers{},
	}
	for _, s := range r.slots {
		f.Providers[s.provider] = r.capabilities
	}
	var reopened uint8
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		k := r.slotOf(in.OutboxName)
		r.classifyOutbox(&f, in, q.boxes[k])
		f.AbsentOutboxes[in.OutboxName] = q.absent&(1<<k) != 0
		if lifecycle.IsReopened(in, f.Outboxes[in.OutboxName]) {
			reopened |= 1 << k
		}
	}
	if q.missing {
		for _, s := range r.slots {
			f.MissingProviders[s.provider] = true
		}
	}
	d := lifecycle.Evaluate(item, f.Providers, now)
	if r.off == repeatAfterSilence {
		d.Fired = slices.DeleteFunc(d.Fired, func(fired lifecycle.Firing) bool {
			return fired.Cause == v1alpha1.RepeatAcknowledgementEnded
		})
	}
	next := lifecycle.NextStatus(f, d)
	p := plan{changed: d.IsUrgent(item) && next.ShouldWrite, write: next.ShouldWrite, requeueAt: r.requeueTime(d, next, now, q.skew), reopened: reopened}
	for _, in := range lifecycle.FindUnverified(item, d) {
		if k := r.slotOf(in.OutboxName); q.boxes[k] == 0 {
			p.unverified |= 1 << k
		}
	}
	p.missing = r.findMissingOutboxes(f)
	for _, fired := range d.Fired {
		if fired.Transition == v1alpha1.TransitionOverdue {
			p.begins = d.Occurrence
		}
	}
	if next.ShouldWrite {
		put := item.DeepCopy()
		put.Status = next.Status
		if r.off == sameWrite && p.begins > 0 {
			put.Status.Notifications = item.Status.Notifications
		}
		p.put = r.items.put(r.normalizeItem(put))
	}
	r.plans[q] = p
	return p
}

// classifyOutbox mirrors the end of observeOutbox (controllers/workitem/facts.go).
func (r *rules) classifyOutbox(f *lifecycle.Facts, in *v1alpha1.Intent, box id) {
	if box == 0 {
		return
	}
	if ob := r.boxes.get(box); outbox.MatchesIntent(ob, f.Item, in) {
		f.Outboxes[in.OutboxName] = ob
		return
	}
	f.NameConflicts[in.OutboxName] = intent.IsPending(in.Phase)
}

// findMissingOutboxes mirrors createMissingOutboxes (controllers/workitem/commit.go).
func (r *rules) findMissingOutboxes(f lifecycle.Facts) (mask uint8) {
	for _, in := range f.Item.Status.Notifications {
		if !intent.IsPending(in.Phase) || f.Outboxes[in.OutboxName] != nil || f.NameConflicts[in.OutboxName] || f.MissingProviders[in.ProviderName] ||
			(r.off != clearedLast && lifecycle.IsBlockedByTrigger(f, &in)) {
			continue
		}
		if !intent.IsSuppressed(f.Item, &in) {
			mask |= 1 << r.slotOf(in.OutboxName)
		}
	}
	return mask
}

// requeueTime mirrors requeueResult (controllers/workitem/reconciler.go).
func (r *rules) requeueTime(d lifecycle.Decision, next lifecycle.Plan, now time.Time, skew int) instant {
	at := next.ReportAt
	for _, t := range []time.Time{d.NextCheck, now.Add(time.Hour)} {
		if !d.NextCheck.IsZero() && (at.IsZero() || t.Before(at)) {
			at = t
		}
	}
	return toInstant(at, skew)
}

type desiredKey struct {
	item id
	slot int
}

// newOutbox returns the outbox of an intent, as the API server stores it.
func (r *rules) newOutbox(item id, k int) id {
	q := desiredKey{item, k}
	if box, ok := r.desired[q]; ok {
		return box
	}
	from := r.items.get(item)
	in := &r.itemInfo[item].intent[k]
	ob := outbox.New(from, in, r.renderPayload(from, in, k))
	ob.UID, ob.Generation = outboxUID(k), 1
	r.desired[q] = r.boxes.put(ob)
	return r.desired[q]
}

// renderPayload mirrors renderPayload (controllers/workitem/payload.go), as far as PagerDuty depends on it.
func (r *rules) renderPayload(item *v1alpha1.WorkItem, in *v1alpha1.Intent, k int) v1alpha1.Payload {
	event := message.NewEvent(item, in)
	for _, trigger := range intent.ReferencedBy(item.Status.Notifications, in) {
		if in.Transition == v1alpha1.TransitionCleared {
			event.Data.Clears = append(event.Data.Clears, trigger.IdempotencyKey)
		}
		if in.Transition == v1alpha1.TransitionAcknowledged {
			event.Data.Acknowledges = trigger.IdempotencyKey
		}
	}
	payload, err := provider.RenderPayload(r.providers[k], event)
	must(err == nil, "rendering %s: %v", in.OutboxName, err)
	return payload
}

type editKey struct {
	item id
	edit edit
	now  instant
}

// edit returns the item after a user's edit, or 0 if the edit changes nothing.
func (r *rules) edit(q editKey) id {
	if n, ok := r.edited[q]; ok {
		return n
	}
	item := r.items.get(q.item).DeepCopy()
	switch q.edit {
	case complete:
		item.Spec.State = v1alpha1.StateCompleted
	case cancel:
		item.Spec.State = v1alpha1.StateCancelled
	case activate:
		item.Spec.State = v1alpha1.StateActive
	case reopen:
		item.Spec.DueTime = &metav1.Time{Time: toWallTime(q.now+dueSoon, 0)}
	case retitle:
		item.Spec.Title = "Another title"
	case acknowledge, acknowledgeBriefly:
		ack := &v1alpha1.Acknowledgement{UID: item.UID, Occurrence: item.Status.Occurrence, Phase: item.Status.Phase}
		if q.edit == acknowledgeBriefly {
			ack.Until = &metav1.Time{Time: toWallTime(q.now+tick, 0)}
		}
		if item.Status.Phase == v1alpha1.PhaseOverdue {
			item.Spec.Acknowledgement = ack
		}
	case remove, backUp, restore: // See applyEdit.
	case unacknowledge:
		item.Spec.Acknowledgement = nil
	}
	item.Generation++
	n := r.items.put(item)
	before := r.items.get(q.item)
	if before.Spec.State == item.Spec.State && before.Spec.Title == item.Spec.Title && before.Spec.DueTime.Equal(item.Spec.DueTime) &&
		(before.Spec.Acknowledgement == nil) == (item.Spec.Acknowledgement == nil) {
		n = 0
	}
	r.edited[q] = n
	return n
}
