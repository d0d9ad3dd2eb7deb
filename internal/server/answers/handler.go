// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"context"
	"net/http"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// Texts that several responses share.
const (
	titleNotSaved    = "Action not saved"
	titleUnavailable = "Temporarily unavailable"

	adviceRetry           = "Nothing was changed. Try again in a minute."
	adviceUseLatestLink   = "Open the link in the latest notification."
	adviceNotifiedWhenDue = "Notifications resume at that time unless the item is done."
)

// handler serves the answer page.
type handler struct {
	itemWriter

	keys                  func() (signedlink.Keys, error)
	limiter               *limiter
	clusterName, boardURL string
	// acknowledgeFor is how long an acknowledgement lasts.
	acknowledgeFor time.Duration
}

// response is a page and its HTTP status code.
type response struct {
	status int
	page   ui.Page
}

// noticeResponse returns a page with a single message and optional advice.
func noticeResponse(status int, title, sentence, advice string) response {
	return response{status, ui.Notice{Title: title, Message: ui.Sentence{Before: sentence}, Advice: advice}}
}

// expiredResponse returns the page for an expired link, which reveals nothing about the item.
func expiredResponse() response {
	return noticeResponse(http.StatusGone, "Link expired", "Links expire "+datetime.DescribePeriod(signedlink.Lifetime)+
		" after the notification or the due time in it, whichever is later, or when the item is rescheduled.", adviceUseLatestLink)
}

// ServeHTTP implements http.Handler.
func (h *handler) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	start := h.clock.Now()
	r := h.handleRequest(w, req)
	outcome := classifyRequest(req.Method, r.status)
	metrics.AnswerRequestObserver(outcome).Observe(h.clock.Since(start).Seconds())
	if err := ui.Respond(w, r.status, ui.Policy, r.page); err != nil {
		h.log.Error(err, "Failed to render the answer page")
	}
}

// Values of the outcome label in the request metric.
const (
	// outcomeShown means that the page showed the item, a confirmation prompt, or why the link no longer applies.
	outcomeShown = "shown"
	// outcomeAnswered means that the action is applied to the item.
	outcomeAnswered = "answered"
	// outcomeRefused means that the link or the action was rejected.
	outcomeRefused = "refused"
	// outcomeUnavailable means that the request failed with a server error.
	outcomeUnavailable = "unavailable"
)

func classifyRequest(method string, status int) string {
	if status >= http.StatusInternalServerError {
		return outcomeUnavailable
	}
	if status == http.StatusPreconditionRequired { // The confirmation prompt.
		return outcomeShown
	}
	if method == http.MethodPost {
		if status == http.StatusOK {
			return outcomeAnswered
		}
		return outcomeRefused
	}
	if status == http.StatusOK || status == http.StatusGone {
		return outcomeShown
	}
	return outcomeRefused
}

func (h *handler) handleRequest(w http.ResponseWriter, req *http.Request) response {
	switch req.Method {
	case http.MethodGet, http.MethodHead, http.MethodPost:
	default:
		w.Header().Set("Allow", "GET, HEAD, POST")
		return noticeResponse(http.StatusMethodNotAllowed, "Method not allowed", "This page supports only GET, HEAD and POST requests.", "")
	}
	token := signedlink.TokenFromPath(req.URL.Path)
	if token == "" {
		return noticeResponse(http.StatusNotFound, "Page not found", "This address is not the link to a work item.",
			"Open the link in your notification.")
	}
	keys, err := h.keys()
	if err != nil {
		h.log.Error(err, "Failed to load one or more link signing keys")
	}
	if len(keys) == 0 {
		return noticeResponse(http.StatusServiceUnavailable, titleUnavailable, "The link signing key is unavailable.",
			"Nothing was changed. Try again later, or contact your cluster administrator.")
	}
	grant, err := signedlink.Verify(token, keys)
	if err != nil {
		return noticeResponse(http.StatusNotFound, "Invalid link", "The link is incomplete or no longer valid.",
			"Open it from the notification again. If you copied it, make sure that you copied the whole link.")
	}
	return h.handleActor(w, req, actor{Grant: grant, keys: keys}, token)
}

