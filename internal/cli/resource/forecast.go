// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// capabilitiesTTL is how long a watch or the board caches the capabilities of a provider.
const capabilitiesTTL = time.Minute

// Forecaster computes the next notification of items. It reads providers only for repeats and reminders, because no
// other notification depends on them. The zero value is ready to use; it is not safe for concurrent use.
type Forecaster struct {
	providers map[types.NamespacedName]cachedCapabilities
}

type cachedCapabilities struct {
	intent.Capabilities
	expires time.Time
}

// Load reads the providers that the next notification of an item depends on. A provider that the user cannot read
// is assumed not to open incidents and to have no quiet hours.
func (f *Forecaster) Load(ctx context.Context, c client.Reader, item *v1alpha1.WorkItem, now time.Time) error {
	if f.providers == nil {
		f.providers = map[types.NamespacedName]cachedCapabilities{}
	}
	for _, target := range listRelevantTargets(item, now) {
		key := apiutil.ProviderKey(item.Namespace, target.ProviderName)
		if now.Before(f.providers[key].expires) {
			continue
		}
		capabilities, err := readCapabilities(ctx, c, item, target.ProviderName)
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return err
		}
		f.providers[key] = cachedCapabilities{capabilities, now.Add(capabilitiesTTL)}
	}
	return nil
}

// listRelevantTargets returns the providers whose configuration can change the next notification of an item.
func listRelevantTargets(item *v1alpha1.WorkItem, now time.Time) (targets []v1alpha1.NotifyTarget) {
	if due := intent.ReminderDueTime(item); due != nil && now.Before(due.Time) && lifecycle.IsActive(item) {
		for i := range item.Spec.Reminders {
			targets = append(targets, intent.ReminderTargets(item, &item.Spec.Reminders[i])...)
		}
		return targets
	}
	if item.Spec.RepeatEvery == "" {
		return nil
	}
	if next := lifecycle.NextNotification(item, nil, now); next.Transition == v1alpha1.TransitionRepeated {
		return next.Notify
	}
	return nil
}

// Next returns the next notification of an item that was loaded.
func (f *Forecaster) Next(item *v1alpha1.WorkItem, now time.Time) lifecycle.Upcoming {
	providers := lifecycle.Providers{}
	for _, name := range lifecycle.ProviderNames(item) {
		providers[name] = f.providers[apiutil.ProviderKey(item.Namespace, name)].Capabilities
	}
	return lifecycle.NextNotification(item, providers, now)
}

// readCapabilities falls back to the item's latest outbox, because few users can read a provider that another
// namespace shares.
func readCapabilities(ctx context.Context, c client.Reader, item *v1alpha1.WorkItem, name string) (intent.Capabilities, error) {
	p := &v1alpha1.NotificationProvider{}
	err := c.Get(ctx, apiutil.ProviderKey(item.Namespace, name), p)
	if !apierrors.IsForbidden(err) {
		capabilities := provider.DefaultCapabilities(p.Spec.Type)
		capabilities.Quiet = p.Spec.Quiet
		return capabilities, err
	}
	for _, in := range slices.Backward(item.Status.Notifications) {
		if in.ProviderName == name {
			ob := &v1alpha1.NotificationOutbox{}
			err = c.Get(ctx, client.ObjectKey{Namespace: item.Namespace, Name: in.OutboxName}, ob)
			return provider.DefaultCapabilities(ob.Spec.Payload.Format), err
		}
	}
	return intent.Capabilities{}, err
}
