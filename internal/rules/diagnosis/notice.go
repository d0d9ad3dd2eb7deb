// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// Notice says in one word whether those who have to hear of an item have heard of it.
type Notice string

// The words, those first that say of an item with several notifications how it stands.
const (
	// NoticeDeadLettered means that the operator gave up.
	NoticeDeadLettered Notice = "DeadLettered"
	// NoticeHeld means that it may have arrived, and that a person decides.
	NoticeHeld Notice = "Held"
	// NoticeSuspended means that the provider is suspended.
	NoticeSuspended Notice = "Suspended"
	// NoticeWaiting means that it waits for something to be put right, mostly at the provider.
	NoticeWaiting Notice = "Waiting"
	// NoticeQuiet means that it waits for the end of quiet hours.
	NoticeQuiet Notice = "Quiet"
	// NoticeRetrying means that an attempt failed, and that the operator tries again.
	NoticeRetrying Notice = "Retrying"
	// NoticePending means that it is on its way.
	NoticePending Notice = "Pending"
	// NoticeSent means that all have accepted it.
	NoticeSent Notice = "Sent"
	// NoticeSuperseded means that the need to tell anybody went before it was sent.
	NoticeSuperseded Notice = "Superseded"
	// NoticeNotDue means that the time has not come.
	NoticeNotDue Notice = "NotDue"
	// NoticeNobody means that there is nobody to tell.
	NoticeNobody Notice = "Nobody"
)

// Notices has each word with what it means, for the people who read it.
var Notices = []struct {
	Notice Notice
	Means  string
}{
	{NoticeNotDue, "nobody has to be told yet"},
	{NoticeNobody, "names nobody to tell, or ended before it was due"},
	{NoticePending, "on its way"},
	{NoticeRetrying, "an attempt failed; the operator tries again"},
	{NoticeQuiet, "the provider has quiet hours"},
	{NoticeWaiting, "something has to be put right first"},
	{NoticeSuspended, "the provider is suspended"},
	{NoticeHeld, "may have arrived: a person decides"},
	{NoticeDeadLettered, "the operator gave up: a person decides"},
	{NoticeSuperseded, "not sent, and not needed any more"},
	{NoticeSent, "everybody was told"},
}

var gravest = []Notice{
	NoticeDeadLettered, NoticeHeld, NoticeSuspended, NoticeWaiting, NoticeRetrying, NoticeQuiet, NoticePending, NoticeSent, NoticeSuperseded,
}

// Notified says how the notifications of an item stand, by the one that is worst off. An
// outbox says more than the item; find returns nil for one that is not known. It is empty while
// the operator has not looked at the item. Where nothing is wrong, it says the same as the condition Notified.
func Notified(item *v1alpha1.WorkItem, find func(name string) *v1alpha1.NotificationOutbox) Notice {
	worst := len(gravest)
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		notice := noticeOf(item, in, find(in.OutboxName))
		if settled := notice == NoticeSent || notice == NoticeSuperseded; settled && (item.Status.Phase == v1alpha1.PhaseOpen || !lifecycle.CountsAsNotified(&item.Status, in)) {
			continue
		}
		worst = min(worst, slices.Index(gravest, notice))
	}
	switch phase := item.Status.Phase; {
	case phase == "":
		return ""
	case worst < len(gravest):
		return gravest[worst]
	case (phase == v1alpha1.PhaseOpen || phase == v1alpha1.PhaseOverdue) && len(item.Spec.Notify)+len(item.Spec.Escalations) > 0:
		return NoticeNotDue
	}
	return NoticeNobody
}

// noticeOf says how one notification stands.
func noticeOf(item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) Notice {
	phase := in.Phase
	if ob != nil && lifecycle.IsPending(phase) && apiutil.IsFinished(&ob.Status) {
		phase = v1alpha1.NotificationPhase(ob.Status.Phase) // The item reports it in a moment.
	}
	switch phase {
	case v1alpha1.NotificationSent:
		return NoticeSent
	case v1alpha1.NotificationDeadLettered:
		return NoticeDeadLettered
	case v1alpha1.NotificationHeld:
		return NoticeHeld
	case v1alpha1.NotificationSuperseded:
		return NoticeSuperseded
	case v1alpha1.NotificationRecorded, v1alpha1.NotificationPending:
	}
	if ob != nil {
		return onItsWay(ob)
	}
	if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionReady); c != nil && c.Reason != v1alpha1.ReasonReconciled {
		return NoticeWaiting
	}
	return NoticePending
}

// onItsWay says how a notification stands that has not ended.
func onItsWay(ob *v1alpha1.NotificationOutbox) Notice {
	st := &ob.Status
	last := st.LastAttempt
	switch reason := apiutil.DeliveredCondition(st).Reason; {
	case len(st.Conditions) == 0 || reason == v1alpha1.ReasonAttemptRunning || reason == v1alpha1.ReasonReplayed:
		return NoticePending
	case outbox.IsRateLimited(st) && (last == nil || reason != last.Reason):
		return NoticePending
	case reason == v1alpha1.ReasonProviderSuspended:
		return NoticeSuspended
	case reason == v1alpha1.ReasonQuietHours:
		return NoticeQuiet
	case last != nil && reason == last.Reason && st.ExcusedSince == nil: // Else the provider has to be put right.
		return NoticeRetrying
	}
	return NoticeWaiting
}
