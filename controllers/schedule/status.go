// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// maxStarted is the maximum length of status.startedDueTimes.
const maxStarted = 100

// Event reasons and actions. A Warning Event about a condition uses that condition's reason.
const (
	reasonItemsCreated     = "ItemsMade"
	reasonItemAdopted      = "ItemAdopted"
	reasonItemMoved        = "ItemMoved"
	reasonDigestReplaced   = "DigestReplaced"
	reasonAssigneesOmitted = "AssigneesOmitted"
	reasonDueTimesChanged  = "DueTimesChanged"
	actionCreateItems      = "MakeItems"
	actionFollow           = "FollowSchedule"
)

// commitStatus writes the status if it has changed, and emits a Warning for each new or changed problem.
func (p *reconciliation) commitStatus(ctx context.Context) error {
	before := p.schedule
	after := before.DeepCopy()
	after.Status = p.computeStatus()
	if upcoming := after.Status.UpcomingDueTime; upcoming != nil && upcoming.After(p.now) {
		p.requeueBy(upcoming.Time)
	}
	p.messages.KeepRewordings(before.UID, before.Status.Conditions, after.Status.Conditions)
	if equality.Semantic.DeepEqual(before.Status, after.Status) {
		return nil
	}
	if err := p.Client.Status().Update(ctx, after); err != nil {
		p.rejectedWrites.Report(p.Events, before, err)
		return err
	}
	p.messages.RecordWrite(after.UID, before.Status.Conditions, after.Status.Conditions)
	p.versions.Observe(after, p.Clock.Now())
	if before.Status.ObservedSchedule != after.Status.ObservedSchedule {
		p.warnAboutChangedDueTimes(after)
	}
	p.warnAboutOutdatedItems(before, after)
	p.Events.WarnIfNotRestored(after, before.Status.ObservedGeneration)
	logf.FromContext(ctx).V(1).Info("Updated status of WorkItemSchedule", "openItems", after.Status.OpenItems, "next", p.plan.Next)
	problems := []string{
		v1alpha1.ConditionStalled, v1alpha1.ConditionMissedTimes, v1alpha1.ConditionProviderMissing, v1alpha1.ConditionMisleading,
		v1alpha1.ConditionDuplicate, v1alpha1.ConditionDegraded,
	}
	for _, kind := range problems {
		current := meta.FindStatusCondition(after.Status.Conditions, kind)
		if current == nil {
			continue
		}
		previous := meta.FindStatusCondition(before.Status.Conditions, kind)
		if previous == nil || previous.Message != current.Message {
			p.Events.Eventf(after, nil, corev1.EventTypeWarning, current.Reason, actionFollow, "%s", current.Message)
		}
	}
	return nil
}

// warnAboutChangedDueTimes names the items that an edit leaves next to those of the new due times. They are not cancelled, because a user
// may be working on them.
func (p *reconciliation) warnAboutChangedDueTimes(s *v1alpha1.WorkItemSchedule) {
	if names := recurrence.ListOutdatedItems(s, p.items, p.now); len(names) > 0 {
		p.Events.Eventf(s, p.items[names[0]], corev1.EventTypeWarning, reasonDueTimesChanged, actionFollow,
			"The schedule is no longer due at the time of %s, such as %s, and the new due times get their own items; "+
				"cancel those that are not needed",
			apiutil.Pluralize(len(names), "existing item", "existing items"), names[0])
	}
}

// computeStatus returns the status that results from this reconcile.
func (p *reconciliation) computeStatus() v1alpha1.WorkItemScheduleStatus {
	st := *p.schedule.Status.DeepCopy()
	st.ObservedGeneration = p.schedule.Generation
	st.Inherited = p.inherited.DeepCopy()
	st.InterruptionTime = toAPITime(p.plan.Interrupted)
	if last, ok := p.plan.LastDueTimeAfter(p.reached); ok {
		st.StartTime = toAPITime(p.plan.Start)
		st.LastDueTime = toAPITime(last)
		st.ObservedSchedule = p.plan.ObservedSchedule
		st.ObservedRecurrence = p.plan.ObservedRecurrence.DeepCopy()
		st.ObservedEntries = p.plan.ObservedEntries
		if st.StartTime != nil {
			st.InterruptionTime = nil // The schedule has caught up.
		}
	}
	st.StartedDueTimes = p.startedDueTimes()
	st.NextDueTime = toAPITime(p.plan.Next)
	if p.reached < len(p.plan.Due) {
		st.NextDueTime = toAPITime(p.plan.Due[p.reached])
	}
	st.OpenItems = 0
	st.UpcomingDueTime = st.NextDueTime
	for _, item := range p.items {
		if !deadline.Of(item).IsActive() {
			continue
		}
		st.OpenItems++
		due := deadline.CurrentDueTime(item)
		if due == nil || !due.After(p.now) {
			continue
		}
		if st.UpcomingDueTime == nil || due.Before(st.UpcomingDueTime) {
			st.UpcomingDueTime = toAPITime(due.Time)
		}
	}
	removeStoredConditions(&st)
	p.setConditions(&st)
	return st
}

