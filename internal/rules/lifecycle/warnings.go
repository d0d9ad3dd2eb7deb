// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// Warning is a way in which an item is probably not what its users expect.
type Warning struct {
	// Name is one word, such as DueTimeDropped or NotRenewed.
	Name    string
	Message string
}

// ListWarnings returns what the DueTimeDropped and Misleading conditions report once the controller has seen the item's
// current spec.
func ListWarnings(item *v1alpha1.WorkItem) []Warning {
	var warnings []Warning
	if c := dueTimeDroppedCondition(item); !c.isAbsent() {
		warnings = append(warnings, Warning{Name: v1alpha1.ConditionDueTimeDropped, Message: c.message.String()})
	}
	if c := misleadingCondition(item); !c.isAbsent() {
		warnings = append(warnings, Warning{Name: c.reason, Message: c.message.String()})
	}
	return warnings
}
