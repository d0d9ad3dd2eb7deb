// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// pageSize is the number of rows on a page.
const pageSize = 100

// providerReadTimeout bounds how long an unavailable API server delays the list.
const providerReadTimeout = 2 * time.Second

// buildList returns the requested page of the matching entries.
func (b *server) buildList(ctx context.Context, inv *inventory, v *view) *ui.List {
	// By default, only the next item of each schedule is listed, because one daily schedule would fill several pages. A user who
	// filters by due time sees the later items too.
	entries := inv.entries
	if v.query.HasDueRange() {
		entries = inv.listAll()
	}
	entries = v.query.Select(entries)
	if len(entries) == 0 {
		if v.hasFilters() {
			return &ui.List{Caption: "No items match the filters."}
		}
		return &ui.List{Caption: "No overdue items and no upcoming work."}
	}

	pageCount := (len(entries) + pageSize - 1) / pageSize
	page := min(v.page, pageCount) // The URL may ask for page 3 after the list has shrunk to two pages.
	first := (page - 1) * pageSize
	end := min(first+pageSize, len(entries))
	caption := apiutil.Pluralize(len(entries), "item", "items")
	if pageCount > 1 {
		caption = fmt.Sprintf("%d to %d of %s", first+1, end, caption)
	}
	list := &ui.List{
		Caption: caption,
		Columns: listColumns(v),
		Rows:    b.buildRows(ctx, entries[first:end], inv.now),
		Page:    page,
		Pages:   pageCount,
	}
	addPageLinks(list, v)
	return list
}

// addPageLinks adds the links to the pages before and after the current one, where there are any.
func addPageLinks(list *ui.List, v *view) {
	pageURL := func(page int) string { return v.buildURL(listPath, map[string]string{paramPage: strconv.Itoa(page)}) }
	if list.Page > 1 {
		list.FirstURL = pageURL(1)
		list.PreviousURL = pageURL(list.Page - 1)
	}
	if list.Page < list.Pages {
		list.NextURL = pageURL(list.Page + 1)
		list.LastURL = pageURL(list.Pages)
	}
}

// buildRows returns a row for each entry. Building a row may read the item's providers from the API server. All rows share one
// timeout, so that an unavailable API server delays the page only once.
func (b *server) buildRows(ctx context.Context, entries []itemquery.Entry, now time.Time) (rows []ui.Row) {
	b.mu.Lock() // Guards b.forecaster.
	defer b.mu.Unlock()
	ctx, stop := context.WithTimeout(ctx, providerReadTimeout)
	defer stop()
	for _, entry := range entries {
		rows = append(rows, b.buildRow(ctx, entry, now))
	}
	return rows
}

// listColumns returns the column headings.
func listColumns(v *view) []ui.Column {
	return []ui.Column{
		buildColumn(v, "Item", itemquery.SortByTitle),
		buildColumn(v, "Status", itemquery.SortByUrgency),
		buildColumn(v, "Priority", itemquery.SortByPriority),
		buildColumn(v, "Due", itemquery.SortByDue),
		buildColumn(v, "Assignee", itemquery.SortByAssignee),
		{Label: "Notifications"},
	}
}

// buildColumn returns a column heading. Order is set if the list is currently sorted by key. The link of the heading sorts by key
// in ascending order, or in descending order if the list is already ascending by key.
func buildColumn(v *view, label string, key itemquery.SortKey) ui.Column {
	ascendingURL := v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: string(key)})
	sortedBy := cmp.Or(v.query.SortBy, itemquery.SortByUrgency)
	if key != sortedBy {
		return ui.Column{Label: label, URL: ascendingURL}
	}
	if v.query.IsDescending {
		return ui.Column{Label: label, URL: ascendingURL, Order: "descending"}
	}
	descendingURL := v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: "-" + string(key)})
	return ui.Column{Label: label, URL: descendingURL, Order: "ascending"}
}

