// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildObsoletePage returns the page that explains why a link no longer applies. If the link may undo the item's
// completion, the page has a button for that.
func (p *Pages) buildObsoletePage(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Notice {
	notice := explainObsoleteLink(item, who, now)
	if !who.hasGrantFor(item) {
		notice.BoardURL = p.boardURL
	} else if p.boardURL != "" {
		notice.Link = &ui.Link{Title: message.BoardItemTitle, URL: message.BoardItemURL(p.boardURL, item.Namespace+"/"+item.Name)}
	}
	if canUndoCompletion(item, who, now) {
		notice.UndoCommand = "" // Show the undo button instead of the kubectl command.
		notice.UndoSeal = sealState(observeState(item, now), now, who)
	}
	return notice
}

// explainObsoleteLink returns a notice that explains why the link no longer permits an action. item is nil if the WorkItem
// does not exist.
func explainObsoleteLink(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Notice {
	if !who.hasGrantFor(item) {
		return ui.Notice{Title: "Deadline not found", Message: ui.Sentence{Before: "This deadline was deleted."}, IsNeutral: true}
	}
	notice := ui.Notice{Title: item.Spec.Title, IsNeutral: true}
	notice.Warnings = listItemWarnings(item, who)
	d := deadline.Of(item)
	calendar := deadline.CalendarOf(item)
	switch {
	case d.IsCompleted():
		notice.IsSuccess = true
		notice.Message = describeCompletion(d.Completion, who)
		notice.Advice = adviceNoAction
		notice.UndoCommand = "kubectl workitem reopen " + item.Name + " -n " + item.Namespace
	case d.IsActive() && deadline.FindDroppedRenewal(item) != nil:
		notice.Message = ui.DueSentence(calendar, "This deadline is open again, and due on", d.Due.Time, ".")
		notice.Advice = "This link cannot renew it. Use the link in its latest or next notification, or ask your team."
	case who.isLink() && isLinkedRenewal(item, who.link, now):
		notice.IsSuccess = true
		notice.Message = describeCompletion(d.Previous, who)
		notice.Detail = new(ui.DueSentence(calendar, "The deadline is next due on", d.Due.Time, "."))
	case d.IsCancelled():
		notice.Message = ui.Sentence{Before: "This deadline was cancelled."}
		notice.Advice = adviceNoAction
	case d.Due == nil:
		notice.Message = ui.Sentence{Before: "This deadline no longer has a due date."}
		notice.Advice = adviceNoAction
	case calendar.IsDueToday(d.Due.Time, now) && !d.IsSnoozedAt(now):
		notice.Message = ui.Sentence{Before: "This link is from an earlier notification and no longer applies. The deadline is due today."}
		notice.Advice = adviceUseLatestLink
	case observeState(item, now).phase == v1alpha1.PhaseOverdue:
		notice.Message = ui.Sentence{Before: "This link is from an earlier notification and no longer applies. The deadline is overdue."}
		notice.Advice = adviceUseLatestLink
	case d.IsSnoozedPastDue():
		notice.Message = ui.Sentence{Before: "This deadline is snoozed until", At: d.SnoozeEnd.Time, After: "."}
		notice.Detail = new(ui.DueSentence(calendar, "Its due date is", d.Due.Time, "."))
		notice.Message.Next = describeSilenceAfterSnooze(item, now)
		if notice.Message.Next == nil {
			notice.Advice = adviceNotifiedWhenDue
		}
	default:
		notice.Message = ui.DueSentence(calendar, "This deadline was rescheduled to", d.Due.Time, ".")
		notice.Advice = "Notifications continue for that due date."
	}
	return notice
}

// describeCompletion returns "Completed by NAME on TIME. Note: NOTE". A missing time or note is omitted, and a missing name
// becomes "an unknown user".
func describeCompletion(completion *v1alpha1.Completion, who actor) ui.Sentence {
	if completion == nil {
		return ui.Sentence{Before: "Completed."}
	}
	sentence := ui.Sentence{Before: "Completed by " + who.describeAuthor(completion.By, completion.LinkUser), After: "."}
	if completion.Time != nil {
		sentence.Before += " on"
		sentence.At = completion.Time.Time
	}
	note := apiutil.OmitLinkName(completion.Note, completion.LinkUser)
	if words := strings.Fields(note); len(words) > 0 {
		sentence.After = ". Note: " + strings.Join(words, " ")
	}
	return sentence
}
