// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"encoding/json"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// lastApplied is the value of AnnotationLastApplied. It is a subset of a source's, so the cache reads both in the same way.
type lastApplied struct {
	// Fields has the hash of each non-empty field as the template set it, by path.
	Fields map[string]string `json:"fields"`
}

func readApplied(item *v1alpha1.WorkItem) (fields map[string]string, isRecorded bool) {
	var applied lastApplied
	err := json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationLastApplied]), &applied)
	return applied.Fields, err == nil && applied.Fields != nil
}

func writeApplied(item *v1alpha1.WorkItem, fields map[string]string) {
	maps.DeleteFunc(fields, func(_, hash string) bool { return hash == "" })
	encoded, _ := json.Marshal(lastApplied{Fields: fields}) // Encoding strings cannot fail.
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, v1alpha1.AnnotationLastApplied, string(encoded))
}

func hashFields(item *v1alpha1.WorkItem) map[string]string {
	hashes := map[string]string{}
	for path, field := range itemfields.List(item, nil) {
		hashes[path] = field.Hash(item)
	}
	return hashes
}

// renderTemplate returns the values that the template gives the items of an entry, without the labels that identify them.
func renderTemplate(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor) *v1alpha1.WorkItem {
	item := renderItem(s, entry, time.Time{})
	delete(item.Labels, v1alpha1.LabelSchedule)
	delete(item.Labels, v1alpha1.LabelEntry)
	// The API server's default would otherwise look like a user's edit.
	item.Spec.Priority = cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal)
	return item
}

// findEntry returns the entry of spec.each that an item was created for. ok is false if the entry has been removed.
func findEntry(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) (_ v1alpha1.ScheduledFor, ok bool) {
	for _, entry := range Entries(s) {
		if isItemOfEntry(s, item, entry) {
			return entry, true
		}
	}
	return v1alpha1.ScheduledFor{}, false
}

func isItemOfEntry(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem, entry v1alpha1.ScheduledFor) bool {
	if label := item.Labels[v1alpha1.LabelEntry]; label != "" || IsTransferred(item) {
		return label == entry.Name
	}
	due, _ := time.Parse(nameTimeLayout, getDueTimeSuffix(item.Name)) // BelongsToSchedule has validated the suffix.
	names := NewItemNames(s.Name, entry.Name, due)
	return item.Name == names.Usual || item.Name == names.Fallback
}

// shouldFollowTemplate is false for a finished item, which is the record of the work, and for a digest, which the next one replaces.
func shouldFollowTemplate(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) bool {
	if s.Spec.Digest != nil || apiutil.IsDigest(item) {
		return false
	}
	return deadline.Of(item).IsActive()
}

// MergeTemplate compares an item of a schedule with the template, and returns the copy to store. The template's values are
// copied only if the item has AnnotationReapplyTemplate, because a new provider would otherwise be notified of every overdue
// item at once. The exception is the providers of an item that lacks one. A field that a user has edited is never copied.
//
// isOutdated is true if the annotation would change the returned item.
func MergeTemplate(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) (merged *v1alpha1.WorkItem, isOutdated bool) {
	_, shouldReapply := item.Annotations[v1alpha1.AnnotationReapplyTemplate]
	if !shouldReapply && !shouldFollowTemplate(s, item) {
		return item, false // A schedule can have years of finished items, which need no copy.
	}
	if shouldFollowTemplate(s, item) {
		merged, isOutdated = mergeFields(s, item, func(path string) bool { return shouldReapply || itemfields.NeedsRepair(item, path) })
	} else {
		merged = item.DeepCopy()
	}
	delete(merged.Annotations, v1alpha1.AnnotationReapplyTemplate)
	return merged, isOutdated
}

// mergeFields returns a copy of an open item that has the template's value in each field that shouldCopy selects and no user has
// edited. isOutdated is true if another unedited field differs from the template.
func mergeFields(
	s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem, shouldCopy func(path string) bool,
) (merged *v1alpha1.WorkItem, isOutdated bool) {
	merged = item.DeepCopy()
	entry, hasEntry := findEntry(s, item)
	desired := renderTemplate(s, entry)
	applied, isRecorded := readApplied(item)
	if !isRecorded {
		applied = inferApplied(item, desired)
	}
	fields := itemfields.List(desired, applied)
	if !hasEntry {
		delete(fields, itemfields.Assignee) // Removing an entry does not take the open work away from its assignee.
	}
	for path, field := range fields {
		currentHash := field.Hash(item)
		desiredHash := field.Hash(desired)
		if currentHash == desiredHash {
			applied[path] = desiredHash // The field follows the template again, even if a user has set this value.
			continue
		}
		if isEditedByUser := currentHash != applied[path]; isEditedByUser {
			// The cache keeps only recorded annotations. If the template adds one that a user had already set, that
			// annotation would seem to be missing forever without a record.
			applied[path] = cmp.Or(applied[path], desiredHash)
			continue
		}
		if !shouldCopy(path) {
			isOutdated = true
			continue
		}
		field.Copy(merged, desired)
		applied[path] = desiredHash
	}
	writeApplied(merged, applied)
	return apiutil.ProtectFromPruning(merged), isOutdated
}
