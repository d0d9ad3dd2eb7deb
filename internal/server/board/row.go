// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"strconv"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// providerReadTimeout bounds how long an unavailable API server delays the list.
const providerReadTimeout = 2 * time.Second

// buildRows returns a row for each entry. The local board may read an item's providers from the API server. All rows share one
// timeout, so that an unavailable API server delays the page only once.
func (b *server) buildRows(ctx context.Context, inv *inventory, entries []itemquery.Entry) (rows []ui.Row) {
	b.mu.Lock() // Guards b.forecaster.
	defer b.mu.Unlock()
	ctx, stop := context.WithTimeout(ctx, providerReadTimeout)
	defer stop()
	for _, entry := range entries {
		rows = append(rows, b.buildRow(ctx, inv, entry))
	}
	return rows
}

// buildRow returns the row of a deadline. The caller holds b.mu.
func (b *server) buildRow(ctx context.Context, inv *inventory, entry itemquery.Entry) ui.Row {
	item := entry.Item
	calendar := entry.Calendar()
	row := ui.Row{
		Title:       entry.Title,
		IsScheduled: entry.IsScheduled(),
		Subject:     item.Labels[v1alpha1.LabelEntry],
		IsOverdue:   inv.isOverdue(entry),
		Owner:       b.describeUser(entry.Assignee),
	}
	if b.allNamespaces {
		row.Team = item.Namespace
	}
	if entry.Priority() != v1alpha1.PriorityNormal {
		row.Priority = string(entry.Priority())
	}
	if !entry.Due.IsZero() {
		row.Due = ui.NewDueDay(calendar, entry.Due, inv.now)
	}
	switch {
	case entry.IsCompletedLate:
		row.Outcome = report.OutcomeCompletedLate.Label()
	case entry.IsFinished():
		row.Outcome = string(entry.Phase)
	case entry.Due.IsZero():
		row.Distance = "No due date"
	case calendar.IsDueToday(entry.Due, inv.now):
		row.Distance = ui.DueToday
	default:
		row.Distance = ui.DescribeDueDistance(calendar, entry.Due, inv.nowInZoneOf(entry))
	}
	if entry.Kind == itemquery.Planned {
		if !entry.Due.After(inv.now) {
			row.Problem = "Not created by its schedule yet"
		}
		return row
	}

	row.Link = "items/" + item.Namespace + "/" + item.Name
	row.ID = row.Link
	if entry.Kind != itemquery.Current {
		row.ID += "@" + strconv.Itoa(entry.Index)
		if entry.Ended != nil {
			row.Link += pastSeparator + strconv.FormatInt(entry.Due.Unix(), 10)
		}
		return row
	}
	d := deadline.Of(item)
	if d.IsSnoozedAt(inv.now) {
		row.SnoozeEnd = ui.NewDueDay(calendar, d.SnoozeEnd.Time, inv.now)
		if ui.CountDays(inv.now, d.SnoozeEnd.Time) == 0 {
			row.SnoozeEnd = ui.NewDay(d.SnoozeEnd.Time, inv.now)
			row.SnoozeEnd.Label = row.SnoozeEnd.At.Format("15:04") // "Until today" would not say when.
		}
	}
	if entry.IsAcknowledged {
		row.AcknowledgedBy = b.describeAcknowledger(item)
	}
	row.Warning = describeWarning(item)
	row.Problem = b.describeDeliveryProblem(entry, b.loadNotice(ctx, item))
	return row
}

// loadNotice returns the delivery state of an item. The local board takes the item's outboxes and providers into account. The
// team board may not read those objects, so it uses only the item. The caller holds b.mu.
func (b *server) loadNotice(ctx context.Context, item *v1alpha1.WorkItem) diagnosis.Notice {
	now := b.Clock.Now()
	if !b.hasOutboxes() {
		return b.forecaster.Notified(item, func(string) *v1alpha1.NotificationOutbox { return nil }, now)
	}
	findOutbox := func(name string) *v1alpha1.NotificationOutbox {
		return lookup[*v1alpha1.NotificationOutbox](b.outboxes, client.ObjectKey{Namespace: item.Namespace, Name: name})
	}
	err := b.forecaster.Load(ctx, b.Client, item, findOutbox, now)
	b.Warn(inspect.IncompleteStatusWarning, err) // Warn does nothing if err is nil.
	return b.forecaster.Notified(item, findOutbox, now)
}

// waitsByNotice labels the waits that are not the item's own problem, such as a paused provider.
var waitsByNotice = map[diagnosis.Notice]string{
	diagnosis.NoticeSuspended: "Notifications paused",
	diagnosis.NoticeWaiting:   "Notification blocked",
	diagnosis.NoticeRetrying:  "Notification delayed",
}

// describeDeliveryProblem returns a label for what keeps an item's notifications from arriving, or "" if all is well.
func (b *server) describeDeliveryProblem(entry itemquery.Entry, notice diagnosis.Notice) string {
	now := b.Clock.Now()
	if snapshot.IsOperatorLate(entry.Item, now) {
		return "Operator has not acted"
	}
	for _, problem := range lifecycle.ListProblems(entry.Item, now) {
		if wording, ok := describeProblem(entry.Item, problem); ok {
			return wording.label
		}
	}
	if wait, ok := waitsByNotice[notice]; ok {
		return wait
	}
	if notice == diagnosis.NoticePending && len(listDelayedProviders(entry.Item, now)) > 0 {
		return "Notification waiting"
	}
	if onlyReminds(entry.Item) {
		return "No overdue notification set up"
	}
	return ""
}
