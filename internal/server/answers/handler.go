// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// handler serves the action page.
type handler struct {
	itemWriter

	keys    func() (signedlink.Keys, error)
	limiter *limiter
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
		h.log.Error(err, "Page could not be written")
		http.Error(w, "This page could not be written.", http.StatusInternalServerError)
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
	// outcomeShown means that the page showed the item, or why the link no longer applies.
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
	case method != http.MethodPost && (status == http.StatusOK || status == http.StatusGone):
		return outcomeShown
	}
	return outcomeRefused
}

func (h *handler) handleRequest(w http.ResponseWriter, req *http.Request) response {
	switch req.Method {
	case http.MethodGet, http.MethodHead, http.MethodPost:
	default:
		w.Header().Set("Allow", "GET, HEAD, POST")
		return noticeResponse(http.StatusMethodNotAllowed, "This does not work", "This page can be opened and answered, and nothing else.", "")
	}
	token := signedlink.TokenFromPath(req.URL.Path)
	if token == "" {
		return noticeResponse(http.StatusNotFound, "There is no page here", "A link in a message about a work item leads to its page.", "Open the link in the message.")
	}
	keys, err := h.keys()
	if err != nil {
		h.log.Error(err, "Not all links can be read")
	}
	if len(keys) == 0 {
		return noticeResponse(http.StatusServiceUnavailable, "This does not work at the moment", "The links in messages cannot be checked.", "Try again later. Nothing was changed.")
	}
	grant, err := signedlink.Verify(token, keys)
	if err != nil {
		return noticeResponse(http.StatusNotFound, "This link does not work", "The link is not complete, or no longer valid.", "Open it from the message again. If you copied it, copy all of it.")
	}
	if grant.IsExpired(h.clock.Now()) {
		return noticeResponse(http.StatusGone, "This link is too old", "A link can be used for "+formatDuration(signedlink.Lifetime)+".", "Open the link in the latest message.")
	}
	var parseErr error
	if req.Method == http.MethodPost { // Read the body first, so that a slow client does not hold a limiter slot.
		req.Body = http.MaxBytesReader(w, req.Body, maxFormBytes)
		parseErr = req.ParseForm()
	}
	release, ok := h.limiter.tryAcquire(token)
	if !ok {
		return noticeResponse(http.StatusTooManyRequests, "Too many requests", "This page was opened too often just now.", "Try again in a minute. Nothing was changed.")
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
		h.log.V(1).Info("Could not read a work item", "cause", err.Error())
		return noticeResponse(http.StatusServiceUnavailable, "This does not work at the moment", "The cluster with the work item does not answer.", "Try again in a minute. Nothing was changed.")
	}
	if notice := obsoleteLinkNotice(item, g, h.clock.Now()); notice != nil {
		return response{http.StatusGone, *notice}
	}
	return response{http.StatusOK, h.buildActionPage(item, g, keys)}
}

// buildActionPage returns the page for an item, including the form.
func (h *handler) buildActionPage(item *v1alpha1.WorkItem, g signedlink.Grant, keys signedlink.Keys) ui.Item {
	now := h.clock.Now()
	p := buildItemPage(item, now)
	p.Form = buildForm(item, now, g, keys)
	return p
}

// handlePost validates a submitted form and writes its action. parseErr is the error from parsing the form, if any.
func (h *handler) handlePost(req *http.Request, parseErr error, g signedlink.Grant, keys signedlink.Keys) response {
	if isCrossSite(req) {
		return noticeResponse(http.StatusForbidden, "This answer was not written", "It came from a page of another site.", "Open the link in the message, and answer there.")
	}
	if parseErr != nil {
		return noticeResponse(http.StatusBadRequest, "This answer was not written", "It is too long, or did not arrive complete.", "Go back, and try again with a shorter note.")
	}
	form := req.PostForm
	a := action{grant: g, kind: form.Get("answer"), zone: parseTimeZone(form.Get("zone")), receivedAt: h.clock.Now()}
	var ok bool
	if a.pageState, a.openedAt, ok = unsealState(form.Get("seal"), g, keys); !ok {
		return noticeResponse(http.StatusForbidden, "This answer was not written", "It did not come from the page of this link.", "Open the link in the message, and answer there.")
	}
	if a.note, ok = buildNote(form.Get("name"), form.Get("note")); !ok {
		return noticeResponse(http.StatusBadRequest, "This answer was not written", "The name or the note is too long.", "Go back, and shorten it.")
	}
	if _, isSnooze := a.findSnoozeOption(); !isSnooze && a.kind != actionAcknowledge && a.kind != actionComplete {
		return noticeResponse(http.StatusBadRequest, "This answer was not written", "It does not say what it is.", "Open the link in the message, and choose one of the answers.")
	}
	item, res := h.writeAction(req.Context(), a)
	return h.buildResultResponse(a, item, res, form.Get("name"), form.Get("note"), keys)
}

// buildResultResponse returns the page that reports the result of an action.
func (h *handler) buildResultResponse(a action, item *v1alpha1.WorkItem, res result, name, note string, keys signedlink.Keys) response {
	switch res {
	case resultWritten:
		if obsoleteLinkNotice(item, a.grant, h.clock.Now()) != nil {
			return response{http.StatusOK, ui.Notice{Title: item.Spec.Title, Message: a.describeSuccess(item), IsSuccess: true}}
		}
		p := h.buildActionPage(item, a.grant, keys)
		p.Result = &ui.ActionResult{IsSuccess: true, Message: a.describeSuccess(item)}
		return response{http.StatusOK, p}
	case resultLinkObsolete:
		notice := obsoleteLinkNotice(item, a.grant, a.receivedAt)
		notice.Advice, notice.IsNeutral = "Your answer was not written. "+notice.Advice, false
		return response{http.StatusConflict, *notice}
	case resultItemChanged:
		p := h.buildActionPage(item, a.grant, keys)
		p.Result = &ui.ActionResult{Message: ui.Sentence{Before: "Your answer was not written: this has changed since you opened the page. Look at it, and answer again."}}
		if s, ok := a.findSnoozeOption(); ok && !lifecycle.CanSnooze(item, s.endTime(a.receivedAt, a.zone)) {
			p.Result.Message = ui.Sentence{Before: "Your answer was not written: this is not due before", At: item.Spec.DueTime.Time, After: ". Choose a later time."}
		} else if p.Acknowledgement != nil {
			p.Result.Message.Before = "Your answer was not written: somebody else has answered meanwhile. Look at it, and answer again if you have to."
		}
		p.Form.Name, p.Form.Note = name, note
		return response{http.StatusConflict, p}
	case resultRejected:
		return noticeResponse(http.StatusForbidden, "This answer was not written", "The cluster does not take it.", "Tell whoever runs the WorkItem operator there. Nothing was changed.")
	case resultOutdatedCRD:
		return noticeResponse(http.StatusServiceUnavailable, "This answer was not written", "The CRD workitems.workitem.dev is outdated.",
			"Ask the cluster administrator to upgrade the CRDs of the WorkItem operator. Nothing was changed.")
	case resultReadFailed:
		return noticeResponse(http.StatusServiceUnavailable, "This answer was not written", "The cluster with the work item does not answer.", "Go back, and try again in a minute.")
	case resultUnknown:
	}
	return noticeResponse(http.StatusServiceUnavailable, "This answer may not have been written", "The cluster with the work item stopped answering.",
		"Reload this page in a minute, and let the browser send your answer again. It counts once.")
}
