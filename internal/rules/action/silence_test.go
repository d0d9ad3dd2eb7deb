// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

func TestMistypedSnoozeCanBeShortenedToBeforeTheDueTime(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Reminders = nil
	applyObserved(t, item, action.Request{Action: action.Snooze{Until: inDays(367)}})
	applyObserved(t, item, action.Request{Action: action.Snooze{Until: inDays(2)}})
	if d := deadline.Of(item); !d.AlertTime.Equal(d.Due) {
		t.Errorf("the item becomes overdue at %v, want its due time %v", d.AlertTime, d.Due)
	}
}

func TestSnoozeCanBeShortenedToBeforeTheFirstReminder(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "mail"}}
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	applyObserved(t, item, action.Request{Action: action.Snooze{Until: inDays(9)}})
	applyObserved(t, item, action.Request{Action: action.Snooze{Until: inDays(1)}})
	if next := lifecycle.NextNotification(item, nil, now); !next.At.Equal(inDays(3).Time) {
		t.Errorf("the next notification is at %s, want the reminder in three days", next.At)
	}
}

func TestSnoozeWithTheSameEndRecordsANewNote(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada, action.Snooze{Until: inDays(20)})
	withNote := action.Request{Action: action.Snooze{Until: inDays(20)}, Note: "Waiting for a quote", Actor: ada, Time: now}
	applyObserved(t, item, withNote)
	if got := item.Spec.LastAction.Note; got != withNote.Note {
		t.Errorf("the snooze has the note %q, want %q", got, withNote.Note)
	}
	withNote.Time = now.Add(time.Minute)
	if again := action.Apply(item, withNote); !again.IsAlreadyApplied() {
		t.Errorf("repeating the request gave %+v, want that it is already applied", again)
	}
}

// Pages up to release 6 stored the note of a snooze in an acknowledgement with the same end.
func TestCorrectingASnoozeReleasesOnlyTheAcknowledgementThatCameWithIt(t *testing.T) {
	t.Parallel()
	const snoozeNote = "Waiting for a quote"
	for name, tc := range map[string]struct {
		author, corrector action.Actor
		acknowledgedDays  int
		note              string
		wantReminderDays  int
	}{
		"a user corrects a user's snooze":      {ada, ada, 9, snoozeNote, 4},
		"a user corrects a link's snooze":      {link, ada, 9, snoozeNote, 4},
		"a link corrects a link's snooze":      {link, link, 9, snoozeNote, 4},
		"a link may not release a user's":      {ada, link, 9, snoozeNote, 9},
		"an acknowledgement with another end":  {ada, ada, 8, snoozeNote, 8},
		"an acknowledgement with its own note": {ada, ada, 9, "Mine", 9},
		"an acknowledgement without a note":    {ada, ada, 9, "", 9},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			open := lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)
			item := makeItem(t, tc.author, action.Acknowledge{Period: open, Until: inDays(tc.acknowledgedDays)})
			item.Spec.Acknowledgement.Note = tc.note
			item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "mail"}}
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
			deadline.SetSnooze(item, inDays(9))
			deadline.Attribute(item, v1alpha1.ActionSnoozed, deadline.Author{By: tc.author.RecordedName(), Note: snoozeNote, Time: now})

			item.Spec = *apply(item, tc.corrector, action.Snooze{Until: inDays(4)}).Spec
			if next := lifecycle.NextNotification(item, nil, now); !next.At.Equal(inDays(tc.wantReminderDays).Time) {
				t.Errorf("the next notification is at %s, want a reminder in %d days", next.At, tc.wantReminderDays)
			}
		})
	}
}
