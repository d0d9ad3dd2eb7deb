// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Cancel ends an item that is no longer needed.
type Cancel struct{}

func (Cancel) apply(c *change) Refusal {
	if isLink(c.Actor) {
		return NotPermitted
	}
	if refusal := c.checkSeenDue(); refusal != NotRefused {
		return refusal
	}
	if c.isAmbiguous() {
		return AmbiguousDeadline
	}
	if hasStateFromManifest(c.before) {
		c.warn(ManifestSetsState)
	}
	// A source keeps the cancellation of an item that never had a notification.
	if lifecycle.HasUnnotifiedSourceDate(c.before) && lifecycle.HasMovedSinceNotification(c.before) {
		c.warn(MovedBySource)
	} else {
		c.warnIfMoved()
	}
	deadline.Cancel(c.item)
	c.attribute(v1alpha1.ActionCancelled)
	return NotRefused
}
