// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/importer"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// maxPreviewItems is the number of items that the preview names for each kind of change.
const maxPreviewItems = 20

// printPreview describes an import on stderr, which leaves stdout to the objects.
func (o *importOptions) printPreview(ctx context.Context, table *spreadsheet.Table, im *importer.Import, plan *importer.Plan) {
	out := o.MessageWriter()
	source := ""
	if table.Sheet != "" {
		source = " of sheet " + spreadsheet.Quote(table.Sheet)
	}
	fmt.Fprintf(out, "Import %s: %d row(s)%s\n", im.Name, len(plan.Changes), source)
	fmt.Fprintf(out, "Columns: %s\n", strings.Join(im.Columns, ", "))
	fmt.Fprintf(out, "Time zone: %s\n", describeZone(im))
	fmt.Fprintf(out, "Items: %d to create, %d to update, %d unchanged\n", plan.Count(importer.Created), plan.Count(importer.Updated),
		plan.Count(importer.Unchanged))
	printUpdates(out, plan)
	printCancellations(out, plan, im.Now)
	var providers lifecycle.Providers
	var missing, warnings []string
	if o.client != nil {
		providers, missing, warnings = checkProviders(ctx, o.Factory, o.client, o.namespace, listProviderNames(plan))
	}
	notifications := plan.CountNotifications(providers, missing, im.Now)
	counts := formatCounts(notifications)
	if len(plan.FindRows((*importer.Change).MayLackValues)) > 0 {
		counts += ", without those of a class"
	}
	fmt.Fprintf(out, "Notifications sent immediately: %s\n", counts)
	for _, note := range slices.Concat(im.Notes, im.ListClassNotes(plan), listPlanNotes(plan, im.Now)) {
		o.Notef("%s", note)
	}
	owners := im.ListOwnerWarnings(plan, providers)
	for _, warning := range slices.Concat(warnings, im.Warnings, owners, plan.ListWarnings()) {
		fmt.Fprintln(out, "Warning: "+warning)
	}
}

func describeZone(im *importer.Import) string {
	switch {
	case im.HeaderZone != "" && im.IsZoneChosen:
		return im.HeaderZone + ", from the header, which takes precedence over --time-zone"
	case im.HeaderZone != "":
		return im.HeaderZone + ", from the header"
	case im.IsZoneChosen:
		return im.Zone.String()
	case im.Zone != time.Local:
		return im.Zone.String() + ", as in an earlier run"
	}
	local := "local, now " + im.Now.In(im.Zone).Format("UTC-07:00") + "; use --time-zone to set one for this import"
	if zones := im.ListDayZones(); len(zones) > 0 {
		return strings.Join(zones, " or ") + " for whole days, from the items, their class or the namespace; otherwise " + local
	}
	return local
}

// printUpdates prints the fields that change in the first items, and counts them for the others. It names every item that becomes
// active again, because that can notify about work that was finished.
func printUpdates(out io.Writer, plan *importer.Plan) {
	printed := 0
	omitted := 0
	omittedFields := map[string]int{}
	for _, change := range plan.Changes {
		if change.Operation != importer.Updated {
			continue
		}
		if printed < maxPreviewItems || change.IsReopening() {
			fmt.Fprintf(out, "  %s (row %d): %s\n", change.After.Name, change.Entry.Row, describeDifferences(change))
			printed++
			continue
		}
		omitted++
		for _, d := range change.ListDifferences() {
			omittedFields[d.Field]++
		}
	}
	if omitted > 0 {
		fmt.Fprintf(out, "  %d more item(s), with changed fields: %s\n", omitted, formatCounts(omittedFields))
	}
}

func describeDifferences(change *importer.Change) string {
	var texts []string
	for _, d := range change.ListDifferences() {
		texts = append(texts, fmt.Sprintf("%s %s -> %s", d.Field, quoteValue(d.Before), quoteValue(d.After)))
	}
	if change.IsDueTimeKept() {
		texts = append(texts, "dueTime stays "+quoteValue(apiutil.FormatTimestamp(deadline.CurrentDueTime(change.After))))
	}
	if len(texts) == 0 {
		return "no field changes, only how the row is identified or read"
	}
	return strings.Join(texts, ", ")
}

// printCancellations names every item, because each is a deadline that is no longer tracked.
func printCancellations(out io.Writer, plan *importer.Plan, now time.Time) {
	if len(plan.Cancellations) > 0 {
		fmt.Fprintf(out, "No longer in the file: %d to cancel\n", len(plan.Cancellations))
	}
	for _, change := range plan.Cancellations {
		item := change.After
		fmt.Fprintf(out, "  %s: %s, due %s\n", item.Name, quoteValue(item.Spec.Title), formatDueTime(item, deadline.CurrentDueTime(item), now))
	}
}

func quoteValue(value string) string {
	if value == "" {
		return display.None
	}
	return spreadsheet.Quote(value)
}

// formatCounts returns a total with its parts, such as "3 (2 Overdue, 1 Reminder)".
func formatCounts[K ~string](counts map[K]int) string {
	total := 0
	var parts []string
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		total += counts[key]
		parts = append(parts, fmt.Sprintf("%d %s", counts[key], key))
	}
	if total == 0 {
		return "0"
	}
	return fmt.Sprintf("%d (%s)", total, strings.Join(parts, ", "))
}

func listProviderNames(plan *importer.Plan) []string {
	var names []string
	for _, change := range plan.Changes {
		names = append(names, lifecycle.ProviderNames(change.After)...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// listPlanNotes describes renewed and finished rows, and where the cluster continues to differ from the file.
func listPlanNotes(plan *importer.Plan, now time.Time) (notes []string) {
	if renewed := plan.FindRows((*importer.Change).IsRenewal); len(renewed) > 0 {
		notes = append(notes, spreadsheet.FormatRows(renewed)+": the date moved later, so the status refers to the previous deadline, "+
			`and the item is active for the new one; use "complete" if that one is done too`)
	}
	if finished := plan.FindRows((*importer.Change).IsFinishing); len(finished) > 0 {
		notes = append(notes, spreadsheet.FormatRows(finished)+": completed or cancelled in the file, so no notification is sent")
	}
	var kept, behind []string
	for _, change := range plan.Changes {
		item := change.After
		if d := deadline.Of(item); d.IsActive() && d.Origin != deadline.FromManifest {
			behind = append(behind, fmt.Sprintf("%s (due %s)", item.Name, formatDueTime(item, d.Due, now)))
		}
		if len(change.Kept) > 0 {
			kept = append(kept, fmt.Sprintf("%s (%s)", item.Name, strings.Join(change.Kept, ", ")))
		}
	}
	if len(behind) > 0 {
		notes = append(notes, "the file is behind for items that were renewed or rescheduled, which keep their dates: "+joinFirst(behind))
	}
	if len(kept) > 0 {
		notes = append(notes, "kept the changes that were made in the cluster to "+joinFirst(kept))
	}
	if len(plan.Missing) > 0 {
		notes = append(notes, "no longer in the file, but still active: "+joinFirst(plan.Missing)+"; to cancel them, add --cancel-missing")
	}
	return notes
}

func joinFirst(texts []string) string {
	if len(texts) <= maxPreviewItems {
		return strings.Join(texts, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(texts[:maxPreviewItems], ", "), len(texts)-maxPreviewItems)
}
