// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// Event actions.
const (
	actionTransition = "Transition"
	actionRecord     = "RecordOutbox"
)

// Event reasons that do not correspond to a condition.
const (
	reasonAdded           = "ProviderAdded"
	reasonDueMoved        = "DueTimeMoved"
	reasonLapsed          = "ActionLapsed"
	reasonReleased        = "AcknowledgementEnded"
	reasonStepRescheduled = "EscalationRescheduled"
	reasonRestored        = "Restored"
)

// recordTransitionEvents emits Events for the committed transitions. All escalation steps share one Event, because only
// the first Event is kept for each reason and version of an item.
func (p *reconciliation) recordTransitionEvents(item *v1alpha1.WorkItem, fired []lifecycle.Firing) {
	var steps []string
	toNotify := 0
	for _, f := range fired {
		switch f.Transition {
		case v1alpha1.TransitionOverdue:
			p.Events.Eventf(item, nil, corev1.EventTypeNormal, string(f.Transition), actionTransition,
				"Became overdue (occurrence %d): due at %s, recorded %s later; providers to notify: %d",
				item.Status.Occurrence, item.Status.OverdueTime.UTC().Format(time.RFC3339), transitionDelay(item), len(f.Notify))
		case v1alpha1.TransitionEscalated:
			steps = append(steps, strconv.Itoa(int(f.Level)))
			toNotify += len(f.Notify)
		case v1alpha1.TransitionReminder, v1alpha1.TransitionRepeated:
			p.recordReminderOrRepeatEvent(item, f)
		case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
			// Follow-ups are never fired.
		}
	}
	if len(steps) > 0 {
		p.Events.Eventf(item, nil, corev1.EventTypeNormal, string(v1alpha1.TransitionEscalated), actionTransition,
			"Escalated to %s; providers to notify: %d", formatSteps(steps), toNotify)
	}
}

// repeatPrefixes starts the Event for a repeat, by cause.
var repeatPrefixes = map[v1alpha1.RepeatCause]string{
	"":                                  "Still overdue",
	v1alpha1.RepeatAcknowledgementEnded: "Still overdue after the acknowledgement ended",
	v1alpha1.RepeatReassigned:           "Reassigned while overdue",
}

func (p *reconciliation) recordReminderOrRepeatEvent(item *v1alpha1.WorkItem, f lifecycle.Firing) {
	prefix := "Reminder: due at"
	due := deadline.CurrentDueTime(item)
	if f.Transition == v1alpha1.TransitionRepeated {
		prefix = repeatPrefixes[f.Cause] + ": due at"
		due = item.Status.OverdueTime
	}
	p.Events.Eventf(item, nil, corev1.EventTypeNormal, string(f.Transition), actionTransition,
		"%s %s; providers to notify: %d", prefix, due.UTC().Format(time.RFC3339), len(f.Notify))
}

// recordAcknowledgementEvent emits an Event when the item is acknowledged, or when an active item's acknowledgement
// ends.
func (p *reconciliation) recordAcknowledgementEvent(before, after *v1alpha1.WorkItem) {
	wasAcknowledged := intent.IsAcknowledged(before)
	isAcknowledged := intent.IsAcknowledged(after)
	switch {
	case isAcknowledged && !wasAcknowledged:
		metrics.RecordTransition(string(v1alpha1.TransitionAcknowledged))
		c := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionAcknowledged)
		p.Events.Eventf(after, nil, corev1.EventTypeNormal, v1alpha1.ConditionAcknowledged, actionTransition, "%s", c.Message)
	case wasAcknowledged && !isAcknowledged && deadline.Of(after).IsActive():
		p.Events.Eventf(after, nil, corev1.EventTypeNormal, reasonReleased, actionTransition,
			"The acknowledgement expired or no longer applies")
	}
}

// formatSteps returns "step 1", "steps 1 and 2" or "steps 1, 2 and 3".
func formatSteps(steps []string) string {
	last := len(steps) - 1
	if last == 0 {
		return "step " + steps[0]
	}
	return "steps " + strings.Join(steps[:last], ", ") + " and " + steps[last]
}

