// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
)

// decision is what the server does with a submitted form.
type decision struct {
	result result
	// applied is what action.Apply has returned. It is empty if the form was rejected earlier, or was resubmitted.
	applied action.Result
	// dateErr is set for resultInvalidDate. Its text is shown to the user.
	dateErr error
}

// decide returns resultNeedsWrite if the action has to be written to the item. Any other result gives the reason not to write
// it. item is nil if the WorkItem does not exist.
func (a submission) decide(item *v1alpha1.WorkItem) decision {
	if res := a.checkPreconditions(item); res != resultNeedsWrite {
		return decision{result: res}
	}
	request, err := a.buildRequest(item)
	if err != nil {
		return decision{result: resultInvalidDate, dateErr: err}
	}
	d := decision{applied: action.Apply(item, request)}
	switch {
	case a.isDateRefused(d.applied):
		d.result = resultInvalidDate
		d.dateErr = a.describeDateRefusal(item, d.applied)
	case d.applied.IsAlreadyApplied():
		d.result = resultUnchanged
	case !d.applied.IsChanged():
		d.result = resultItemChanged
	case a.shouldConfirm && a.isDoubtful(item, d.applied):
		d.result = resultUnconfirmed
	default:
		d.result = resultNeedsWrite
	}
	return d
}

// isDoubtful reports whether there is a reason to doubt that the user wants the action.
func (a submission) isDoubtful(item *v1alpha1.WorkItem, applied action.Result) bool {
	if a.kind == actionCancel || len(applied.Warnings) > 0 {
		return true
	}
	return a.isMoveIntoThePast(item, applied) || a.hasMisplacedDefault(item) || a.describeDoubtfulOwner() != ""
}

// checkPreconditions returns resultNeedsWrite if the actor may submit the form, and the item is still as the page showed it.
func (a submission) checkPreconditions(item *v1alpha1.WorkItem) result {
	actorScope := findScope(item, a.actor, a.receivedAt)
	if actorScope == scopeExpired {
		return resultLinkExpired
	}

	// canSubmit rejects every action on a completed item. A resubmitted completion and the undo of a completion must
	// still succeed, so handle both first.
	if a.actor.hasGrantFor(item) && action.HasSubmission(item, a.id()) {
		return resultWritten // The form was resubmitted, or the response to an earlier patch was lost.
	}
	if a.isUndoOfCompletion(item) {
		return resultNeedsWrite
	}

	if !actorScope.canSubmit(a.kind) {
		return resultLinkObsolete // A missing item always ends here or earlier, so item is not nil below.
	}
	if item.Generation != a.pageState.generation {
		return resultItemChanged
	}

	// The spec is still the one that the page showed, but time has passed. If the item has become overdue, an acknowledgement
	// would pause an escalation that the user has not seen.
	if a.kind == actionAcknowledge && observeState(item, a.receivedAt).phase != a.pageState.phase {
		return resultItemChanged
	}
	if a.kind == actionRelease && !canRelease(item, a.actor, a.receivedAt) {
		return resultItemChanged
	}
	return resultNeedsWrite
}

// isUndoOfCompletion reports whether the action is a valid request to reopen the item.
func (a submission) isUndoOfCompletion(item *v1alpha1.WorkItem) bool {
	if a.kind != actionUndo || !a.actor.hasGrantFor(item) {
		return false
	}
	if item.Generation != a.pageState.generation {
		return false // The spec has changed, so the user may not have seen the current completion.
	}
	return a.findUndoButton(item) != v1alpha1.UndoneSnooze
}
