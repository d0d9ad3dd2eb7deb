// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/importer"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// listedPerGet is about how many items the API server can list in the time of one get.
const listedPerGet = 5

// chooseManager returns the field manager of a change. Only one of ImportManager needs a second write.
func chooseManager(change *importer.Change) string {
	if change.Operation == importer.Cancelled {
		return cmdutil.ActionManager // It changes no definition.
	}
	before := cmp.Or(change.Before, &v1alpha1.WorkItem{})
	if !equality.Semantic.DeepEqual(selectActions(before), selectActions(change.After)) {
		return cmdutil.ImportManager
	}
	// If a sync removed the annotation but not the label, the next import would take every cell as changed.
	labelOwners := snapshot.ListOwners(before, "metadata", "labels", v1alpha1.LabelImport)
	if slices.ContainsFunc(labelOwners, func(owner string) bool { return owner != cmdutil.DefinitionManager }) {
		return cmdutil.ImportManager
	}
	return cmdutil.DefinitionManager
}

// selectActions returns the values of the spec that listActionFields protects.
func selectActions(item *v1alpha1.WorkItem) map[string]any {
	spec, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&item.Spec) // An API type always converts.
	fields := listActionFields(item)
	maps.DeleteFunc(spec, func(name string, _ any) bool { return !fields.Has(fieldpath.MakePathOrDie("spec", name)) })
	return spec
}

// divideOwnershipOfAll divides the ownership of every item that ImportManager has written, and returns the first error. It
// includes unchanged items, which an interrupted import may have written.
//
// It runs after all writes. Right after an item's write, it would conflict with the operator's first status.
func (o *importOptions) divideOwnershipOfAll(ctx context.Context, importName string, changes []*importer.Change) error {
	if o.dry.IsEnabled() {
		return nil
	}
	var keys []client.ObjectKey
	for _, change := range changes {
		if findUpdateEntry(change.After, cmdutil.ImportManager) >= 0 {
			keys = append(keys, client.ObjectKeyFromObject(change.After))
		}
	}
	var divided atomic.Int64
	stopProgress := cmdutil.ShowProgressFunc(ctx, o.Factory, func() string {
		return fmt.Sprintf("setting the field managers: %d of %d done", divided.Load(), len(keys))
	})
	defer stopProgress()
	// The operator has usually written the status since the import's write, so that response is outdated.
	listed := map[string]*v1alpha1.WorkItem{}
	if len(keys)*listedPerGet > len(changes) {
		add := func(item *v1alpha1.WorkItem) { listed[item.Name] = item }
		ofImport := client.MatchingLabels{v1alpha1.LabelImport: importName}
		if err := lister.ForEach(ctx, o.client, &v1alpha1.WorkItemList{}, add, client.InNamespace(o.namespace), ofImport); err != nil {
			return fmt.Errorf("could not list the items to set their field managers: %w", err)
		}
	}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentWrites)
	for _, key := range keys {
		group.Go(func() error {
			err := divideOwnership(ctx, o.client, key, listed[key.Name])
			if client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("could not set the field managers of %s: %w", key.Name, err)
			}
			divided.Add(1)
			return nil
		})
	}
	return group.Wait()
}

// divideOwnership gives the fields that an import has written to the managers of definitions and of user actions. It
// changes no value. item is a recent version, or nil if it has to be read.
//
// A request has only one field manager, and a row cannot be written in two: an overdue row that is done would notify
// between its definition and its completion. If the command ends before this step, no sync removes any of the row's
// fields, and the next import divides them.
func divideOwnership(ctx context.Context, c client.Client, key client.ObjectKey, item *v1alpha1.WorkItem) (err error) {
	for range resource.MaxWriteAttempts {
		if item == nil {
			item = &v1alpha1.WorkItem{}
			if err := c.Get(ctx, key, item); err != nil {
				return err
			}
		}
		i := findUpdateEntry(item, cmdutil.ImportManager)
		if i < 0 {
			return nil // A concurrent import has divided it.
		}
		patch := client.MergeFromWithOptions(item.DeepCopy(), client.MergeFromWithOptimisticLock{})
		if err := divideEntry(item, i); err != nil {
			return err
		}
		// This manager gains no field, because no value changes. The API server skips the warnings policy for it.
		err = c.Patch(ctx, item, patch, client.FieldOwner(cmdutil.ImportManager))
		if !apierrors.IsConflict(err) {
			break
		}
		item = nil
	}
	return err
}

