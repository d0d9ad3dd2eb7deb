// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// maxCommitAttempts limits how often ProcessDue tries to commit one item's transition. Any concurrent write causes a
// conflict, even an edit of the title.
const maxCommitAttempts = 4

// Committed describes an item whose transition ProcessDue committed.
type Committed struct {
	// Key and UID identify the item.
	Key types.NamespacedName
	UID types.UID
	// Outboxes are the names of the outboxes for the notifications of the transition.
	Outboxes []string
	// Stuck is true if some of these outboxes could not be created, because a provider is missing or the API server
	// rejected them. Later reconciliations retry.
	Stuck bool
}

// Pass is the result of ProcessDue.
type Pass struct {
	// Committed lists the items whose transitions this call committed.
	Committed []Committed
	// Failed lists the items that could not be read or written. The controller keeps retrying them.
	Failed []types.NamespacedName
}

// ProcessDue reconciles all due items in a namespace, or in all namespaces if namespace is empty. The HTTP trigger
// calls it on any replica, not only the leader. If the controller reconciles the same item concurrently, the API server
// accepts one of the two writes, and only the winner counts the item. When ctx is done, ProcessDue stops before its
// next request. Committed transitions remain, and the controller handles the remaining items.
func (r *Reconciler) ProcessDue(ctx context.Context, namespace string) (Pass, error) {
	due, err := r.listDueItems(ctx, namespace)
	if err != nil {
		return Pass{}, err
	}
	var (
		out   Pass
		mu    sync.Mutex
		group errgroup.Group
	)
	group.SetLimit(workers)
	for _, key := range due {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() error {
			committed, err := r.processDueItem(ctx, key)
			mu.Lock()
			defer mu.Unlock()
			switch {
			case err != nil:
				logf.FromContext(ctx).V(1).Info("Triggered reconcile of WorkItem failed",
					"workItem", key.String(), "cause", err.Error())
				out.Failed = append(out.Failed, key)
			case committed != nil:
				out.Committed = append(out.Committed, *committed)
			}
			return nil
		})
	}
	// A cancellation is an error only if it may have cost an item: by stopping the loop above, or by causing a failure.
	err = context.Cause(ctx)
	_ = group.Wait() // The failures are in out.
	if err == nil && len(out.Failed) > 0 {
		err = context.Cause(ctx)
	}
	slices.SortFunc(out.Committed, func(a, b Committed) int { return cmp.Compare(a.Key.String(), b.Key.String()) })
	slices.SortFunc(out.Failed, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })
	return out, err
}

// listDueItems returns the items that have a transition to commit, the longest overdue first.
func (r *Reconciler) listDueItems(ctx context.Context, namespace string) ([]types.NamespacedName, error) {
	var list v1alpha1.WorkItemList
	if err := r.Client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing WorkItems: %w", err)
	}
	now := r.Clock.Now()
	var due []*v1alpha1.WorkItem
	for i := range list.Items {
		item := &list.Items[i]
		if isDue(item, now) {
			due = append(due, item)
		}
	}
	slices.SortStableFunc(due, func(a, b *v1alpha1.WorkItem) int { return deadline.DueAt(a).Compare(deadline.DueAt(b).Time) })
	var keys []types.NamespacedName
	for _, item := range due {
		keys = append(keys, client.ObjectKeyFromObject(item))
	}
	return keys, nil
}

// isDue reports whether an item has a transition to commit.
func isDue(item *v1alpha1.WorkItem, now time.Time) bool {
	return item.DeletionTimestamp == nil && len(lifecycle.Evaluate(item, nil, now).Fired) > 0
}

