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
	if v.query.HasDueRange() { // Otherwise a daily schedule would bury all other work.
		entries = inv.listAll()
	}
	entries = v.query.Select(entries)
	switch {
	case len(entries) == 0 && v.hasFilters():
		return &ui.List{Caption: "No items match the filters."}
	case len(entries) == 0:
		return &ui.List{Caption: "No overdue items and no upcoming work."}
	}
	out := &ui.List{Columns: listColumns(v), Pages: (len(entries) + pageSize - 1) / pageSize}
	out.Page = min(v.page, out.Pages) // The list may have become shorter while the last page was open.
	first, end := (out.Page-1)*pageSize, min(out.Page*pageSize, len(entries))
	out.Caption = apiutil.Pluralize(len(entries), "item", "items")
	if out.Pages > 1 {
		out.Caption = fmt.Sprintf("%d to %d of %s", first+1, end, out.Caption)
	}
	linkPage := func(n int) string { return v.buildURL(listPath, map[string]string{paramPage: strconv.Itoa(n)}) }
	if out.Page > 1 {
		out.FirstURL, out.PreviousURL = linkPage(1), linkPage(out.Page-1)
	}
	if out.Page < out.Pages {
		out.NextURL, out.LastURL = linkPage(out.Page+1), linkPage(out.Pages)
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
	buildColumn := func(label string, key itemquery.SortKey) ui.Column {
		column, next := ui.Column{Label: label}, string(key)
		switch {
		case key != cmp.Or(v.query.SortBy, itemquery.SortByUrgency):
		case v.query.IsDescending:
			column.Order = "descending"
		default:
			column.Order, next = "ascending", "-"+next
		}
		column.URL = v.buildURL(listPath, map[string]string{itemquery.ParamSortBy: next})
		return column
	}
	return []ui.Column{
		buildColumn("Item", itemquery.SortByTitle), buildColumn("Status", itemquery.SortByUrgency),
		buildColumn("Priority", itemquery.SortByPriority), buildColumn("Due", itemquery.SortByDue),
		buildColumn("Assignee", itemquery.SortByAssignee),
		{Label: "Notifications"},
	}
}

func (b *server) buildRow(ctx context.Context, entry itemquery.Entry, now time.Time) ui.Row {
	item := entry.Item
	out := ui.Row{
		Title: item.Spec.Title, Phase: describeState(item, entry.Phase, now), IsOverdue: isOverdue(entry), DueTime: entry.Due.Local(),
		Priority: string(entry.Priority()), IsImportant: isImportant(entry), Assignee: item.Spec.Assignee,
	}
	if isScheduled(entry) {
		out.Name = "From schedule " + b.formatName(item.Namespace, item.Labels[v1alpha1.LabelSchedule])
		if each := item.Labels[v1alpha1.LabelEntry]; each != "" {
			out.Name += ", for " + each
		}
		out.Due, out.DeliveryStatus = display.RelativeTime(&metav1.Time{Time: entry.Due}, now), "Item not created yet"
		return out
	}
	out.Link, out.Name = "items/"+item.Namespace+"/"+item.Name, b.formatName(item.Namespace, item.Name)
	if entry.Due.IsZero() {
		out.Due = "No due time"
	} else if lifecycle.IsActive(item) {
		out.Due = display.FormatDue(item, now)
	}
	if entry.IsAcknowledged {
		out.AcknowledgedBy = display.AcknowledgedBy(item, now)
	}
	findOutbox := func(string) *v1alpha1.NotificationOutbox { return nil }
	if b.outboxes != nil {
		findOutbox = func(name string) *v1alpha1.NotificationOutbox {
			return lookup[*v1alpha1.NotificationOutbox](b.outboxes, client.ObjectKey{Namespace: item.Namespace, Name: name})
		}
		b.Warn("the next reminder may ignore quiet hours", b.forecaster.Load(ctx, b.Client, item, findOutbox, now))
	}
	if next := b.forecaster.Next(item, now); display.TransitionLabels[next.Transition] != "" {
		out.Next = "Next " + display.TransitionLabels[next.Transition] + " " + display.RelativeTime(&metav1.Time{Time: next.At}, now)
	}
	notice := b.forecaster.Notified(item, findOutbox, b.Clock.Now())
	if out.DeliveryStatus, out.HasProblem = describeDelivery(item, notice); notice == diagnosis.NoticePending && b.outboxes == nil {
		out.DeliveryStatus = "Not delivered yet" // It may be blocked, which only its outbox shows.
	}
	return out
}

// problemNotices are the delivery states that are highlighted as problems.
var problemNotices = []diagnosis.Notice{
	diagnosis.NoticeDeadLettered, diagnosis.NoticeHeld, diagnosis.NoticeSuspended, diagnosis.NoticeWaiting, diagnosis.NoticeRetrying,
}

// describeDelivery summarizes the notifications of an item.
func describeDelivery(item *v1alpha1.WorkItem, notice diagnosis.Notice) (status string, hasProblem bool) {
	for _, n := range diagnosis.Notices {
		if n.Notice == notice && notice != diagnosis.NoticeNotDue {
			status = apiutil.Capitalize(n.Means)
		}
	}
	if notice == diagnosis.NoticeNobody && lifecycle.IsActive(item) {
		status = "No providers to notify"
	}
	return status, slices.Contains(problemNotices, notice)
}
