// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package itemfields compares and copies the fields of a WorkItem that a template sets. Schedules and sources store the
// hashes of what they wrote, so that they can recognize and keep a user's edits.
package itemfields

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// A field is a part of an item that the template or an expression sets. Its path is "spec/NAME", "labels/KEY"
// or "annotations/KEY". These are the fields that an expression can set.
const (
	Title       = "spec/title"
	Description = "spec/description"
	Assignee    = "spec/assignee"
	ClassName   = "spec/className"
)

// Zone is the path of spec.timeZone.
const Zone = "spec/timeZone"

// The fields that can supply providers, besides ClassName.
const (
	notify      = "spec/notify"
	reminders   = "spec/reminders"
	escalations = "spec/escalations"
)

// Accessor reads and copies one field.
type Accessor struct {
	// Hash is empty if the field is not set.
	Hash func(item *v1alpha1.WorkItem) string
	Copy func(to, from *v1alpha1.WorkItem)
}

type itemSpec = v1alpha1.WorkItemSpec

var specFields = map[string]Accessor{
	Title:              accessSpec(func(s *itemSpec) *string { return &s.Title }),
	Description:        accessSpec(func(s *itemSpec) *string { return &s.Description }),
	Assignee:           accessSpec(func(s *itemSpec) *string { return &s.Assignee }),
	"spec/links":       accessSpec(func(s *itemSpec) *[]v1alpha1.Link { return &s.Links }),
	"spec/priority":    accessSpec(func(s *itemSpec) *v1alpha1.WorkItemPriority { return &s.Priority }),
	Zone:               accessSpec(func(s *itemSpec) *string { return &s.TimeZone }),
	"spec/allDay":      accessSpec(func(s *itemSpec) *bool { return &s.AllDay }),
	ClassName:          accessSpec(func(s *itemSpec) *string { return &s.ClassName }),
	notify:             accessInheritable(func(s *itemSpec) *[]v1alpha1.NotifyTarget { return &s.Notify }),
	reminders:          accessInheritable(func(s *itemSpec) *[]v1alpha1.Reminder { return &s.Reminders }),
	"spec/repeatEvery": accessSpec(func(s *itemSpec) *string { return &s.RepeatEvery }),
	escalations:        accessInheritable(func(s *itemSpec) *[]v1alpha1.EscalationStep { return &s.Escalations }),
}

// accessSpec returns the accessor for the spec field whose address the argument returns.
func accessSpec[T any](addressIn func(*itemSpec) *T) Accessor {
	return Accessor{
		Hash: func(item *v1alpha1.WorkItem) string { return HashValue(*addressIn(&item.Spec)) },
		Copy: func(to, from *v1alpha1.WorkItem) { *addressIn(&to.Spec) = *addressIn(&from.Spec) },
	}
}

// emptyListHash is the hash of a list that means none.
const emptyListHash = "[]"

// accessInheritable is accessSpec for a list that means none if it is empty, but comes from the item's class if it is absent.
func accessInheritable[T any](addressIn func(*itemSpec) *[]T) Accessor {
	field := accessSpec(addressIn)
	field.Hash = func(item *v1alpha1.WorkItem) string {
		list := *addressIn(&item.Spec)
		if list != nil && len(list) == 0 {
			return emptyListHash
		}
		return HashValue(list)
	}
	return field
}

// accessMetadata returns the accessor for one label or annotation. entriesOf returns the labels or the annotations of an item.
// Copy changes that map in place, so the map must not be nil in the item that it copies to.
func accessMetadata(entriesOf func(*v1alpha1.WorkItem) map[string]string, key string) Accessor {
	return Accessor{
		Hash: func(item *v1alpha1.WorkItem) string {
			if value, ok := entriesOf(item)[key]; ok {
				// HashValue returns "" for an empty string. Without the prefix, a label such as team: "" would count as not set.
				return HashValue("=" + value)
			}
			return ""
		},
		Copy: func(to, from *v1alpha1.WorkItem) {
			delete(entriesOf(to), key)
			if value, ok := entriesOf(from)[key]; ok {
				entriesOf(to)[key] = value
			}
		},
	}
}

// List returns an accessor for each field that a template manages on an item, keyed by a path such as spec/title or
// labels/team. The result has all of specFields, and the labels and annotations of the desired item.
//
// appliedFields has the paths that were applied earlier. Its labels and annotations are included too, so that a label which
// was removed from the template can also be removed from the item.
func List(desired *v1alpha1.WorkItem, appliedFields map[string]string) map[string]Accessor {
	fields := maps.Clone(specFields)
	metadata := map[string]func(*v1alpha1.WorkItem) map[string]string{
		"labels/":      (*v1alpha1.WorkItem).GetLabels,
		"annotations/": (*v1alpha1.WorkItem).GetAnnotations,
	}
	for prefix, entriesOf := range metadata {
		for key := range entriesOf(desired) {
			fields[prefix+key] = accessMetadata(entriesOf, key)
		}
		for path := range appliedFields {
			if key, ok := strings.CutPrefix(path, prefix); ok {
				fields[path] = accessMetadata(entriesOf, key)
			}
		}
	}
	return fields
}

// TimeZone returns the spec.timeZone that a template gives its items. ownerZone is that of its schedule or source. A stored
// template can have an unknown zone, which is omitted because the API server would reject each item.
func TimeZone(template *v1alpha1.WorkItemTemplateSpec, ownerZone string) string {
	if _, isKnown := v1alpha1.LoadZone(template.TimeZone); isKnown {
		return template.TimeZone
	}
	if template.AllDay {
		return ownerZone
	}
	return ""
}

// CheckTimeZone returns a warning if TimeZone omits the zone of a template.
func CheckTimeZone(template *v1alpha1.WorkItemTemplateSpec) []string {
	name := template.TimeZone
	if _, isKnown := v1alpha1.LoadZone(name); isKnown || name == "" {
		return nil
	}
	return []string{"spec.template.spec.timeZone: " + name + " is unknown, so items do not get it; use " + datetime.SuggestZone(name)}
}

// HashValue returns a short hash, or "" for an empty value. Existing items store these hashes, so the algorithm must not change.
func HashValue(value any) string {
	encoded, _ := json.Marshal(value) // API types always encode.
	if slices.Contains([]string{`""`, "null", "false", "[]", "{}"}, string(encoded)) {
		return ""
	}
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:6])
}
