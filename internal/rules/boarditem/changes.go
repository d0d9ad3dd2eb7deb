// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// DefinitionFields are the fields that EditDefinition writes.
var DefinitionFields = []string{FieldTitle, FieldRenewal, FieldPriority, FieldLink, FieldDescription}

// DescribeChanges returns the note for the record of an edit, such as "Priority: “Normal” → “High”", or "" if no definition
// in before has changed. The owner and the date have records of their own.
func DescribeChanges(before, after Values) string {
	var changes []string
	for _, field := range DefinitionFields {
		if former, ok := before[field]; ok && former != after[field] {
			changes = append(changes, apiutil.Capitalize(field)+": "+quote(field, former)+" → "+quote(field, after[field]))
		}
	}
	return strings.Join(changes, "; ")
}

func quote(field, value string) string {
	const maxLength = 300 // An edit of all fields then still fits into a record.
	if field == FieldRenewal {
		value = DescribeRenewal(value)
	}
	if value == "" {
		return "none"
	}
	return "“" + apiutil.Shorten(strings.Join(strings.Fields(value), " "), maxLength) + "”"
}
