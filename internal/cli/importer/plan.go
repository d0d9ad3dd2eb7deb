// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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
	// Before is nil if the item does not exist.
	Before, After *v1alpha1.WorkItem
	// Kept lists the fields that were edited in the cluster and keep their value.
	Kept []string

	now metav1.Time
}

// Plan is the effect of an import on a namespace.
type Plan struct {
	// Changes is in the order of the rows.
	Changes []Change
	// The import's active items that have no row are in Cancellations if Options.ShouldCancelMissing is set, and else in Missing.
	Cancellations []Change
	Missing       []string

	renameWarnings []string
}

// NewPlan compares an import with the existing items. It returns only errors if a row names an item that the import
// may not update.
func (im *Import) NewPlan() (*Plan, []error) {
	byName := make(map[string]*v1alpha1.WorkItem, len(im.Existing))
	for i := range im.Existing {
		byName[im.Existing[i].Name] = &im.Existing[i]
	}
	plan := &Plan{}
	var errs []error
	for i := range im.Entries {
		e := &im.Entries[i]
		change, err := im.PlanChange(e, byName[e.Item.Name])
		if err != nil {
			errs = append(errs, err)
		}
		plan.Changes = append(plan.Changes, change)
	}
	if len(errs) > maxErrors {
		omitted := len(errs) - maxErrors
		errs = append(errs[:maxErrors], fmt.Errorf("%d more rows name items that this import did not create", omitted))
	}
	if len(errs) > 0 {
		return nil, errs
	}
	for _, item := range im.missing {
		if !lifecycle.IsActive(item) {
			continue
		}
		if im.ShouldCancelMissing {
			plan.Cancellations = append(plan.Cancellations, im.planCancellation(item))
		} else {
			plan.Missing = append(plan.Missing, item.Name)
		}
	}
	plan.renameWarnings = im.listRenameWarnings(plan.Changes)
	return plan, nil
}

// planCancellation cancels an item without a row. It records the reason, so that the item becomes active again if the row returns.
func (im *Import) planCancellation(item *v1alpha1.WorkItem) Change {
	// After a conflict, the item is newer than the plan. A user may have finished it, or another import adopted it.
	if !lifecycle.IsActive(item) || item.Labels[v1alpha1.LabelImport] != im.Name {
		return Change{Operation: Unchanged, Before: item, After: item}
	}
	after := item.DeepCopy()
	after.Spec.State = v1alpha1.StateCancelled
	r := readRecord(item)
	r.IsMissing = true
	r.writeTo(after)
	return Change{Operation: Cancelled, Before: item, After: after}
}

// PlanChange returns the effect of an entry on an item. The item is nil if it does not exist, and the entry if the item has no row.
func (im *Import) PlanChange(e *Entry, existing *v1alpha1.WorkItem) (Change, error) {
	if e == nil {
		return im.planCancellation(existing), nil
	}
	change := Change{Entry: e, Operation: Created, Before: existing, After: &v1alpha1.WorkItem{}, now: metav1.NewTime(im.Now)}
	change.After.Name = e.Item.Name
	change.After.Namespace = e.Item.Namespace
	if existing != nil {
		if err := im.checkOwner(existing); err != nil {
			return Change{}, fmt.Errorf("row %d: work item %s %w", e.Row, existing.Name, err)
		}
		change.Operation = Updated
		change.After = existing.DeepCopy()
	}
	change.Kept = im.merge(change.After, e)
	if existing != nil && equality.Semantic.DeepEqual(existing, change.After) {
		change.Operation = Unchanged
	}
	return change, nil
}

// checkOwner returns an error if the import may not update an item.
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
	return fmt.Errorf("exists and was not imported; rename the row, or use --adopt to add the item to the import %s", im.Name)
}

// Difference is a field that an update changes. A value is empty if the field is not set.
type Difference struct{ Field, Before, After string }

// ListDifferences returns the fields that an update changes.
func (c *Change) ListDifferences() []Difference {
	var all []Difference
	for _, f := range listFields(c.After) {
		before, after := f.format(c.Before), f.format(c.After)
		if f.column == FieldStatus {
			// A later due time reopens an item although spec.state stays Completed.
			before, after = string(c.Before.Wanted()), string(c.After.Wanted())
		}
		if f.column == FieldPriority {
			before = cmp.Or(before, string(v1alpha1.PriorityNormal))
			after = cmp.Or(after, string(v1alpha1.PriorityNormal))
		}
		if before != after {
			all = append(all, Difference{f.name, before, after})
		}
	}
	return all
}
