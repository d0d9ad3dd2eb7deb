// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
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
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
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

// ServeTeam lists the items of all namespaces, and then serves the team board until ctx is done.
func ServeTeam(ctx context.Context, o TeamOptions) error {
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

// teamBoard is the board for signed-in users. It reads and writes with its own permissions, and checks the user's first.
type teamBoard struct {
	*server

	access *authorizer
	pages  *answers.UserPages
	log    logr.Logger
	// exporting lets one download at a time hold the histories of all items.
	exporting chan struct{}
	// limiters maps the name of each active user to a rate limiter.
	limiters *cache.Expiring
}

// viewer is a user with the namespaces in which that user may list items and schedules.
type viewer struct {
	*signin.User
	items, schedules map[string]bool
	// isMineOnly selects the user's own items.
	isMineOnly bool
}

// isListed reports whether the viewer's overview includes an entry.
func (v *viewer) isListed(e itemquery.Entry) bool {
	if !v.items[e.Item.Namespace] {
		return false
	}
	if isScheduled(e) && !v.schedules[e.Item.Namespace] {
		return false // Scheduled work would reveal a schedule that the user may not list.
	}
	if !v.isMineOnly {
		return true
	}
	isAssignee := func(name string) bool { return apiutil.IsSameAssignee(name, e.Item.Spec.Assignee) }
	return isAssignee(v.Name) || slices.ContainsFunc(v.Aliases, isAssignee)
}

func (t *teamBoard) serveUser(w http.ResponseWriter, req *http.Request, user *signin.User) {
	status, page, err := t.routeUser(w, req, user)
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
		return // A download has been sent.
	}
	if err := ui.Respond(w, status, ui.LivePolicy, page); err != nil {
		t.log.Error(err, "Failed to render a page", "path", req.URL.Path)
	}
}

// isWithinRateLimit keeps a user, who needs no role to sign in, from flooding the API server with access reviews.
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
	t.limiters.Set(user.Name, limiter, time.Minute)
	return limiter.AllowN(t.Clock.Now(), 1)
}

// routeUser returns the status and the page for a request. It returns no page if it has sent a file.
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
	v, err := t.authorize(req.Context(), user, inv)
	if err != nil {
		return 0, nil, err
	}
	v.isMineOnly = req.URL.Query().Get(paramMine) == "true"
	inv = inv.filter(v.isListed, func(f *forecast) bool { return v.schedules[f.schedule.Namespace] })

	if isDownload {
		if view, err := parseView(listPath, req.URL.RawQuery, inv.now); err == nil {
			return 0, nil, t.sendDownload(req.Context(), w, file, inv, v, view)
		}
		path = listPath // The filters are invalid, which the list explains.
	}
	status, page := t.serveOverview(req.Context(), inv, path, req.URL.RawQuery)
	view, _ := parseView(path, req.URL.RawQuery, inv.now) // The page already reports an error.
	addUserLinks(&page, v, view)
	return status, page, nil
}

// authorize finds the namespaces of the inventory that a user may see.
func (t *teamBoard) authorize(ctx context.Context, user *signin.User, inv *inventory) (*viewer, error) {
	withItems := map[string]bool{}
	for _, entry := range inv.entries {
		withItems[entry.Item.Namespace] = true
	}
	withSchedules := map[string]bool{}
	for _, f := range inv.schedules {
		withSchedules[f.schedule.Namespace] = true
	}
	items, err := t.access.filterNamespaces(ctx, user, itemsResource, withItems)
	if err != nil {
		return nil, err
	}
	schedules, err := t.access.filterNamespaces(ctx, user, schedulesResource, withSchedules)
	if err != nil {
		return nil, err
	}
	return &viewer{User: user, items: items, schedules: schedules}, nil
}

// addUserLinks adds what only the team board has to an overview: the user's name, "My items", the downloads and their notes.
func addUserLinks(page *ui.Board, v *viewer, view *view) {
	page.User = v.Name
	mine := map[string]string{paramMine: "true"}
	team := map[string]string{paramMine: ""}
	page.Views = []ui.Choice{
		{Label: "My items", Value: view.buildURL(listPath, mine), IsSelected: view.path == listPath && v.isMineOnly},
		{Label: "Team's items", Value: view.buildURL(listPath, team), IsSelected: view.path == listPath && !v.isMineOnly},
		{Label: "Months", Value: view.buildURL(monthsPath, team), IsSelected: view.path == monthsPath && !v.isMineOnly},
	}
	if page.List != nil && len(page.List.Rows) > 0 {
		for _, d := range downloads {
			page.Downloads = append(page.Downloads, ui.Link{Title: d.label, URL: view.buildURL(d.path, nil)})
		}
		if len(v.schedules) > 0 {
			page.Notes = append(page.Notes, ui.Note{
				ID:   "downloads",
				Text: "Of the downloads, only the calendar includes scheduled work.",
			})
		}
	}
	if len(v.items) == 0 {
		page.Notes = append(page.Notes, ui.Note{
			ID: "access",
			Text: "If you expect items here, ask your cluster administrator to grant " + v.Name +
				" the role workitem-viewer or workitem-responder in your team's namespace.",
		})
		return
	}
	if v.isMineOnly {
		page.Scope += ", assigned to you"
		// The inventory has only the user's items, so "No item is assigned to bob" could be wrong.
		page.Alerts = slices.DeleteFunc(page.Alerts, func(alert ui.Note) bool { return alert.ID == "assignee" })
		page.Notes = append(page.Notes, ui.Note{
			ID:   "mine",
			Text: "Your items are those assigned to " + strings.Join(v.Aliases, " or ") + ".",
		})
	}
}

// serveUserItem returns the page of an item, and writes the action of a POST request.
func (t *teamBoard) serveUserItem(
	w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey,
) (int, ui.Page, error) {
	ctx := req.Context()
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{key.Namespace: true})
	if err != nil {
		return 0, nil, err
	}
	item := lookup[*v1alpha1.WorkItem](t.items, key)
	if item == nil || !readable[key.Namespace] {
		return http.StatusNotFound, ui.Notice{
			Title:    "Work item not found",
			Message:  ui.Sentence{Before: "This work item does not exist, or your roles do not let you see it."},
			Advice:   "Nothing was changed.",
			BoardURL: "/",
		}, nil
	}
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

// decorateItem adds the history to the page of an item, and a warning if a new assignee would not last.
func (t *teamBoard) decorateItem(item *v1alpha1.WorkItem, page *ui.Item) {
	page.Records = new(buildHistory(item, t.Clock.Now()))
	if page.Form == nil || page.Form.Assignment == nil {
		return
	}
	write, _ := snapshot.LastWrite(item, "spec", "assignee")
	if snapshot.IsManifestManager(write.Manager) {
		page.Form.Assignment.Warning = "set by a manifest, whose next sync reverts a change here"
	} else if !lifecycle.CanReschedule(item) {
		page.Form.Assignment.Warning = "for this item only, not for later ones of its schedule or source"
	}
}
