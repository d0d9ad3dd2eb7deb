// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/diagram"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// itemPage is the cached page of one item.
type itemPage struct {
	mu sync.Mutex
	// attemptTime is the time of the last attempt to read the item, and err its error.
	attemptTime time.Time
	err         error
	// readTime is the time of the last successful read, or zero if none has succeeded.
	readTime time.Time
	// resourceVersion is the version of the item at readTime.
	resourceVersion string
	page            ui.Delivery
	// hasPending is true if the item has a pending notification.
	hasPending bool
}

const (
	// minRefreshInterval is the minimum time for which an item's page or the inventory is cached.
	minRefreshInterval = time.Second
	// pendingRefreshInterval is how often an unchanged item is re-read while it has a pending notification or the read fails.
	pendingRefreshInterval = 3 * time.Second
	// idleRefreshInterval is how often any other unchanged item is re-read.
	idleRefreshInterval = 30 * time.Second
	// readTimeout limits the time for loading one item and its related objects.
	readTimeout = 10 * time.Second
)

// overviewLink is the relative link from an item page to the overview.
const overviewLink = "../../"

// serveItem returns the local board's page of one item. Pages are cached, and a stale page is first rebuilt from the API server.
// listURL leads back to the list from which the user came.
func (b *server) serveItem(ctx context.Context, key client.ObjectKey, listURL string) (int, ui.Page) {
	entry := b.ensureItemPage(key)
	entry.mu.Lock()
	defer entry.mu.Unlock()
	if b.isStale(entry, key) {
		// Other requests use the cached result too, so the read must continue even if this client disconnects.
		ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
		defer stop()
		entry.err = b.refreshItem(ctx, entry, key)
		entry.attemptTime = b.Clock.Now()
	}
	return b.cachedResponse(entry, key, listURL)
}

// ensureItemPage returns the cache entry of an item, and creates it if there is none.
func (b *server) ensureItemPage(key client.ObjectKey) *itemPage {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.evictItemPages()
	entry := b.itemPages[key]
	if entry == nil {
		entry = &itemPage{}
		b.itemPages[key] = entry
	}
	return entry
}

// evictItemPages removes the cached pages whose last read attempt was over a minute ago. A visible page polls the board, which
// causes a read about every idleRefreshInterval or sooner, so no user is viewing these pages. The caller holds b.mu.
func (b *server) evictItemPages() {
	now := b.Clock.Now()
	for key, entry := range b.itemPages {
		if !entry.mu.TryLock() {
			continue // Another request is using the entry.
		}
		if now.Sub(entry.attemptTime) > time.Minute {
			delete(b.itemPages, key)
		}
		entry.mu.Unlock()
	}
}

// cachedResponse returns the status and the page for the last attempt to read an item. If that attempt failed but an earlier one
// succeeded, the user gets the earlier page with a warning. A deleted item always gets an error page.
func (b *server) cachedResponse(entry *itemPage, key client.ObjectKey, listURL string) (int, ui.Page) {
	frame := b.buildFrame(overviewLink)
	frame.Views = []ui.Choice{{Label: "List", Value: listURL}, {Label: "Months", Value: overviewLink + monthsPath + strings.TrimPrefix(listURL, overviewLink)}}
	page := entry.page
	page.Frame = frame
	page.BoardURL = listURL
	switch {
	case entry.err == nil:
		return http.StatusOK, page
	case kube.IsObjectNotFound(entry.err):
		return http.StatusNotFound, ui.LiveNotice{
			Frame:    frame,
			Title:    "Deadline not found",
			Message:  ui.Sentence{Before: key.String() + " does not exist. It may have been deleted."},
			BoardURL: listURL,
		}
	case entry.readTime.IsZero(): // No read has succeeded, so there is no earlier page.
		message, _ := apierror.Describe(entry.err, b.APIServer)
		return http.StatusBadGateway, ui.LiveNotice{
			Frame:    frame,
			Title:    "Cannot load this deadline",
			Message:  ui.Sentence{Before: apiutil.Capitalize(message) + "."},
			Advice:   "Check your connection to the cluster. This page keeps trying.",
			BoardURL: listURL,
		}
	}
	page.Warning = b.describeStaleness(entry.readTime, entry.err)
	return http.StatusOK, page
}

