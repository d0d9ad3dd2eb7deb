// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// maxMessage is the longest message of a condition.
const maxMessage = 1024

// setConditions sets every condition of an item from the status and the facts alone. So none is
// left over from an earlier pass.
func setConditions(st *v1alpha1.WorkItemStatus, f Facts, taken bool) {
	set := func(c metav1.Condition) {
		c.ObservedGeneration = f.Item.Generation
		c.LastTransitionTime = metav1.Time{Time: f.Now.UTC().Truncate(time.Second)}
		if len(c.Message) > maxMessage {
			c.Message = strings.ToValidUTF8(c.Message[:maxMessage], "")
		}
		meta.SetStatusCondition(&st.Conditions, c)
	}
	ready, stalled := readyCondition(st, f)
	set(ready)
	for _, kind := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if ready.Status == metav1.ConditionTrue || stalled != (kind == v1alpha1.ConditionStalled) {
			meta.RemoveStatusCondition(&st.Conditions, kind)
			continue
		}
		set(metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: ready.Reason, Message: ready.Message})
	}
	if c, missing := missingCondition(st, f); missing {
		set(c)
	} else {
		meta.RemoveStatusCondition(&st.Conditions, c.Type)
	}
	set(overdueCondition(st, f.Item))
	if taken {
		set(acknowledgedCondition(f.Item.Spec.Acknowledgement))
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionAcknowledged)
	}
	set(notifiedCondition(st, f.Item))
}

// upToDate is the message of a condition Ready that is True. Released versions write
// formerlyUpToDate. It stays where it is stored: otherwise an upgrade would write every item, and
// replicas of both versions would overwrite each other's words without end.
const (
	upToDate         = "the status is up to date with the spec"
	formerlyUpToDate = "the status answers to the spec"
)

// readyCondition returns the condition Ready. If it is False, stalled tells whether only a person
// can change that.
func readyCondition(st *v1alpha1.WorkItemStatus, f Facts) (c metav1.Condition, stalled bool) {
	var taken, refused, missing []string
	for _, in := range st.Notifications {
		switch {
		case !IsPending(in.Phase) || f.Outboxes[in.OutboxName] != nil:
		case f.NameConflicts[in.OutboxName]:
			taken = append(taken, in.OutboxName)
		case f.CreateErrors[in.OutboxName] != "":
			refused = append(refused, in.OutboxName+": "+f.CreateErrors[in.OutboxName])
		case f.MissingProviders[in.ProviderName] && !slices.Contains(missing, in.ProviderName):
			missing = append(missing, in.ProviderName)
		}
	}
	c = metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse}
	switch {
	case len(taken) > 0:
		c.Reason = v1alpha1.ReasonOutboxNameTaken
		c.Message = "another object has the name of the outbox, delete it: " + strings.Join(taken, ", ")
		return c, true
	case len(refused) > 0:
		c.Reason = v1alpha1.ReasonOutboxRefused
		c.Message = "the API server refuses to create the outbox " + strings.Join(refused, "; ")
		return c, true
	case len(missing) > 0:
		c.Reason = v1alpha1.ReasonProviderNotFound
		c.Message = "waiting for the NotificationProvider to be created: " + strings.Join(missing, ", ")
		return withSharing(c, st, f, missing), false
	}
	c.Status, c.Reason = metav1.ConditionTrue, v1alpha1.ReasonReconciled
	c.Message = upToDate
	if old := meta.FindStatusCondition(st.Conditions, c.Type); old != nil && old.Message == formerlyUpToDate && old.ObservedGeneration == f.Item.Generation {
		c.Message = old.Message
	}
	return c, false
}

// missingCondition returns the condition ProviderMissing; missing tells whether the item has
// it. It names the providers that do not exist. If one of them should already have notified
// somebody, it names only those.
func missingCondition(st *v1alpha1.WorkItemStatus, f Facts) (c metav1.Condition, missing bool) {
	c = metav1.Condition{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue}
	silent := slices.DeleteFunc(slices.Clone(f.ReportedMissing), func(provider string) bool {
		return !slices.ContainsFunc(st.Notifications, func(in v1alpha1.Intent) bool {
			return in.ProviderName == provider && IsPending(in.Phase) && f.Outboxes[in.OutboxName] == nil
		})
	})
	named := f.ReportedMissing
	switch {
	case len(silent) > 0:
		named = silent
		c.Reason = v1alpha1.ReasonNotTold
		c.Message = "nobody was notified through " + strings.Join(silent, ", ") + ": this namespace has no such NotificationProvider; create it, or correct its name in the item"
	case len(f.ReportedMissing) > 0:
		c.Reason = v1alpha1.ReasonProviderNotFound
		c.Message = "this namespace has no NotificationProvider " + strings.Join(f.ReportedMissing, ", ") + "; create it before the item is due, or correct its name in the item"
	default:
		return c, false
	}
	return withSharing(c, st, f, named), true
}

