// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// explainDigest returns the finding for a digest that is due or finished. Its notifications have their own findings.
func (e explainer) explainDigest() Finding {
	phase := e.Item.Status.Phase
	finding := Finding{State: State(phase), Why: "The item is a digest, which lists other items and is not a task. "}
	if phase != v1alpha1.PhaseOverdue {
		finding.Why += "It is " + strings.ToLower(string(phase)) + "."
		finding.Next = "Nothing."
		return finding
	}
	finding.Why += "It has the phase Overdue until its notifications are sent."
	finding.Next = "While its schedule exists, the operator completes it after that, or cancels it when the next digest is created."
	finding.reassurance = "Nothing for the item itself. Completing it would stop its unsent notifications."
	return finding
}
