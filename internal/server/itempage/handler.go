// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// Texts that several responses share.
const (
	titleNotSaved    = "Action not saved"
	titleUnavailable = "Temporarily unavailable"

	adviceRetry           = "Nothing was changed. Try again in a minute."
	adviceNoAction        = "No further action is needed."
	adviceOmitState       = "To prevent that, remove spec.state from the manifest."
	adviceUseLatestLink   = "Open the link in the latest notification."
	adviceNotifiedWhenDue = "Notifications resume at that time unless the deadline is done."
)

// noticeResponse returns a page with a single message and optional advice.
func noticeResponse(status int, title, sentence, advice string) Response {
	return Response{Status: status, Page: ui.Notice{Title: title, Message: ui.Sentence{Before: sentence}, Advice: advice}}
}

// notSavedResponse returns a page that explains why an action was not saved.
func notSavedResponse(status int, sentence, advice string) Response {
	return noticeResponse(status, titleNotSaved, sentence, advice)
}

// expiredResponse returns the page for an expired link, which reveals nothing about the item.
func (p *Pages) expiredResponse() Response {
	text := "Links expire " + datetime.DescribePeriod(signedlink.Lifetime) +
		" after the notification or the due date in it, whichever is later, or when the deadline is rescheduled."
	notice := ui.Notice{Title: "Link expired", Message: ui.Sentence{Before: text}, Advice: adviceUseLatestLink, BoardURL: p.boardURL}
	return Response{Status: http.StatusGone, Page: notice}
}

// handleActor shows the page to an authenticated actor, or writes the action that the actor submitted. Requests with the
// same limiterKey, which is the link's token or the user's name, share a rate limit.
func (p *Pages) handleActor(w http.ResponseWriter, req *http.Request, who actor, limiterKey string) Response {
	var parseErr error
	// Read the body before tryAcquire, so that a slow upload does not count toward the limit of concurrent requests.
	if req.Method == http.MethodPost {
		req.Body = http.MaxBytesReader(w, req.Body, maxFormBytes)
		parseErr = req.ParseForm()
	}
	release, ok := p.limiter.tryAcquire(limiterKey)
	if !ok {
		limited := noticeResponse(http.StatusTooManyRequests, "Too many requests", "The rate limit for this page was exceeded.", adviceRetry)
		return limited.withRetry(req)
	}
	defer release()
	if req.Method == http.MethodPost {
		return p.handlePost(req, parseErr, who).withRetry(req)
	}
	return p.handleGet(req.Context(), who)
}

func (r Response) withRetry(req *http.Request) Response {
	if notice, isNotice := r.Page.(ui.Notice); isNotice {
		r.Page = notice.WithRetry(req, r.Status)
	}
	return r
}

// handleGet returns the page for an item. It has no side effects.
func (p *Pages) handleGet(ctx context.Context, who actor) Response {
	item, err := p.getItem(ctx, who)
	if err != nil {
		p.log.V(1).Info("Failed to read WorkItem", "cause", err.Error())
		return noticeResponse(http.StatusServiceUnavailable, titleUnavailable, "The cluster is not responding.", adviceRetry)
	}
	now := p.clock.Now()
	actorScope := findScope(item, who, now)
	if actorScope == scopeExpired {
		return p.expiredResponse()
	}
	if actorScope == scopeObsolete && !who.canViewFinished(item) {
		return Response{Status: http.StatusGone, Page: p.buildObsoletePage(item, who, now)}
	}
	return Response{Status: http.StatusOK, Page: p.buildActionPage(item, who, now), Item: item}
}

// buildActionPage returns the page for an item, with the form and the controls that the actor may use.
func (p *Pages) buildActionPage(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Item {
	page := buildItemPage(item, who, p.clusterName, now)
	page.Actions = p.buildActions(item, who, now)
	if who.isLink() {
		page.Handover = describeReassignment(item, who.link, now)
		if moved := describeMove(item, who.link, now); moved != nil {
			moved.Next = page.Handover
			page.Handover = moved
		}
		page.BoardURL = message.BoardItemURL(p.boardURL, item.Namespace+"/"+item.Name)
	}
	return page
}

// handlePost validates a submitted form and writes its action. parseErr is the error from req.ParseForm, if any.
func (p *Pages) handlePost(req *http.Request, parseErr error, who actor) Response {
	if isCrossSite(req) {
		return notSavedResponse(http.StatusForbidden, "The form was submitted from another site.", who.describeRestart())
	}
	if parseErr != nil {
		return notSavedResponse(http.StatusBadRequest, "The request was too large or incomplete.",
			"Go back and try again with a shorter note.")
	}
	pageState, openedAt, ok := unsealState(req.PostForm.Get(fieldSeal), who)
	if !ok {
		return notSavedResponse(http.StatusForbidden, who.describeInvalidSeal(), who.describeRestart())
	}

	a := p.readSubmission(req.PostForm, who, pageState, openedAt)
	if rejection, isRejected := a.validate(); isRejected {
		return rejection
	}
	if !who.isAllowed(a.kind) {
		return notSavedResponse(http.StatusForbidden, "Your roles do not permit this action.",
			"Acting on a deadline requires the workitem-responder role, and handing it over or cancelling it the workitem-editor role.")
	}
	if req.PostForm.Has("back") {
		return p.returnToForm(req.Context(), a)
	}
	item, d := p.writeAction(req.Context(), a)
	resp := p.buildResultResponse(a, item, d)
	resp.Item = item
	return resp
}

// returnToForm shows the item with what the user entered, after the user has declined a confirmation.
func (p *Pages) returnToForm(ctx context.Context, a submission) Response {
	resp := p.handleGet(ctx, a.actor)
	if page, isItem := resp.Page.(ui.Item); isItem {
		a.restoreInput(page.Actions)
		resp.Status = http.StatusPreconditionRequired // For a POST, 200 would mean that the action was saved.
	}
	return resp
}

// readSubmission converts the fields of a form to a submission. pageState and openedAt come from the form's verified seal.
func (p *Pages) readSubmission(form url.Values, who actor, pageState itemState, openedAt time.Time) submission {
	a := submission{
		actor:          who,
		kind:           cmp.Or(form.Get("answer"), form.Get("back")),
		name:           sanitizeName(form.Get(fieldName)),
		note:           buildNote(form.Get(fieldName), form.Get(fieldNote)),
		fields:         form,
		assignee:       sanitizeName(form.Get(fieldAssignee)),
		zone:           parseTimeZone(form.Get("zone")),
		pageState:      pageState,
		openedAt:       openedAt,
		receivedAt:     p.clock.Now(),
		acknowledgeFor: p.acknowledgeFor,
		shouldConfirm:  form.Has("ask"),
	}
	if a.kind == answerFinish {
		a.kind = actionComplete
		a.fields.Set(fieldNext, "")
	}
	return a
}

// validate checks the lengths of the fields and the kind of the action. If a check fails, it returns the response that explains why.
func (a submission) validate() (rejection Response, isRejected bool) {
	if isTooLong(a.name, maxNameLength) || isTooLong(sanitizeNote(a.fields.Get(fieldNote)), maxNoteLength) {
		return notSavedResponse(http.StatusBadRequest, "The name or the note is too long.", "Go back and shorten it."), true
	}
	if isTooLong(a.assignee, maxAssigneeLength) {
		return notSavedResponse(http.StatusBadRequest, "The owner's name is too long.", "Go back and shorten it."), true
	}
	if !a.isSupported() {
		return notSavedResponse(http.StatusBadRequest, "The requested action is not supported.", a.actor.describeRestart()), true
	}
	return Response{}, false
}
