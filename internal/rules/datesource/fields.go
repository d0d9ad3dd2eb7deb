// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// A field is a part of an item that the template or an expression sets. Its name is "spec/NAME", "labels/KEY"
// or "annotations/KEY". These are the fields that an expression can set.
const (
	fieldTitle       = "spec/title"
	fieldDescription = "spec/description"
	fieldAssignee    = "spec/assignee"
)

// accessor reads and copies one field.
type accessor struct {
	// hash is empty if the field is not set.
	hash func(item *v1alpha1.WorkItem) string
	copy func(to, from *v1alpha1.WorkItem)
}

type itemSpec = v1alpha1.WorkItemSpec

var specFields = map[string]accessor{
	fieldTitle:         accessSpec(func(s *itemSpec) *string { return &s.Title }),
	fieldDescription:   accessSpec(func(s *itemSpec) *string { return &s.Description }),
	fieldAssignee:      accessSpec(func(s *itemSpec) *string { return &s.Assignee }),
	"spec/links":       accessSpec(func(s *itemSpec) *[]v1alpha1.Link { return &s.Links }),
	"spec/priority":    accessSpec(func(s *itemSpec) *v1alpha1.WorkItemPriority { return &s.Priority }),
	"spec/notify":      accessSpec(func(s *itemSpec) *[]v1alpha1.NotifyTarget { return &s.Notify }),
	"spec/reminders":   accessSpec(func(s *itemSpec) *[]v1alpha1.Reminder { return &s.Reminders }),
	"spec/repeatEvery": accessSpec(func(s *itemSpec) *string { return &s.RepeatEvery }),
	"spec/escalations": accessSpec(func(s *itemSpec) *[]v1alpha1.EscalationStep { return &s.Escalations }),
}

// reservedKeys are the labels and annotations in which a source keeps its state, and the label that would turn a task
// into a digest. A template cannot set them.
var reservedKeys = []string{
	v1alpha1.LabelSource, v1alpha1.LabelObjectUID, v1alpha1.AnnotationObject, v1alpha1.AnnotationObjectDate,
	v1alpha1.AnnotationPreviousDate, v1alpha1.AnnotationWithdrawnDate, v1alpha1.AnnotationLastApplied,
	v1alpha1.AnnotationReapplyTemplate, v1alpha1.AnnotationResumedOccurrences, v1alpha1.AnnotationCertificate, v1alpha1.LabelDigest,
}

func accessSpec[T any](field func(*itemSpec) *T) accessor {
	return accessor{
		hash: func(item *v1alpha1.WorkItem) string { return hashValue(*field(&item.Spec)) },
		copy: func(to, from *v1alpha1.WorkItem) { *field(&to.Spec) = *field(&from.Spec) },
	}
}

func accessMetadata(entries func(*v1alpha1.WorkItem) map[string]string, key string) accessor {
	return accessor{
		hash: func(item *v1alpha1.WorkItem) string {
			if value, ok := entries(item)[key]; ok {
				return hashValue("=" + value) // An empty value is still set.
			}
			return ""
		},
		copy: func(to, from *v1alpha1.WorkItem) {
			delete(entries(to), key)
			if value, ok := entries(from)[key]; ok {
				entries(to)[key] = value
			}
		},
	}
}

// listFields returns the spec fields, the labels and annotations of desired, and those that were applied before.
func listFields(desired *v1alpha1.WorkItem, applied map[string]string) map[string]accessor {
	fields := maps.Clone(specFields)
	metadata := map[string]func(*v1alpha1.WorkItem) map[string]string{
		"labels/":      (*v1alpha1.WorkItem).GetLabels,
		"annotations/": (*v1alpha1.WorkItem).GetAnnotations,
	}
	for prefix, entries := range metadata {
		for key := range entries(desired) {
			fields[prefix+key] = accessMetadata(entries, key)
		}
		for name := range applied {
			if key, ok := strings.CutPrefix(name, prefix); ok {
				fields[name] = accessMetadata(entries, key)
			}
		}
	}
	return fields
}

// hashValue returns a short hash, or "" for an empty value. Hashes are stored, so the method must not change.
func hashValue(value any) string {
	encoded, _ := json.Marshal(value) // API types always encode.
	if slices.Contains([]string{`""`, "null", "[]", "{}"}, string(encoded)) {
		return ""
	}
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:6])
}
