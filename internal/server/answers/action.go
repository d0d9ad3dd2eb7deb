// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// Values of the form field "answer". The snooze values are in snoozeOptions.
const (
	actionAcknowledge = "have"
	actionComplete    = "done"
)

// snoozeOption is a snooze duration that the form offers.
type snoozeOption struct {
	value, label string
	// hasTimeOfDay is true if the label contains a time of day and therefore needs a time zone.
	hasTimeOfDay bool
	// until returns the end of a snooze that starts at now, which is in the user's time zone.
	until func(now time.Time) time.Time
}

var snoozeOptions = []snoozeOption{
	{"hour", "1 hour", false, func(now time.Time) time.Time { return now.Add(time.Hour) }},
	{"tomorrow", "Tomorrow, 09:00", true, func(now time.Time) time.Time {
		return time.Date(now.Year(), now.Month(), now.Day()+1, 9, 0, 0, 0, now.Location())
	}},
	{"week", "1 week", false, func(now time.Time) time.Time { return now.AddDate(0, 0, 7) }},
}

// endTime returns the end of a snooze that starts at now, truncated to the minute.
func (s snoozeOption) endTime(now time.Time, zone *time.Location) time.Time {
	return s.until(now.In(zone)).UTC().Truncate(time.Minute)
}

// action is an acknowledgement, completion or snooze that a user submitted through the form.
type action struct {
	grant signedlink.Grant
	// kind is actionAcknowledge, actionComplete or the value of a snoozeOption.
	kind string
	// note starts with the name that the user entered, which is not verified.
	note string
	zone *time.Location
	// pageState is the state that the page showed when it was rendered at openedAt.
	pageState itemState
	openedAt  time.Time
	// receivedAt is when the server received the form.
	receivedAt time.Time
}

func (a action) actor() string { return apiutil.LinkActorPrefix + a.grant.Provider }

// findSnoozeOption returns the selected snooze option. ok is false if the action is not a snooze.
func (a action) findSnoozeOption() (s snoozeOption, ok bool) {
	for _, s := range snoozeOptions {
		if s.value == a.kind {
			return s, true
		}
	}
	return snoozeOption{}, false
}

// checkPreconditions returns the result of an action that needs no write, because it is already applied or no longer
// valid. It returns 0 if the action should be written. item is nil if it does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	if item != nil && string(item.UID) == a.grant.UID && a.isApplied(item) {
		return resultWritten
	}
	if obsoleteLinkNotice(item, a.grant, a.receivedAt) != nil {
		return resultLinkObsolete
	}
	current := observeState(item, a.receivedAt)
	isSpecChanged, isPhaseChanged := current.generation != a.pageState.generation, current.phase != a.pageState.phase
	if isSpecChanged || (a.kind == actionAcknowledge && isPhaseChanged) {
		return resultItemChanged
	}
	if s, ok := a.findSnoozeOption(); ok && !lifecycle.CanSnooze(item, s.endTime(a.receivedAt, a.zone)) {
		return resultItemChanged
	}
	return 0
}

// applyTo applies the action to an item.
func (a action) applyTo(item *v1alpha1.WorkItem) {
	change, current := lifecycle.Action{By: a.actor(), Note: a.note, Time: a.receivedAt}, observeState(item, a.receivedAt)
	period := lifecycle.Period{Phase: current.phase, Occurrence: current.occurrence}
	switch s, isSnooze := a.findSnoozeOption(); {
	case isSnooze:
		change.Snooze(item, period, &metav1.Time{Time: s.endTime(a.receivedAt, a.zone)})
	case a.kind == actionComplete:
		change.Complete(item)
	default:
		change.Acknowledge(item, period, nil)
	}
}

// isApplied reports whether this action has been applied to the item since the page was opened.
func (a action) isApplied(item *v1alpha1.WorkItem) bool {
	isSinceOpened := func(t *metav1.Time) bool { return t != nil && !t.Time.Before(a.openedAt.Truncate(time.Second)) }
	if a.kind == actionComplete {
		completion := item.Spec.Completion
		return item.Spec.State == v1alpha1.StateCompleted && completion != nil && completion.By == a.actor() && completion.Note == a.note && isSinceOpened(completion.Time)
	}
	if s, ok := a.findSnoozeOption(); ok {
		until, ack := item.Spec.SnoozedUntil, item.Spec.Acknowledgement
		hasNote := a.note == "" || (ack != nil && ack.By == a.actor() && ack.Note == a.note)
		return item.Generation != a.pageState.generation && hasNote && until != nil &&
			!until.Time.Before(s.endTime(a.openedAt, a.zone)) && !until.After(s.endTime(a.receivedAt, a.zone))
	}
	t := item.Spec.Acknowledgement
	return t != nil && t.By == a.actor() && t.Note == a.note && t.Occurrence == a.grant.Occurrence && t.Phase == a.pageState.phase && isSinceOpened(t.Time)
}

// describeSuccess returns the confirmation for an action that was written.
func (a action) describeSuccess(item *v1alpha1.WorkItem) ui.Sentence {
	if a.kind == actionComplete {
		return ui.Sentence{Before: "Marked as done. Reminders and escalation have stopped."}
	}
	_, isSnooze := a.findSnoozeOption()
	if notice := obsoleteLinkNotice(item, a.grant, a.receivedAt); notice != nil && (!isSnooze || !lifecycle.IsActive(item)) {
		return notice.Message // The form was resubmitted and the item has changed since.
	}
	if isSnooze {
		return ui.Sentence{Before: "Snoozed until", At: item.Spec.SnoozedUntil.Time, After: ". " + adviceNotifiedWhenDue}
	}
	if due := item.Spec.DueAt(); a.pageState.phase == v1alpha1.PhaseOpen && due != nil {
		return ui.Sentence{
			Before: "Acknowledged. If the item is not done by", At: due.Time, After: ", overdue notifications are still sent.",
		}
	}
	return ui.Sentence{Before: "Acknowledged. Escalation is paused. Mark the item as done when you finish."}
}

const (
	maxNameLength = 100
	maxNoteLength = 2000
)

// buildNote joins the name and the note from the form and removes characters that the API rejects. ok is false if
// either is too long.
func buildNote(name, note string) (joined string, ok bool) {
	name = strings.Join(strings.Fields(sanitizeText(name)), " ")
	note = strings.TrimSpace(sanitizeText(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(note)))
	joined = name
	switch {
	case name == "":
		joined = note
	case note != "":
		joined += ": " + note
	}
	return joined, len([]rune(name)) <= maxNameLength && len([]rune(note)) <= maxNoteLength
}

// sanitizeText replaces invalid UTF-8 and removes control characters other than newline and tab.
func sanitizeText(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsControl(c) && c != '\n' && c != '\t' {
			return -1
		}
		return c
	}, strings.ToValidUTF8(text, "\uFFFD"))
}