// withSharing adds to the message of a condition that providers of other namespaces must be shared. Released
// versions do not know that. Their words stay where they are stored, as with formerlyUpToDate.
func withSharing(c metav1.Condition, st *v1alpha1.WorkItemStatus, f Facts, names []string) metav1.Condition {
	old := meta.FindStatusCondition(st.Conditions, c.Type)
	if old == nil || old.Message != c.Message || old.ObservedGeneration != f.Item.Generation {
		c.Message += apiutil.SharingAdvice(f.Item.Namespace, f.CannotReadNamespaces, names...)
	}
	return c
}

// needlessFor tells whether a notification that was superseded for this reason is not missed by anybody.
func needlessFor(reason string) bool {
	return reason == v1alpha1.ReasonNoLongerNotified || reason == v1alpha1.ReasonOutdated || reason == v1alpha1.ReasonLapsed
}

func overdueCondition(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) metav1.Condition {
	c := metav1.Condition{Type: v1alpha1.ConditionOverdue, Status: metav1.ConditionFalse}
	switch st.Phase {
	case v1alpha1.PhaseOverdue:
		c.Status, c.Reason = metav1.ConditionTrue, v1alpha1.ReasonDuePassed
		c.Message = "due at " + st.OverdueTime.UTC().Format(time.RFC3339)
	case v1alpha1.PhaseCompleted:
		c.Reason, c.Message = v1alpha1.ReasonCompleted, "the item is completed"
	case v1alpha1.PhaseCancelled:
		c.Reason, c.Message = v1alpha1.ReasonCancelled, "the item is cancelled"
	case v1alpha1.PhaseOpen:
		c.Reason, c.Message = v1alpha1.ReasonNoDueTime, "the item has no dueTime"
		if due := item.Spec.DueTime; due != nil {
			c.Reason, c.Message = v1alpha1.ReasonNotDue, "due at "+due.UTC().Format(time.RFC3339)
			if until := item.Spec.DueAt(); !until.Equal(due) {
				c.Message += ", snoozed until " + until.UTC().Format(time.RFC3339)
			}
		}
	}
	return c
}

// acknowledgedCondition is the condition of an item that somebody has.
func acknowledgedCondition(ack *v1alpha1.Acknowledgement) metav1.Condition {
	message := cmp.Or(ack.By, "somebody") + " has it"
	if ack.Until != nil {
		message += " until " + ack.Until.UTC().Format(time.RFC3339)
	}
	return metav1.Condition{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonTaken, Message: message}
}

// CountsAsNotified tells whether a notification says if those were notified who have to hear that the item is overdue.
// Those of earlier occurrences do not, nor reminders, nor what nobody misses.
func CountsAsNotified(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	return in.Occurrence == st.Occurrence && in.Transition != v1alpha1.TransitionReminder && !intent.IsFollowUp(in.Transition) &&
		(in.Phase != v1alpha1.NotificationSuperseded || !needlessFor(in.Reason) || intent.IsDeferredByAcknowledgement(st, in))
}

// notifiedCondition returns the condition Notified, which sums up the notifications of the
// latest occurrence.
func notifiedCondition(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) metav1.Condition {
	var open, sent, all int
	for _, in := range st.Notifications {
		if !CountsAsNotified(st, &in) {
			continue
		}
		all++
		if IsPending(in.Phase) {
			open++
		}
		if in.Phase == v1alpha1.NotificationSent {
			sent++
		}
	}
	c := metav1.Condition{Type: v1alpha1.ConditionNotified, Status: metav1.ConditionFalse}
	switch {
	case all == 0 && !IsActive(item):
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, v1alpha1.ReasonNobodyToNotify, "the item ended before anybody had to be notified"
	case all == 0 && len(item.Spec.Notify)+len(item.Spec.Escalations) == 0:
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, v1alpha1.ReasonNobodyToNotify, "spec.notify and spec.escalations name nobody"
	case all == 0:
		c.Reason, c.Message = v1alpha1.ReasonPending, "nobody had to be notified yet"
	case open > 0:
		c.Reason, c.Message = v1alpha1.ReasonPending, "at least one notification is not finished"
	case sent == all:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, v1alpha1.ReasonAllSent, "every notification is Sent"
	default:
		c.Reason, c.Message = v1alpha1.ReasonNotAllSent, "at least one notification ended without being sent; see status.notifications"
	}
	return c
}
