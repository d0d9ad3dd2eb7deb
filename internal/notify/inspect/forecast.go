// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// How long a watch or the board caches a provider.
const (
	providerTTL         = time.Minute
	blockingProviderTTL = time.Second // A copy from before the block would suggest that the block has ended.
)

// Forecaster computes the next notification and the delivery state of items. It reads providers only for reminders and
// blocked notifications. The zero value is ready to use; it is not safe for concurrent use.
type Forecaster struct {
	providers map[types.NamespacedName]cachedProvider
}

type cachedProvider struct {
	// provider is nil if it does not exist or the user may not read it.
	provider *v1alpha1.NotificationProvider
	readTime time.Time
}

// Load reads the providers that an item's results depend on. find returns the item's outboxes. A provider that the user
// cannot read is assumed to have no quiet hours.
func (f *Forecaster) Load(
	ctx context.Context, c client.Reader, item *v1alpha1.WorkItem, find func(string) *v1alpha1.NotificationOutbox, now time.Time,
) error {
	if f.providers == nil {
		f.providers = map[types.NamespacedName]cachedProvider{}
	}
	targets := listReminderTargets(item, now)
	ttl := providerTTL
	isBlocked := slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		ob := find(in.OutboxName)
		return ob != nil && outbox.RecordedCause(ob).IsBlocking()
	})
	if isBlocked {
		ttl = blockingProviderTTL
		for _, in := range item.Status.Notifications {
			targets = append(targets, v1alpha1.NotifyTarget{ProviderName: in.ProviderName})
		}
	}
	for _, target := range targets {
		key := apiutil.ProviderKey(item.Namespace, target.ProviderName)
		if now.Sub(f.providers[key].readTime) < ttl {
			continue
		}
		p := &v1alpha1.NotificationProvider{}
		err := c.Get(ctx, key, p)
		if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
			p = nil
		} else if err != nil {
			delete(f.providers, key)
			return err
		}
		f.providers[key] = cachedProvider{provider: p, readTime: now}
	}
	return nil
}

// listReminderTargets returns the providers whose quiet hours can change the next notification of an item.
func listReminderTargets(item *v1alpha1.WorkItem, now time.Time) (targets []v1alpha1.NotifyTarget) {
	due := intent.ReminderDueTime(item)
	if due == nil || !now.Before(due.Time) {
		return nil // Reminders are sent only before the due time.
	}
	if !deadline.Of(item).IsActive() {
		return nil
	}
	for i := range item.Settings().Reminders {
		targets = append(targets, intent.ReminderTargets(item, &item.Settings().Reminders[i])...)
	}
	return targets
}

// Next returns the next notification of an item that was loaded.
func (f *Forecaster) Next(item *v1alpha1.WorkItem, now time.Time) lifecycle.Upcoming {
	providers := lifecycle.NewProviders(lifecycle.ProviderNames(item), f.forItem(item))
	return lifecycle.NextNotification(item, providers, now)
}

// Notified returns the delivery state of an item that was loaded.
func (f *Forecaster) Notified(
	item *v1alpha1.WorkItem, find func(string) *v1alpha1.NotificationOutbox, now time.Time,
) diagnosis.Notice {
	return diagnosis.Notified(item, diagnosis.Lookup{Outbox: find, Provider: f.forItem(item)}, now)
}

func (f *Forecaster) forItem(item *v1alpha1.WorkItem) func(name string) *v1alpha1.NotificationProvider {
	return func(name string) *v1alpha1.NotificationProvider {
		return f.providers[apiutil.ProviderKey(item.Namespace, name)].provider
	}
}