// divideEntry removes entry i of an item's managedFields, and adds each of its fields to one of the two managers.
func divideEntry(item *v1alpha1.WorkItem, i int) error {
	imported := item.ManagedFields[i]
	fields, err := decodeFields(imported)
	if err != nil {
		return err
	}
	definitions := fields.RecursiveDifference(listActionFields(item))
	actions := fields.Difference(definitions)

	item.ManagedFields = slices.Delete(item.ManagedFields, i, i+1)
	if err := addFields(item, cmdutil.DefinitionManager, definitions, imported); err != nil {
		return err
	}
	return addFields(item, cmdutil.ActionManager, actions, imported)
}

// listActionFields returns the fields that an import can write and that no sync may remove.
func listActionFields(item *v1alpha1.WorkItem) *fieldpath.Set {
	fields := fieldpath.NewSet(
		fieldpath.MakePathOrDie("spec", "completion"),
		fieldpath.MakePathOrDie("spec", "rescheduled"),
		fieldpath.MakePathOrDie("spec", "lastAction"),
		fieldpath.MakePathOrDie("spec", "recentActions"),
		// The next import needs these two to find the item and to recognize the cells that have changed.
		fieldpath.MakePathOrDie("metadata", "labels", v1alpha1.LabelImport),
		fieldpath.MakePathOrDie("metadata", "annotations", v1alpha1.AnnotationLastImported),
	)
	// Active is the default, so it needs no protection. An owner would only conflict with a chart that finishes the item.
	if item.Spec.State != v1alpha1.StateActive {
		fields.Insert(fieldpath.MakePathOrDie("spec", "state"))
	}
	return fields
}

// addFields adds fields to a manager's entry, as if that manager had made the given write.
func addFields(item *v1alpha1.WorkItem, manager string, fields *fieldpath.Set, write metav1.ManagedFieldsEntry) error {
	if fields.Empty() {
		return nil
	}
	entry := write
	entry.Manager = manager
	if i := findUpdateEntry(item, manager); i >= 0 {
		existing := item.ManagedFields[i]
		owned, err := decodeFields(existing)
		if err != nil {
			return err
		}
		fields = fields.Union(owned)
		if entry.Time.Before(existing.Time) {
			entry.Time = existing.Time // A user has acted since an interrupted import.
		}
		item.ManagedFields = slices.Delete(item.ManagedFields, i, i+1)
	}
	encoded, err := fields.ToJSON()
	if err != nil {
		return fmt.Errorf("encoding the fields of %s: %w", manager, err)
	}
	entry.FieldsV1 = metav1.NewFieldsV1(string(encoded))
	item.ManagedFields = append(item.ManagedFields, entry)
	return nil
}

// findUpdateEntry returns the index of the managedFields entry for a manager's creations and patches, or -1.
func findUpdateEntry(item *v1alpha1.WorkItem, manager string) int {
	return slices.IndexFunc(item.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		isUpdate := entry.Operation == metav1.ManagedFieldsOperationUpdate && entry.Subresource == ""
		return isUpdate && entry.Manager == manager
	})
}

func decodeFields(entry metav1.ManagedFieldsEntry) (*fieldpath.Set, error) {
	fields := fieldpath.NewSet()
	if err := fields.FromJSON(bytes.NewReader(entry.FieldsV1.GetRawBytes())); err != nil {
		return nil, fmt.Errorf("decoding the fields of %s: %w", entry.Manager, err)
	}
	return fields, nil
}