// recordMissingProviderEvent emits an Event when the ProviderMissing condition appears or changes. It is a warning if a
// notification could not be sent as a result.
func (p *reconciliation) recordMissingProviderEvent(ctx context.Context, before, after *v1alpha1.WorkItem) {
	current := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionProviderMissing)
	if current == nil {
		return
	}
	previous := meta.FindStatusCondition(before.Status.Conditions, v1alpha1.ConditionProviderMissing)
	if previous != nil && previous.Reason == current.Reason && previous.Message == current.Message {
		return
	}
	eventType := corev1.EventTypeNormal
	if current.Reason == v1alpha1.ReasonNotTold {
		eventType = corev1.EventTypeWarning
		logf.FromContext(ctx).Info("Cannot send notification because the NotificationProvider does not exist",
			"providers", p.facts.ReportedMissing)
	}
	p.Events.Eventf(after, nil, eventType, current.Reason, actionRecord, "%s", current.Message)
}

// recordWarningEvents emits a warning when one of these conditions appears or changes.
func (p *reconciliation) recordWarningEvents(before, after *v1alpha1.WorkItem, conditionTypes ...string) {
	for _, kind := range conditionTypes {
		current := meta.FindStatusCondition(after.Status.Conditions, kind)
		previous := meta.FindStatusCondition(before.Status.Conditions, kind)
		if current != nil && (previous == nil || previous.Message != current.Message) {
			p.Events.Eventf(after, nil, corev1.EventTypeWarning, current.Type, actionRecord, "%s", current.Message)
		}
	}
}

// recordProviderAddedEvent lists the providers that are notified because they were added to an overdue item.
func (p *reconciliation) recordProviderAddedEvent(item *v1alpha1.WorkItem, added []lifecycle.Firing) {
	var names []string
	for _, f := range added {
		for _, target := range f.Notify {
			names = append(names, target.ProviderName)
		}
	}
	if len(names) > 0 {
		p.Events.Eventf(item, nil, corev1.EventTypeNormal, reasonAdded, actionRecord,
			"Notifying providers that were added to this overdue item: %s", strings.Join(names, ", "))
	}
}

// recordLapseEvent explains why an item ignores actions that its spec still has.
func (p *reconciliation) recordLapseEvent(before, after *v1alpha1.WorkItem) {
	var lapsed []string
	for _, action := range after.Status.MovedActions {
		if action.IsLapsed() && !deadline.HasLapsed(before, action.Type) {
			lapsed = append(lapsed, string(action.Type)+" for "+cmp.Or(apiutil.FormatTimestamp(action.DueTime), "no due time"))
		}
	}
	if len(lapsed) > 0 {
		p.Events.Eventf(after, nil, corev1.EventTypeNormal, reasonLapsed, actionTransition,
			"Now due at %s, so this no longer applies: %s", apiutil.FormatTimestamp(deadline.CurrentDueTime(after)), strings.Join(lapsed, ", "))
	}
}

// recordUnnamedFinishEvent warns that a completion or cancellation without a due time may have been meant for the previous one.
func (p *reconciliation) recordUnnamedFinishEvent(before, after *v1alpha1.WorkItem) {
	finished := deadline.Wanted(after)
	if finished == v1alpha1.StateActive || before.Status.Phase == after.Status.Phase {
		return
	}
	actionType := v1alpha1.ActionType(finished)
	if deadline.FindAction(after, actionType).DueTime != nil || deadline.HasLapsed(before, actionType) {
		return
	}
	unfinished := before.DeepCopy()
	unfinished.Spec.State = v1alpha1.StateActive
	previous := lifecycle.FindUnfinishedDueTime(unfinished, p.now)
	if previous == nil {
		return
	}
	remedy := "set spec.completion.dueTime to that time"
	if finished == v1alpha1.StateCancelled {
		remedy = "set spec.state to Active"
	}
	p.Events.Eventf(after, nil, corev1.EventTypeWarning, reasonDueMoved, actionTransition,
		"%s for %s, which no notification has named. If you meant %s, %s",
		finished, apiutil.FormatTimestamp(deadline.CurrentDueTime(after)), apiutil.FormatTimestamp(previous), remedy)
}

