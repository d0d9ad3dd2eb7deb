// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

const doubtfulDeadline = "finished in the file, but the item is active because that may refer to its previous date; " +
	`if so, clear the status and the date of completion; if the new date is done, use "complete"`

// IsInDoubt reports whether a row is done, but its item is active because that may refer to the previous deadline. A user who
// completes, reopens or renews the item settles its row.
func (c *Change) IsInDoubt() bool {
	row := c.Entry.decision
	if row.state != v1alpha1.StateCompleted || isCompletedByUser(c.After) {
		return false
	}
	d := deadline.Of(c.After)
	if !d.IsActive() || d.Previous == nil || d.Origin != deadline.FromManifest {
		return false
	}
	// For example, a list of renewals keeps the date of the last one.
	isOfPrevious := row.isConfirmed && d.IsNearerToPrevious(deadline.LastCompletion(c.Entry.Item).Time)
	return !isOfPrevious
}

// ListDoubts returns the warnings for the rows whose state is in doubt.
func (p *Plan) ListDoubts() []string {
	var warnings rowMessages
	for i := range p.Changes {
		change := &p.Changes[i]
		if change.IsInDoubt() {
			warnings.addText(change.Entry.Row, doubtfulDeadline)
		}
	}
	return warnings.list()
}
