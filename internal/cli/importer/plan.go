// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/parallel"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Operation is what an import does to an item.
type Operation string

// The operations, as they are printed.
const (
	Created   Operation = "created"
	Updated   Operation = "updated"
	Unchanged Operation = "unchanged"
	Cancelled Operation = "cancelled"
)

// Change is the effect of one row, or of its absence.
type Change struct {
	// Entry is nil if the item is cancelled because it has no row.
	Entry     *Entry
	Operation Operation
	// Before is nil if the item does not exist. Both have their inherited values.
	Before, After *v1alpha1.WorkItem
	// Kept lists the fields that were edited in the cluster and keep their value.
	Kept []string

	now metav1.Time
	// isClassUnknown is set if the item may inherit values that After lacks.
	isClassUnknown bool
}

// Plan is the effect of an import on a namespace.
type Plan struct {
	// Changes is in the order of the rows.
	Changes []*Change
	// Cancellations has the import's active items that have no row, if Options.ShouldCancelMissing is set.
	Cancellations []*Change
	// Missing names those items if it is not set.
	Missing []string

	renameWarnings []string
}

// NewPlan compares an import with the existing items. If a row names an item that the import may not update, or its item is
// unclear, it returns errors and no plan.
func (im *Import) NewPlan() (*Plan, []error) {
	if len(im.movedTitles) > 0 {
		return nil, im.describeMovedTitles()
	}
	if len(im.conflicts) > 0 {
		return nil, im.describeConflicts()
	}
	plan := &Plan{}
	var errs []error
	type result struct {
		change *Change
		err    error
	}
	planRow := func(entry *Entry) result {
		change, err := im.PlanChange(entry, im.existingByName[entry.Item.Name])
		return result{change, err}
	}
	for planned := range parallel.Map(slices.Values(im.Entries), planRow) {
		if planned.err != nil {
			errs = append(errs, planned.err)
		}
		plan.Changes = append(plan.Changes, planned.change)
	}
	if len(errs) > maxErrors {
		omitted := len(errs) - maxErrors
		errs = append(errs[:maxErrors], fmt.Errorf("%d more rows name items that this import may not update", omitted))
	}
	if len(errs) > 0 {
		return nil, errs
	}
	for _, c := range im.missing {
		if !deadline.Of(c.item).IsActive() {
			continue
		}
		if im.ShouldCancelMissing {
			plan.Cancellations = append(plan.Cancellations, im.planCancellation(c.item))
		} else {
			plan.Missing = append(plan.Missing, c.item.Name)
		}
	}
	plan.renameWarnings = im.listRenameWarnings(plan.Changes)
	return plan, nil
}

// PlanChange returns the effect of a row on its item. existing is nil if the row has no item yet, which plans a creation. entry
// is nil if the item has no row any more, which plans a cancellation.
func (im *Import) PlanChange(entry *Entry, existing *v1alpha1.WorkItem) (*Change, error) {
	if existing == nil {
		// Merge the row into an empty item, so that the item gets the record that the next import needs.
		after, kept := im.merge(&v1alpha1.WorkItem{Name: entry.Item.Name, Namespace: entry.Item.Namespace}, entry)
		change := &Change{Entry: entry, Operation: Created, After: im.Classes.Preview(after), Kept: kept, now: metav1.NewTime(im.Now)}
		change.isClassUnknown = im.Classes.MayLackValues(after)
		return change, nil
	}
	existing = lifecycle.WithMovedActions(im.withInherited(existing), im.Now)
	if entry == nil {
		return im.planCancellation(existing), nil
	}
	if err := im.checkOwner(existing); err != nil {
		return nil, fmt.Errorf("row %d: work item %s %w", entry.Row, existing.Name, err)
	}
	after, kept := im.merge(existing, entry)
	change := &Change{Entry: entry, Operation: Unchanged, Before: existing, Kept: kept, now: metav1.NewTime(im.Now)}
	if !equality.Semantic.DeepEqual(existing, after) {
		change.Operation = Updated
		after = im.Classes.Preview(after)
	}
	im.recordCancellation(existing, after)
	change.After = lifecycle.WithMovedActions(after, im.Now)
	change.isClassUnknown = im.Classes.MayLackValues(after) && inheritedClass(after) == ""
	return change, nil
}

