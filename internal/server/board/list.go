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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// pageSize is the number of rows on a page.
const pageSize = 100

// providerReadTimeout bounds how long an unavailable API server delays the list.
const providerReadTimeout = 2 * time.Second

// buildList returns the requested page of the matching entries.
func (b *server) buildList(ctx context.Context, inv *inventory, v *view) *ui.List {
	entries := inv.entries
	if v.query.HasDueRange() {
		// Without a range, only the next work of each schedule is listed, or a daily schedule would bury all other work.
		entries = inv.listAll()
	}
	entries = v.query.Select(entries)
	if len(entries) == 0 {
		if v.hasFilters() {
			return &ui.List{Caption: "No items match the filters."}
		}
		return &ui.List{Caption: "No overdue items and no upcoming work."}
	}

	out := &ui.List{Columns: listColumns(v), Pages: (len(entries) + pageSize - 1) / pageSize}
	out.Page = min(v.page, out.Pages) // The list may have become shorter while the last page was open.
	first := (out.Page - 1) * pageSize
	end := min(first+pageSize, len(entries))
	out.Caption = apiutil.Pluralize(len(entries), "item", "items")
	if out.Pages > 1 {
		out.Caption = fmt.Sprintf("%d to %d of %s", first+1, end, out.Caption)
	}
	linkPage := func(n int) string { return v.buildURL(listPath, map[string]string{paramPage: strconv.Itoa(n)}) }
	if out.Page > 1 {
		out.FirstURL = linkPage(1)
		out.PreviousURL = linkPage(out.Page - 1)
	}
	if out.Page < out.Pages {
		out.NextURL = linkPage(out.Page + 1)
		out.LastURL = linkPage(out.Pages)
	}

	b.mu.Lock() // For the forecaster.
	defer b.mu.Unlock()
	ctx, stop := context.WithTimeout(ctx, providerReadTimeout)
	defer stop()
	for _, entry := range entries[first:end] {
		out.Rows = append(out.Rows, b.buildRow(ctx, entry, inv.now))
	}
	return out
}

// listColumns returns the column headings. The link of the sorted column reverses the order.
func listColumns(v *view) []ui.Column {
	sortedBy := cmp.Or(v.query.SortBy, itemquery.SortByUrgency)
	buildColumn := func(label string, key itemquery.SortKey) ui.Column {
		column := ui.Column{Label: label}
		linkedOrder := string(key)
		if key == sortedBy {
			if v.query.IsDescending {
				column.Order = "descending"
			} else {
				column.Order = "ascending"
				linkedOrder = "-" + linkedOrder
			}
		}
		column.URL = v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: linkedOrder})
		return column
	}
	return []ui.Column{
		buildColumn("Item", itemquery.SortByTitle),
		buildColumn("Status", itemquery.SortByUrgency),
		buildColumn("Priority", itemquery.SortByPriority),
		buildColumn("Due", itemquery.SortByDue),
		buildColumn("Assignee", itemquery.SortByAssignee),
		{Label: "Notifications"},
	}
}

// buildRow returns the row of an item or of scheduled work. The caller holds b.mu.
func (b *server) buildRow(ctx context.Context, entry itemquery.Entry, now time.Time) ui.Row {
	item := entry.Item
	out := ui.Row{
		Title:       item.Spec.Title,
		Phase:       describeState(item, entry.Phase, now),
		IsOverdue:   isOverdue(entry),
		DueTime:     entry.Due.Local(),
		Priority:    string(entry.Priority()),
		IsImportant: isImportant(entry),
		Assignee:    item.Spec.Assignee,
	}
	if isScheduled(entry) {
		out.Name = "From schedule " + b.formatName(item.Namespace, item.Labels[v1alpha1.LabelSchedule])
		if each := item.Labels[v1alpha1.LabelEntry]; each != "" {
			out.Name += ", for " + each
		}
		out.Due = display.RelativeTime(&metav1.Time{Time: entry.Due}, now)
		out.DeliveryStatus = "Item not created yet"
		return out
	}

	out.Link = "items/" + item.Namespace + "/" + item.Name
	out.Name = b.formatName(item.Namespace, item.Name)
	if entry.Due.IsZero() {
		out.Due = "No due time"
	} else if lifecycle.IsActive(item) {
		out.Due = display.FormatDue(item, now)
	}
	if entry.IsAcknowledged {
		out.AcknowledgedBy = display.AcknowledgedBy(item, now)
	}

	findOutbox := func(string) *v1alpha1.NotificationOutbox { return nil }
	if b.hasOutboxes() {
		findOutbox = func(name string) *v1alpha1.NotificationOutbox {
			return lookup[*v1alpha1.NotificationOutbox](b.outboxes, client.ObjectKey{Namespace: item.Namespace, Name: name})
		}
		err := b.forecaster.Load(ctx, b.Client, item, findOutbox, now)
		b.Warn("the next reminder may ignore quiet hours", err)
	}
	next := b.forecaster.Next(item, now)
	if label := display.TransitionLabels[next.Transition]; label != "" {
		out.Next = "Next " + label + " " + display.RelativeTime(&metav1.Time{Time: next.At}, now)
	}
	notice := b.forecaster.Notified(item, findOutbox, b.Clock.Now())
	out.DeliveryStatus = b.describeDelivery(item, notice)
	out.HasProblem = slices.Contains(problemNotices, notice)
	return out
}

// problemNotices are the delivery states that are highlighted as problems.
var problemNotices = []diagnosis.Notice{
	diagnosis.NoticeDeadLettered,
	diagnosis.NoticeHeld,
	diagnosis.NoticeSuspended,
	diagnosis.NoticeWaiting,
	diagnosis.NoticeRetrying,
}

// describeDelivery summarizes the notifications of an item. It returns "" if none is due yet.
func (b *server) describeDelivery(item *v1alpha1.WorkItem, notice diagnosis.Notice) string {
	if notice == diagnosis.NoticeNotDue {
		return ""
	}
	if notice == diagnosis.NoticeNobody && lifecycle.IsActive(item) {
		return "No providers to notify"
	}
	if notice == diagnosis.NoticePending && !b.hasOutboxes() {
		return "Not delivered yet" // It may be blocked, which only its outbox shows.
	}
	for _, n := range diagnosis.Notices {
		if n.Notice == notice {
			return apiutil.Capitalize(n.Means)
		}
	}
	return ""
}
