// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
)

const listHelp = `List work items. Overdue items come first, then open items, then completed and cancelled items. Each group is
sorted by due time. --sort-by selects another order; urgency puts the overdue items with the highest priority first.

The table fits the terminal, or 120 columns in a pipe: it shortens TITLE and omits the least useful columns.
-o wide has all columns in fixed positions, including NEXT, HAS IT, SNOOZED UNTIL and ACK EXPIRES.

An item must match every filter. With --watch, the change after which an item no longer matches is also printed.

For a range of days, a finished phase such as Completed, or --phase All, the table also has the past deadlines of
each item, named NAME@DAY. Missed means moved after it had passed. Extended means that a manifest moved it by 28 days
or more before that. Skipped is a date of a renewing item that passed while an earlier one was open. A deadline
belongs to its day in its own time zone, as in "export".

PHASE and --phase reflect the latest edit and the current time, even if the operator has not recorded them yet.
PHASE is <none> until the operator first sees the item. It shows Digest instead of Overdue for a schedule's digest
that is being sent, which is listed with the open items. With --scheduled, it shows Scheduled for an item that does
not exist yet, and for a later renewal.

DUE shows when the work is due. A snooze does not change it: a late item is Open until the time in SNOOZED UNTIL.

NEXT shows the next scheduled notification (reminder, escalation step or repeat) and the time remaining. "due" is
the overdue notification, which is sent at the due time, or at the end of a snooze if that is later.

PROBLEM shows what prevents a notification, such as DeadLettered, and settings that are probably mistakes, such
as DueTimeDropped. "explain" gives the details.

HAS IT shows who acknowledged the item. For an acknowledgement through an answer link, it shows link:PROVIDER;
"explain" shows the name that the user entered. ACK EXPIRES shows when the acknowledgement expires, or "never".

NOTIFIED shows the delivery status. If an item has several notifications, it shows the most severe status;
"explain" shows each one.

`

// NewListCommand returns the "list" command.
func NewListCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list [NAME...]",
		Aliases: []string{"ls", "get"},
		Short:   "List work items, overdue items first",
		Long:    listHelp + describeNotices(),
		Example: `  # List the items in the current namespace
  kubectl workitem list

  # List one team's items in all namespaces, with extra columns
  kubectl workitem list -A -l team=sre -o wide

  # List the ten most urgent overdue items
  kubectl workitem list --phase Overdue --sort-by urgency --limit 10

  # Find Ada's certificates that are overdue or due within 90 days
  kubectl workitem list --search cert --assignee ada --due-to 90d`,
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	pending := &inspect.PendingOutboxes{}
	forecaster := &inspect.Forecaster{}
	l := resource.NewListing(f, cmd, itemTable(f, pending, forecaster))
	l.Prefetch = func(ctx context.Context, c client.WithWatch, objects []runtime.Object) {
		err := pending.Load(ctx, c, objects)
		f.Warn(inspect.IncompleteStatusWarning, err)
		for _, obj := range objects {
			if item, ok := obj.(*v1alpha1.WorkItem); ok {
				err := forecaster.Load(ctx, c, item, pending.ForItem(item), f.Clock.Now())
				f.Warn("NEXT may ignore quiet hours", err)
			}
		}
	}
	query := addQueryFlags(cmd)
	l.Filter = query.shouldPrint
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := query.parseFlags(cmd.Flags(), f.Clock); err != nil {
			return err
		}
		missing, err := filterByName(l, args)
		if err != nil {
			return err
		}
		if err := query.loadSchedules(cmd.Context(), f, l); err != nil {
			return err
		}
		items := &v1alpha1.WorkItemList{}
		arrange := func() {
			query.addScheduledItems(f, l)
			query.omitUnrequested(f, l)
			query.sortAndLimit(f, items, l.IsSnapshotTable())
		}
		if err := l.Print(cmd.Context(), items, arrange); err != nil {
			return err
		}
		return missing()
	}
	return cmd
}