// buildRow returns the row of an existing item, or of an item that a schedule has yet to create. The caller holds b.mu.
func (b *server) buildRow(ctx context.Context, entry itemquery.Entry, now time.Time) ui.Row {
	item := entry.Item
	out := ui.Row{
		Title:       item.Spec.Title,
		Phase:       string(entry.Phase),
		IsOverdue:   isOverdue(entry),
		DueTime:     entry.Due.Local(),
		Priority:    string(entry.Priority()),
		IsImportant: isImportant(entry),
		Assignee:    item.Spec.Assignee,
	}
	if isScheduled(entry) {
		out.Name = "From schedule " + b.formatName(item.Namespace, item.Labels[v1alpha1.LabelSchedule])
		if eachEntry := item.Labels[v1alpha1.LabelEntry]; eachEntry != "" {
			out.Name += ", for " + eachEntry // Distinguishes the items of a schedule with spec.each, which share a due time.
		}
		out.Due = display.RelativeTime(&metav1.Time{Time: entry.Due}, now)
		out.DeliveryStatus = "Item not created yet"
		return out
	}

	out.Link = "items/" + item.Namespace + "/" + item.Name
	out.Name = b.formatName(item.Namespace, item.Name)
	d := deadline.Of(item)
	if d.Due == nil {
		out.Due = "No due time"
	} else if d.IsActive() { // A finished item shows only the absolute time, DueTime.
		out.Due = display.RelativeTime(d.Due, now)
	}
	out.IsPastDue = d.StateAt(now) == deadline.Missed
	if d.IsSnoozedAt(now) {
		out.Phase = snoozedLabel
		out.SnoozeEnd = d.SnoozeEnd.Local()
	}
	out.Warning = describeWarning(d)
	if entry.IsAcknowledged {
		out.AcknowledgedBy = display.AcknowledgedBy(item, now)
	}
	b.addNotifications(ctx, &out, item, now)
	return out
}

// addNotifications adds an item's next notification and its delivery status to a row. The local board takes the item's outboxes
// and providers into account. The team board may not read those objects, so it uses only the item. The caller holds b.mu, which
// guards b.forecaster.
//
// now is the time of the cached inventory, which the rest of the row uses too. It can be slightly behind b.Clock.
func (b *server) addNotifications(ctx context.Context, row *ui.Row, item *v1alpha1.WorkItem, now time.Time) {
	findOutbox := func(string) *v1alpha1.NotificationOutbox { return nil }
	if b.hasOutboxes() {
		findOutbox = func(name string) *v1alpha1.NotificationOutbox {
			return lookup[*v1alpha1.NotificationOutbox](b.outboxes, client.ObjectKey{Namespace: item.Namespace, Name: name})
		}
		// Load caches the item's providers for the calls of Next and Notified below. Providers define the quiet hours.
		err := b.forecaster.Load(ctx, b.Client, item, findOutbox, now)
		b.Warn("the next reminder may ignore quiet hours", err) // Warn does nothing if err is nil.
	}

	next := b.forecaster.Next(item, now)
	// The Overdue notification has no label, because the row already shows the due time.
	if label := display.TransitionLabels[next.Transition]; label != "" {
		row.Next = "Next " + label + " " + display.RelativeTime(&metav1.Time{Time: next.At}, now)
	}

	notice := b.forecaster.Notified(item, findOutbox, b.Clock.Now())
	row.DeliveryStatus = b.describeDelivery(item, notice)
	row.HasProblem = slices.Contains(problemNotices, notice)
	if !row.HasProblem && meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionProviderMissing) {
		row.DeliveryStatus = "Provider not found" // No notification may be waiting for it yet.
		row.HasProblem = true
	}
}

// problemNotices are the delivery states that are highlighted as problems.
var problemNotices = []diagnosis.Notice{
	diagnosis.NoticeDeadLettered,
	diagnosis.NoticeHeld,
	diagnosis.NoticeSuspended,
	diagnosis.NoticeWaiting,
	diagnosis.NoticeRetrying,
}

// describeDelivery returns the text for an item's delivery state, or "" if no notification is due yet or the item has not been
// reconciled. It uses the standard texts in diagnosis.Notices, except where a standard text would mislead.
func (b *server) describeDelivery(item *v1alpha1.WorkItem, notice diagnosis.Notice) string {
	if notice == diagnosis.NoticeNotDue {
		return ""
	}
	if notice == diagnosis.NoticeNobody && deadline.Of(item).IsActive() {
		// The standard text adds "or the item ended before it was due", which cannot apply to an active item.
		return "No providers to notify"
	}
	if notice == diagnosis.NoticePending && !b.hasOutboxes() {
		// The standard text is "delivery is in progress". Without the outbox, the team board cannot rule out that delivery is
		// blocked.
		return "Not delivered yet"
	}
	for _, standard := range diagnosis.Notices {
		if standard.Notice == notice {
			return apiutil.Capitalize(standard.Means)
		}
	}
	return ""
}