// isStale reports whether the cached page of an item must be rebuilt. The more likely the page is to have changed, the sooner it
// becomes stale. A new entry has a zero readTime, so it is always stale.
func (b *server) isStale(entry *itemPage, key client.ObjectKey) bool {
	if entry.err != nil {
		return b.Clock.Since(entry.attemptTime) >= pendingRefreshInterval // Retry the failed read.
	}
	age := b.Clock.Since(entry.readTime)
	mirrored := b.findItem(key)
	if mirrored == nil || mirrored.ResourceVersion != entry.resourceVersion {
		// The item has changed, or the mirror cannot show whether it has, as for an item outside the board's label selector.
		return age >= minRefreshInterval
	}
	if entry.hasPending {
		return age >= pendingRefreshInterval // A delivery attempt can change the outbox without changing the item.
	}
	return age >= idleRefreshInterval
}

// refreshItem reads an item and its related objects from the API server, and stores the new page in entry. After an error, entry
// keeps its old page.
func (b *server) refreshItem(ctx context.Context, entry *itemPage, key client.ObjectKey) error {
	item := &v1alpha1.WorkItem{}
	if err := b.Client.Get(ctx, key, item); err != nil {
		return err
	}
	loader, err := inspect.LoadSnapshot(ctx, b.Client, item, b.Clock, b.Warn)
	if err != nil {
		return err
	}
	entry.readTime = b.Clock.Now()
	entry.resourceVersion = item.ResourceVersion
	entry.hasPending = slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		return intent.IsPending(in.Phase)
	})
	entry.page = b.buildItemPage(ctx, key, loader)
	return nil
}

// buildItemPage returns the page of the item that loader has read.
func (b *server) buildItemPage(ctx context.Context, key client.ObjectKey, loader *inspect.SnapshotLoader) ui.Delivery {
	item := loader.Snapshot.Item
	explanation := loader.Explain(ctx)
	page := ui.Delivery{
		State:       cmp.Or(string(item.Status.Phase), "Not reconciled yet"),
		IsOverdue:   item.Status.Phase == v1alpha1.PhaseOverdue,
		Title:       item.Spec.Title,
		Name:        key.String(),
		Facts:       b.buildFacts(item),
		Inherited:   buildInherited(item),
		Advice:      *diagram.NewAdvice(&explanation.Findings[0]), // Findings always starts with the item as a whole.
		Calendar:    deadline.CalendarOf(item),
		Description: item.Spec.Description,
		History:     b.buildHistory(item),
	}
	page.History.Limits = strings.TrimSpace(report.Notice + " " + page.History.Limits)
	for _, link := range item.Spec.Links {
		page.Links = append(page.Links, ui.Link{Title: cmp.Or(strings.TrimSpace(link.Title), link.URL), URL: link.URL})
	}
	d := deadline.Of(item)
	if d.Due != nil {
		page.Due = d.Due.Local()
		if d.IsActive() {
			page.RelativeDue = ui.DescribeDueDistance(page.Calendar, d.Due.Time, b.Clock.Now())
		}
	}
	if d.IsActive() && page.Calendar.IsDueToday(page.Due, b.Clock.Now()) {
		page.State = ui.DueToday
		page.IsOverdue = false
	}
	if d.IsSnoozedAt(b.Clock.Now()) {
		page.State = snoozedLabel
		page.SnoozeEnd = d.SnoozeEnd.Local()
	}
	for _, unread := range loader.Snapshot.Unread {
		page.ReadErrors = append(page.ReadErrors, "Could not read "+unread.Kind+" objects. "+apiutil.Capitalize(unread.Cause)+".")
	}
	var omitted int
	page.Steps, page.Processes, omitted = diagram.Build(loader.Snapshot, &explanation)
	if omitted > 0 {
		page.Omitted = apiutil.Pluralize(omitted, "earlier transition is", "earlier transitions are") +
			` not shown. Run "kubectl workitem timeline" to see the full history.`
	}
	return page
}

// buildFacts returns the summary fields of an item page, omitting empty ones.
func (b *server) buildFacts(item *v1alpha1.WorkItem) []ui.Fact {
	var out []ui.Fact
	add := func(name, value string) {
		if value != "" {
			out = append(out, ui.Fact{Name: name, Value: value})
		}
	}
	if lifecycle.Evaluate(item, nil, b.Clock.Now()).IsAcknowledged {
		add("Acknowledged by", b.describeAcknowledger(item))
	}
	add("Owner", item.Spec.Assignee)
	add("Team", item.Namespace)
	add("Time zone", item.Settings().TimeZone)
	if item.Spec.Priority != v1alpha1.PriorityNormal {
		add("Priority", string(item.Spec.Priority))
	}
	return out
}
