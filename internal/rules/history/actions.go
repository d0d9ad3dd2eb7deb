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
		if d.isApplied && !slices.Contains(h.Observed.Recorded, d.id) && !updateAcknowledgementEnd(h, &d.action) {
			added = append(added, d.action)
		}
	}
	for _, change := range listChanges(item, &h.Observed, now) {
		if !slices.ContainsFunc(added, func(a v1alpha1.ActionRecord) bool { return describes(&a, &change) }) {
			added = append(added, change)
		}
	}
	for i := range added {
		added[i].RecordedTime, added[i].Note = apiutil.Timestamp(now), apiutil.ShortenBytes(added[i].Note, maxNoteBytes)
		if added[i].Type == v1alpha1.ActionAssigned && item.Status.UID != "" {
			added[i].PreviousAssignee = new(item.Status.Assignee)
		}
	}
	slices.SortStableFunc(added, func(a, b v1alpha1.ActionRecord) int { return TimeOf(&a).Compare(TimeOf(&b).Time) })
	h.Actions, h.Observed = keepLatest(append(h.Actions, added...), MaxActions, &h.DroppedActions), observed
}

// updateAcknowledgementEnd reports whether an action only releases or extends a recorded acknowledgement, and if so
// updates that record.
func updateAcknowledgementEnd(h *v1alpha1.History, a *v1alpha1.ActionRecord) bool {
	i := slices.IndexFunc(h.Actions, func(r v1alpha1.ActionRecord) bool {
		return r.Type == a.Type && r.By == a.By && r.Time.Equal(a.Time) && r.Note == apiutil.ShortenBytes(a.Note, maxNoteBytes) && !r.Until.Equal(a.Until)
	})
	if i < 0 || a.Type != v1alpha1.ActionAcknowledged || a.Time == nil {
		return false
	}
	h.Actions[i].Until = a.Until
	return true
}

// describes reports whether a declared action accounts for a change. An item can be snoozed as it is reopened.
func describes(declared, change *v1alpha1.ActionRecord) bool {
	return declared.Type == change.Type || (declared.Type == v1alpha1.ActionReopened && change.Type == v1alpha1.ActionSnoozed)
}

func listDeclarations(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec) []declaration {
	spec, due := &item.Spec, item.CurrentDueTime()
	var all []declaration
	if a := spec.Acknowledgement; a != nil {
		isCopied := a.UID != "" && !intent.HasUID(item, a.UID)
		all = append(all, declaration{id: identify(a), isApplied: !isCopied, action: v1alpha1.ActionRecord{
			Type: v1alpha1.ActionAcknowledged, By: a.By, LinkUser: a.LinkUser, Note: a.Note, Time: a.Time, DueTime: cmp.Or(a.DueTime, due), Until: a.Until,
		}})
	}
	if c := spec.Completion; c != nil {
		isApplied := spec.State == v1alpha1.StateCompleted || c.DueTime.Before(due)
		all = append(all, declaration{id: identify(c), isApplied: isApplied, action: v1alpha1.ActionRecord{
			Type: v1alpha1.ActionCompleted, By: c.By, LinkUser: c.LinkUser, Note: c.Note, Time: c.Time, DueTime: cmp.Or(c.DueTime, due),
		}})
	}
	if spec.LastAction != nil {
		all = append(all, declareLastAction(item, before))
	}
	return all
}

func declareLastAction(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec) declaration {
	spec, a, due := &item.Spec, item.Spec.LastAction, item.CurrentDueTime()
	isApplied := map[v1alpha1.ActionType]bool{
		v1alpha1.ActionCancelled:   spec.State == v1alpha1.StateCancelled,
		v1alpha1.ActionSnoozed:     a.Until != nil && a.Until.Equal(spec.SnoozedUntil),
		v1alpha1.ActionReopened:    item.Wanted() == v1alpha1.StateActive && a.Until.Equal(spec.SnoozedUntil),
		v1alpha1.ActionAssigned:    a.Assignee == spec.Assignee,
		v1alpha1.ActionRescheduled: a.DueTime.Equal(due) && !due.Equal(before.DueTime),
	}[a.Type]
	record := v1alpha1.ActionRecord{
		Type: a.Type, By: a.By, LinkUser: a.LinkUser, Note: a.Note, Time: a.Time, DueTime: cmp.Or(a.DueTime, due), Until: a.Until, Assignee: a.Assignee,
	}
	if a.Type == v1alpha1.ActionRescheduled {
		record.DueTime, record.NewDueTime = before.DueTime, due
	}
	return declaration{id: identify(a), isApplied: isApplied, action: record}
}

// listChanges returns the differences between the spec and what the operator last observed.
func listChanges(item *v1alpha1.WorkItem, before *v1alpha1.ObservedSpec, now time.Time) []v1alpha1.ActionRecord {
	spec, due := &item.Spec, item.CurrentDueTime()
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
	wasCompleted, wasCancelled := item.Status.Phase == v1alpha1.PhaseCompleted, item.Status.Phase == v1alpha1.PhaseCancelled
	isSnoozeRemoved := item.Spec.SnoozedUntil == nil && apiutil.TimeOf(wasSnoozedUntil).After(now)
	switch state := item.Wanted(); {
	case state == v1alpha1.StateCompleted && !wasCompleted:
		return v1alpha1.ActionCompleted
	case state == v1alpha1.StateCancelled && !wasCancelled:
		return v1alpha1.ActionCancelled
	// A later due time also makes a completed item active, but it does not undo the completion.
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
