// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// describeWarning puts a warning about an action into words. due is the due time to which the action applies.
func describeWarning(calendar deadline.Calendar, warning action.Warning, due *metav1.Time) []ui.Sentence {
	dueAt := apiutil.TimeOf(due).Local()
	var sentence ui.Sentence
	switch warning.Kind {
	case action.SkipsDueTimes:
		return describeSkipped(calendar, warning.Times)
	case action.PostponesDueTime:
		sentence = ui.DueSentence(calendar, "This snooze passes the due date,", dueAt, ".")
	case action.NotDueYet:
		sentence = ui.DueSentence(calendar, "This deadline is not due until", dueAt, ".")
	case action.EndsRenewals:
		sentence = ui.Sentence{Before: "This deadline is renewed regularly, and this ends the renewals."}
	case action.JustRenewed:
		sentence = ui.DueSentence(calendar, "This deadline was already renewed, and is not due until", dueAt, ".")
	case action.RenewsEarly:
		sentence = ui.DueSentence(calendar, "This deadline is not due until", dueAt,
			", with more than half of its renewal interval still ahead. Its date may already have been updated.")
	case action.FarAhead:
		sentence = ui.Sentence{Before: fmt.Sprintf("The date is more than %d years away.", action.MaxYearsAhead)}
	case action.DiscardsDropped:
		sentence = ui.DueSentence(calendar, "This discards the due date", warning.Times[0], ", which Git or a spreadsheet has replaced.")
	case action.ManifestSetsState:
		sentence = ui.Sentence{
			Before: "This deadline appears to get state: Active from a manifest, so the next sync reopens it. " + adviceOmitState,
		}
	case action.MovedBySource:
		sentence = ui.DueSentence(calendar, "The source of this deadline has moved it to", dueAt,
			". Your action applies to the previous date, and the source creates a new deadline for this one.")
	case action.UnknownZone:
		sentence = ui.Sentence{
			Before: "The time zone " + warning.Zone + " of this deadline is unknown, so the next due date may be on the wrong day.",
		}
	case action.ShiftsSeries:
		sentence = ui.DueSentence(calendar, "Later due dates move too. The next renewal will lead to", warning.Times[1], ".")
	case action.MovedSinceNotification, action.RenewedSinceNotification:
		return nil // A page always names the due time.
	}
	return []ui.Sentence{sentence}
}

// describeSkipped names the first few due times that a renewal skips.
func describeSkipped(calendar deadline.Calendar, times []time.Time) []ui.Sentence {
	const maxListed = 6
	var sentences []ui.Sentence
	for _, at := range times[:min(len(times), maxListed)] {
		sentences = append(sentences, ui.DueSentence(calendar, "The renewal skips the due date", at, ", which has passed."))
	}
	if len(times) > maxListed {
		sentences = append(sentences, ui.Sentence{Before: "It skips further due dates too."})
	}
	return sentences
}

// listResultWarnings returns the warnings that still matter after an action was written. A request that does not ask for
// confirmation learns of them only here.
func (a submission) listResultWarnings(item *v1alpha1.WorkItem, applied action.Result) []ui.Sentence {
	stillRelevant := []action.WarningKind{
		action.SkipsDueTimes, action.DiscardsDropped, action.ManifestSetsState, action.UnknownZone,
	}
	var sentences []ui.Sentence
	if a.hasIgnoredNextDate(item) {
		sentences = append(sentences, ui.Sentence{Before: "The next due date that you entered was not saved. To save it, use “Renew”."})
	}
	for _, warning := range applied.Warnings {
		if slices.Contains(stillRelevant, warning.Kind) {
			sentences = append(sentences, describeWarning(deadline.CalendarOf(item), warning, applied.OldDue)...)
		}
	}
	return sentences
}

// listItemWarnings describes the users' actions on an item that a manifest has overridden.
func listItemWarnings(item *v1alpha1.WorkItem, who actor) []ui.Sentence {
	var sentences []ui.Sentence
	if d := deadline.Of(item); d.HasDroppedDay() {
		dropped := ui.DueSentence(deadline.CalendarOf(item), "An update from Git or a spreadsheet has replaced the due date", d.Dropped.Time,
			", which a user set.")
		if deadline.FindDroppedRenewal(item) != nil {
			dropped.After += " Renew the deadline again to restore that time."
		}
		sentences = append(sentences, dropped)
	}
	if completion := action.FindRevertedCompletion(item); completion != nil {
		author := who.describeAuthor(completion.By, completion.LinkUser)
		sentences = append(sentences, ui.Sentence{
			Before: "This deadline was completed by " + author + ", but was reopened by setting state: Active, " +
				"probably in a manifest. " + adviceOmitState,
		})
	}
	return sentences
}
