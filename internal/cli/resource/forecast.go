// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// providerTTL is how long a watch or the board caches a provider.
const providerTTL = time.Minute

// Forecaster computes the next notification of items. It reads providers only for reminders, because no other
// notification depends on them. The zero value is ready to use; it is not safe for concurrent use.
type Forecaster struct {
	providers map[types.NamespacedName]cachedProvider
}

type cachedProvider struct {
	provider *v1alpha1.NotificationProvider
	expires  time.Time
}

// Load reads the providers that the next notification of an item depends on. A provider that the user cannot read
// is assumed to have no quiet hours.
func (f *Forecaster) Load(ctx context.Context, c client.Reader, item *v1alpha1.WorkItem, now time.Time) error {
	if f.providers == nil {
		f.providers = map[types.NamespacedName]cachedProvider{}
	}
	for _, target := range listReminderTargets(item, now) {
		key := apiutil.ProviderKey(item.Namespace, target.ProviderName)
		if now.Before(f.providers[key].expires) {
			continue
		}
		p := &v1alpha1.NotificationProvider{}
		if err := c.Get(ctx, key, p); err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return err
		}
		f.providers[key] = cachedProvider{p, now.Add(providerTTL)}
	}
	return nil
}

// listReminderTargets returns the providers whose quiet hours can change the next notification of an item.
func listReminderTargets(item *v1alpha1.WorkItem, now time.Time) (targets []v1alpha1.NotifyTarget) {
	if due := intent.ReminderDueTime(item); due != nil && now.Before(due.Time) && lifecycle.IsActive(item) {
		for i := range item.Spec.Reminders {
			targets = append(targets, intent.ReminderTargets(item, &item.Spec.Reminders[i])...)
		}
	}
	return targets
}

// Next returns the next notification of an item that was loaded.
func (f *Forecaster) Next(item *v1alpha1.WorkItem, now time.Time) lifecycle.Upcoming {
	providers := lifecycle.NewProviders(lifecycle.ProviderNames(item), func(name string) *v1alpha1.NotificationProvider {
		return f.providers[apiutil.ProviderKey(item.Namespace, name)].provider
	})
	return lifecycle.NextNotification(item, providers, now)
}
