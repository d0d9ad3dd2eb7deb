// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// listDroppedWarnings names each due time that a user has set and that a changed row replaces. The list is not shortened,
// because each one is a date that no longer notifies.
func (p *Plan) listDroppedWarnings() (warnings []string) {
	for _, change := range p.Changes {
		dropped := change.findDroppedDueTime()
		if dropped == nil {
			continue
		}
		item := change.After
		date := apiutil.FormatTimestamp(dropped)
		warning := fmt.Sprintf("row %d: the changed date drops the due time %s that a user set for %s", change.Entry.Row, date, item.Name)
		if deadline.FindDroppedRenewal(item) != nil {
			command := apiutil.PluginCommand(item.Namespace, "complete "+item.Name+" --next "+date)
			warning += "; if the row only corrects the completed date, renew the item again with: " + command
		} else {
			warning += "; to keep that time, enter it in the file"
		}
		warnings = append(warnings, warning)
	}
	return warnings
}

// findDroppedDueTime returns the due time that a user has set and that a change replaces, or nil. It compares both versions of
// the item, because Deadline.Dropped is gone if the row also completes the item.
func (c *Change) findDroppedDueTime() *metav1.Time {
	if !c.isMoved() {
		return nil
	}
	chosen := deadline.FindDroppedRenewal(c.Before) // An earlier correction has dropped it, but a completion would restore it.
	if before := deadline.Of(c.Before); before.IsActive() && before.Origin != deadline.FromManifest {
		chosen = before.Due
	}
	after := deadline.Of(c.After)
	if chosen == nil || chosen.Equal(after.Due) {
		return nil
	}
	if after.Previous != nil && chosen.Equal(after.Previous.DueTime) {
		return nil // The row has completed that due time.
	}
	return chosen
}
