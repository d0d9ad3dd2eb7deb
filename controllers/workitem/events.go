// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// The actions that the Events of this package name.
const (
	actionTransition = "Transition"
	actionRecord     = "RecordOutbox"
)

// The reasons of Events that no condition has.
const (
	reasonAdded    = "ProviderAdded"
	reasonDueMoved = "DueTimeMoved"
	reasonReleased = "AcknowledgementEnded"
)

// recordTransitionEvents tells of the transitions that this pass has committed. All escalation steps are
// in one Event: of several Events with the same reason about one version of an item, only the
// first is kept.
func (p *reconciliation) recordTransitionEvents(item *v1alpha1.WorkItem, fired []lifecycle.Firing) {
	var steps []string
	toNotify := 0
	for _, f := range fired {
		if f.Transition == v1alpha1.TransitionEscalated {
			steps = append(steps, strconv.Itoa(int(f.Level)))
			toNotify += len(f.Notify)
			continue
		}
		if f.Transition != v1alpha1.TransitionOverdue {
			p.recordReminderOrRepeatEvent(item, f)
			continue
		}
		p.events.Eventf(item, nil, corev1.EventTypeNormal, string(f.Transition), actionTransition,
			"Became overdue (occurrence %d): due at %s, recorded %s later; providers to notify: %d",
			item.Status.Occurrence, item.Status.OverdueTime.UTC().Format(time.RFC3339), transitionDelay(item), len(f.Notify))
	}
	if len(steps) > 0 {
		p.events.Eventf(item, nil, corev1.EventTypeNormal, string(v1alpha1.TransitionEscalated), actionTransition,
			"Escalated to %s; providers to notify: %d", formatSteps(steps), toNotify)
	}
}

// recordReminderOrRepeatEvent tells of a reminder or a repetition.
func (p *reconciliation) recordReminderOrRepeatEvent(item *v1alpha1.WorkItem, f lifecycle.Firing) {
	prefix, due := "Is due at", item.Spec.DueTime
	if f.Transition == v1alpha1.TransitionRepeated {
		prefix, due = "Is still overdue, due at", item.Status.OverdueTime
	}
	p.events.Eventf(item, nil, corev1.EventTypeNormal, string(f.Transition), actionTransition,
		"%s %s; providers to notify: %d", prefix, due.UTC().Format(time.RFC3339), len(f.Notify))
}

// recordAcknowledgementEvent tells that somebody has the item, or does not have it any more.
func (p *reconciliation) recordAcknowledgementEvent(before, after *v1alpha1.WorkItem) {
	wasAcknowledged, isAcknowledged := intent.IsAcknowledged(before), intent.IsAcknowledged(after)
	switch {
	case isAcknowledged && !wasAcknowledged:
		metrics.Transition(string(v1alpha1.TransitionAcknowledged))
		c := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionAcknowledged)
		p.events.Eventf(after, nil, corev1.EventTypeNormal, v1alpha1.ConditionAcknowledged, actionTransition, "%s", c.Message)
	case wasAcknowledged && !isAcknowledged && lifecycle.IsActive(after):
		p.events.Eventf(after, nil, corev1.EventTypeNormal, reasonReleased, actionTransition, "The acknowledgement does not hold any more")
	}
}

// formatSteps is "step 1", "steps 1 and 2" or "steps 1, 2 and 3".
func formatSteps(steps []string) string {
	last := len(steps) - 1
	if last == 0 {
		return "step " + steps[0]
	}
	return "steps " + strings.Join(steps[:last], ", ") + " and " + steps[last]
}

// recordMissingProviderEvent tells once that the item names a provider that does not exist. It is a warning
// if somebody was not notified because of that.
func (p *reconciliation) recordMissingProviderEvent(ctx context.Context, before, after *v1alpha1.WorkItem) {
	current := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionProviderMissing)
	previous := meta.FindStatusCondition(before.Status.Conditions, v1alpha1.ConditionProviderMissing)
	if current == nil || previous != nil && previous.Reason == current.Reason && previous.Message == current.Message {
		return
	}
	eventType := corev1.EventTypeNormal
	if current.Reason == v1alpha1.ReasonNotTold {
		eventType = corev1.EventTypeWarning
		logf.FromContext(ctx).Info("Somebody was not notified of WorkItem, because a NotificationProvider does not exist", "providers", p.facts.ReportedMissing)
	}
	p.events.Eventf(after, nil, eventType, current.Reason, actionRecord, "%s", current.Message)
}

// recordProviderAddedEvent tells which providers are notified because they were added to an overdue item.
func (p *reconciliation) recordProviderAddedEvent(item *v1alpha1.WorkItem, added []lifecycle.Firing) {
	var names []string
	for _, f := range added {
		for _, target := range f.Notify {
			names = append(names, target.ProviderName)
		}
	}
	if len(names) > 0 {
		p.events.Eventf(item, nil, corev1.EventTypeNormal, reasonAdded, actionRecord,
			"Providers were added to this overdue item and are notified now: %s", strings.Join(names, ", "))
	}
}

// recordDueTimeMovedEvent warns that a completed item has a later due time, and that nobody will be
// notified. That is so if the item does not say for which due time it was completed.
func (p *reconciliation) recordDueTimeMovedEvent(before, after *v1alpha1.WorkItem) {
	previous, current := before.Status.CompletedDueTime, after.Status.CompletedDueTime
	if previous == nil || current == nil || !current.After(previous.Time) {
		return
	}
	p.events.Eventf(after, nil, corev1.EventTypeWarning, reasonDueMoved, actionTransition,
		"dueTime changed from %s to %s, but the item is still Completed: nobody will be notified. If it has to be done again, set state to Active",
		previous.UTC().Format(time.RFC3339), current.UTC().Format(time.RFC3339))
}

// recordPhaseEvent tells of a change of phase that a user caused.
func (p *reconciliation) recordPhaseEvent(item *v1alpha1.WorkItem) {
	p.events.Eventf(item, nil, corev1.EventTypeNormal, string(item.Status.Phase), actionTransition,
		"The item is now %s%s", item.Status.Phase, describeCompletion(item))
}

// maxNoteRunes is how many letters of a person's note an Event has; its whole text may have 1,024 bytes.
const maxNoteRunes = 150

// describeCompletion says who completed an item, and the note. The item forgets both when it is opened again.
func describeCompletion(item *v1alpha1.WorkItem) string {
	completion := item.Spec.Completion
	if completion == nil || item.Status.Phase != v1alpha1.PhaseCompleted {
		return ""
	}
	text := ""
	if completion.By != "" {
		text = ", says " + completion.By
	}
	if note := []rune(completion.Note); len(note) > maxNoteRunes {
		text += ": " + string(note[:maxNoteRunes-1]) + "…"
	} else if len(note) > 0 {
		text += ": " + completion.Note
	}
	return text
}

// recordStalledEvent tells once of a problem that only a person can solve.
func (p *reconciliation) recordStalledEvent(before, after *v1alpha1.WorkItem) {
	current := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionStalled)
	if current == nil || current.Status != metav1.ConditionTrue {
		return
	}
	previous := meta.FindStatusCondition(before.Status.Conditions, v1alpha1.ConditionStalled)
	if previous != nil && previous.Reason == current.Reason {
		return
	}
	p.events.Eventf(after, nil, corev1.EventTypeWarning, current.Reason, actionRecord, "%s", current.Message)
}
