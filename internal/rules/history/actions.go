// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxNoteBytes bounds the size of the status. The spec has the complete note of the latest actions.
const maxNoteBytes = 1024

// declaration is an action that a field of the spec describes, with its user and note.
type declaration struct {
	action v1alpha1.ActionRecord
	// id changes whenever the field does.
	id v1alpha1.ActionDigest
	// isApplied is false if the spec lacks the change that the field describes.
	isApplied bool
}

// recordActions appends the actions since the last status write. A change that no new declaration describes, such as
// one from a manifest, is recorded without a user.
func recordActions(h *v1alpha1.History, item *v1alpha1.WorkItem, now time.Time) {
	observed := v1alpha1.ObservedSpec{DueTime: item.CurrentDueTime(), SnoozedUntil: item.Spec.SnoozedUntil}
	var added []v1alpha1.ActionRecord
	for _, d := range listDeclarations(item, &h.Observed) {
		observed.Recorded = append(observed.Recorded, d.id)
		if !d.isApplied || slices.Contains(h.Observed.Recorded, d.id) {
			continue
		}
		if recorded := findChangedAcknowledgement(h, &d.action); recorded != nil {
			recorded.Until = d.action.Until
			continue
		}
		added = append(added, d.action)
	}
	for _, change := range listChanges(item, &h.Observed, now) {
		if !slices.ContainsFunc(added, func(a v1alpha1.ActionRecord) bool { return describes(&a, &change) }) {
			added = append(added, change)
		}
	}
	for i := range added {
		added[i].RecordedTime = apiutil.Timestamp(now)
		added[i].Note = apiutil.ShortenBytes(added[i].Note, maxNoteBytes)
		if added[i].Type == v1alpha1.ActionAssigned && item.Status.UID != "" {
			added[i].PreviousAssignee = new(item.Status.Assignee)
		}
	}
	slices.SortStableFunc(added, func(a, b v1alpha1.ActionRecord) int { return TimeOf(&a).Compare(TimeOf(&b).Time) })
	h.Actions = append(h.Actions, added...)
	h.Actions = keepLatest(h.Actions, MaxActions, &h.DroppedActions)
	h.Observed = observed
}

// findChangedAcknowledgement returns the recorded acknowledgement that an action only releases or extends, or nil.
func findChangedAcknowledgement(h *v1alpha1.History, a *v1alpha1.ActionRecord) *v1alpha1.ActionRecord {
	if a.Type != v1alpha1.ActionAcknowledged || a.Time == nil {
		return nil
	}
	note := apiutil.ShortenBytes(a.Note, maxNoteBytes)
	for i := range h.Actions {
		r := &h.Actions[i]
		if r.Type != a.Type || !r.Time.Equal(a.Time) {
			continue
		}
		if r.By == a.By && r.Note == note && !r.Until.Equal(a.Until) {
			return r
		}
	}
	return nil
}

// describes reports whether a declared action accounts for a change. An item can be snoozed as it is reopened.
func describes(declared, change *v1alpha1.ActionRecord) bool {
	return declared.Type == change.Type || (declared.Type == v1alpha1.ActionReopened && change.Type == v1alpha1.ActionSnoozed)
}

func listDeclarations(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec) []declaration {
	spec := &item.Spec
	due := item.CurrentDueTime()
	var all []declaration
	if a := spec.Acknowledgement; a != nil {
		isCopied := a.UID != "" && !intent.HasUID(item, a.UID)
		record := v1alpha1.ActionRecord{
			Type: v1alpha1.ActionAcknowledged, By: a.By, LinkUser: a.LinkUser, Note: a.Note, Time: a.Time,
			DueTime: cmp.Or(a.DueTime, due), Until: a.Until,
		}
		all = append(all, declaration{id: identify(a), isApplied: !isCopied, action: record})
	}
	if c := spec.Completion; c != nil {
		isApplied := spec.State == v1alpha1.StateCompleted || c.DueTime.Before(due)
		record := v1alpha1.ActionRecord{
			Type: v1alpha1.ActionCompleted, By: c.By, LinkUser: c.LinkUser, Note: c.Note, Time: c.Time,
			DueTime: cmp.Or(c.DueTime, due),
		}
		all = append(all, declaration{id: identify(c), isApplied: isApplied, action: record})
	}
	if spec.LastAction != nil {
		all = append(all, declareLastAction(item, before))
	}
	return all
}

