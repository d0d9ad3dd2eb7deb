// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"math"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

const (
	// backlogInterval is how often waiting notifications are counted. Counting only reads the cache.
	backlogInterval = 15 * time.Second
	// backlogMinAge is the age at which an unfinished outbox counts as waiting.
	backlogMinAge = 15 * time.Second
)

// backlog counts the waiting notifications of each provider.
type backlog struct {
	reader    client.Reader
	providers *sharing.Providers
	clock     clock.WithTicker
	changes   chan event.TypedGenericEvent[*v1alpha1.NotificationProvider]

	mu     sync.Mutex
	counts map[types.NamespacedName]*v1alpha1.ProviderWaiting
	// needsUpdate holds the providers whose status.waiting should be updated. All other reconciliations keep the stored
	// value: replicas count at different times and would otherwise overwrite each other.
	needsUpdate map[types.NamespacedName]bool
}

func newBacklog(reader client.Reader, providers *sharing.Providers, clk clock.WithTicker) *backlog {
	return &backlog{
		reader:      reader,
		providers:   providers,
		clock:       clk,
		changes:     make(chan event.TypedGenericEvent[*v1alpha1.NotificationProvider]),
		needsUpdate: map[types.NamespacedName]bool{},
	}
}

// Start implements manager.Runnable.
func (b *backlog) Start(ctx context.Context) error {
	ticker := b.clock.NewTicker(backlogInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		if err := b.refresh(ctx); err != nil && ctx.Err() == nil {
			logf.FromContext(ctx).Error(err, "Failed to count pending notifications")
		}
	}
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*backlog) NeedLeaderElection() bool { return false }

// refresh recounts the waiting notifications and enqueues the providers whose status is out of date.
func (b *backlog) refresh(ctx context.Context) error {
	outboxes, err := kube.ListOutboxes(ctx, b.reader)
	if err != nil {
		return err
	}
	counts := map[types.NamespacedName]*v1alpha1.ProviderWaiting{}
	now := b.clock.Now()
	for _, ob := range outboxes {
		since := outbox.EnqueueTime(ob)
		if !outbox.IsBacklog(ob) || now.Sub(since.Time) < backlogMinAge {
			continue
		}
		if !b.canUseProvider(ctx, ob) {
			continue
		}
		key := apiutil.ProviderKey(ob.Namespace, ob.Spec.ProviderName)
		if counts[key] == nil {
			counts[key] = &v1alpha1.ProviderWaiting{Since: &since}
		}
		counts[key].Notifications++
		if since.Before(counts[key].Since) {
			counts[key].Since = &since
		}
	}
	b.mu.Lock()
	b.counts = counts
	b.mu.Unlock()
	var list v1alpha1.NotificationProviderList
	if err := b.reader.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	for i := range list.Items {
		p := &list.Items[i]
		key := client.ObjectKeyFromObject(p)
		isUpToDate := computeWaitingStatus(p, counts[key], now) == p.Status.Waiting
		if isUpToDate {
			continue
		}
		b.mu.Lock()
		b.needsUpdate[key] = true
		b.mu.Unlock()
		select {
		case b.changes <- event.TypedGenericEvent[*v1alpha1.NotificationProvider]{Object: p}:
		case <-ctx.Done():
			return nil
		}
	}
	return nil
}

// canUseProvider reports whether an outbox's provider is in its namespace, or is known to be shared with that namespace.
func (b *backlog) canUseProvider(ctx context.Context, ob *v1alpha1.NotificationOutbox) bool {
	if !apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) {
		return true
	}
	p, err := b.providers.Find(ctx, ob.Namespace, ob.Spec.ProviderName)
	return err == nil && p != nil
}

// takeWaitingStatus returns the value for status.waiting and clears the provider's needsUpdate flag.
func (b *backlog) takeWaitingStatus(p *v1alpha1.NotificationProvider, now time.Time) *v1alpha1.ProviderWaiting {
	b.mu.Lock()
	defer b.mu.Unlock()
	key := client.ObjectKeyFromObject(p)
	if !b.needsUpdate[key] {
		return p.Status.Waiting
	}
	delete(b.needsUpdate, key)
	return computeWaitingStatus(p, b.counts[key], now)
}

// computeWaitingStatus returns status.waiting for a count. It returns the stored pointer, which callers can compare,
// until that value is off by more than 25% or its estimated end has passed.
func computeWaitingStatus(p *v1alpha1.NotificationProvider, count *v1alpha1.ProviderWaiting, now time.Time) *v1alpha1.ProviderWaiting {
	reported := p.Status.Waiting
	if count == nil {
		return nil
	}
	isClose := false
	if reported != nil {
		difference := math.Abs(float64(reported.Notifications - count.Notifications))
		isClose = difference <= 0.25*float64(reported.Notifications)
	}
	if isClose && (reported.Until == nil || now.Before(reported.Until.Time)) {
		return reported
	}
	// If the estimate passed without progress, as in quiet hours, each further one would be wrong too and cost a write.
	isStalled := isClose && reported.Since.Equal(count.Since)
	out := count.DeepCopy()
	if limit := ratelimit.ForAttempts(p); limit != nil && !isStalled {
		until := now.Add(time.Duration(out.Notifications) * ratelimit.Interval(*limit))
		out.Until = apiutil.Timestamp(until)
	}
	return out
}