// processDueItem reconciles one item. It returns nil if another writer committed the transition or the item is no
// longer due.
func (r *Reconciler) processDueItem(ctx context.Context, key types.NamespacedName) (*Committed, error) {
	unlock, err := r.locks.lock(ctx, key)
	if err != nil {
		return nil, err
	}
	defer unlock()
	// Start the timeout after acquiring the lock, so that items do not fail merely because many callers are waiting.
	ctx, stop := context.WithTimeout(ctx, kube.ReconcileTimeout)
	defer stop()
	item := &v1alpha1.WorkItem{}
	if err := r.Client.Get(ctx, key, item); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if r.versions.IsStale(item, r.Clock.Now()) {
		return nil, nil // This process has just written it, or lost a race for it.
	}
	for attempt := 1; ; attempt++ {
		now := r.Clock.Now()
		if !isDue(item, now) {
			return nil, nil
		}
		p := &reconciliation{Reconciler: r, item: item, now: now}
		_, err := p.run(ctx)
		if p.transitioned {
			return p.committedResult(ctx, err), nil
		}
		if !isLostRace(err) {
			return nil, err
		}
		r.recordLostRace(ctx, item, err)
		if attempt == maxCommitAttempts {
			return nil, err
		}
		if err := r.API.Get(ctx, key, item); err != nil {
			return nil, kube.IgnoreObjectNotFound(err)
		}
	}
}

// committedResult returns the result of a reconciliation that committed a transition. A subsequent error does not undo
// the transition: the controller completes the remaining steps.
func (p *reconciliation) committedResult(ctx context.Context, err error) *Committed {
	if err != nil && !isLostRace(err) {
		logf.FromContext(ctx).V(1).Info("Triggered reconcile failed after committing a transition",
			"workItem", p.item.Name, "cause", err.Error())
	}
	out := &Committed{Key: client.ObjectKeyFromObject(p.item), UID: p.item.UID}
	for _, in := range p.fired {
		out.Outboxes = append(out.Outboxes, in.OutboxName)
		if p.facts.Outboxes[in.OutboxName] == nil {
			out.Stuck = true
		}
	}
	return out
}

// awaitPollInterval is how often AwaitDeliveries checks the cache.
const awaitPollInterval = 50 * time.Millisecond

// AwaitDeliveries waits until all notifications of the given transitions have finished or ctx is done. It returns the items
// with at least one notification that was not sent.
func (r *Reconciler) AwaitDeliveries(ctx context.Context, committed []Committed) []types.NamespacedName {
	pending := slices.Clone(committed)
	var failed []types.NamespacedName
	for {
		pending = slices.DeleteFunc(pending, func(c Committed) bool {
			finished, sent := r.checkFinished(ctx, c)
			if finished && !sent {
				failed = append(failed, c.Key)
			}
			return finished
		})
		if len(pending) == 0 {
			break
		}
		if hasSlept := kube.Sleep(r.Clock, awaitPollInterval, ctx.Done()); !hasSlept {
			break
		}
	}
	for _, c := range pending {
		failed = append(failed, c.Key)
	}
	slices.SortFunc(failed, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })
	return failed
}

// checkFinished reports, based on the cache, whether all notifications of a transition have finished and whether all
// were sent.
func (r *Reconciler) checkFinished(ctx context.Context, c Committed) (finished, sent bool) {
	item := &v1alpha1.WorkItem{}
	if err := r.Client.Get(ctx, c.Key, item); err != nil {
		isDeleted := apierrors.IsNotFound(err)
		return isDeleted, false
	}
	if item.UID != c.UID {
		return true, false // The item was deleted and created again.
	}
	sent = true
	for _, name := range c.Outboxes {
		phase := r.notificationPhase(ctx, item, name)
		if intent.IsPending(phase) {
			return false, false
		}
		if phase != v1alpha1.NotificationSent {
			sent = false
		}
	}
	return true, sent
}

// notificationPhase returns a notification's phase from its outbox, or from the item's status if the outbox cannot be
// read, for example because it was deleted.
func (r *Reconciler) notificationPhase(ctx context.Context, item *v1alpha1.WorkItem, name string) v1alpha1.NotificationPhase {
	in := item.Status.Notification(name)
	if in == nil {
		return v1alpha1.NotificationRecorded // The cache does not have the transition yet.
	}
	ob := &v1alpha1.NotificationOutbox{}
	if err := r.Client.Get(ctx, types.NamespacedName{Namespace: item.Namespace, Name: name}, ob); err != nil {
		return in.Phase
	}
	return lifecycle.PhaseOf(in, ob)
}