// handleActor shows the page to an actor, or writes the submitted action. limiterKey identifies the actor.
func (h *handler) handleActor(w http.ResponseWriter, req *http.Request, who actor, limiterKey string) response {
	var parseErr error
	if req.Method == http.MethodPost { // Read the body first, so that a slow client does not hold a limiter slot.
		req.Body = http.MaxBytesReader(w, req.Body, maxFormBytes)
		parseErr = req.ParseForm()
	}
	release, ok := h.limiter.tryAcquire(limiterKey)
	if !ok {
		return noticeResponse(http.StatusTooManyRequests, "Too many requests", "The rate limit for this page was exceeded.", adviceRetry)
	}
	defer release()
	if req.Method == http.MethodPost {
		return h.handlePost(req, parseErr, who)
	}
	return h.handleGet(req.Context(), who)
}

// handleGet returns the page for an item. It has no side effects.
func (h *handler) handleGet(ctx context.Context, who actor) response {
	item, err := h.getItem(ctx, who)
	if err != nil {
		h.log.V(1).Info("Failed to read WorkItem", "cause", err.Error())
		return noticeResponse(http.StatusServiceUnavailable, titleUnavailable, "The cluster is not responding.", adviceRetry)
	}
	now := h.clock.Now()
	switch findScope(item, who, now) {
	case scopeExpired:
		return expiredResponse()
	case scopeObsolete:
		if !who.canView(item) {
			return response{http.StatusGone, buildObsoletePage(item, who, now)}
		}
	case scopeComplete, scopeAll:
	}
	return response{http.StatusOK, h.buildActionPage(item, who, now)}
}

