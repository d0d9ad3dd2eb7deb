// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// clearingInterval spaces the removals of stored bodies. After an upgrade, every retained outbox may have one, and their
// writes must not delay a delivery.
const clearingInterval = 50 * time.Millisecond

// pacer admits one outbox per clearingInterval. It keeps nothing for those that wait.
type pacer struct {
	mu sync.Mutex
	// nextAdmission is when an outbox may pass, and lastRetry is the latest time for which one was requeued.
	nextAdmission, lastRetry time.Time
}

// admit reports whether an outbox may pass now. Otherwise it returns a time to retry that no other outbox has.
func (p *pacer) admit(now time.Time) (retry time.Time, isAdmitted bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !now.Before(p.nextAdmission) {
		p.nextAdmission = now.Add(clearingInterval)
		return time.Time{}, true
	}
	// Twice the interval, so that a reconcile that is slightly late does not send the next outbox to the end of the queue.
	p.lastRetry = datetime.Later(p.lastRetry, now).Add(2 * clearingInterval)
	return p.lastRetry, false
}

// clearStoredBody removes the response that the formats up to a163f13e quote in a Sent outbox. It needs no claim, because no
// version writes such a status again. The update enqueues the outbox.
func (r *Reconciler) clearStoredBody(ctx context.Context, f outbox.Facts) error {
	if retry, isAdmitted := r.clearings.admit(f.Now); !isAdmitted {
		return requeueAt(retry, f.Now)
	}
	live := &v1alpha1.NotificationOutbox{} // The cache has only a summary of the status.
	if err := r.API.Get(ctx, client.ObjectKeyFromObject(f.Outbox), live); err != nil {
		return err
	}
	if !outbox.HasStoredBody(live) {
		return nil // Another replica was first.
	}
	if _, err := r.updateStatus(ctx, live, outbox.ClearStoredBody(live)); err != nil {
		return err
	}
	logf.FromContext(ctx).V(1).Info("Removed the stored response from NotificationOutbox")
	return nil
}
