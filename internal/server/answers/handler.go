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

// handler serves the pages.
type handler struct {
	desk

	keys   func() (signedlink.Keys, error)
	limits *limits
}

// sheet is a page.
type sheet interface{ Write(w io.Writer) error }

// reply is a page with its status.
type reply struct {
	status int
	page   sheet
}

// say is a page of one sentence.
func say(status int, title, sentence, do string) reply {
	return reply{status, ui.Notice{Title: title, Says: ui.Sentence{Before: sentence}, Do: do}}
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
	began := h.clock.Now()
	r := h.reply(w, req)
	metrics.AnswerRequests(outcomeOf(req.Method, r.status)).Observe(h.clock.Since(began).Seconds())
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
		_, _ = w.Write(body.Bytes()) // Whoever went away needs no page.
	}
}

// The outcomes of requests, as the metrics name them.
const (
	// shown means that somebody saw the item, or why there is nothing left to answer.
	shown = "shown"
	// answered means that the item has the answer.
	answered = "answered"
	// turnedDown means that the link or the answer cannot be used.
	turnedDown = "refused"
	// unavailable means that the page could not do its work.
	unavailable = "unavailable"
)

func outcomeOf(method string, status int) string {
	switch {
	case status >= http.StatusInternalServerError:
		return unavailable
	case method == http.MethodPost && status == http.StatusOK:
		return answered
	case method != http.MethodPost && (status == http.StatusOK || status == http.StatusGone):
		return shown
	}
	return turnedDown
}

func (h *handler) reply(w http.ResponseWriter, req *http.Request) reply {
	switch req.Method {
	case http.MethodGet, http.MethodHead, http.MethodPost:
	default:
		w.Header().Set("Allow", "GET, HEAD, POST")
		return say(http.StatusMethodNotAllowed, "This does not work", "This page can be opened and answered, and nothing else.", "")
	}
	token := signedlink.TokenIn(req.URL.Path)
	if token == "" {
		return say(http.StatusNotFound, "There is no page here", "A link in a message about a work item leads to its page.", "Open the link in the message.")
	}
	keys, err := h.keys()
	if err != nil {
		h.log.Error(err, "Not all links can be read")
	}
	if len(keys) == 0 {
		return say(http.StatusServiceUnavailable, "This does not work at the moment", "The links in messages cannot be checked.", "Try again later. Nothing was changed.")
	}
	grant, err := signedlink.Read(token, keys)
	if err != nil {
		return say(http.StatusNotFound, "This link does not work", "The link is not complete, or no longer valid.", "Open it from the message again. If you copied it, copy all of it.")
	}
	if grant.Expired(h.clock.Now()) {
		return say(http.StatusGone, "This link is too old", "A link can be used for "+length(signedlink.Lifetime)+".", "Open the link in the latest message.")
	}
	var broken error
	if req.Method == http.MethodPost { // First of all: a slow connection must not take a place from others.
		req.Body = http.MaxBytesReader(w, req.Body, maxForm)
		broken = req.ParseForm()
	}
	leave, ok := h.limits.enter(token)
	if !ok {
		return say(http.StatusTooManyRequests, "Too many requests", "This page was opened too often just now.", "Try again in a minute. Nothing was changed.")
	}
	defer leave()
	if req.Method == http.MethodPost {
		return h.answer(req, broken, grant, keys)
	}
	return h.show(req.Context(), grant, keys)
}

// show is the page of an item. It changes nothing.
func (h *handler) show(ctx context.Context, g signedlink.Grant, keys signedlink.Keys) reply {
	item, err := h.read(ctx, g)
	if err != nil {
		h.log.V(1).Info("Could not read a work item", "cause", err.Error())
		return say(http.StatusServiceUnavailable, "This does not work at the moment", "The cluster with the work item does not answer.", "Try again in a minute. Nothing was changed.")
	}
	if notice := over(item, g, h.clock.Now()); notice != nil {
		return reply{http.StatusGone, *notice}
	}
	return reply{http.StatusOK, h.open(item, g, keys)}
}