// recordStepRescheduledEvent warns about the steps that an edit repeats.
func (p *reconciliation) recordStepRescheduledEvent(before, after *v1alpha1.WorkItem) {
	// After an upgrade, the lower level is the only sign of an edit that the old version observed.
	hasLevelDropped := after.Status.EscalationLevel < before.Status.EscalationLevel
	isEdited := before.Status.ObservedGeneration != after.Generation || hasLevelDropped
	if !isEdited || intent.IsAcknowledged(after) {
		return
	}
	if repeats := listRepeatedSteps(after); len(repeats) > 0 {
		p.Events.Eventf(after, nil, corev1.EventTypeWarning, reasonStepRescheduled, actionTransition,
			"A step was postponed or removed after it fired. These providers will be notified again unless the item is acknowledged: %s",
			strings.Join(repeats, ", "))
	}
}

// listRepeatedSteps describes the next step of each provider that was sent more escalations than its fired steps account for.
func listRepeatedSteps(item *v1alpha1.WorkItem) (repeats []string) {
	if item.Status.Phase != v1alpha1.PhaseOverdue {
		return nil
	}
	fired := intent.FiredSteps(item)
	finished := slices.DeleteFunc(slices.Clone(item.Status.Notifications), func(in v1alpha1.Intent) bool {
		return intent.IsPending(in.Phase)
	})
	surplus := lifecycle.CountSurplusEscalations(finished, item.Status.Occurrence, fired)
	for _, step := range item.Settings().Escalations[len(fired):] {
		for _, target := range step.Notify {
			if name := target.ProviderName; surplus[name] > 0 {
				delete(surplus, name)
				at := apiutil.TimeOf(deadline.EscalationStart(item)).Add(step.After.Duration)
				repeats = append(repeats, name+" at "+at.UTC().Format(time.RFC3339))
			}
		}
	}
	return repeats
}

// recordRestoredEvent reports that the controller has adopted a status from a backup.
func (p *reconciliation) recordRestoredEvent(before, after *v1alpha1.WorkItem) {
	if !intent.IsRestored(before) {
		return
	}
	if p.facts.IsCopy {
		p.Events.Eventf(after, nil, corev1.EventTypeWarning, v1alpha1.ReasonCopied, actionRecord,
			"The WorkItem with UID %s, or another restore of it, still exists and keeps its incidents; "+
				"this copy does not acknowledge or resolve them",
			intent.StatusUID(before))
		return
	}
	p.Events.Eventf(after, nil, corev1.EventTypeNormal, reasonRestored, actionRecord,
		"Adopted the status of the WorkItem with UID %s; notifications that it records as sent are not sent again",
		intent.StatusUID(before))
}

// recordPhaseEvent emits an Event for a phase change that a user caused.
func (p *reconciliation) recordPhaseEvent(item *v1alpha1.WorkItem) {
	p.Events.Eventf(item, nil, corev1.EventTypeNormal, string(item.Status.Phase), actionTransition,
		"Phase changed to %s%s", item.Status.Phase, describeCompletion(item))
}

// maxNoteRunes limits the completion note in an Event, whose whole message may be at most 1,024 bytes.
const maxNoteRunes = 150

// describeCompletion returns who completed the item and their note. Reopening the item removes both from it.
func describeCompletion(item *v1alpha1.WorkItem) string {
	completion := deadline.Of(item).Completion
	if completion == nil {
		return ""
	}
	text := ""
	if completion.By != "" {
		text = " by " + completion.By
	}
	if completion.Note != "" {
		text += ": " + apiutil.Shorten(completion.Note, maxNoteRunes)
	}
	return text
}

// recordStalledEvent emits one warning for each new problem that needs manual intervention.
func (p *reconciliation) recordStalledEvent(before, after *v1alpha1.WorkItem) {
	current := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionStalled)
	if current == nil || current.Status != metav1.ConditionTrue {
		return
	}
	previous := meta.FindStatusCondition(before.Status.Conditions, v1alpha1.ConditionStalled)
	if previous != nil && previous.Reason == current.Reason {
		return
	}
	p.Events.Eventf(after, nil, corev1.EventTypeWarning, current.Reason, actionRecord, "%s", current.Message)
}
