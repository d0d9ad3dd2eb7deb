// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// TeamOptions configures the team board.
type TeamOptions struct {
	Options
	// Address is the address to listen on.
	Address string
	// ClusterName is shown on the pages. It may be empty.
	ClusterName string
	// Sessions signs users in.
	Sessions *signin.Server
	// SessionKey is the secret that all replicas share.
	SessionKey []byte
	// Reviewer checks the permissions of users.
	Reviewer *auth.Reviewer
	Log      logr.Logger
}

// ServeTeam loads the items of all namespaces into a cache, and then serves the team board until ctx is done.
func ServeTeam(ctx context.Context, o TeamOptions) error {
	t := newTeamBoard(o)
	if err := t.startMirrors(ctx, &client.ListOptions{LabelSelector: labels.Everything()}); err != nil {
		return err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", o.Address)
	if err != nil {
		return fmt.Errorf("starting the board server: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.Handle("/", o.Sessions.Protect(t.serveUser))
	o.Log.Info("Serving the board", "address", listener.Addr().String())
	return answers.Serve(ctx, listener, mux)
}

// teamBoard is the board for signed-in users. It reads and writes with its own service account, so it must check the permissions
// of the user first.
type teamBoard struct {
	*server

	access *authorizer
	pages  *answers.UserPages
	log    logr.Logger
	// exporting is a semaphore that allows one export at a time, because each holds the histories of its items in memory.
	exporting chan struct{}
	// limiters maps the name of each active user to a rate limiter.
	limiters *cache.Expiring
}

func newTeamBoard(o TeamOptions) *teamBoard {
	t := &teamBoard{
		server: &server{Options: o.Options, scope: "Work items", allNamespaces: true},
		access: &authorizer{reviewer: o.Reviewer, cache: cache.NewExpiringWithClock(o.Clock)},
		pages: answers.NewUserPages(answers.Options{
			Reader: o.Client, Writer: o.Client, ClusterName: o.ClusterName, Clock: clock.RealClock{}, Log: o.Log,
		}, o.SessionKey),
		log:       o.Log,
		exporting: make(chan struct{}, 1),
		limiters:  cache.NewExpiringWithClock(o.Clock),
	}
	if o.ClusterName != "" {
		t.scope += " in " + o.ClusterName
	}
	return t
}

// serveUser responds to the request of a signed-in user.
func (t *teamBoard) serveUser(w http.ResponseWriter, req *http.Request, user *signin.User) {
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
		return // The request was for a download, which routeUser has already sent.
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

// routeUser returns the status and the page for a request to the team board. For a download, routeUser writes the file to w
// itself and returns a nil page.
func (t *teamBoard) routeUser(w http.ResponseWriter, req *http.Request, user *signin.User) (int, ui.Page, error) {
	if !t.isWithinRateLimit(user) {
		return http.StatusTooManyRequests, ui.Notice{
			Title:    "Too many requests",
			Message:  ui.Sentence{Before: "Nothing was changed. Try again in a minute."},
			BoardURL: "/",
		}, nil
	}
	path := strings.TrimPrefix(req.URL.Path, "/")
	if key, ok := parseItemPath(path); ok {
		return t.serveUserItem(w, req, user, key)
	}
	isOverview := path == listPath || path == monthsPath
	file, isDownload := findDownload(path)
	if !isOverview && !isDownload {
		return http.StatusNotFound, ui.Notice{
			Title:    "Page not found",
			Message:  ui.Sentence{Before: "The board has no page at this URL."},
			BoardURL: "/",
		}, nil
	}

	inv := t.loadInventory()
	viewer, err := t.authorize(req.Context(), user, inv)
	if err != nil {
		return 0, nil, err
	}
	viewer.isMineOnly = req.URL.Query().Get(paramMine) == "true"
	inv = inv.filterFor(viewer)

	if isDownload {
		// A download takes the same filters as the list, so parse its URL as that of the list. If the filters are invalid, the
		// user gets the list page with the error instead of a file.
		path = listPath
	}
	v, parseErr := parseView(path, req.URL.RawQuery, inv.now)
	if isDownload && parseErr == nil {
		return 0, nil, t.sendDownload(req.Context(), w, file, inv, viewer, v)
	}
	status, page := t.serveOverview(req.Context(), inv, v, parseErr)
	viewer.personalize(&page, v)
	return status, page, nil
}

// serveUserItem returns the page of an item, with the actions that the user's roles allow. A POST request submits one of those
// actions, which is applied before the page is built.
func (t *teamBoard) serveUserItem(
	w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey,
) (int, ui.Page, error) {
	ctx := req.Context()
	// As on the overview, a user may see an item if they may list the items of its namespace.
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{key.Namespace: true})
	if err != nil {
		return 0, nil, err
	}
	// The cached item only supplies the name and the UID. t.pages reads the current item from the API server.
	item := lookup[*v1alpha1.WorkItem](t.items, key)
	if item == nil || !readable[key.Namespace] {
		// A missing item and a forbidden item get the same response, so that the user cannot find out which items exist.
		return http.StatusNotFound, ui.Notice{
			Title:    "Work item not found",
			Message:  ui.Sentence{Before: "This work item does not exist, or your roles do not let you see it."},
			Advice:   "Nothing was changed.",
			BoardURL: "/",
		}, nil
	}

	// The verb patch lets a user act on the item, for example acknowledge it. Changing the assignee needs the verb update, which
	// the role workitem-editor has and workitem-responder lacks.
	canAct, err := t.access.isAllowed(ctx, user, "patch", itemsResource, key)
	if err != nil {
		return 0, nil, err
	}
	canAssign, err := t.access.isAllowed(ctx, user, "update", itemsResource, key)
	if err != nil {
		return 0, nil, err
	}
	permitted := &answers.User{Name: user.Name, CanAct: canAct, CanAssign: canAssign, Decorate: t.decorateItem}
	status, page := t.pages.Handle(w, req, item, permitted)
	return status, page, nil
}

// decorateItem adds the history to the page of an item. If the page lets the user change the assignee, decorateItem also warns
// when a manifest would revert that change, or when later items would not inherit it.
func (t *teamBoard) decorateItem(item *v1alpha1.WorkItem, page *ui.Item) {
	page.Records = new(buildHistory(item, t.Clock.Now()))
	if page.Form == nil || page.Form.Assignment == nil {
		return
	}
	field := page.Form.Assignment
	limit := describeAssignmentLimit(item)
	if field.Warning != "" && limit != "" {
		field.Warning += "; "
	}
	field.Warning += limit
}

// describeAssignmentLimit returns why a new assignee would not last, or "".
func describeAssignmentLimit(item *v1alpha1.WorkItem) string {
	// Check whether kubectl apply, Helm, Flux or Argo CD last wrote spec.assignee. If no manager owns the field,
	// write.Manager is empty.
	write, _ := snapshot.LastWrite(item, "spec", "assignee")
	if snapshot.IsManifestManager(write.Manager) {
		return "set by a manifest, whose next sync reverts a change here"
	}
	isFromScheduleOrSource := !deadline.CanReschedule(item)
	if isFromScheduleOrSource {
		return "for this item only, not for later ones of its schedule or source"
	}
	return ""
}
