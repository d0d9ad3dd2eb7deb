// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// The page undoes only what a link did. It cannot write in the name of an authenticated user.

// canUndoCompletion reports whether a link that has not expired can reopen its item.
func canUndoCompletion(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) bool {
	if !isLinkedItem(item, g) || item.Spec.Completion == nil || !strings.HasPrefix(item.Spec.Completion.By, apiutil.LinkActorPrefix) {
		return false
	}
	if isLinkedRenewal(item, g) {
		return lifecycle.CanUndoRenewal(item, now)
	}
	return item.Wanted() == v1alpha1.StateCompleted && isLinkedDueTime(item, g, now)
}

// canUndoSnooze reports whether a link can end the snooze of its item.
func canUndoSnooze(item *v1alpha1.WorkItem, g signedlink.Grant, now time.Time) bool {
	if findScope(item, g, now) < scopeComplete || !apiutil.IsSnoozedAt(item, now) {
		return false
	}
	last := item.Spec.LastAction
	return last != nil && strings.HasPrefix(last.By, apiutil.LinkActorPrefix) && last.Until.Equal(item.Spec.SnoozedUntil)
}

// undo ends the snooze of an item, with the acknowledgement that holds its note, or else undoes the completion.
func undo(item *v1alpha1.WorkItem, change lifecycle.Action) {
	if apiutil.IsSnoozedAt(item, change.Time) {
		if hasLinkAcknowledgement(item) && item.Spec.Acknowledgement.Until.Equal(item.Spec.SnoozedUntil) {
			release(item, change.Time)
		}
		item.Spec.SnoozedUntil = nil
	} else {
		change.Reopen(item)
	}
	change.Attribute(item, v1alpha1.ActionReopened)
}

// release ends an acknowledgement. The admission policy does not let the page remove it.
func release(item *v1alpha1.WorkItem, now time.Time) {
	item.Spec.Acknowledgement.Until = apiutil.Timestamp(now.Add(-maxClockSkew))
}
