// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strconv"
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
	adviceReopenLink      = "Open the link in your notification and try again."
	adviceUseLatestLink   = "Open the link in the latest notification."
	adviceNotifiedWhenDue = "Notifications resume at that time unless the item is done."
)

// handler serves the action page.
type handler struct {
	itemWriter

	keys        func() (signedlink.Keys, error)
	limiter     *limiter
	clusterName string
	// acknowledgeFor is how long an acknowledgement lasts.
	acknowledgeFor time.Duration
}

// renderer is a page that can write itself as HTML.
type renderer interface{ Write(w io.Writer) error }

// response is a page and its HTTP status code.
type response struct {
	status int
	page   renderer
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
	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", ui.Policy)
	header.Set("Referrer-Policy", "no-referrer")
	header.Set("Cache-Control", "no-store")
	header.Set("X-Robots-Tag", "noindex, nofollow")
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("X-Frame-Options", "DENY")
	start := h.clock.Now()
	r := h.handleRequest(w, req)
	metrics.AnswerRequestObserver(classifyRequest(req.Method, r.status)).Observe(h.clock.Since(start).Seconds())
	var body bytes.Buffer
	if err := r.page.Write(&body); err != nil {
		h.log.Error(err, "Failed to render the answer page")
		http.Error(w, "The page could not be rendered.", http.StatusInternalServerError)
		return
	}
	if r.status == http.StatusTooManyRequests || r.status == http.StatusServiceUnavailable {
		header.Set("Retry-After", "10")
	}
	header.Set("Content-Length", strconv.Itoa(body.Len()))
	w.WriteHeader(r.status)
	if req.Method != http.MethodHead {
		_, _ = w.Write(body.Bytes()) // A write error means that the client is gone.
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
	switch {
	case status >= http.StatusInternalServerError:
		return outcomeUnavailable
	case method == http.MethodPost && status == http.StatusOK:
		return outcomeAnswered
	case method != http.MethodPost && (status == http.StatusOK || status == http.StatusGone), status == http.StatusPreconditionRequired:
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
	var parseErr error
	if req.Method == http.MethodPost { // Read the body first, so that a slow client does not hold a limiter slot.
		req.Body = http.MaxBytesReader(w, req.Body, maxFormBytes)
		parseErr = req.ParseForm()
	}
	release, ok := h.limiter.tryAcquire(token)
	if !ok {
		return noticeResponse(http.StatusTooManyRequests, "Too many requests", "The rate limit for this page was exceeded.", adviceRetry)
	}
	defer release()
	if req.Method == http.MethodPost {
		return h.handlePost(req, parseErr, grant, keys)
	}
	return h.handleGet(req.Context(), grant, keys)
}

// handleGet returns the page for an item. It has no side effects.
func (h *handler) handleGet(ctx context.Context, g signedlink.Grant, keys signedlink.Keys) response {
	item, err := h.getItem(ctx, g)
	if err != nil {
		h.log.V(1).Info("Failed to read WorkItem", "cause", err.Error())
		return noticeResponse(http.StatusServiceUnavailable, titleUnavailable, "The cluster is not responding.", adviceRetry)
	}
	now := h.clock.Now()
	switch findScope(item, g, now) {
	case scopeExpired:
		return expiredResponse()
	case scopeObsolete:
		return response{http.StatusGone, buildObsoletePage(item, g, keys, now)}
	case scopeComplete, scopeAll:
	}
	return response{http.StatusOK, h.buildActionPage(item, g, keys, now)}
}

// buildActionPage returns the page for an item, including the form.
func (h *handler) buildActionPage(item *v1alpha1.WorkItem, g signedlink.Grant, keys signedlink.Keys, now time.Time) ui.Item {
	p := buildItemPage(item, h.clusterName, now)
	p.Form, p.Handover = h.buildForm(item, now, g, keys), describeHandover(item, g, now)
	return p
}

// buildObsoletePage returns the page for a link that permits no action, except perhaps an undo.
func buildObsoletePage(item *v1alpha1.WorkItem, g signedlink.Grant, keys signedlink.Keys, now time.Time) ui.Notice {
	notice := explainObsoleteLink(item, g, now)
	if canUndoCompletion(item, g, now) {
		notice.UndoCommand, notice.UndoSeal = "", sealState(observeState(item, now), now, g, keys)
	}
	return notice
}

// handlePost validates a submitted form and writes its action. parseErr is the error from parsing the form, if any.
func (h *handler) handlePost(req *http.Request, parseErr error, g signedlink.Grant, keys signedlink.Keys) response {
	if isCrossSite(req) {
		return noticeResponse(http.StatusForbidden, titleNotSaved, "The form was submitted from another site.", adviceReopenLink)
	}
	if parseErr != nil {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The request was too large or incomplete.",
			"Go back and try again with a shorter note.")
	}
	form := req.PostForm
	a := action{
		grant: g, kind: form.Get("answer"), zone: parseTimeZone(form.Get("zone")), receivedAt: h.clock.Now(),
		acknowledgeFor: h.acknowledgeFor, shouldConfirm: form.Has("ask"), name: sanitizeName(form.Get("name")),
	}
	if form.Has("next") {
		a.nextDate = new(form.Get("next"))
	}
	var ok bool
	if a.pageState, a.openedAt, ok = unsealState(form.Get("seal"), g, keys); !ok {
		return noticeResponse(http.StatusForbidden, titleNotSaved, "The form does not belong to this link.", adviceReopenLink)
	}
	if a.note, ok = buildNote(form.Get("name"), form.Get("note")); !ok {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The name or the note is too long.", "Go back and shorten it.")
	}
	if !a.isSupported() {
		return noticeResponse(http.StatusBadRequest, titleNotSaved, "The requested action is not supported.", adviceReopenLink)
	}
	item, res := h.writeAction(req.Context(), a)
	return h.buildResultResponse(a, item, res, form.Get("name"), form.Get("note"), keys)
}

// buildResultResponse returns the page that reports the result of an action.
func (h *handler) buildResultResponse(a action, item *v1alpha1.WorkItem, res result, name, note string, keys signedlink.Keys) response {
	switch res {
	case resultWritten:
		if findScope(item, a.grant, a.receivedAt) == scopeObsolete {
			notice := buildObsoletePage(item, a.grant, keys, a.receivedAt)
			notice.Message, notice.Detail, notice.Advice, notice.IsSuccess = a.describeSuccess(item), nil, "", true
			if notice.Name = name; a.kind == actionUndo {
				notice.Advice = "The item is overdue, so it sends a new notification. " + adviceUseLatestLink
			}
			return response{http.StatusOK, notice}
		}
		p := h.buildActionPage(item, a.grant, keys, a.receivedAt)
		p.Result = &ui.ActionResult{IsSuccess: true, Message: a.describeSuccess(item)}
		return response{http.StatusOK, p}
	case resultLinkExpired:
		return expiredResponse()
	case resultLinkObsolete:
		notice := buildObsoletePage(item, a.grant, keys, a.receivedAt)
		notice.Advice, notice.IsNeutral = "Your action was not saved. "+notice.Advice, false
		return response{http.StatusConflict, notice}
	case resultUnconfirmed:
		c := a.buildConfirmation(item)
		c.Seal, c.Name, c.Note = sealState(a.pageState, a.openedAt, a.grant, keys), name, note
		return response{http.StatusPreconditionRequired, c}
	case resultInvalidDate:
		_, err := a.findNextDueTime(item)
		message := ui.Sentence{Before: "Nothing was saved. Check the next due date: " + err.Error() + "."}
		return response{http.StatusUnprocessableEntity, h.buildRetryPage(a, item, message, name, note, keys)}
	case resultItemChanged:
		return response{http.StatusConflict, h.buildRetryPage(a, item, a.describeConflict(item), name, note, keys)}
	case resultRejected:
		return noticeResponse(http.StatusForbidden, titleNotSaved, "The cluster rejected the change.",
			"Nothing was changed. Ask your cluster administrator to check the logs of the answer page.")
	case resultOutdatedCRD:
		return noticeResponse(http.StatusServiceUnavailable, titleNotSaved, "The CRD workitems.workitem.dev is outdated.",
			"Nothing was changed. Ask your cluster administrator to upgrade the CRDs of the WorkItem operator.")
	case resultReadFailed:
		return noticeResponse(http.StatusServiceUnavailable, titleNotSaved, "The cluster is not responding.",
			"Go back and try again in a minute.")
	case resultUnknown:
	}
	return noticeResponse(http.StatusServiceUnavailable, "Action may not have been saved", "The cluster stopped responding.",
		"Reload this page in a minute and let the browser resubmit the form. The action is applied only once.")
}

// buildRetryPage returns the page for an item with an error message and the values that the user entered.
func (h *handler) buildRetryPage(a action, item *v1alpha1.WorkItem, message ui.Sentence, name, note string, keys signedlink.Keys) ui.Item {
	p := h.buildActionPage(item, a.grant, keys, a.receivedAt)
	p.Result, p.Form.Name, p.Form.Note = &ui.ActionResult{Message: message}, name, note
	if p.Form.NextDate != nil && a.nextDate != nil {
		p.Form.NextDate = &ui.NextDate{Value: *a.nextDate}
	}
	return p
}
