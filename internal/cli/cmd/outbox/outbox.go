// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// NewCommand returns the "outbox" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	return cmdutil.NewGroup("outbox", "List, replay and resolve notifications",
		newListCommand(f), newReplayCommand(f), newResolveCommand(f))
}

// phaseOf returns the phase of an outbox, which defaults to Pending.
func phaseOf(ob *v1alpha1.NotificationOutbox) v1alpha1.OutboxPhase {
	return cmp.Or(ob.Status.Phase, v1alpha1.OutboxPending)
}

// phaseOrder lists the phases from most to least in need of attention.
var phaseOrder = []v1alpha1.OutboxPhase{
	v1alpha1.OutboxHeld, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxPending, v1alpha1.OutboxSuperseded, v1alpha1.OutboxSent,
}

// compareOutboxes orders outboxes by phaseOrder, then oldest first.
func compareOutboxes(a, b v1alpha1.NotificationOutbox) int {
	return cmp.Or(
		cmp.Compare(slices.Index(phaseOrder, phaseOf(&a)), slices.Index(phaseOrder, phaseOf(&b))),
		a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Name, b.Name),
	)
}
