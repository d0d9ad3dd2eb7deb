// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// gatherFacts reads everything that a decision depends on, from the cache. Only CanUpdate and findSuccessor read Secrets.
func (r *Reconciler) gatherFacts(ctx context.Context, ob *v1alpha1.NotificationOutbox) (outbox.Facts, error) {
	f := outbox.Facts{Outbox: ob, Now: r.Clock.Now()}
	f.FindOutbox = func(name string) *v1alpha1.NotificationOutbox {
		return kube.FindOutbox(ctx, r.Client, client.ObjectKey{Namespace: ob.Namespace, Name: name})
	}
	f.ListRepeats = func() []v1alpha1.NotificationOutbox { return r.listRepeats(ctx, ob) }
	if outbox.IsDeletionResolve(ob) {
		f.ResolvedIncident = providertypes.ParseResolve(ob)
	}
	item, err := r.getItem(ctx, r.Client, ob)
	if err != nil {
		return f, err
	}
	f.Item = item
	provider, err := r.Providers.Find(ctx, ob.Namespace, ob.Spec.ProviderName)
	if err == nil && provider == nil && isActiveClosing(ob) {
		provider, err = r.findSuccessor(ctx, ob)
	}
	if err != nil {
		return f, err
	}
	if provider == nil || provider.DeletionTimestamp != nil {
		f.CannotReadNamespaces = apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) && r.Providers.IsUnreadable(ob.Namespace)
		return f, nil
	}
	f.Provider = provider
	if outbox.AwaitsRecovery(&ob.Status) {
		r.dailyRetries.add(provider.UID, client.ObjectKeyFromObject(ob)) // A request accepted before this shows in the health below.
	}
	health := r.Health.Health(provider)
	f.LastAccepted = health.LastAccepted()
	f.Pause = r.limiter.ObservePause(provider, health.Admission(provider, f.Now).Pause)
	f.RejectsAll = health.RejectsAll()
	f.Quiet = outbox.QuietHours(item, provider, func(name string) *v1alpha1.NotificationProvider {
		other, _ := r.Providers.Find(ctx, ob.Namespace, name) // A provider that cannot be found has no quiet hours.
		return other
	})
	f.CanUpdate = func(receipt string) bool { return r.canUpdate(ctx, provider, receipt) }
	return f, nil
}

// canUpdate asks the provider's current sender, so that it and the rules agree on whether a request creates a ticket.
func (r *Reconciler) canUpdate(ctx context.Context, provider *v1alpha1.NotificationProvider, receipt string) bool {
	ep, _ := r.Resolver.Resolve(ctx, provider, endpoint.Recent) // admitRequest reports the error, and sends nothing.
	updater, ok := ep.Sender.(delivery.Updater)
	return !ok || updater.CanUpdate(receipt)
}

// getItem returns the WorkItem of an outbox; nil if there is none with that name and UID. A deletion resolve accepts
// any UID, because a restored item keeps its incidents. The caller must not modify the item.
func (r *Reconciler) getItem(ctx context.Context, reader client.Reader, ob *v1alpha1.NotificationOutbox) (*v1alpha1.WorkItem, error) {
	item := &v1alpha1.WorkItem{}
	err := reader.Get(ctx, client.ObjectKey{Namespace: ob.Namespace, Name: ob.Spec.WorkItemRef.Name}, item, client.UnsafeDisableDeepCopy)
	isOtherItem := err == nil && item.UID != ob.Spec.WorkItemRef.UID && !outbox.IsDeletionResolve(ob)
	if kube.IsObjectNotFound(err) || isOtherItem {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("getting WorkItem %s: %w", ob.Spec.WorkItemRef.Name, err)
	}
	return item, nil
}

const (
	// indexRepeats finds the repeats of a WorkItem to one provider.
	indexRepeats = "spec.transition.repeated"
	// maxListedRepeats bounds the work of one reconcile if an item has thousands of repeats, as after an upgrade. A partial
	// list can only delay the collection of a repeat.
	maxListedRepeats = 100
)

func indexRepeatsByItemAndProvider(obj client.Object) []string {
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && ob.Spec.Transition == v1alpha1.TransitionRepeated {
		return []string{repeatsKey(ob)}
	}
	return nil
}

func repeatsKey(ob *v1alpha1.NotificationOutbox) string {
	return string(ob.Spec.WorkItemRef.UID) + "/" + ob.Spec.ProviderName
}

// listRepeats returns cached repeats with the item and provider of ob. The caller must not modify them.
func (r *Reconciler) listRepeats(ctx context.Context, ob *v1alpha1.NotificationOutbox) []v1alpha1.NotificationOutbox {
	var list v1alpha1.NotificationOutboxList
	err := r.Client.List(ctx, &list, client.InNamespace(ob.Namespace), client.MatchingFields{indexRepeats: repeatsKey(ob)},
		client.Limit(maxListedRepeats), client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil // A started cache does not fail.
	}
	return list.Items
}