func declareLastAction(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec) declaration {
	spec := &item.Spec
	a := spec.LastAction
	due := item.CurrentDueTime()
	record := v1alpha1.ActionRecord{
		Type: a.Type, By: a.By, LinkUser: a.LinkUser, Note: a.Note, Time: a.Time,
		DueTime: cmp.Or(a.DueTime, due), Until: a.Until, Assignee: a.Assignee,
	}
	isApplied := false
	switch a.Type {
	case v1alpha1.ActionCancelled:
		isApplied = spec.State == v1alpha1.StateCancelled
	case v1alpha1.ActionSnoozed:
		isApplied = a.Until != nil && a.Until.Equal(spec.SnoozedUntil)
	case v1alpha1.ActionReopened:
		isApplied = item.Wanted() == v1alpha1.StateActive && a.Until.Equal(spec.SnoozedUntil)
	case v1alpha1.ActionAssigned:
		isApplied = a.Assignee == spec.Assignee
	case v1alpha1.ActionRescheduled:
		isApplied = a.DueTime.Equal(due) && !due.Equal(before.DueTime)
		record.DueTime = before.DueTime
		record.NewDueTime = due
	case v1alpha1.ActionAcknowledged, v1alpha1.ActionCompleted:
		// These have their own fields in the spec.
	}
	return declaration{id: identify(a), isApplied: isApplied, action: record}
}

// listChanges returns the differences between the spec and what the operator last observed.
func listChanges(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec, now time.Time) []v1alpha1.ActionRecord {
	spec := &item.Spec
	due := item.CurrentDueTime()
	var all []v1alpha1.ActionRecord
	if !due.Equal(before.DueTime) {
		all = append(all, v1alpha1.ActionRecord{Type: v1alpha1.ActionRescheduled, DueTime: before.DueTime, NewDueTime: due})
	}
	// A status without a UID is new, or comes from a version that did not store the assignee.
	if item.Status.UID != "" && spec.Assignee != item.Status.Assignee {
		all = append(all, v1alpha1.ActionRecord{Type: v1alpha1.ActionAssigned, DueTime: due, Assignee: spec.Assignee})
	}
	if actionType := findStateChange(item, before.SnoozedUntil, now); actionType != "" {
		all = append(all, v1alpha1.ActionRecord{Type: actionType, DueTime: due})
	}
	if spec.SnoozedUntil != nil && !spec.SnoozedUntil.Equal(before.SnoozedUntil) {
		all = append(all, v1alpha1.ActionRecord{Type: v1alpha1.ActionSnoozed, DueTime: due, Until: spec.SnoozedUntil})
	}
	return all
}

// findStateChange returns Completed, Cancelled or Reopened, or "" if the item's state is unchanged.
func findStateChange(item *v1alpha1.WorkItem, wasSnoozedUntil *metav1.Time, now time.Time) v1alpha1.ActionType {
	wasCompleted := item.Status.Phase == v1alpha1.PhaseCompleted
	wasCancelled := item.Status.Phase == v1alpha1.PhaseCancelled
	isSnoozeRemoved := item.Spec.SnoozedUntil == nil && apiutil.TimeOf(wasSnoozedUntil).After(now)
	switch state := item.Wanted(); {
	case state == v1alpha1.StateCompleted && !wasCompleted:
		return v1alpha1.ActionCompleted
	case state == v1alpha1.StateCancelled && !wasCancelled:
		return v1alpha1.ActionCancelled
	// This tests spec.state, because a later due time also makes a completed item active without undoing the completion.
	case item.Spec.State == v1alpha1.StateActive && (wasCompleted || wasCancelled || isSnoozeRemoved):
		return v1alpha1.ActionReopened
	}
	return ""
}

// identify returns a short hash of a field of the spec.
func identify[T v1alpha1.Acknowledgement | v1alpha1.Completion | v1alpha1.LastAction](field *T) v1alpha1.ActionDigest {
	const length = len("sha256:") + 16
	encoded, _ := json.Marshal(field) // Marshaling these types cannot fail.
	return v1alpha1.ActionDigest(apiutil.Hash(string(encoded))[:length])
}
