// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"cmp"
	"context"
	"crypto/subtle"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/diagram"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// server is the HTTP handler of the board.
type server struct {
	*cmdutil.Factory

	client client.WithWatch
	// scope describes which items are shown, for the page heading.
	scope         string
	allNamespaces bool
	// token is part of every URL. It prevents other users of this machine from reading the pages.
	token           string
	items, outboxes *resource.Mirror

	mu        sync.Mutex
	itemPages map[client.ObjectKey]*itemPage
	// overviewPage is the cached overview, built at overviewTime.
	overviewPage ui.Board
	overviewTime time.Time
	forecaster   resource.Forecaster
}

// itemPage is the cached page of one item.
type itemPage struct {
	mu sync.Mutex
	// readTime is the time of the last successful read. attemptTime is the time of the last attempt, and err its error.
	readTime, attemptTime time.Time
	err                   error
	// resourceVersion is the version of the item at readTime.
	resourceVersion string
	page            ui.Delivery
	// hasPending is true if the item has a pending notification.
	hasPending bool
}

const (
	// minRefreshInterval is the minimum time for which a page is cached.
	minRefreshInterval = time.Second
	// An unchanged item is re-read every pendingRefreshInterval while it has a pending notification, and every
	// idleRefreshInterval otherwise.
	pendingRefreshInterval, idleRefreshInterval = 3 * time.Second, 30 * time.Second
	// readTimeout limits the time for loading one item and its related objects.
	readTimeout = 10 * time.Second
)

// overviewLink is the relative link from an item page to the overview.
const overviewLink = "../../"

// ServeHTTP implements http.Handler.
func (b *server) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", ui.LivePolicy)
	header.Set("Cross-Origin-Resource-Policy", "same-origin")
	header.Set("Referrer-Policy", "no-referrer") // The URL contains the token.
	header.Set("Cache-Control", "no-store")
	header.Set("X-Content-Type-Options", "nosniff")
	status, content := b.route(req)
	var body bytes.Buffer
	if err := content.Write(&body); err != nil {
		http.Error(w, "The page could not be rendered.", http.StatusInternalServerError)
		return
	}
	w.WriteHeader(status)
	_, _ = w.Write(body.Bytes()) // An error means that the client has disconnected.
}

// page is a renderable HTML page.
type page interface{ Write(w io.Writer) error }

func (b *server) route(req *http.Request) (int, page) {
	if !isLoopbackHost(req.Host) {
		return http.StatusMisdirectedRequest, ui.Notice{
			Title:   "Invalid host",
			Message: ui.Sentence{Before: "The board is available only at 127.0.0.1 and localhost."},
		}
	}
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		return http.StatusMethodNotAllowed, ui.Notice{Title: "Method not allowed", Message: ui.Sentence{Before: "The board is read-only."}}
	}
	token, path, _ := strings.Cut(strings.TrimPrefix(req.URL.Path, "/"), "/")
	if subtle.ConstantTimeCompare([]byte(token), []byte(b.token)) != 1 {
		return http.StatusNotFound, ui.Notice{
			Title: "Page not found", Message: ui.Sentence{Before: "The board's URL changes each time the command starts."},
			Advice: `Use the full URL that "kubectl workitem board" printed most recently.`,
		}
	}
	if path == "" {
		return http.StatusOK, b.overview(req.Context())
	}
	if parts := strings.Split(path, "/"); len(parts) == 3 && parts[0] == "items" {
		return b.serveItem(req.Context(), client.ObjectKey{Namespace: parts[1], Name: parts[2]})
	}
	return http.StatusNotFound, ui.Notice{Title: "Page not found", Message: ui.Sentence{Before: "The board has no page at this URL."}}
}

// isLoopbackHost reports whether a Host header is 127.0.0.1 or localhost. Rejecting other names prevents DNS rebinding,
// by which another site could read the board.
func isLoopbackHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "127.0.0.1" || strings.EqualFold(host, "localhost")
}

