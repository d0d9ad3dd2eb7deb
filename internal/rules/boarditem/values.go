// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"cmp"
	"maps"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// The names of the fields that a user enters.
const (
	FieldTitle       = "title"
	FieldDate        = "date"
	FieldOwner       = "owner"
	FieldRenewal     = "renewal"
	FieldPriority    = "priority"
	FieldDescription = "description"
	// FieldLink is the URL of the first link.
	FieldLink = "link"
	// FieldReminder is the lead time of an additional reminder. Only a new item has this field.
	FieldReminder = "reminder"
)

// Fields lists the names of all fields.
var Fields = []string{FieldTitle, FieldDate, FieldOwner, FieldRenewal, FieldPriority, FieldDescription, FieldLink, FieldReminder}

// Values has the text of each field, by name.
type Values map[string]string

// NewValues reads each field with get. It normalizes white space, which browsers change even in a field that the user has
// not touched.
func NewValues(get func(field string) string) Values {
	values := Values{}
	for _, field := range Fields {
		values[field] = strings.Join(strings.Fields(get(field)), " ")
	}
	lineBreaks := strings.NewReplacer("\r\n", "\n", "\r", "\n")
	values[FieldDescription] = strings.TrimSpace(lineBreaks.Replace(get(FieldDescription)))
	values[FieldLink] = bareFragmentPattern.ReplaceAllString(values[FieldLink], "$1/#")
	values[FieldPriority] = cmp.Or(values[FieldPriority], string(v1alpha1.PriorityNormal))
	return values
}

// ReadValues returns what the form shows for an item.
func ReadValues(item *v1alpha1.WorkItem, zone *time.Location) Values {
	spec := &item.Spec
	stored := Values{
		FieldTitle: spec.Title, FieldOwner: spec.Assignee, FieldPriority: string(spec.Priority), FieldDescription: spec.Description,
	}
	if due := deadline.CurrentDueTime(item); due != nil {
		stored[FieldDate] = due.In(deadline.DayZone(item, zone)).Format(time.DateOnly)
	}
	if len(spec.Links) > 0 {
		stored[FieldLink] = spec.Links[0].URL
	}
	if spec.Renewal != nil {
		stored[FieldRenewal] = spec.Renewal.Every
	}
	return NewValues(func(field string) string { return stored[field] })
}

// Merge applies a user's changes, from shown to entered, to the current values. conflicts names the fields that another user
// has changed differently in the meantime. They keep the entered value.
func Merge(shown, entered, current Values) (merged Values, conflicts []string) {
	merged = maps.Clone(current)
	for _, field := range Fields {
		if entered[field] == shown[field] {
			continue
		}
		merged[field] = entered[field]
		if current[field] != shown[field] && current[field] != entered[field] {
			conflicts = append(conflicts, field)
		}
	}
	return merged, conflicts
}
