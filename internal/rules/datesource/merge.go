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
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// lastApplied is the value of AnnotationLastApplied: the base of a three-way merge, as in kubectl apply. Unlike
// managedFields, it shows that a user removed a field, and it survives any backup and restore.
type lastApplied struct {
	// DateExpression is the hash of the resource, spec.certificates and the dueTimeExpression that produced the item's date.
	DateExpression string `json:"dateExpression"`
	// TextExpressions is the hash of the other expressions. Results holds the hash of each result, by field.
	TextExpressions string            `json:"textExpressions"`
	Results         map[string]string `json:"results,omitempty"`
	// Fields has the hash of each non-empty field, as the source wrote it.
	Fields map[string]string `json:"fields"`
}

func readLastApplied(item *v1alpha1.WorkItem) (applied lastApplied, ok bool) {
	err := json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationLastApplied]), &applied)
	return applied, err == nil && applied.Fields != nil
}

// ListAppliedAnnotations returns the annotations that a source's template has set on an item.
func ListAppliedAnnotations(item *v1alpha1.WorkItem) (keys []string) {
	applied, _ := readLastApplied(item)
	for name := range applied.Fields {
		if key, ok := strings.CutPrefix(name, "annotations/"); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// mergeFields updates the fields of an item that no user has changed: those from expressions when a result has
// changed, and all of them if reapply is set. It reports whether any such field is still out of date.
func (s *Source) mergeFields(item *v1alpha1.WorkItem, t *Task, reapply bool) (isOutdated bool) {
	desired := s.renderTemplate(t)
	applied, isRecorded := readLastApplied(item)
	if !isRecorded {
		applied.Fields = inferAppliedFields(item, desired)
	}
	hasNewResult := s.recordResults(&applied, t, desired)
	for name, field := range listFields(desired, applied.Fields) {
		if isFailure(t.texts[name]) {
			continue // Keep the last good value.
		}
		have := field.hash(item)
		want := field.hash(desired)
		if have == want && have != "" {
			applied.Fields[name] = want // Setting the source's value returns ownership to the source.
			continue
		}
		if have != applied.Fields[name] {
			continue // A user changed it.
		}
		// An item from an earlier release has no recorded results, so all seem new. The upgrade itself must change no spec.
		hasResultChanged := isRecorded && hasNewResult[name]
		if reapply || hasResultChanged {
			field.copy(item, desired)
			applied.Fields[name] = want
		} else if have != want {
			isOutdated = true
		}
	}
	maps.DeleteFunc(applied.Fields, func(_, hash string) bool { return hash == "" })
	applied.DateExpression = s.dateHash
	encoded, _ := json.Marshal(applied) // Encoding strings cannot fail.
	item.Annotations[v1alpha1.AnnotationLastApplied] = string(encoded)
	return isOutdated
}

// recordResults records the results of the text expressions, and returns the fields whose result has changed. A field
// that goes missing with an edit of the source is probably a typo: it does not count, and leaves the item outdated.
func (s *Source) recordResults(applied *lastApplied, t *Task, desired *v1alpha1.WorkItem) (hasChanged map[string]bool) {
	previous := applied.Results
	isEdited := applied.TextExpressions != s.textHash
	applied.Results = map[string]string{}
	applied.TextExpressions = s.textHash
	hasChanged = map[string]bool{}
	for name, err := range t.texts {
		result := specFields[name].hash(desired)
		if isFailure(err) {
			result = previous[name]
		}
		isTypo := isEdited && errors.Is(err, ErrMissingField)
		applied.Results[name] = result
		hasChanged[name] = result != previous[name] && !isTypo
	}
	return hasChanged
}

// hasEditedFields reports whether a user has changed a field that the source sets.
func hasEditedFields(item *v1alpha1.WorkItem) bool {
	applied, ok := readLastApplied(item)
	if !ok {
		return false
	}
	for name, field := range listFields(&v1alpha1.WorkItem{}, applied.Fields) {
		if field.hash(item) != applied.Fields[name] {
			return true
		}
	}
	return false
}

// NeedsManagedFields reports whether PlanSteps needs an item's managedFields, which caches drop. That is the case
// until the item has AnnotationLastApplied, which earlier releases did not write.
func NeedsManagedFields(item *v1alpha1.WorkItem) bool {
	_, ok := readLastApplied(item)
	return !ok && (lifecycle.IsActive(item) || isWithdrawn(item))
}

// inferAppliedFields reconstructs lastApplied.Fields. The source is the field manager that wrote AnnotationObject;
// a field that any other manager has written is the user's.
func inferAppliedFields(item, desired *v1alpha1.WorkItem) map[string]string {
	applied := map[string]string{}
	for name, field := range listFields(desired, nil) {
		isEdited := slices.ContainsFunc(item.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
			return ownsField(entry, name) && !ownsField(entry, "annotations/"+v1alpha1.AnnotationObject)
		})
		if isEdited {
			applied[name] = field.hash(desired)
		} else {
			applied[name] = field.hash(item)
		}
	}
	return applied
}

func ownsField(entry metav1.ManagedFieldsEntry, name string) bool {
	if entry.FieldsV1 == nil {
		return false
	}
	var owned map[string]any
	if err := json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned); err != nil {
		return false
	}
	path := strings.SplitN(name, "/", 2)
	if path[0] != "spec" {
		path = slices.Insert(path, 0, "metadata")
	}
	for _, key := range path {
		owned, _ = owned["f:"+key].(map[string]any)
	}
	return owned != nil
}
