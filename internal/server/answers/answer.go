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
	have = "have"
	done = "done"
)

// snooze is an answer that puts an item off.
type snooze struct {
	value, label string
	// zoned tells that the label has a time of day.
	zoned bool
	// until is when the snooze ends that somebody begins now, in their time zone.
	until func(now time.Time) time.Time
}

var snoozes = []snooze{
	{"hour", "An hour", false, func(now time.Time) time.Time { return now.Add(time.Hour) }},
	{"tomorrow", "Tomorrow, 09:00", true, func(now time.Time) time.Time {
		return time.Date(now.Year(), now.Month(), now.Day()+1, 9, 0, 0, 0, now.Location())
	}},
	{"week", "A week", false, func(now time.Time) time.Time { return now.AddDate(0, 0, 7) }},
}

// end is when the snooze ends, in whole minutes.
func (s snooze) end(now time.Time, zone *time.Location) time.Time {
	return s.until(now.In(zone)).UTC().Truncate(time.Minute)
}

// answer is what somebody says about an item.
type answer struct {
	grant signedlink.Grant
	// kind is have, done or the value of a snooze.
	kind string
	// note begins with the name that was typed, which nobody has checked.
	note string
	zone *time.Location
	// saw is what the page showed, and opened when that was.
	saw    sight
	opened time.Time
	// at is when the answer came.
	at time.Time
}

func (a answer) by() string { return viaLink + a.grant.Provider }

// snooze is the one that is meant; ok is false if it is another answer.
func (a answer) snooze() (s snooze, ok bool) {
	for _, s := range snoozes {
		if s.value == a.kind {
			return s, true
		}
	}
	return snooze{}, false
}

// decide says what becomes of the answer without a write; 0 if it is to be written. item is nil if it does not exist.
func (a answer) decide(item *v1alpha1.WorkItem) fate {
	if item != nil && string(item.UID) == a.grant.UID && a.stands(item) {
		return written
	}
	if over(item, a.grant, a.at) != nil {
		return late
	}
	now := sightOf(item, a.at)
	if now.generation != a.saw.generation || a.kind == have && now.phase != a.saw.phase {
		return changed
	}
	if s, ok := a.snooze(); ok && !lifecycle.CanSnooze(item, s.end(a.at, a.zone)) {
		return changed
	}
	return 0
}

// give applies the action to an item.
func (a answer) give(item *v1alpha1.WorkItem) {
	action, now := lifecycle.Action{By: a.by(), Note: a.note, Time: a.at}, sightOf(item, a.at)
	seen := lifecycle.Period{Phase: now.phase, Occurrence: now.occurrence}
	switch s, isSnooze := a.snooze(); {
	case isSnooze:
		action.Snooze(item, seen, &metav1.Time{Time: s.end(a.at, a.zone)})
	case a.kind == done:
		action.Complete(item)
	default:
		action.Acknowledge(item, seen, nil)
	}
}

// stands tells whether an item has the answer, since the page was opened.
func (a answer) stands(item *v1alpha1.WorkItem) bool {
	since := func(t *metav1.Time) bool { return t != nil && !t.Time.Before(a.opened.Truncate(time.Second)) }
	if a.kind == done {
		c := item.Spec.Completion
		return item.Spec.State == v1alpha1.StateCompleted && c != nil && c.By == a.by() && c.Note == a.note && since(c.Time)
	}
	if s, ok := a.snooze(); ok {
		until, taken := item.Spec.SnoozedUntil, item.Spec.Acknowledgement
		said := a.note == "" || taken != nil && taken.By == a.by() && taken.Note == a.note
		return item.Generation != a.saw.generation && said && until != nil &&
			!until.Time.Before(s.end(a.opened, a.zone)) && !until.After(s.end(a.at, a.zone))
	}
	t := item.Spec.Acknowledgement
	return t != nil && t.By == a.by() && t.Note == a.note && t.Occurrence == a.grant.Occurrence && t.Phase == a.saw.phase && since(t.Time)
}

// thanks says what became of an answer that was written.
func (a answer) thanks(item *v1alpha1.WorkItem) ui.Sentence {
	if a.kind == done {
		return ui.Sentence{Before: "Your answer was written: this is done. Nobody is told any more that it is late."}
	}
	_, snoozed := a.snooze()
	if now := over(item, a.grant, a.at); now != nil && (!snoozed || !lifecycle.IsActive(item)) {
		return now.Says // The browser has sent the answer again, and there is news.
	}
	if snoozed {
		return ui.Sentence{Before: "Your answer was written: this is put off until", At: item.Spec.SnoozedUntil.Time, After: ". There will be another message then, if it is not done."}
	}
	if due := item.Spec.DueAt(); a.saw.phase == v1alpha1.PhaseOpen && due != nil {
		return ui.Sentence{Before: "Your answer was written: you have it. If it is not done by", At: due.Time, After: ", people are told all the same."}
	}
	return ui.Sentence{Before: "Your answer was written: you have it, and nobody else is called for now. Say here when it is done."}
}

const (
	maxName = 100
	maxNote = 2000
)

// noteOf joins the name and the note that somebody typed, without what the API refuses; ok is false if they
// are too long.
func noteOf(name, note string) (joined string, ok bool) {
	name = strings.Join(strings.Fields(clean(name)), " ")
	note = strings.TrimSpace(clean(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(note)))
	joined = name
	switch {
	case name == "":
		joined = note
	case note != "":
		joined += ": " + note
	}
	return joined, len([]rune(name)) <= maxName && len([]rune(note)) <= maxNote
}

// clean removes control characters, except those that lay a text out.
func clean(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsControl(c) && c != '\n' && c != '\t' {
			return -1
		}
		return c
	}, strings.ToValidUTF8(text, "\uFFFD"))
}
