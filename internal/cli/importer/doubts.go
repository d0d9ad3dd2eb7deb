// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

const doubtfulDeadline = "finished in the file, but the item is active because that may refer to its previous date; " +
	`if so, clear the status and the date of completion; if the new date is done, use "complete"`

// describeReadings returns the warning for a doubt, with the flags for each reading.
func (p *parser) describeReadings(d decision) string {
	assumption := d.doubt + ", so the row counts as not finished"
	if d.state == v1alpha1.StateCompleted {
		assumption = "counts as done, although " + d.doubt
	}
	confirm := formatColumnFlag(d.field, p.columns.readHeader(d.field))
	deny := formatColumnFlag(d.field, "")
	// Without its status, a row's date of completion would raise the same doubt.
	if d.field == FieldStatus && p.columns.has(FieldCompletedAt) && !p.hasPlannedHeader(FieldCompletedAt) {
		confirm += " " + formatColumnFlag(FieldCompletedAt, p.columns.readHeader(FieldCompletedAt))
		deny += " " + formatColumnFlag(FieldCompletedAt, "")
	}
	howOften := "the import remembers either"
	if p.IsOffline {
		howOften = "in every run without a cluster"
	}
	warning := fmt.Sprintf("%s; if the column ends the task, pass %s; if not, pass %s (%s)", assumption, confirm, deny, howOften)
	if d.field == FieldStatus {
		warning += "; " + formatColumnFlag(FieldStatus, "") + " ignores cancellations too"
	}
	return warning
}

// IsInDoubt reports whether the item's state rests on an assumption that no user has confirmed.
func (c *Change) IsInDoubt() bool { return c.doubt() != "" }

// doubt returns the warning for a row whose state is in doubt, or "". A user who completes, reopens or renews the item
// settles its row.
func (c *Change) doubt() string {
	d := deadline.Of(c.After)
	row := c.Entry.decision
	if row.state == notFinished {
		if d.IsActive() && !d.IsRenewedPast(c.Entry.Item.Spec.DueTime) {
			return c.Entry.doubtWarning
		}
		return ""
	}
	if row.state == v1alpha1.StateCancelled || isCompletedByUser(c.After) {
		return ""
	}
	if d.IsCompleted() {
		return c.Entry.doubtWarning
	}
	if !d.IsActive() || d.Previous == nil || d.Origin != deadline.FromManifest {
		return ""
	}
	doneAt := deadline.LastCompletion(c.Entry.Item).Time
	if row.isConfirmed && d.IsNearerToPrevious(doneAt) {
		return "" // For example, a list of renewals keeps the date of the last one.
	}
	return doubtfulDeadline
}

// ListDoubts returns the warnings for the rows whose state is in doubt.
func (p *Plan) ListDoubts() []string {
	var warnings rowMessages
	for i := range p.Changes {
		change := &p.Changes[i]
		if doubt := change.doubt(); doubt != "" {
			warnings.addText(change.Entry.Row, doubt)
		}
	}
	return warnings.list()
}
