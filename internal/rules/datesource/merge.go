// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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

// readLastApplied decodes an item's AnnotationLastApplied. ok is false if that is invalid or missing, as on an item that an earlier
// release wrote.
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

// ListAppliedAnnotations returns the keys of the annotations that a source's template has set on an item.
func ListAppliedAnnotations(item *v1alpha1.WorkItem) (keys []string) {
	applied, _ := readLastApplied(item)
	for path := range applied.Fields {
		if key, ok := strings.CutPrefix(path, "annotations/"); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// mergeFields copies the values of the template and the expressions to an item, except to fields that a user has edited. It
// records what it wrote in AnnotationLastApplied.
//
// Without reapply, it copies only the expression results that have changed. An edit of the template then waits, so that a new
// provider is not notified of every overdue item at once. isOutdated reports that such an edit is waiting.
func (s *Source) mergeFields(item *v1alpha1.WorkItem, task *Task, reapply bool) (isOutdated bool) {
	desired := s.renderTemplate(task)
	applied, isRecorded := readLastApplied(item)
	if !isRecorded {
		applied.Fields = inferAppliedFields(item, desired)
	}
	hasNewResult := s.recordResults(&applied, task, desired)
	for path, field := range listFields(desired, applied.Fields) {
		if isFailure(task.textErrors[path]) {
			continue // The field's expression failed, so keep the last good value.
		}
		currentHash := field.hash(item)
		desiredHash := field.hash(desired)
		if currentHash == desiredHash && currentHash != "" {
			applied.Fields[path] = desiredHash // A user who sets the source's value hands the field back to the source.
			continue
		}
		if isEditedByUser := currentHash != applied.Fields[path]; isEditedByUser {
			continue
		}
		// An item from an earlier release has no recorded results, so all seem new. The upgrade itself must change no spec.
		hasResultChanged := isRecorded && hasNewResult[path]
		if reapply || hasResultChanged {
			field.copy(item, desired)
			applied.Fields[path] = desiredHash
		} else if currentHash != desiredHash {
			isOutdated = true
		}
	}
	applied.DateExpression = s.dateHash
	writeLastApplied(item, applied)
	return isOutdated
}

// recordResults stores the hashes of a task's expression results in applied, and reports for each field path whether the result
// differs from the one that was stored before.
func (s *Source) recordResults(applied *lastApplied, task *Task, desired *v1alpha1.WorkItem) (hasNewResult map[string]bool) {
	wereExpressionsEdited := applied.TextExpressions != s.textHash
	results := map[string]string{}
	hasNewResult = map[string]bool{}
	for path, err := range task.textErrors {
		previous := applied.Results[path]
		if isFailure(err) {
			results[path] = previous
			continue
		}
		results[path] = specFields[path].hash(desired)
		// If a field goes missing just as the expressions are edited, as from labels.owner to label.owner, that is probably a
		// typo. The item keeps its value and counts as outdated.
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
		return false
	}
	noTemplate := &v1alpha1.WorkItem{} // Only the labels and annotations that were applied matter, not those of the current template.
	for path, field := range listFields(noTemplate, applied.Fields) {
		if field.hash(item) != applied.Fields[path] {
			return true
		}
	}
	return false
}

// NeedsManagedFields reports whether PlanSteps needs an item's managedFields, which caches drop. They are the only way to
// recognize a user's edits on an item from an earlier release, which has no AnnotationLastApplied.
func NeedsManagedFields(item *v1alpha1.WorkItem) bool {
	if _, isRecorded := readLastApplied(item); isRecorded {
		return false
	}
	return !isFinishedByUser(item) // The fields of a finished item are never merged again.
}

// inferAppliedFields reconstructs lastApplied.Fields for an item from an earlier release.
//
// A field that only the source has written still has the applied value. For one that a user has written, the applied value is
// unknown. The desired value stands in for it, so that mergeFields sees a difference and keeps the user's edit.
func inferAppliedFields(item, desired *v1alpha1.WorkItem) map[string]string {
	applied := map[string]string{}
	for path, field := range listFields(desired, nil) {
		if isWrittenByUser(item, path) {
			applied[path] = field.hash(desired)
		} else {
			applied[path] = field.hash(item)
		}
	}
	return applied
}

// isWrittenByUser reports whether a field manager other than the source owns a field. The source is recognized as the manager
// that owns AnnotationObject.
func isWrittenByUser(item *v1alpha1.WorkItem, path string) bool {
	return slices.ContainsFunc(item.ManagedFields, func(manager metav1.ManagedFieldsEntry) bool {
		return ownsField(manager, path) && !ownsField(manager, "annotations/"+v1alpha1.AnnotationObject)
	})
}

// ownsField reports whether an entry of managedFields lists a field. For the path labels/team, the entry must contain
// {"f:metadata": {"f:labels": {"f:team": {}}}}.
func ownsField(manager metav1.ManagedFieldsEntry, path string) bool {
	if manager.FieldsV1 == nil {
		return false
	}
	var owned map[string]any
	if err := json.Unmarshal(manager.FieldsV1.GetRawBytes(), &owned); err != nil {
		return false
	}
	keys := strings.SplitN(path, "/", 2) // The key of a label or an annotation can contain a slash itself.
	if keys[0] != "spec" {
		keys = slices.Insert(keys, 0, "metadata")
	}
	for _, key := range keys {
		owned, _ = owned["f:"+key].(map[string]any)
	}
	return owned != nil
}