// buildActionPage returns the page for an item, including the form.
func (h *handler) buildActionPage(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Item {
	p := buildItemPage(item, h.clusterName, now)
	p.Form = h.buildForm(item, now, who)
	if who.user == nil {
		p.Handover = describeHandover(item, who, now)
		p.BoardURL = h.boardURL
	} else {
		addUserControls(&p, item, who, now)
	}
	return p
}

// buildObsoletePage returns the page for a link that permits no action, except perhaps an undo.
func buildObsoletePage(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Notice {
	notice := explainObsoleteLink(item, who, now)
	if canUndoCompletion(item, who, now) {
		notice.UndoCommand = "" // The button replaces the command.
		notice.UndoSeal = sealState(observeState(item, now), now, who)
	}
	return notice
}

// handlePost validates a submitted form and writes its action. parseErr is the error from parsing the form, if any.
func (h *handler) handlePost(req *http.Request, parseErr error, who actor) response {
	if isCrossSite(req) {
		return noticeResponse(http.StatusForbidden, titleNotSaved, "The form was submitted from another site.", who.describeRestart())
	}
	if parseErr != nil {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The request was too large or incomplete.",
			"Go back and try again with a shorter note.")
	}
	form := req.PostForm
	a := action{
		actor:          who,
		kind:           form.Get("answer"),
		name:           sanitizeName(form.Get("name")),
		assignee:       sanitizeName(form.Get("assignee")),
		zone:           parseTimeZone(form.Get("zone")),
		receivedAt:     h.clock.Now(),
		acknowledgeFor: h.acknowledgeFor,
		shouldConfirm:  form.Has("ask"),
	}
	if form.Has("next") {
		a.nextDate = new(form.Get("next"))
	}
	var ok bool
	a.pageState, a.openedAt, ok = unsealState(form.Get("seal"), who)
	if !ok {
		return noticeResponse(http.StatusForbidden, titleNotSaved, who.describeForeignForm(), who.describeRestart())
	}
	a.note, ok = buildNote(form.Get("name"), form.Get("note"))
	if !ok {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The name or the note is too long.", "Go back and shorten it.")
	}
	if len([]rune(a.assignee)) > maxAssigneeLength {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The assignee is too long.", "Go back and shorten it.")
	}
	if !a.isSupported() {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The requested action is not supported.", who.describeRestart())
	}
	if who.user != nil && !who.user.isAllowed(a.kind) {
		return noticeResponse(http.StatusForbidden, titleNotSaved, "Your roles do not permit this action.",
			"Acting on an item requires the workitem-responder role, and reassigning it the workitem-editor role.")
	}
	item, res := h.writeAction(req.Context(), a)
	return h.buildResultResponse(a, item, res, form.Get("name"), form.Get("note"))
}

// buildResultResponse returns the page that reports the result of an action. name and note are the texts that the user
// entered, which the next form shows again.
func (h *handler) buildResultResponse(a action, item *v1alpha1.WorkItem, res result, name, note string) response {
	switch res {
	case resultWritten:
		if findScope(item, a.actor, a.receivedAt) == scopeObsolete && !a.actor.canView(item) {
			notice := buildObsoletePage(item, a.actor, a.receivedAt)
			notice.Message = a.describeSuccess(item)
			notice.Detail = nil
			notice.Advice = ""
			notice.IsSuccess = true
			notice.Name = name
			if a.kind == actionUndo {
				notice.Advice = "The item is overdue, so it sends a new notification. " + adviceUseLatestLink
			}
			return response{http.StatusOK, notice}
		}
		p := h.buildActionPage(item, a.actor, a.receivedAt)
		p.Result = &ui.ActionResult{IsSuccess: true, Message: a.describeSuccess(item)}
		return response{http.StatusOK, p}
	case resultLinkExpired:
		return expiredResponse()
	case resultLinkObsolete:
		if a.actor.canView(item) { // A signed-in user has no link, and sees the finished item instead.
			return h.buildResultResponse(a, item, resultItemChanged, name, note)
		}
		notice := buildObsoletePage(item, a.actor, a.receivedAt)
		notice.Advice = "Your action was not saved. " + notice.Advice
		notice.IsNeutral = false
		return response{http.StatusConflict, notice}
	case resultUnconfirmed:
		c := a.buildConfirmation(item)
		c.Seal = sealState(a.pageState, a.openedAt, a.actor)
		c.Name = name
		c.Note = note
		return response{http.StatusPreconditionRequired, c}
	case resultInvalidDate:
		_, err := a.findNextDueTime(item)
		message := ui.Sentence{Before: "Nothing was saved. Check the next due date: " + err.Error() + "."}
		return response{http.StatusUnprocessableEntity, h.buildRetryPage(a, item, message, name, note)}
	case resultItemChanged:
		return response{http.StatusConflict, h.buildRetryPage(a, item, a.describeConflict(item), name, note)}
	case resultRejected:
		return noticeResponse(http.StatusForbidden, titleNotSaved, "The cluster rejected the change.",
			"Nothing was changed. Ask your cluster administrator to check the logs of this server.")
	case resultOutdatedCRD:
		return noticeResponse(http.StatusServiceUnavailable, titleNotSaved, "The CRD workitems.workitem.dev is outdated.",
			"Nothing was changed. Ask your cluster administrator to upgrade the CRDs of the WorkItem operator.")
	case resultReadFailed:
		return noticeResponse(http.StatusServiceUnavailable, titleNotSaved, "The cluster is not responding.",
			"Go back and try again in a minute.")
	case resultUnknown, resultNeedsWrite:
	}
	return noticeResponse(http.StatusServiceUnavailable, "Action may not have been saved", "The cluster stopped responding.",
		"Reload this page in a minute and let the browser resubmit the form. The action is applied only once.")
}

// buildRetryPage returns the page for an item with an error message and the values that the user entered.
func (h *handler) buildRetryPage(a action, item *v1alpha1.WorkItem, message ui.Sentence, name, note string) ui.Item {
	p := h.buildActionPage(item, a.actor, a.receivedAt)
	p.Result = &ui.ActionResult{Message: message}
	p.Form.Name = name
	p.Form.Note = note
	if p.Form.NextDate != nil && a.nextDate != nil {
		p.Form.NextDate = &ui.NextDate{Value: *a.nextDate}
	}
	return p
}
