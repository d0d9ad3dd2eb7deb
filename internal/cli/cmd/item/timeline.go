// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
)

// NewTimelineCommand returns the "timeline" command.
func NewTimelineCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "timeline NAME",
		SuggestFor: []string{"history", "log", "logs", "events"},
		Short:      "Show the history of a work item and its notifications",
		Long: `Show the history of a work item and its notifications. Each line shows the time, what happened and the object
that recorded it: the WorkItem (wi), a NotificationOutbox (nob), a Lease or an Event.

If the exact time is unknown, the line shows a range, such as 09:00:00Z/09:01:05Z. Some details are
recorded only in Events, which most clusters delete after one hour.`,
		Example: `  # Show the history of an item
  kubectl workitem timeline renew-ingress-certificate

  # Print the history as JSON
  kubectl workitem timeline renew-ingress-certificate -o json`,
		Args:              cmdutil.RequireOneName(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 1),
	}
	output := printers.AddValueOutput(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		loader, err := resource.LoadNamedSnapshot(f, cmd, args)
		if err != nil {
			return err
		}
		history := timeline.Build(loader.Snapshot)
		return output.Print(f.Out, history, func(w io.Writer) error {
			if f.IsColorEnabled() {
				w = term.NewColorWriter(w)
			}
			// Other unreadable kinds are reported in the timeline entries themselves.
			if why := loader.Snapshot.UnreadCause(snapshot.KindEvent); why != "" {
				fmt.Fprintln(f.MessageWriter(), "Warning: could not read Events:", display.Sanitize(why))
			}
			return printTimeline(w, history, f.Width())
		})
	}
	return cmd
}

// kindShortNames are the abbreviations used in the SOURCE column.
var kindShortNames = map[string]string{
	v1alpha1.KindWorkItem:           "wi",
	v1alpha1.KindNotificationOutbox: "nob",
	snapshot.KindLease:              "lease",
	snapshot.KindEvent:              "event",
}

// printTimeline prints one line per fact. If the table is wider than the terminal, the detail is printed below each
// line.
func printTimeline(w io.Writer, history timeline.Timeline, width int) error {
	lines := [][]string{{"TIME", "WHAT", "NOTIFICATION", "SOURCE", "DETAIL"}}
	for i := range history.Facts {
		fact := &history.Facts[i]
		detail := display.Sanitize(fact.Detail)
		if by := display.Sanitize(snapshot.ShortReplicaName(fact.By)); by != "" {
			detail = strings.TrimPrefix(detail+"; by "+by, "; ") // An empty detail needs no separator.
		}
		lines = append(lines, []string{
			formatTimeRange(fact),
			display.Sanitize(cmp.Or(fact.Label, string(fact.What))),
			cmp.Or(fact.Notification, "-"),
			kindShortNames[fact.Source.Kind],
			detail,
		})
	}

	widths := make([]int, len(lines[0]))
	total := -printers.ColumnGap // No gap follows the last column.
	for column := range widths {
		for _, line := range lines {
			widths[column] = max(widths[column], utf8.RuneCountInString(line[column]))
		}
		total += widths[column] + printers.ColumnGap
	}
	isTooWide := width > 0 && total > width

	const indent = "    "
	var text strings.Builder
	for i, line := range lines {
		last := len(line) - 1
		detail := line[last]
		var row strings.Builder
		for column, cell := range line[:last] {
			padding := widths[column] - utf8.RuneCountInString(cell) + printers.ColumnGap
			row.WriteString(cell + strings.Repeat(" ", padding))
		}
		if !isTooWide {
			row.WriteString(detail)
		}
		text.WriteString(strings.TrimRight(row.String(), " ") + "\n")
		isHeader := i == 0
		if isTooWide && !isHeader && detail != "" {
			text.WriteString(indent + term.Wrap(detail, width, indent) + "\n")
		}
	}
	_, err := io.WriteString(w, text.String())
	return err
}

// formatTimeRange formats the time of a fact, or its range if the exact time is unknown.
func formatTimeRange(fact *timeline.Fact) string {
	from := fact.Time.UTC()
	if fact.Until == nil {
		return from.Format(time.RFC3339)
	}
	until := fact.Until.UTC()
	isSameDay := from.Truncate(24 * time.Hour).Equal(until.Truncate(24 * time.Hour))
	if isSameDay {
		return from.Format(time.RFC3339) + "/" + until.Format("15:04:05Z07:00")
	}
	return from.Format(time.RFC3339) + "/" + until.Format(time.RFC3339)
}
