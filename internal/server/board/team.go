// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/util/cache"

	"github.com/workitem-operator/workitem-operator/internal/server/itempage"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// teamBoard is the board for signed-in users. It reads and writes with its own service account, so it must check the permissions
// of the user first.
type teamBoard struct {
	*server

	access *authorizer
	pages  *itempage.Pages
	log    logr.Logger
	// key signs the values that pass through the browser.
	key     []byte
	isHTTPS bool
	// exporting is a semaphore that allows one export at a time, because each holds the histories of its items in memory.
	exporting chan struct{}
	// limiters maps the name of each active user to a rate limiter.
	limiters *cache.Expiring
}

func newTeamBoard(o TeamOptions) *teamBoard {
	t := &teamBoard{
		server: &server{Options: o.Options, scope: o.ClusterName, allNamespaces: true},
		access: &authorizer{reviewer: o.Reviewer, cache: cache.NewExpiringWithClock(o.Clock)},
		pages: itempage.New(itempage.Options{
			Reader: o.Client, Writer: o.Client, ClusterName: o.ClusterName, Clock: o.Clock, Log: o.Log,
			AcknowledgeFor: o.AcknowledgeFor,
		}),
		log:       o.Log,
		key:       o.SessionKey,
		exporting: make(chan struct{}, 1),
		limiters:  cache.NewExpiringWithClock(o.Clock),
	}
	if o.Sessions != nil {
		t.userPrefix = o.Sessions.Prefix
		t.isHTTPS = o.Sessions.IsHTTPS()
	}
	return t
}

// sign returns a signature of data that is valid for no other purpose.
func (t *teamBoard) sign(purpose, data string) string {
	mac := hmac.New(sha256.New, t.key)
	mac.Write([]byte(purpose + ":" + data))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

// serveUser responds to the request of a signed-in user.
func (t *teamBoard) serveUser(w http.ResponseWriter, req *http.Request, user *signin.User) {
	req.Body = http.MaxBytesReader(w, req.Body, signin.MaxFormBytes)
	status, page, err := t.routeUser(w, req, user)
	// routeUser fails only if an access review or an export fails, so no action has been applied.
	if err != nil {
		t.log.Info("Failed to serve a page", "path", req.URL.Path, "cause", err.Error())
		status = http.StatusServiceUnavailable
		page = ui.Notice{
			Title:   "Temporarily unavailable",
			Message: ui.Sentence{Before: "The cluster is not responding."},
			Advice:  "Nothing was changed. Try again in a minute.",
			Link:    &ui.Link{Title: "Try again", URL: "?" + req.URL.Query().Encode()},
		}
	}
	if page == nil {
		return // routeUser has sent a download or a redirect.
	}
	if notice, isNotice := page.(ui.Notice); isNotice {
		notice.Frame = t.buildUserFrame(req, user)
		page = notice.WithRetry(req, status)
	}
	_, isDownload := findDownload(strings.TrimPrefix(req.URL.Path, "/"))
	if status == http.StatusServiceUnavailable && req.Method == http.MethodGet && !isDownload {
		w.Header().Set("Refresh", "10") // The page has no input to lose, so it can return by itself after an outage.
	}
	if req.Method == http.MethodPost {
		// The page is a confirmation, a preview or an error. With no-store, going back to it would ask to resubmit the form.
		w.Header().Set("Cache-Control", "private, no-cache")
	}
	if err := ui.Respond(w, status, ui.LivePolicy, page); err != nil {
		t.log.Error(err, "Failed to render a page", "path", req.URL.Path)
	}
}

// isWithinRateLimit counts a request against the user's rate limit, and reports whether the request is allowed. Even a user
// without any role can sign in, and requests cause access reviews. Without a limit, such a user could flood the API server.
func (t *teamBoard) isWithinRateLimit(user *signin.User) bool {
	const (
		perSecond = 5
		burst     = 100
	)
	cached, _ := t.limiters.Get(user.Name)
	limiter, ok := cached.(*rate.Limiter)
	if !ok {
		limiter = rate.NewLimiter(perSecond, burst)
	}
	// The limiter is stored again on every request, so it expires only after the user has been idle for a minute.
	t.limiters.Set(user.Name, limiter, time.Minute)
	return limiter.AllowN(t.Clock.Now(), 1)
}

// routeUser returns the status and the page for a request to the team board. For a download or a redirect, routeUser
// writes to w itself and returns a nil page.
func (t *teamBoard) routeUser(w http.ResponseWriter, req *http.Request, user *signin.User) (int, ui.Page, error) {
	if !t.isWithinRateLimit(user) {
		return http.StatusTooManyRequests, ui.Notice{
			Title:    "Too many requests",
			Message:  ui.Sentence{Before: "Nothing was changed. Try again in a minute."},
			BoardURL: "/",
		}, nil
	}
	path := strings.TrimPrefix(req.URL.Path, "/")
	if key, isEdit := parseEditPath(path); isEdit || path == newPath {
		if page := refuseOtherUsersForm(req, user); page != nil {
			return http.StatusForbidden, page, nil
		}
		if isEdit {
			status, page := t.serveItemEdit(w, req, user, key)
			return status, page, nil
		}
		status, page := t.serveNewItem(w, req, user)
		return status, page, nil
	}
	if key, due, ok := parsePastPath(path); ok {
		return t.serveUserPast(w, req, user, key, due)
	}
	if key, ok := parseItemPath(path); ok {
		return t.serveUserItem(w, req, user, key)
	}
	_, isDownload := findDownload(path)
	if path == listPath || path == monthsPath || isDownload {
		return t.serveUserOverview(w, req, user, path)
	}
	return http.StatusNotFound, ui.Notice{
		Title:    "Page not found",
		Message:  ui.Sentence{Before: "The board has no page at this URL."},
		BoardURL: "/",
	}, nil
}