// startedDueTimes returns the started due times of this reconcile, plus recorded ones that may be needed again after
// the schedule was suspended, invalid or edited.
func (p *reconciliation) startedDueTimes() []v1alpha1.StartedDueTime {
	all := p.started
	for _, previous := range p.plan.Started {
		isSame := previous.DueTime.Time.Equal
		if slices.ContainsFunc(p.plan.Due, isSame) {
			continue // This reconcile has a newer result for it.
		}
		awaitsFix := p.invalid != nil && !p.plan.Interrupted.IsZero()
		if awaitsFix || previous.DueTime.After(p.now) || slices.ContainsFunc(p.plan.Missed, isSame) {
			all = append(all, previous)
		}
	}
	return all[:min(len(all), maxStarted)]
}

func (p *reconciliation) setConditions(st *v1alpha1.WorkItemScheduleStatus) {
	set := func(kind string, status metav1.ConditionStatus, reason, message string) {
		meta.SetStatusCondition(&st.Conditions, metav1.Condition{
			Type: kind, Status: status, Reason: reason, Message: message,
			ObservedGeneration: p.schedule.Generation, LastTransitionTime: *toAPITime(p.now),
		})
	}
	ready, reason, message := p.computeReadiness()
	set(v1alpha1.ConditionReady, ready, reason, message)
	if ready == metav1.ConditionTrue {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionStalled)
	} else {
		set(v1alpha1.ConditionStalled, metav1.ConditionTrue, reason, message)
	}
	if missed := p.describeMissedTimes(); missed != "" {
		set(v1alpha1.ConditionMissedTimes, metav1.ConditionTrue, v1alpha1.ConditionMissedTimes, missed)
	} else if len(p.plan.Due) > 0 {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionMissedTimes)
	}
	if p.classProblem.Reason != "" && p.hasNextItems() {
		set(v1alpha1.ConditionDegraded, metav1.ConditionTrue, p.classProblem.Reason, p.classProblem.Message)
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionDegraded)
	}
	if p.missingProviders != "" {
		set(v1alpha1.ConditionProviderMissing, metav1.ConditionTrue, v1alpha1.ReasonProviderNotFound, p.missingProviders)
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionProviderMissing)
	}
	if p.duplicateOf != "" {
		set(v1alpha1.ConditionDuplicate, metav1.ConditionTrue, v1alpha1.ConditionDuplicate, p.describeDuplicate())
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionDuplicate)
	}
	if len(p.outdated) > 0 {
		set(v1alpha1.ConditionItemsOutdated, metav1.ConditionTrue, v1alpha1.ConditionItemsOutdated, p.describeOutdatedItems())
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionItemsOutdated)
	}
	if warnings := recurrence.ListAllWarnings(&p.schedule.Spec, p.now); len(warnings) > 0 {
		set(v1alpha1.ConditionMisleading, metav1.ConditionTrue, v1alpha1.ConditionMisleading, strings.Join(warnings, ". "))
	} else {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionMisleading)
	}
}

// computeReadiness returns the status, reason and message of the Ready condition.
func (p *reconciliation) computeReadiness() (ready metav1.ConditionStatus, reason, message string) {
	digestReason, digestMessage := p.findDigestProblem()
	switch {
	case p.invalid != nil:
		return metav1.ConditionFalse, v1alpha1.ReasonScheduleInvalid, p.invalid.Error()
	case conditions.IsPolicyDenial(p.rejection):
		hint := conditions.ExemptionHint(conditions.WorkItems, p.rejection)
		return metav1.ConditionFalse, v1alpha1.ReasonItemRefused, p.rejection + hint + ", or make spec.template comply with it"
	case p.rejection != "":
		return metav1.ConditionFalse, v1alpha1.ReasonItemRefused, p.rejection
	case p.schedule.Spec.Suspend:
		return metav1.ConditionTrue, v1alpha1.ReasonSuspended,
			"spec.suspend is set: no items are created, and due times that pass during the suspension are skipped"
	case digestReason != "":
		return metav1.ConditionFalse, digestReason, digestMessage
	case p.plan.RequeueAt.IsZero():
		return metav1.ConditionTrue, v1alpha1.ReasonReconciled, "the schedule has no more due times"
	}
	return metav1.ConditionTrue, v1alpha1.ReasonReconciled,
		"the next items will be created at " + p.plan.RequeueAt.UTC().Format(time.RFC3339)
}

// describeMissedTimes lists the due times that passed without items, or returns "" if there are none. It checks the
// items too, because a replica may have created them and stopped before it wrote the status.
func (p *reconciliation) describeMissedTimes() string {
	var times []string
	for _, due := range p.plan.Missed {
		lacksItem := func(entry v1alpha1.ScheduledFor) bool { return !p.hasSharedItem(entry.Name, due) }
		if slices.ContainsFunc(p.plan.PendingEntries(due), lacksItem) {
			times = append(times, due.UTC().Format(time.RFC3339))
		}
	}
	if len(times) == 0 {
		return ""
	}
	text := "No items were created for " + strings.Join(times, ", ")
	if p.plan.MoreMissed {
		text += " and later due times"
	}
	return text + " because the operator was down, the schedule was invalid or the items were rejected. " +
		"Items are created only for the most recent missed due time"
}

// toAPITime converts t to the form the API stores: UTC in whole seconds, or nil for the zero time.
func toAPITime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return apiutil.Timestamp(t)
}