// describeNotices returns the help text for the values of the NOTIFIED column.
func describeNotices() string {
	var text strings.Builder
	for _, n := range diagnosis.Notices {
		fmt.Fprintf(&text, "  %-13s %s\n", n.Notice, n.Means)
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// filterByName further restricts l to the items named in args. After the list is printed, missing returns a NotFound error for
// each name that did not match.
func filterByName(l *resource.Listing, args []string) (missing func() error, err error) {
	if len(args) == 1 && cmdutil.IsKind(args[0], v1alpha1.KindWorkItem) {
		args = nil // As in "get workitems", the argument is not a name.
	}
	isFound := map[string]bool{} // Has a key for each name.
	for _, arg := range cmdutil.TrimKind(v1alpha1.KindWorkItem, args) {
		name, err := cmdutil.ParseName(v1alpha1.KindWorkItem, arg)
		if err != nil {
			return nil, err
		}
		isFound[name] = false
	}
	l.ByName = len(isFound) > 0
	if l.ByName {
		isMatch := l.Filter
		l.Filter = func(obj client.Object) bool {
			if _, isNamed := isFound[obj.GetName()]; !isNamed {
				return false
			}
			isFound[obj.GetName()] = true
			return isMatch(obj)
		}
	}
	return func() error {
		var errs []error
		workItems := schema.GroupResource{Group: v1alpha1.GroupName, Resource: "workitems"}
		for _, name := range slices.Sorted(maps.Keys(isFound)) {
			if !isFound[name] {
				errs = append(errs, apierrors.NewNotFound(workItems, name))
			}
		}
		return utilerrors.NewAggregate(errs)
	}, nil
}

// itemTable returns the table for work items. Scripts rely on the positions of -o wide, so new columns go at its end.
func itemTable(f *cmdutil.Factory, pending *inspect.PendingOutboxes, forecaster *inspect.Forecaster) *printers.Table {
	formatDue := display.FormatDue // Scripts parse its result.
	if f.TerminalWidth(f.Out) > 0 {
		formatDue = display.FormatDueDay
	}
	return &printers.Table{
		Columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Phase"},
			{Name: "Priority"},
			{Name: "Due"},
			{Name: "Next"},
			{Name: "Assignee"},
			{Name: "Has it"},
			{Name: "Notified"},
			{Name: "Age"},
			{Name: "Due time"},
			{Name: "Snoozed until"},
			{Name: "Escalations"},
			{Name: "Title"},
			{Name: "Ack expires"},
			{Name: "Problem"},
			{Name: "Due day"},
		},
		Summary:     []string{"Name", "Phase", "Title", "Due", "Assignee", "Notified", "Problem"},
		PipeWidth:   120,
		Droppable:   []string{"Assignee", "Title"},
		Shortenable: "Title",
		Cells: printers.CellsOf(func(item *v1alpha1.WorkItem) []any {
			now := f.Clock.Now()
			d := deadline.Of(item)
			var notified diagnosis.Notice
			var next lifecycle.Upcoming
			var problems []string
			if !isOtherDeadline(item) {
				notified = forecaster.Notified(item, pending.ForItem(item), now)
				next = forecaster.Next(item, now)
				problems = explain.ListProblems(item, now)
			}
			if item.Status.Phase == itemquery.PhaseScheduled {
				notified = diagnosis.NoticeNotDue
			}
			return []any{
				item.Name,
				formatPhase(item, now),
				printers.OrNone(item.Spec.Priority),
				formatDue(item, now),
				formatNext(next, now),
				printers.OrNone(display.Sanitize(item.Spec.Assignee)),
				display.AcknowledgedBy(item, now),
				printers.OrNone(notified),
				printers.Age(item.CreationTimestamp, now),
				printers.Timestamp(d.Due),
				printers.Timestamp(d.SnoozeEnd),
				fmt.Sprintf("%d/%d", item.Status.EscalationLevel, len(item.Settings().Escalations)),
				display.Sanitize(item.Spec.Title),
				formatAcknowledgementExpiry(item, now),
				printers.OrNone(strings.Join(problems, ",")),
				formatDueDay(item),
			}
		}),
	}
}

// formatPhase returns the PHASE column.
func formatPhase(item *v1alpha1.WorkItem, now time.Time) string {
	if isOtherDeadline(item) {
		return string(item.Status.Phase)
	}
	if now.Before(apiutil.RestoreDeadline(item, item.Status.ObservedGeneration)) {
		return v1alpha1.ReasonAwaitingRestore
	}
	return printers.OrNone(displayPhase(itemquery.NewEntry(item, now)))
}

// displayPhase returns the phase to show for an item. The filters and the board use the entry's phase as well.
func displayPhase(entry itemquery.Entry) v1alpha1.WorkItemPhase {
	if entry.Kind != itemquery.Current {
		return entry.Phase
	}
	item := entry.Item
	isDigestBeingSent := apiutil.IsDigest(item) && item.Status.Phase == v1alpha1.PhaseOverdue && deadline.Of(item).IsActive()
	if isDigestBeingSent {
		return "Digest"
	}
	wasReconciled := item.Status.ObservedGeneration > 0 // The API server sets -1 for a new item.
	if !wasReconciled {
		return item.Status.Phase // A missing phase shows the user that no operator has seen the item.
	}
	return entry.Phase
}

// formatNext returns the NEXT column.
func formatNext(next lifecycle.Upcoming, now time.Time) string {
	if next.At.IsZero() {
		return display.None
	}
	label := display.TransitionLabels[next.Transition]
	if label == "" {
		return "due"
	}
	when := display.RelativeTime(&metav1.Time{Time: next.At}, now)
	return label + " " + strings.TrimPrefix(when, "in ")
}

// formatAcknowledgementExpiry returns the ACK EXPIRES column.
func formatAcknowledgementExpiry(item *v1alpha1.WorkItem, now time.Time) string {
	d := lifecycle.Evaluate(item, nil, now)
	if !d.IsAcknowledged {
		return display.None
	}
	end := item.AcknowledgedUntil()
	if d.Phase == v1alpha1.PhaseOpen {
		// The acknowledgement of an open item ends, at the latest, when the item becomes overdue.
		if alert := deadline.Of(item).AlertTime; end == nil || alert.Before(end) {
			end = alert
		}
	}
	if end == nil {
		return "never"
	}
	return display.RelativeTime(end, now)
}