// serveItem returns the page of one item and refreshes it if it is stale. It also evicts cached pages that were not
// refreshed in the last minute.
func (b *server) serveItem(ctx context.Context, key client.ObjectKey) (int, page) {
	b.mu.Lock()
	now := b.Clock.Now()
	for other, entry := range b.itemPages {
		if entry.mu.TryLock() { // A locked entry is in use.
			if now.Sub(entry.attemptTime) > time.Minute {
				delete(b.itemPages, other)
			}
			entry.mu.Unlock()
		}
	}
	entry := b.itemPages[key]
	if entry == nil {
		entry = &itemPage{}
		b.itemPages[key] = entry
	}
	b.mu.Unlock()

	entry.mu.Lock()
	defer entry.mu.Unlock()
	if b.isStale(entry, key) {
		// The result is shared with other requests, so the read must not be cancelled with this one.
		ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
		defer stop()
		entry.err = b.refreshItem(ctx, entry, key)
		entry.attemptTime = b.Clock.Now()
	}
	return b.cachedResponse(entry, key)
}

// cachedResponse returns the last page that was read for an item, or an error page.
func (b *server) cachedResponse(entry *itemPage, key client.ObjectKey) (int, page) {
	switch {
	case entry.err == nil:
		return http.StatusOK, entry.page
	case apierrors.IsNotFound(entry.err):
		return http.StatusNotFound, ui.LiveNotice{
			Title:   "Work item not found",
			Message: ui.Sentence{Before: key.String() + " does not exist. It may have been deleted."}, BoardURL: overviewLink,
		}
	case entry.readTime.IsZero():
		message, _ := cmdutil.ClassifyError(entry.err, b.APIServer())
		return http.StatusBadGateway, ui.LiveNotice{
			Title:   "Cannot load this work item",
			Message: ui.Sentence{Before: capitalize(message) + "."}, BoardURL: overviewLink,
		}
	}
	stale := entry.page
	stale.Warning = b.describeStaleness(entry.readTime, entry.err)
	return http.StatusOK, stale
}

// isStale reports whether an item must be read again.
func (b *server) isStale(entry *itemPage, key client.ObjectKey) bool {
	if entry.err != nil {
		return b.Clock.Since(entry.attemptTime) >= pendingRefreshInterval
	}
	age := b.Clock.Since(entry.readTime)
	cached := resource.Lookup[*v1alpha1.WorkItem](b.items, key)
	changed := cached == nil || cached.ResourceVersion != entry.resourceVersion
	isPendingDue := entry.hasPending && age >= pendingRefreshInterval
	isChangeDue := changed && age >= minRefreshInterval
	return age >= idleRefreshInterval || isPendingDue || isChangeDue
}

// refreshItem reads an item and rebuilds its page.
func (b *server) refreshItem(ctx context.Context, entry *itemPage, key client.ObjectKey) error {
	item := &v1alpha1.WorkItem{}
	if err := b.client.Get(ctx, key, item); err != nil {
		return err
	}
	loader, err := resource.LoadSnapshot(ctx, b.Factory, b.client, item)
	if err != nil {
		return err
	}
	entry.readTime, entry.resourceVersion = b.Clock.Now(), item.ResourceVersion
	entry.hasPending = slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return lifecycle.IsPending(in.Phase) })
	explanation := loader.Explain(ctx)
	p := ui.Delivery{
		BoardURL: overviewLink, State: cmp.Or(string(item.Status.Phase), "Not reconciled yet"),
		IsOverdue: item.Status.Phase == v1alpha1.PhaseOverdue,
		Title:     item.Spec.Title, Name: key.String(), Facts: b.buildFacts(item), Advice: *diagram.NewAdvice(&explanation.Findings[0]),
	}
	if at := item.Spec.DueAt(); !at.IsZero() {
		p.Due, p.RelativeDue = at.Local(), printers.RelativeTime(at, b.Clock.Now())
	}
	for _, unread := range loader.Snapshot.Unread {
		p.ReadErrors = append(p.ReadErrors, "Could not read "+unread.Kind+" objects. "+capitalize(unread.Cause)+".")
	}
	var omitted int
	if p.Steps, p.Processes, omitted = diagram.Build(loader.Snapshot, &explanation); omitted > 0 {
		p.Omitted = pluralize(omitted, "earlier transition is", "earlier transitions are") + ` not shown. Run "kubectl workitem ` +
			`timeline" to see the full history.`
	}
	entry.page = p
	return nil
}