// planCancellation cancels an item whose row was removed from the file. It sets IsMissing in the item's record, so that a later
// import reopens the item if the row returns.
func (im *Import) planCancellation(item *v1alpha1.WorkItem) *Change {
	// After a write conflict, the command calls PlanChange with the latest version of the item. By then, a user may have finished
	// the item, or another import may have adopted it.
	if !deadline.Of(item).IsActive() || !im.owns(item) {
		return &Change{Operation: Unchanged, Before: item, After: item}
	}
	after := item.DeepCopy()
	deadline.Cancel(after)
	im.recordCancellation(item, after)
	lastImport := readRecord(item)
	lastImport.IsMissing = true
	lastImport.writeTo(after)
	return &Change{Operation: Cancelled, Before: item, After: after}
}

// recordCancellation names the due time that a change cancels, if spec.state alone would stand for an earlier one.
func (im *Import) recordCancellation(before, after *v1alpha1.WorkItem) {
	if !deadline.Of(before).IsActive() || !deadline.Of(after).IsCancelled() {
		return
	}
	if before.Spec.State == v1alpha1.StateCancelled || !deadline.CurrentDueTime(before).Equal(deadline.CurrentDueTime(after)) {
		deadline.Attribute(after, v1alpha1.ActionCancelled, deadline.Author{Time: im.Now})
	}
}

// checkOwner returns an error if the import may not update an item. The message has no subject, because the caller puts "work
// item NAME" before it.
func (im *Import) checkOwner(item *v1alpha1.WorkItem) error {
	if schedule := item.Labels[v1alpha1.LabelSchedule]; schedule != "" {
		return fmt.Errorf("belongs to the WorkItemSchedule %s; rename or delete the row", schedule)
	}
	if source := item.Labels[v1alpha1.LabelSource]; source != "" {
		return fmt.Errorf("belongs to the WorkItemSource %s; rename or delete the row", source)
	}
	owner := item.Labels[v1alpha1.LabelImport]
	if owner == im.Name || im.ShouldAdopt {
		return nil
	}
	if owner != "" {
		return fmt.Errorf("belongs to the import %s; if this file replaces that list, use --import-name %[1]s, and otherwise give the row "+
			"another title", owner)
	}
	return fmt.Errorf("exists and was not imported, or has left its import; delete the row, or use --adopt to add the item to the "+
		"import %s; only if the row is another task, give it another title", im.Name)
}

// Difference is a field that an update changes. A value is empty if the field is not set.
type Difference struct{ Field, Before, After string }

// ListDifferences returns the fields that an update changes.
func (c *Change) ListDifferences() []Difference {
	var differences []Difference
	for _, field := range listFields(c.After) {
		before, after := field.format(c.Before), field.format(c.After)
		if field.column == FieldStatus {
			// Compare the effective states. A later due time makes a completed item active, but spec.state stays Completed.
			before, after = string(deadline.Wanted(c.Before)), string(deadline.Wanted(c.After))
		}
		if field.name == dueTimeName {
			// A user may have renewed or rescheduled the item since spec.dueTime was imported.
			before = apiutil.FormatTimestamp(deadline.CurrentDueTime(c.Before))
			after = apiutil.FormatTimestamp(deadline.CurrentDueTime(c.After))
		}
		// An empty priority means Normal, so a change between the two is not a difference.
		if field.column == FieldPriority {
			before = cmp.Or(before, string(v1alpha1.PriorityNormal))
			after = cmp.Or(after, string(v1alpha1.PriorityNormal))
		}
		differences = append(differences, Difference{field.name, before, after})
	}
	differences = append(differences, Difference{wholeDayName, formatWholeDay(c.Before), formatWholeDay(c.After)})
	if !deadline.IsAllDay(c.After) {
		differences = append(differences, Difference{"timeZone", c.Before.Settings().TimeZone, c.After.Settings().TimeZone})
	}
	// A change to the completion is listed only if the state does not show it.
	if deadline.Wanted(c.Before) == deadline.Wanted(c.After) {
		before := cmp.Or(deadline.LastCompletion(c.Before), &v1alpha1.Completion{})
		after := cmp.Or(deadline.LastCompletion(c.After), &v1alpha1.Completion{})
		differences = append(differences,
			Difference{"completion.dueTime", apiutil.FormatTimestamp(before.DueTime), apiutil.FormatTimestamp(after.DueTime)},
			Difference{"completion.time", apiutil.FormatTimestamp(before.Time), apiutil.FormatTimestamp(after.Time)})
	}
	return filter(differences, func(d Difference) bool { return d.Before != d.After })
}
