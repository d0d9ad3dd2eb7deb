// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// findThread returns the receipt of the provider's first message about the same deadline and occurrence, so that this
// message joins its thread. It is empty if there was none or the cache does not show it yet; then the message is sent
// on its own. The first message to the same recipient is preferred, because another recipient's thread may be
// elsewhere.
func (r *Reconciler) findThread(ctx context.Context, f outbox.Facts, to v1alpha1.Recipient) string {
	if outbox.IsDeletionResolve(f.Outbox) {
		return f.Outbox.Status.Receipt // It was copied from the trigger while the outbox was dormant.
	}
	if outbox.HasTicket(f.Outbox) {
		return outbox.FindTicket(f)
	}
	if replyTo := f.Outbox.Spec.Payload.ReplyTo; replyTo != "" || f.Item == nil {
		return replyTo
	}
	own := outbox.FindIntent(f)
	first := ""
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		if in.OutboxName == f.Outbox.Name || !intent.IsSameThread(in, own) {
			continue
		}
		earlier := &v1alpha1.NotificationOutbox{}
		key := client.ObjectKey{Namespace: f.Outbox.Namespace, Name: in.OutboxName}
		if err := r.Client.Get(ctx, key, earlier); err != nil {
			continue
		}
		if !outbox.MatchesIntent(earlier, f.Item, in) || earlier.Status.Receipt == "" {
			continue
		}
		if earlier.Spec.Payload.Format != f.Outbox.Spec.Payload.Format {
			continue // The provider had another type then.
		}
		if outbox.DeliveredTo(earlier) == to {
			return earlier.Status.Receipt
		}
		first = cmp.Or(first, earlier.Status.Receipt)
	}
	return first
}
