// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"net/http"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildResultResponse returns the page that reports the result of writeAction.
func (p *Pages) buildResultResponse(a submission, item *v1alpha1.WorkItem, d decision) Response {
	switch d.result {
	case resultWritten:
		return Response{Status: http.StatusOK, Page: p.buildSuccessPage(a, item, d.applied)}
	case resultLinkExpired:
		return p.expiredResponse()
	case resultLinkObsolete:
		return Response{Status: http.StatusConflict, Page: p.buildTooLatePage(a, item)}
	case resultItemChanged:
		return Response{Status: http.StatusConflict, Page: p.buildRetryPage(a, item, a.describeConflict(item, d.applied.Refusal))}
	case resultUnchanged:
		return Response{Status: http.StatusConflict, Page: p.buildRetryPage(a, item, a.describeUnchanged())}
	case resultUnconfirmed:
		return Response{Status: http.StatusPreconditionRequired, Page: a.buildConfirmation(item, d.applied)}
	case resultInvalidDate:
		return Response{Status: http.StatusUnprocessableEntity, Page: p.buildRetryPage(a, item, a.describeInvalidDate(d.dateErr))}
	case resultRejected:
		return notSavedResponse(http.StatusForbidden, "The cluster rejected the change.",
			"Nothing was changed. Ask your cluster administrator to check the logs of this server.")
	case resultMetadataMutated:
		return notSavedResponse(http.StatusForbidden,
			"The cluster rejected the change, because a mutating admission policy also changes the deadline's labels or annotations.",
			"Nothing was changed. Ask your cluster administrator to add their keys to exemptKeys. The logs of this server name them.")
	case resultOutdatedCRD:
		return notSavedResponse(http.StatusServiceUnavailable, "The CRD workitems.workitem.dev is outdated.",
			"Nothing was changed. Ask your cluster administrator to upgrade the CRDs of the WorkItem operator.")
	case resultReadFailed:
		return notSavedResponse(http.StatusServiceUnavailable, "The cluster is not responding.", "Submit it again in a minute.")
	case resultUnknown, resultNeedsWrite:
		// resultUnknown gets the response below. resultNeedsWrite only completes the list; writeAction never returns it.
	}
	return noticeResponse(http.StatusServiceUnavailable, "Action may not have been saved", "The cluster stopped responding.",
		"Submit it again in a minute. The action is applied only once.")
}

// buildSuccessPage returns the page for an action that was written. Normally the page shows the item with a new form. If
// the action has made the link obsolete, as a completion does, the page is only a notice.
func (p *Pages) buildSuccessPage(a submission, item *v1alpha1.WorkItem, applied action.Result) ui.Page {
	if findScope(item, a.actor, a.receivedAt) == scopeObsolete && !a.actor.canViewFinished(item) {
		return p.buildSuccessNotice(a, item, applied)
	}
	page := p.buildActionPage(item, a.actor, a.receivedAt)
	page.Result = &ui.ActionResult{IsSuccess: true, Message: a.describeSuccess(item, applied.Undone)}
	page.Result.Warnings = a.listResultWarnings(item, applied)
	if page.Actions != nil {
		page.Actions.Name = a.name
	}
	return page
}

// buildSuccessNotice returns the success page for an action that has made the link obsolete. The title and the buttons
// come from buildObsoletePage, so the user sees the same ones when opening the link again.
func (p *Pages) buildSuccessNotice(a submission, item *v1alpha1.WorkItem, applied action.Result) ui.Notice {
	obsoletePage := p.buildObsoletePage(item, a.actor, a.receivedAt)
	notice := ui.Notice{
		Title:       obsoletePage.Title,
		UndoCommand: obsoletePage.UndoCommand,
		UndoSeal:    obsoletePage.UndoSeal,
		IsNeutral:   obsoletePage.IsNeutral,
		Link:        obsoletePage.Link,
		IsSuccess:   true,
		Message:     a.describeSuccess(item, applied.Undone),
		Warnings:    a.listResultWarnings(item, applied),
		Name:        a.name,
	}
	// If the undo has made the item overdue again, that starts a new occurrence, and this link belongs to the old one.
	if a.kind == actionUndo && observeState(item, a.receivedAt).phase == v1alpha1.PhaseOverdue {
		state := strings.ToLower(describeState(item, v1alpha1.PhaseOverdue, a.receivedAt))
		notice.Advice = "The deadline is " + state + ", so it sends a new notification. " + adviceUseLatestLink
	}
	return notice
}

// buildTooLatePage reports an action that the actor's scope no longer permits, for example because another user has
// completed the item. A signed-in user sees the item, and the user of a link sees why the link is obsolete.
func (p *Pages) buildTooLatePage(a submission, item *v1alpha1.WorkItem) ui.Page {
	if a.actor.canViewFinished(item) {
		return p.buildRetryPage(a, item, a.describeConflict(item, action.Finished))
	}
	notice := p.buildObsoletePage(item, a.actor, a.receivedAt)
	notice.Failure = "Your action was not saved."
	if note := sanitizeNote(a.fields.Get(fieldNote)); note != "" {
		notice.Failure += " Your note was: " + note
	}
	notice.IsSuccess = false
	notice.UndoSeal = "" // Below the failure, the button would seem to undo the user's own action.
	if notice.Advice == adviceNoAction {
		notice.Advice = "" // The user may have meant to renew a deadline that is now closed.
	}
	return notice
}

// buildRetryPage returns the page for an item with an error message and the values that the user entered.
func (p *Pages) buildRetryPage(a submission, item *v1alpha1.WorkItem, message ui.Sentence) ui.Item {
	page := p.buildActionPage(item, a.actor, a.receivedAt)
	page.Result = &ui.ActionResult{Message: message}
	a.restoreInput(page.Actions)
	return page
}
