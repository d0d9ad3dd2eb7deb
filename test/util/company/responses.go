// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package company

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// response is what an owner did about a deadline.
type response func(item *v1alpha1.WorkItem, author deadline.Author)

func snoozed(days int, note string) response {
	return func(item *v1alpha1.WorkItem, author deadline.Author) {
		author.Note = note
		deadline.SetSnooze(item, endOfWorkday(author.Time, days))
		deadline.Attribute(item, v1alpha1.ActionSnoozed, author)
	}
}

func acknowledged(days int, note string) response {
	return func(item *v1alpha1.WorkItem, author deadline.Author) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
			By: author.By, Note: note, Time: apiutil.Timestamp(author.Time), Until: endOfWorkday(author.Time, days),
			UID: item.UID, DueTime: deadline.CurrentDueTime(item), Occurrence: item.Status.Occurrence, Phase: item.Status.Phase,
		}
	}
}

func completed(note string) response {
	return func(item *v1alpha1.WorkItem, author deadline.Author) {
		author.Note = note
		deadline.Complete(item, deadline.CurrentDueTime(item), author)
	}
}

func renewedForAYear(note string) response {
	return func(item *v1alpha1.WorkItem, author deadline.Author) {
		author.Note = note
		next := deadline.CurrentDueTime(item).AddDate(1, 0, 0)
		deadline.Renew(item, apiutil.Timestamp(next), author)
	}
}
