// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// The answers, as the form sends them.
const (
	actionAcknowledge = "have"
	actionComplete    = "done"
)

// snoozeOption is an answer that puts an item off.
type snoozeOption struct {
	value, label string
	// hasTimeOfDay tells that the label has a time of day.
	hasTimeOfDay bool
	// until is when the snooze ends that somebody begins now, in their time zone.
	until func(now time.Time) time.Time
}

var snoozeOptions = []snoozeOption{
	{"hour", "An hour", false, func(now time.Time) time.Time { return now.Add(time.Hour) }},
	{"tomorrow", "Tomorrow, 09:00", true, func(now time.Time) time.Time {
		return time.Date(now.Year(), now.Month(), now.Day()+1, 9, 0, 0, 0, now.Location())
	}},
	{"week", "A week", false, func(now time.Time) time.Time { return now.AddDate(0, 0, 7) }},
}

// endTime is when the snooze ends, in whole minutes.
func (s snoozeOption) endTime(now time.Time, zone *time.Location) time.Time {
	return s.until(now.In(zone)).UTC().Truncate(time.Minute)
}

// action is what somebody says about an item.
type action struct {
	grant signedlink.Grant
	// kind is have, done or the value of a snooze.
	kind string
	// note begins with the name that was typed, which nobody has checked.
	note string
	zone *time.Location
	// pageState is what the page showed, and opened when that was.
	pageState itemState
	openedAt  time.Time
	// receivedAt is when the answer came.
	receivedAt time.Time
}

func (a action) actor() string { return linkActorPrefix + a.grant.Provider }

// findSnoozeOption is the one that is meant; ok is false if it is another answer.
func (a action) findSnoozeOption() (s snoozeOption, ok bool) {
	for _, s := range snoozeOptions {
		if s.value == a.kind {
			return s, true
		}
	}
	return snoozeOption{}, false
}

// checkPreconditions says what becomes of the answer without a write; 0 if it is to be written. item is nil if it does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	if item != nil && string(item.UID) == a.grant.UID && a.isApplied(item) {
		return resultWritten
	}
	if obsoleteLinkNotice(item, a.grant, a.receivedAt) != nil {
		return resultLinkObsolete
	}
	current := observeState(item, a.receivedAt)
	if current.generation != a.pageState.generation || a.kind == actionAcknowledge && current.phase != a.pageState.phase {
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

// isApplied tells whether an item has the answer, since the page was opened.
func (a action) isApplied(item *v1alpha1.WorkItem) bool {
	isSinceOpened := func(t *metav1.Time) bool { return t != nil && !t.Time.Before(a.openedAt.Truncate(time.Second)) }
	if a.kind == actionComplete {
		completion := item.Spec.Completion
		return item.Spec.State == v1alpha1.StateCompleted && completion != nil && completion.By == a.actor() && completion.Note == a.note && isSinceOpened(completion.Time)
	}
	if s, ok := a.findSnoozeOption(); ok {
		until, ack := item.Spec.SnoozedUntil, item.Spec.Acknowledgement
		hasNote := a.note == "" || ack != nil && ack.By == a.actor() && ack.Note == a.note
		return item.Generation != a.pageState.generation && hasNote && until != nil &&
			!until.Time.Before(s.endTime(a.openedAt, a.zone)) && !until.After(s.endTime(a.receivedAt, a.zone))
	}
	t := item.Spec.Acknowledgement
	return t != nil && t.By == a.actor() && t.Note == a.note && t.Occurrence == a.grant.Occurrence && t.Phase == a.pageState.phase && isSinceOpened(t.Time)
}

// describeSuccess says what became of an answer that was written.
func (a action) describeSuccess(item *v1alpha1.WorkItem) ui.Sentence {
	if a.kind == actionComplete {
		return ui.Sentence{Before: "Your answer was written: this is done. Nobody is told any more that it is late."}
	}
	_, isSnooze := a.findSnoozeOption()
	if notice := obsoleteLinkNotice(item, a.grant, a.receivedAt); notice != nil && (!isSnooze || !lifecycle.IsActive(item)) {
		return notice.Says // The browser has sent the answer again, and there is news.
	}
	if isSnooze {
		return ui.Sentence{Before: "Your answer was written: this is put off until", At: item.Spec.SnoozedUntil.Time, After: ". There will be another message then, if it is not done."}
	}
	if due := item.Spec.DueAt(); a.pageState.phase == v1alpha1.PhaseOpen && due != nil {
		return ui.Sentence{Before: "Your answer was written: you have it. If it is not done by", At: due.Time, After: ", people are told all the same."}
	}
	return ui.Sentence{Before: "Your answer was written: you have it, and nobody else is called for now. Say here when it is done."}
}

const (
	maxNameLength = 100
	maxNoteLength = 2000
)

// buildNote joins the name and the note that somebody typed, without what the API refuses; ok is false if they
// are too long.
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

// sanitizeText removes control characters, except those that lay a text out.
func sanitizeText(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsControl(c) && c != '\n' && c != '\t' {
			return -1
		}
		return c
	}, strings.ToValidUTF8(text, "\uFFFD"))
}
