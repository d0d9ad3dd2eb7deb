// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Users act on old messages, so a request can be about a due time that the item has left. Not each of those has a record.

// leave remembers the item's due time before an action replaces it.
func (l *ledger) leave(action *v1alpha1.ActionRecord, to *metav1.Time) {
	if l.due.Equal(to) {
		return
	}
	until := cmp.Or(action.RecordedTime, apiutil.Timestamp(l.edit.Now))
	if l.due != nil {
		l.FormerDueTimes = append(l.FormerDueTimes, v1alpha1.FormerDueTime{DueTime: l.due, Until: until})
	}

	if action.Origin != v1alpha1.MovedByManifest || l.isFinished() || l.findFinished(l.due) >= 0 {
		l.UnfinishedDueTime = nil // A user has moved the same deadline, or the next one has begun.
		return
	}
	// Of several, a user probably means the last that was missed, or else the first.
	if l.UnfinishedDueTime == nil || l.due.Before(until) {
		l.UnfinishedDueTime = l.due
	}
}

func (l *ledger) hasLeft(due *metav1.Time) bool {
	return slices.ContainsFunc(l.FormerDueTimes, func(former v1alpha1.FormerDueTime) bool { return former.DueTime.Equal(due) })
}

// ListDueTimes returns the due times that an item is known to have had. Some are nil.
func ListDueTimes(deadlines *v1alpha1.Deadlines) []*metav1.Time {
	var known []*metav1.Time
	for _, former := range deadlines.FormerDueTimes {
		known = append(known, former.DueTime)
	}
	for _, record := range List(deadlines) {
		known = append(known, record.DueTime, record.FirstDueTime)
	}
	return append(known, deadlines.Current.FirstDueTime)
}

// HasLeftSince reports whether an item has left a due time after another time.
func HasLeftSince(deadlines *v1alpha1.Deadlines, due, since *metav1.Time) bool {
	return slices.ContainsFunc(deadlines.FormerDueTimes, func(former v1alpha1.FormerDueTime) bool {
		return former.DueTime.Equal(due) && since.Before(former.Until)
	})
}

// LastDueTime returns the due time that an item had before its current one, or nil.
func LastDueTime(deadlines *v1alpha1.Deadlines) *metav1.Time {
	if len(deadlines.FormerDueTimes) == 0 {
		return nil
	}
	return deadlines.FormerDueTimes[len(deadlines.FormerDueTimes)-1].DueTime
}
