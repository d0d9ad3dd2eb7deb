// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// buildHandoverForm returns the form that changes an item's assignee.
func buildHandoverForm(item *v1alpha1.WorkItem, now time.Time) ui.Form {
	// The field is empty, because a browser suggests only the owners that match its text.
	form := ui.Form{
		Title: "Hand over", Effect: "Gives the deadline another owner", Answer: actionAssign,
		Input: &ui.Input{Type: "text", Name: fieldAssignee, Label: "New owner"},
	}
	if observeState(item, now).isAcknowledged {
		form.Hints = append(form.Hints, ui.Sentence{Before: "A change can end the acknowledgement."})
	}
	write, _ := snapshot.LastWrite(item, "spec", "assignee") // If no manager owns the field, write.Manager is empty.
	if snapshot.IsManifestManager(write.Manager) {
		form.Hints = append(form.Hints, ui.Sentence{Before: "The owner is set in Git or another file, whose next sync reverts a change here."})
	} else if !deadline.CanReschedule(item) {
		form.Hints = append(form.Hints, ui.Sentence{Before: "This applies to this deadline only, not to later ones of its schedule or source."})
	}
	return form
}

// hasUnknownOwner reports whether the user hands an item over to a name that no item of its namespace has, or to no one. The
// board reads no providers, so that is its only sign of a typo.
func (a submission) hasUnknownOwner() bool {
	if a.kind != actionAssign {
		return false
	}
	return !slices.ContainsFunc(a.actor.user.Owners, func(owner string) bool { return apiutil.IsSameAssignee(owner, a.assignee) })
}

func describeUnknownOwner(owner string) ui.Sentence {
	if owner == "" {
		return ui.Sentence{Before: "You entered no owner."}
	}
	return ui.Sentence{Before: "“" + owner + "” owns no other deadline of this team. Check the spelling."}
}
