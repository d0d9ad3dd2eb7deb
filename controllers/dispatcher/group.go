// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// groupPrefix begins the name under which a group is reconciled. No outbox has a slash in its name.
const groupPrefix = "group/"

// groupKey is what the members of a group have in common.
type groupKey struct {
	provider    types.UID
	destination string
	transition  v1alpha1.Transition
	// wait is part of the key so that Critical items form their own groups, and a new value applies at once.
	wait time.Duration
}

// noGroup is the key of an outbox that is sent individually.
var noGroup groupKey

// name returns the same value in every replica.
func (k groupKey) name() types.NamespacedName {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %s %s", k.provider, k.transition, k.wait, k.destination))
	return types.NamespacedName{Name: fmt.Sprintf("%s%x", groupPrefix, sum[:12])}
}

func isGroupName(name types.NamespacedName) bool { return strings.HasPrefix(name.Name, groupPrefix) }

// findGroup returns the group of an outbox that is due. While the provider is failing, there is none: an individual
// probe uses an attempt of only one notification, and its response can be recorded.
func (r *Reconciler) findGroup(f outbox.Facts) groupKey {
	wait, isGrouped := outbox.GroupingWait(f)
	if !isGrouped || f.IsItemLive { // A group decides from the cache, which does not show this item's intent yet.
		return noGroup
	}
	grouper, isSupported := providertypes.GrouperOf(f.Provider)
	health := r.Pauses.Health(f.Provider)
	if !isSupported || health.IsBreakerOpen() || health.Admission(f.Provider, f.Now).NeedsFix {
		return noGroup
	}
	destination := grouper.Destination(string(outbox.CurrentRecipient(f)))
	return groupKey{provider: f.Provider.UID, destination: destination, transition: f.Outbox.Spec.Transition, wait: wait}
}

// joinGroup leaves the next attempt of an outbox to its group. It holds no claim while it waits.
func (r *Reconciler) joinGroup(ctx context.Context, f outbox.Facts, key groupKey) error {
	if err := r.checkClaimable(ctx, f); err != nil {
		return err
	}
	name := key.name()
	readyAt := r.groups.Join(name, outbox.EndBeforeQuietHours(f, key.wait), newCandidate(f, 0), f.Now)
	r.workers.enqueue(name)
	cause := outbox.CauseQueued
	if f.Now.Before(readyAt) {
		cause = outbox.CauseGrouping
	} else if f.Now.Sub(readyAt) >= outbox.GroupQueueTime && r.shouldReportRateLimit(f) {
		cause = outbox.CauseRateLimit
	}
	return r.wait(ctx, f, outbox.WaitFor(cause, datetime.Later(readyAt, f.Now).Add(outbox.GroupQueueTime)))
}

// checkClaimable returns a requeueError if a claim on an outbox is known to fail at present.
func (r *Reconciler) checkClaimable(ctx context.Context, f outbox.Facts) error {
	if at := r.tracker.get(f.Outbox).rejoinAt; f.Now.Before(at) {
		return requeueAt(at, f.Now)
	}
	_, _, err := r.claims.decide(ctx, f.Outbox, leaseDuration(f.Provider), r.getOwnRequests(f.Outbox))
	return err
}
