// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	itemcmd "github.com/workitem-operator/workitem-operator/internal/cli/cmd/item"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxRows is the maximum number of items shown per section.
const maxRows = 100

// providerReadTimeout bounds how long an unavailable API server delays the overview.
const providerReadTimeout = 2 * time.Second

// overview returns the overview page, which is rebuilt at most once per minRefreshInterval.
func (b *server) overview(ctx context.Context) ui.Board {
	b.mu.Lock()
	defer b.mu.Unlock()
	if now := b.Clock.Now(); b.overviewTime.IsZero() || now.Sub(b.overviewTime) >= minRefreshInterval {
		ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), providerReadTimeout) // The page is shared by all viewers.
		defer stop()
		b.overviewPage, b.overviewTime = b.buildOverview(ctx), now
	}
	return b.overviewPage
}

// buildOverview groups and counts the cached items.
func (b *server) buildOverview(ctx context.Context) ui.Board {
	var overdue, upcoming []*v1alpha1.WorkItem
	unacknowledged, undated, finished := 0, 0, 0
	for _, obj := range b.items.Objects() {
		switch item, ok := obj.(*v1alpha1.WorkItem); {
		case !ok || apiutil.IsDigest(item):
		case !lifecycle.IsActive(item) || itemcmd.PhaseRank(item.Status.Phase) > itemcmd.PhaseRank(v1alpha1.PhaseOpen):
			finished++
		case item.Status.Phase == v1alpha1.PhaseOverdue:
			overdue = append(overdue, item)
			if itemcmd.AcknowledgedBy(item, b.Clock.Now()) == printers.None {
				unacknowledged++
			}
		case item.Spec.DueAt().IsZero():
			undated++
		default:
			upcoming = append(upcoming, item)
		}
	}
	out := ui.Board{Scope: b.scope, Summary: "No overdue items", Sections: []ui.Section{
		b.buildSection(ctx, "Overdue", "No overdue items.", overdue), b.buildSection(ctx, "Next", "No upcoming items.", upcoming),
	}}
	if len(overdue)+len(upcoming)+undated+finished == 0 {
		out.Summary = "No work items"
	}
	if len(overdue) > 0 {
		out.Summary = strconv.Itoa(len(overdue)) + " overdue"
	}
	if unacknowledged > 0 {
		out.Summary += ", " + strconv.Itoa(unacknowledged) + " unacknowledged"
	}
	var unlisted []string
	if undated > 0 {
		unlisted = append(unlisted, pluralize(undated, "item without a due time", "items without a due time"))
	}
	if finished > 0 {
		unlisted = append(unlisted, pluralize(finished, "completed or cancelled item", "completed or cancelled items"))
	}
	if len(unlisted) > 0 {
		out.Unlisted = "Not listed: " + strings.Join(unlisted, ", ") + "."
	}
	if since, cause := b.items.StaleSince(); !since.IsZero() {
		out.Warning = b.describeStaleness(since, cause)
	} else if _, cause := b.outboxes.StaleSince(); cause != nil {
		message, _ := cmdutil.ClassifyError(cause, b.APIServer())
		out.Warning = capitalize(resource.IncompleteStatusWarning) + ": " + message + "."
	}
	return out
}

func (b *server) buildSection(ctx context.Context, name, emptyText string, items []*v1alpha1.WorkItem) ui.Section {
	acknowledged := map[*v1alpha1.WorkItem]int{} // Unacknowledged items sort first, so maxRows drops them last.
	for _, item := range items {
		if itemcmd.AcknowledgedBy(item, b.Clock.Now()) != printers.None {
			acknowledged[item] = 1
		}
	}
	slices.SortFunc(items, func(x, y *v1alpha1.WorkItem) int {
		return cmp.Or(acknowledged[x]-acknowledged[y], itemcmd.Compare(*x, *y))
	})
	out := ui.Section{Name: name, Count: len(items), EmptyText: emptyText}
	for _, item := range items[:min(len(items), maxRows)] {
		out.Rows = append(out.Rows, b.buildRow(ctx, item))
	}
	if more := len(items) - len(out.Rows); more > 0 {
		out.Omitted = "And " + strconv.Itoa(more) + ` more. Run "kubectl workitem list" to see all items.`
	}
	return out
}

// problemNotices are the delivery states that are highlighted as problems.
var problemNotices = []diagnosis.Notice{
	diagnosis.NoticeDeadLettered, diagnosis.NoticeHeld, diagnosis.NoticeSuspended, diagnosis.NoticeWaiting, diagnosis.NoticeRetrying,
}

func (b *server) buildRow(ctx context.Context, item *v1alpha1.WorkItem) ui.Row {
	at := item.Spec.DueAt()
	out := ui.Row{
		Link: "items/" + item.Namespace + "/" + item.Name, Title: item.Spec.Title, Name: item.Name, Assignee: item.Spec.Assignee,
		Due: itemcmd.FormatDue(item, b.Clock.Now()), DueTime: at.Local(), IsOverdue: !at.After(b.Clock.Now()),
	}
	if b.allNamespaces {
		out.Name = item.Namespace + "/" + item.Name
	}
	if p := item.Spec.Priority; p == v1alpha1.PriorityHigh || p == v1alpha1.PriorityCritical {
		out.Priority = string(p)
	}
	if by := itemcmd.AcknowledgedBy(item, b.Clock.Now()); by != printers.None {
		out.AcknowledgedBy = by
	}
	b.Warn("the next reminder may ignore quiet hours", b.forecaster.Load(ctx, b.client, item, b.Clock.Now()))
	if next := b.forecaster.Next(item, b.Clock.Now()); itemcmd.TransitionLabels[next.Transition] != "" {
		out.Next = "Next " + itemcmd.TransitionLabels[next.Transition] + " " + printers.RelativeTime(&metav1.Time{Time: next.At}, b.Clock.Now())
	}
	notice := diagnosis.Notified(item, func(name string) *v1alpha1.NotificationOutbox {
		return resource.Lookup[*v1alpha1.NotificationOutbox](b.outboxes, client.ObjectKey{Namespace: item.Namespace, Name: name})
	})
	for _, n := range diagnosis.Notices {
		if n.Notice == notice && notice != diagnosis.NoticeNotDue {
			out.DeliveryStatus = capitalize(n.Means)
		}
	}
	if notice == diagnosis.NoticeNobody {
		out.DeliveryStatus = "No providers to notify"
	}
	out.HasProblem = slices.Contains(problemNotices, notice)
	return out
}

// buildFacts returns the summary fields of an item page, omitting empty ones.
func (b *server) buildFacts(item *v1alpha1.WorkItem) []ui.Fact {
	var out []ui.Fact
	add := func(name, value string) {
		if value != printers.None && value != "" {
			out = append(out, ui.Fact{Name: name, Value: value})
		}
	}
	add("Acknowledged by", itemcmd.AcknowledgedBy(item, b.Clock.Now()))
	add("Assignee", item.Spec.Assignee)
	add("Priority", string(item.Spec.Priority))
	return out
}

// describeStaleness reports when the data on a page was last current, and why it cannot be refreshed.
func (b *server) describeStaleness(since time.Time, cause error) string {
	at := &metav1.Time{Time: since}
	message, _ := cmdutil.ClassifyError(cause, b.APIServer())
	return "This page is out of date. It was last updated at " + since.UTC().Format(time.RFC3339) + ", " +
		printers.RelativeTime(at, b.Clock.Now()) + ". " + capitalize(message) + "."
}

func capitalize(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

// pluralize returns n followed by the singular or plural phrase.
func pluralize(n int, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return strconv.Itoa(n) + " " + plural
}
