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
	actionRelease     = "release"
	actionComplete    = "done"
)

// maxClockSkew is how far a release is backdated, so that it applies at once on a controller whose clock is behind.
const maxClockSkew = time.Minute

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

// action is an acknowledgement, release, completion or snooze that a user submitted through the form.
type action struct {
	grant signedlink.Grant
	// kind is actionAcknowledge, actionRelease, actionComplete or the value of a snoozeOption.
	kind string
	// note starts with the name that the user entered, which is not verified.
	note string
	zone *time.Location
	// pageState is the state that the page showed when it was rendered at openedAt.
	pageState itemState
	openedAt  time.Time
	// receivedAt is when the server received the form.
	receivedAt time.Time
	// acknowledgeFor is how long an acknowledgement lasts.
	acknowledgeFor time.Duration
	// shouldConfirm is true if the user has to confirm a completion before the due time. The page requests that with a
	// hidden field, so a script that posts only the seal and the action is not asked.
	shouldConfirm bool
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

// isSupported reports whether the page knows the kind of the action.
func (a action) isSupported() bool {
	_, isSnooze := a.findSnoozeOption()
	return isSnooze || a.kind == actionAcknowledge || a.kind == actionRelease || a.kind == actionComplete
}

// checkPreconditions returns the result of an action that needs no write, because it is already applied, no longer
// valid or not confirmed. It returns 0 if the action should be written. item is nil if it does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	switch s := findScope(item, a.grant, a.receivedAt); {
	case s == scopeExpired:
		return resultLinkExpired
	case isLinkedItem(item, a.grant) && a.isApplied(item):
		return resultWritten
	case s == scopeObsolete, s == scopeComplete && a.kind != actionComplete:
		return resultLinkObsolete
	}
	current := observeState(item, a.receivedAt)
	snooze, isSnooze := a.findSnoozeOption()
	switch {
	case current.generation != a.pageState.generation,
		a.kind == actionAcknowledge && current.phase != a.pageState.phase,
		a.kind == actionRelease && !canRelease(item, a.receivedAt),
		isSnooze && !lifecycle.CanSnooze(item, snooze.endTime(a.receivedAt, a.zone)):
		return resultItemChanged
	case a.kind == actionComplete && a.shouldConfirm && item.Spec.DueTime.After(a.receivedAt):
		return resultUnconfirmed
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
	case a.kind == actionRelease: // The admission policy does not let the page remove an acknowledgement.
		item.Spec.Acknowledgement.Until = apiutil.Timestamp(a.receivedAt.Add(-maxClockSkew))
	default:
		change.Acknowledge(item, period, apiutil.Timestamp(a.receivedAt.Add(a.acknowledgeFor)))
	}
}

// isApplied reports whether this action has been applied to the item since the page was opened.
func (a action) isApplied(item *v1alpha1.WorkItem) bool {
	if item.Generation == a.pageState.generation {
		return false
	}
	isSinceOpened := func(t *metav1.Time) bool { return t != nil && !t.Time.Before(a.openedAt.Truncate(time.Second)) }
	if a.kind == actionComplete {
		completion := item.Spec.Completion
		return item.Spec.State == v1alpha1.StateCompleted && completion != nil && completion.By == a.actor() && completion.Note == a.note && isSinceOpened(completion.Time)
	}
	if s, ok := a.findSnoozeOption(); ok {
		until, ack := item.Spec.SnoozedUntil, item.Spec.Acknowledgement
		hasNote := a.note == "" || (ack != nil && ack.By == a.actor() && ack.Note == a.note)
		return hasNote && until != nil &&
			!until.Time.Before(s.endTime(a.openedAt, a.zone)) && !until.After(s.endTime(a.receivedAt, a.zone))
	}
	t := item.Spec.Acknowledgement
	if a.kind == actionRelease {
		return hasLinkAcknowledgement(item) && t.Until != nil && !t.Until.After(a.receivedAt)
	}
	return t != nil && t.By == a.actor() && t.Note == a.note && t.Occurrence == a.grant.Occurrence && t.Phase == a.pageState.phase && isSinceOpened(t.Time)
}

// describeSuccess returns the confirmation for an action that was written. If the form was resubmitted and the action
// no longer has an effect, it describes the current state.
func (a action) describeSuccess(item *v1alpha1.WorkItem) ui.Sentence {
	_, isSnooze := a.findSnoozeOption()
	switch {
	case a.kind == actionComplete && !lifecycle.IsActive(item):
		return ui.Sentence{Before: "Marked as done. Reminders and escalation have stopped."}
	case isSnooze && lifecycle.IsActive(item):
		return ui.Sentence{Before: "Snoozed until", At: item.Spec.SnoozedUntil.Time, After: ". " + adviceNotifiedWhenDue}
	case findScope(item, a.grant, a.receivedAt) != scopeAll:
		return explainObsoleteLink(item, a.grant, a.receivedAt).Message
	case a.kind == actionRelease:
		return ui.Sentence{Before: "Acknowledgement released. Notifications resume."}
	case !observeState(item, a.receivedAt).isAcknowledged:
		return ui.Sentence{Before: "Your acknowledgement was saved, but it has since ended."}
	case a.pageState.phase == v1alpha1.PhaseOpen:
		return ui.Sentence{
			Before: "Acknowledged. If the item is not done by", At: item.Spec.DueAt().Time, After: ", overdue notifications are still sent.",
		}
	}
	return ui.Sentence{Before: "Acknowledged. Escalation is paused. Mark the item as done when you finish."}
}

// describeConflict explains why an action does not apply to the current state of the item.
func (a action) describeConflict(item *v1alpha1.WorkItem) ui.Sentence {
	const notSaved = "Your action was not saved: "
	switch s, isSnooze := a.findSnoozeOption(); {
	case isSnooze && !lifecycle.CanSnooze(item, s.endTime(a.receivedAt, a.zone)):
		return ui.Sentence{Before: notSaved + "the item is not due until", At: item.Spec.DueTime.Time, After: ". Choose a longer snooze."}
	case a.kind == actionRelease && !canRelease(item, a.receivedAt):
		return ui.Sentence{Before: notSaved + "the item has no acknowledgement that this link can release."}
	case observeState(item, a.receivedAt).isAcknowledged:
		return ui.Sentence{Before: notSaved + "the item has changed and is already acknowledged. Review it and try again if needed."}
	}
	return ui.Sentence{Before: notSaved + "the item has changed since you opened the page. Review it and try again."}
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