// open is the page of an item that takes an answer.
func (h *handler) open(item *v1alpha1.WorkItem, g signedlink.Grant, keys signedlink.Keys) ui.Item {
	now := h.clock.Now()
	p := view(item, now)
	p.Form = formFor(item, now, g, keys)
	return p
}

// answer takes what a form sends, and says what became of it. broken is why it cannot be read.
func (h *handler) answer(req *http.Request, broken error, g signedlink.Grant, keys signedlink.Keys) reply {
	if fromElsewhere(req) {
		return say(http.StatusForbidden, "This answer was not written", "It came from a page of another site.", "Open the link in the message, and answer there.")
	}
	if broken != nil {
		return say(http.StatusBadRequest, "This answer was not written", "It is too long, or did not arrive complete.", "Go back, and try again with a shorter note.")
	}
	form := req.PostForm
	a := answer{grant: g, kind: form.Get("answer"), zone: zoneIn(form.Get("zone")), at: h.clock.Now()}
	var ok bool
	if a.saw, a.opened, ok = unseal(form.Get("seal"), g, keys); !ok {
		return say(http.StatusForbidden, "This answer was not written", "It did not come from the page of this link.", "Open the link in the message, and answer there.")
	}
	if a.note, ok = noteOf(form.Get("name"), form.Get("note")); !ok {
		return say(http.StatusBadRequest, "This answer was not written", "The name or the note is too long.", "Go back, and shorten it.")
	}
	if _, snoozes := a.snooze(); !snoozes && a.kind != have && a.kind != done {
		return say(http.StatusBadRequest, "This answer was not written", "It does not say what it is.", "Open the link in the message, and choose one of the answers.")
	}
	item, became := h.write(req.Context(), a)
	return h.became(a, item, became, form.Get("name"), form.Get("note"), keys)
}

// became is the page that says what became of an answer.
func (h *handler) became(a answer, item *v1alpha1.WorkItem, what fate, name, note string, keys signedlink.Keys) reply {
	switch what {
	case written:
		if over(item, a.grant, h.clock.Now()) != nil {
			return reply{http.StatusOK, ui.Notice{Title: item.Spec.Title, Says: a.thanks(item), Good: true}}
		}
		p := h.open(item, a.grant, keys)
		p.News = &ui.News{Good: true, Says: a.thanks(item)}
		return reply{http.StatusOK, p}
	case late:
		notice := over(item, a.grant, a.at)
		notice.Do, notice.Calm = "Your answer was not written. "+notice.Do, false
		return reply{http.StatusConflict, *notice}
	case changed:
		p := h.open(item, a.grant, keys)
		p.News = &ui.News{Says: ui.Sentence{Before: "Your answer was not written: this has changed since you opened the page. Look at it, and answer again."}}
		if s, ok := a.snooze(); ok && !lifecycle.CanSnooze(item, s.end(a.at, a.zone)) {
			p.News.Says = ui.Sentence{Before: "Your answer was not written: this is not due before", At: item.Spec.DueTime.Time, After: ". Choose a later time."}
		} else if p.Holder != nil {
			p.News.Says.Before = "Your answer was not written: somebody else has answered meanwhile. Look at it, and answer again if you have to."
		}
		p.Form.Name, p.Form.Note = name, note
		return reply{http.StatusConflict, p}
	case refused:
		return say(http.StatusForbidden, "This answer was not written", "The cluster does not take it.", "Tell whoever runs the WorkItem operator there. Nothing was changed.")
	case outdatedCRD:
		return say(http.StatusServiceUnavailable, "This answer was not written", "The CRD workitems.workitem.dev is outdated.",
			"Ask the cluster administrator to upgrade the CRDs of the WorkItem operator. Nothing was changed.")
	case unread:
		return say(http.StatusServiceUnavailable, "This answer was not written", "The cluster with the work item does not answer.", "Go back, and try again in a minute.")
	case unknown:
	}
	return say(http.StatusServiceUnavailable, "This answer may not have been written", "The cluster with the work item stopped answering.",
		"Reload this page in a minute, and let the browser send your answer again. It counts once.")
}
