// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Recorded is what the actions up to some point of a history show about the latest completion.
type Recorded struct {
	// Completion is nil if there is none, or if a user has undone it.
	Completion *v1alpha1.ActionRecord
	// Relation is how the item got a later due time than the one that Completion names, or First if it has had none.
	Relation Relation
	// RenewedDue is the due time to which a user renewed the item after Completion, or nil.
	RenewedDue *metav1.Time

	// replaced has the renewals that later completions have replaced in the spec, oldest first.
	replaced []renewal
	// move is the latest rescheduling, or empty.
	move v1alpha1.ActionRecord
	// renewed has the completed due times that the item has left behind.
	renewed []*metav1.Time
}

type renewal struct {
	completion *v1alpha1.ActionRecord
	due        *metav1.Time
}

// Replay returns what all actions of a history show.
func Replay(h *v1alpha1.History) *Recorded {
	recorded := &Recorded{}
	for i := range h.Actions {
		recorded.Add(&h.Actions[i])
	}
	return recorded
}

// Undo removes the latest completion. The renewal that it has replaced, if any, is then the latest again.
func (r *Recorded) Undo() {
	r.Completion = nil
	r.RenewedDue = nil
	if len(r.replaced) == 0 {
		return
	}
	last := len(r.replaced) - 1
	r.Completion = r.replaced[last].completion
	r.RenewedDue = r.replaced[last].due
	r.Relation = NextFromUser
	r.replaced = r.replaced[:last]
}

// Add applies the next action of the history.
func (r *Recorded) Add(action *v1alpha1.ActionRecord) {
	switch action.Type {
	case v1alpha1.ActionCompleted:
		r.addCompletion(action)
	case v1alpha1.ActionRescheduled:
		r.addMove(action)
	case v1alpha1.ActionReopened:
		if r.IsCompleted(action.DueTime) {
			r.Undo()
		}
	case v1alpha1.ActionAcknowledged, v1alpha1.ActionSnoozed, v1alpha1.ActionCancelled, v1alpha1.ActionAssigned, v1alpha1.ActionEdited:
	}
}

// IsCompleted reports whether the latest completion covers a due time. After a renewal it does not cover the next one.
func (r *Recorded) IsCompleted(due *metav1.Time) bool {
	return r.Completion != nil && !r.Completion.DueTime.Before(due)
}

func (r *Recorded) addCompletion(completion *v1alpha1.ActionRecord) {
	if r.RenewedDue != nil && !r.Completion.DueTime.Equal(completion.DueTime) {
		r.replaced = append(r.replaced, renewal{r.Completion, r.RenewedDue})
		r.RenewedDue = nil
	}
	r.Completion = completion
	r.Relation = r.relationAt(completion)
}

func (r *Recorded) relationAt(completion *v1alpha1.ActionRecord) Relation {
	if slices.ContainsFunc(r.renewed, completion.DueTime.Equal) {
		return NextFromUser // A user has completed it again, for example from an old message.
	}
	if !completion.DueTime.Before(r.move.NewDueTime) {
		return First
	}
	if r.move.Time != nil {
		return Corrected // Only a user's rescheduling has a time.
	}
	if IsRecordedWith(&r.move, completion) && completion.RecordedTime.Before(completion.Time) {
		return NextFromUser // A renewal's own move comes first if the user's clock is ahead.
	}
	return NextFromManifest
}

func (r *Recorded) addMove(move *v1alpha1.ActionRecord) {
	r.move = *move
	r.renewed = slices.DeleteFunc(r.renewed, func(due *metav1.Time) bool { return !due.Before(move.NewDueTime) })
	if r.Completion != nil && r.Completion.DueTime.Before(move.NewDueTime) {
		if r.Relation == Corrected && move.Time != nil {
			return // A user has rescheduled the same work once more.
		}
		addsNextDate := move.Time != nil && move.DueTime.Equal(r.Completion.DueTime)
		if r.RenewedDue == nil && (addsNextDate || IsRenewal(r.Completion, move)) {
			r.RenewedDue = move.NewDueTime
		}
		r.Relation = NextFromUser // The records do not distinguish a renewal from a manifest's next date.
		r.renewed = append(r.renewed, r.Completion.DueTime)
		return
	}
	if move.Time != nil {
		r.Completion = nil // A user's move leaves the item active, even at a due time that was completed.
		r.RenewedDue = nil
		r.replaced = nil
	}
}

// IsRecordedWith reports whether move is an anonymous move that the controller has observed together with another action.
func IsRecordedWith(move, action *v1alpha1.ActionRecord) bool {
	isAnonymousMove := move.Type == v1alpha1.ActionRescheduled && move.Time == nil
	return isAnonymousMove && move.RecordedTime.Equal(action.RecordedTime)
}

// IsRenewal reports whether two records are the completion and the move of one renewal.
func IsRenewal(completion, move *v1alpha1.ActionRecord) bool {
	if completion.Type != v1alpha1.ActionCompleted || !IsRecordedWith(move, completion) {
		return false
	}
	return completion.DueTime.Equal(move.DueTime) && completion.DueTime.Before(move.NewDueTime)
}

// wasLeftBeforeCompletion reports whether the history shows that the item already had a later due time when it was completed.
func wasLeftBeforeCompletion(item *v1alpha1.WorkItem, completion *v1alpha1.Completion) bool {
	if item.Status.History == nil {
		return false
	}
	var recorded Recorded
	wasLeft := false
	for _, action := range item.Status.History.Actions {
		recorded.Add(&action)
		if action.Type == v1alpha1.ActionCompleted && action.Time.Equal(completion.Time) {
			wasLeft = recorded.Relation == NextFromManifest
		}
	}
	return wasLeft
}

// wasMovedBeforeCompletion reports whether a user rescheduled the item before its former due time was completed. For example,
// it moves from the 10th to the 15th, and the owner then runs the command from the reminder for the 10th. That is stored like a
// renewal, although no one has renewed the item.
func wasMovedBeforeCompletion(item *v1alpha1.WorkItem, d Deadline) bool {
	if d.nextByUser == nil || !item.Spec.Rescheduled.Time.Equal(d.Previous.Time) {
		return false // Complete gives an earlier move the time of the completion.
	}
	move := moveAtCompletion(item, d)
	return move.NewDueTime.Equal(d.nextByUser) && move.Time.Before(d.Previous.Time)
}

// moveAtCompletion returns the last change of the due time up to the previous completion, or an empty record. Only a user's
// rescheduling has a Time.
func moveAtCompletion(item *v1alpha1.WorkItem, d Deadline) v1alpha1.ActionRecord {
	var recorded v1alpha1.ActionRecord
	if item.Status.History != nil {
		for _, record := range item.Status.History.Actions {
			// The operator may have recorded the move to the user's date late.
			isAfterCompletion := d.Previous.Time.Before(record.RecordedTime) && !record.NewDueTime.Equal(d.nextByUser)
			if record.Type == v1alpha1.ActionRescheduled && !isAfterCompletion {
				recorded = record
			}
		}
	}
	last := item.Spec.LastAction
	if last == nil || last.Type != v1alpha1.ActionRescheduled {
		return recorded
	}
	if last.Time.Before(recorded.RecordedTime) {
		return recorded // A manifest and a renewal move the item without replacing spec.lastAction.
	}
	return v1alpha1.ActionRecord{Time: last.Time, NewDueTime: last.DueTime}
}
