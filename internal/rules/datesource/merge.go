// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"encoding/json"
	"errors"
	"maps"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// lastApplied is the value of AnnotationLastApplied: the base of a three-way merge, as in kubectl apply. Unlike
// managedFields, it shows that a user removed a field, and it survives any backup and restore.
type lastApplied struct {
	// DateExpression is the hash of the resource, spec.certificates and the dueTimeExpression that produced the item's date.
	DateExpression string `json:"dateExpression"`
	// TextExpressions is the hash of the other expressions. Results holds the hash of each result, by field path.
	TextExpressions string            `json:"textExpressions"`
	Results         map[string]string `json:"results,omitempty"`
	// Fields has the hash of each non-empty field as the source wrote it, by path.
	Fields map[string]string `json:"fields"`
}

// readLastApplied decodes an item's AnnotationLastApplied. ok is false if the annotation is invalid, or missing
// as in the format 0e26efe.
func readLastApplied(item *v1alpha1.WorkItem) (applied lastApplied, ok bool) {
	err := json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationLastApplied]), &applied)
	return applied, err == nil && applied.Fields != nil
}

// writeLastApplied sets an item's AnnotationLastApplied. It first removes the empty fields from applied.Fields.
func writeLastApplied(item *v1alpha1.WorkItem, applied lastApplied) {
	maps.DeleteFunc(applied.Fields, func(_, hash string) bool { return hash == "" })
	encoded, _ := json.Marshal(applied) // Encoding strings cannot fail.
	item.Annotations[v1alpha1.AnnotationLastApplied] = string(encoded)
}

// ListAppliedAnnotations returns the keys of the annotations that a source's template has set on an item. The cache keeps
// these annotations, because mergeFields would take a missing one for a user's edit.
func ListAppliedAnnotations(item *v1alpha1.WorkItem) (keys []string) {
	applied, _ := readLastApplied(item)
	for path := range applied.Fields {
		if key, ok := strings.CutPrefix(path, "annotations/"); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// mergeFields copies the values of the template and the expressions to an item, and records their hashes in
// AnnotationLastApplied. A field that differs from its recorded hash was edited by a user, and keeps the user's value.
// A change by a mutating webhook looks the same.
//
// If reapply is false, mergeFields copies only the fields whose expression has a new result, and the providers of an item that
// lacks one. It postpones other changes of the template, because adding a provider to the template would otherwise send a
// notification for every overdue item at once. isOutdated is true if a change was postponed.
func (s *Source) mergeFields(item *v1alpha1.WorkItem, task *Task, reapply bool) (isOutdated bool) {
	desired := s.renderTemplate(task)
	applied, isRecorded := readLastApplied(item)
	if !isRecorded {
		applied.Fields = itemfields.InferApplied(item, desired, "annotations/"+v1alpha1.AnnotationObject)
	}
	hasNewResult := s.recordResults(&applied, task, desired)
	for path, field := range itemfields.List(desired, applied.Fields) {
		if isFailure(task.textErrors[path]) {
			continue // The field's expression failed, so keep the last good value.
		}
		currentHash := field.Hash(item)
		desiredHash := field.Hash(desired)
		if currentHash == desiredHash && currentHash != "" {
			// The field has the source's value, so it no longer counts as edited, even if a user has set that value.
			// An empty field is not treated this way, so that the record still shows that a user removed the field.
			applied.Fields[path] = desiredHash
			continue
		}
		if isEditedByUser := currentHash != applied.Fields[path]; isEditedByUser {
			continue
		}
		// An item of the format 0e26efe has no recorded results, so every result seems new. Ignore these results, because an
		// upgrade of the operator must not change the item's spec.
		hasResultChanged := isRecorded && hasNewResult[path]
		if reapply || hasResultChanged || itemfields.NeedsRepair(item, path) {
			field.Copy(item, desired)
			applied.Fields[path] = desiredHash
		} else if currentHash != desiredHash {
			isOutdated = true
		}
	}
	applied.DateExpression = s.dateHash
	writeLastApplied(item, applied)
	return isOutdated
}

// recordResults stores the hashes of a task's title, description, assignee and class in applied.Results, for those that come from an
// expression. It reports for each of these field paths whether the hash has changed.
func (s *Source) recordResults(applied *lastApplied, task *Task, desired *v1alpha1.WorkItem) (hasNewResult map[string]bool) {
	wereExpressionsEdited := applied.TextExpressions != s.textHash
	fields := itemfields.List(desired, nil)
	results := map[string]string{}
	hasNewResult = map[string]bool{}
	for path, err := range task.textErrors {
		previous := applied.Results[path]
		if isFailure(err) {
			results[path] = previous // A failure is not a new result.
			continue
		}
		results[path] = fields[path].Hash(desired)
		// An expression that reads a missing field right after an edit probably has a typo, such as label.owner for labels.owner.
		// Its result does not count as new, so the item keeps its value.
		isTypo := wereExpressionsEdited && errors.Is(err, ErrMissingField)
		hasNewResult[path] = results[path] != previous && !isTypo
	}
	applied.Results = results
	applied.TextExpressions = s.textHash
	return hasNewResult
}

// hasEditedFields reports whether a user has changed a field since the source wrote it.
func hasEditedFields(item *v1alpha1.WorkItem) bool {
	applied, isRecorded := readLastApplied(item)
	if !isRecorded {
		return false // Without the record of what the source wrote, there is nothing to compare with.
	}
	noTemplate := &v1alpha1.WorkItem{} // With an empty item, itemfields.List lists only the labels and annotations in applied.Fields.
	for path, field := range itemfields.List(noTemplate, applied.Fields) {
		if field.Hash(item) != applied.Fields[path] {
			return true
		}
	}
	return false
}

// NeedsManagedFields reports whether the caller must pass an item to PlanSteps with its managedFields, which the cache drops. An
// item of the format 0e26efe has no AnnotationLastApplied, so only managedFields can show which fields a user has edited.
func NeedsManagedFields(item *v1alpha1.WorkItem) bool {
	if _, isRecorded := readLastApplied(item); isRecorded {
		return false
	}
	return !isFinishedByUser(item) // The source does not update the spec of a finished item, so edits do not matter.
}
