// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

const (
	// maxClaimsByName is the number of an item's outboxes above which one list of all claims replaces a request for each.
	maxClaimsByName = 50
	// maxConcurrentReads limits the requests for the claims of one item.
	maxConcurrentReads = 16
)

// SnapshotLoader loads the objects related to one item. Only the item itself must be readable: other read errors are
// recorded in the snapshot, and loading continues.
type SnapshotLoader struct {
	client   client.Client
	Snapshot *snapshot.Snapshot
	warn     func(consequence string, err error)
}

// LoadSnapshot loads all objects related to item that the user may read. warn receives the errors that do not stop the loading,
// and must ignore a nil error.
func LoadSnapshot(
	ctx context.Context, c client.Client, item *v1alpha1.WorkItem, clk clock.PassiveClock, warn func(consequence string, err error),
) (*SnapshotLoader, error) {
	l := &SnapshotLoader{client: c, Snapshot: &snapshot.Snapshot{Item: item}, warn: warn}
	l.recordError(v1alpha1.KindNotificationOutbox, l.loadOutboxes(ctx))
	l.recordError(snapshot.KindLease, l.loadClaims(ctx))
	l.recordError(v1alpha1.KindNotificationProvider, l.loadProviders(ctx))
	l.recordError(snapshot.KindEvent, l.loadEvents(ctx))
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	l.Snapshot.Now = clk.Now()
	return l, nil
}

// recordError records why objects of a kind could not be read. It ignores a nil error.
func (l *SnapshotLoader) recordError(kind string, err error) {
	if err == nil {
		return
	}
	cause, _ := apierror.Describe(err, apierror.Server{}) // The server is reachable: the item was read.
	l.Snapshot.Unread = append(l.Snapshot.Unread, snapshot.Unread{Kind: kind, Cause: cause})
	// Many roles cannot read some of the kinds. The output names a missing permission where it matters.
	if !apierrors.IsForbidden(err) {
		l.warn(kind+" objects could not be read", err)
	}
}

// loadOutboxes loads the outboxes with the item's label, and any other outbox that has the name of one of the item's
// pending notifications.
func (l *SnapshotLoader) loadOutboxes(ctx context.Context) error {
	d := l.Snapshot
	ownedByItem := client.MatchingLabels{v1alpha1.LabelWorkItemUID: string(d.Item.UID)}
	err := lister.ForEach(ctx, l.client, &v1alpha1.NotificationOutboxList{}, func(ob *v1alpha1.NotificationOutbox) {
		d.Outboxes = append(d.Outboxes, *ob)
	}, l.inNamespace(), ownedByItem)
	if err != nil {
		return err
	}
	for _, in := range d.Item.Status.Notifications {
		if !intent.IsPending(in.Phase) || d.Outbox(in.OutboxName) != nil {
			continue
		}
		ob := &v1alpha1.NotificationOutbox{}
		err := l.client.Get(ctx, client.ObjectKey{Namespace: l.Snapshot.Item.Namespace, Name: in.OutboxName}, ob)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return err
		}
		d.Outboxes = append(d.Outboxes, *ob)
	}
	return nil
}

// loadClaims loads the Leases that claim the loaded outboxes. No label selects those of one item, so it lists each by name.
// A get would need another permission.
func (l *SnapshotLoader) loadClaims(ctx context.Context) error {
	d := l.Snapshot
	if len(d.Outboxes) == 0 {
		// There is no claim to load, but the output still names a missing permission.
		return l.client.List(ctx, &coordinationv1.LeaseList{}, l.inNamespace(), client.Limit(1))
	}
	if len(d.Outboxes) > maxClaimsByName {
		return l.loadAllClaims(ctx)
	}
	found := make([][]coordinationv1.Lease, len(d.Outboxes))
	var group errgroup.Group // If a failure cancelled the other requests, client-go would log errors.
	group.SetLimit(maxConcurrentReads)
	for i := range d.Outboxes {
		group.Go(func() (err error) {
			found[i], err = l.listClaims(ctx, client.MatchingFields{"metadata.name": d.Outboxes[i].Name})
			return err
		})
	}
	err := group.Wait()
	d.Leases = slices.Concat(found...)
	return err
}

// loadAllClaims replaces the loaded Leases with those of all claims in the item's namespace.
func (l *SnapshotLoader) loadAllClaims(ctx context.Context) error {
	leases, err := l.listClaims(ctx)
	if err != nil {
		return err
	}
	l.Snapshot.Leases = leases
	return nil
}

func (l *SnapshotLoader) listClaims(ctx context.Context, options ...client.ListOption) (leases []coordinationv1.Lease, err error) {
	options = append(options, l.inNamespace(), client.MatchingLabels{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue})
	add := func(lease *coordinationv1.Lease) { leases = append(leases, *lease) }
	err = lister.ForEach(ctx, l.client, &coordinationv1.LeaseList{}, add, options...)
	return leases, err
}

// loadProviders loads the providers in the item's namespace.
func (l *SnapshotLoader) loadProviders(ctx context.Context) error {
	return lister.ForEach(ctx, l.client, &v1alpha1.NotificationProviderList{}, func(p *v1alpha1.NotificationProvider) {
		provider.ApplyDefaults(p)
		l.Snapshot.Providers = append(l.Snapshot.Providers, *p)
	}, l.inNamespace())
}

// loadEvents loads the Events of the item and its outboxes.
func (l *SnapshotLoader) loadEvents(ctx context.Context) error {
	d := l.Snapshot
	selectors := []client.MatchingFields{{"involvedObject.uid": string(d.Item.UID)}}
	if len(d.Outboxes) > 0 {
		// The API server scans the namespace's Events for every request, so one for each outbox would be slower.
		selectors = append(selectors, client.MatchingFields{"involvedObject.kind": v1alpha1.KindNotificationOutbox})
	}
	for _, selector := range selectors {
		err := lister.ForEach(ctx, l.client, &corev1.EventList{}, func(ev *corev1.Event) {
			about := ev.InvolvedObject
			ob := d.Outbox(about.Name)
			isAboutOutbox := ob != nil && ob.UID == about.UID
			if about.UID == d.Item.UID || isAboutOutbox {
				d.Events = append(d.Events, *ev)
			}
		}, l.inNamespace(), selector)
		if err != nil {
			return err
		}
	}
	return nil
}

// loadOtherOutboxes loads the outboxes of other items, which indicate a provider's load and health.
func (l *SnapshotLoader) loadOtherOutboxes(ctx context.Context) error {
	err := lister.ForEach(ctx, l.client, &v1alpha1.NotificationOutboxList{}, func(ob *v1alpha1.NotificationOutbox) {
		if ob.Spec.WorkItemRef.UID != l.Snapshot.Item.UID && !outbox.IsDormant(ob) {
			ob.Spec.Payload = v1alpha1.Payload{} // Not needed, and up to 20 kB each.
			l.Snapshot.Others = append(l.Snapshot.Others, *ob)
		}
	}, l.inNamespace())
	l.warn("could not read the notifications of other items", err)
	return err
}

// loadOtherClaims loads the claims of other items, which show whether a provider's slots are full.
func (l *SnapshotLoader) loadOtherClaims(ctx context.Context) {
	d := l.Snapshot
	if d.UnreadCause(snapshot.KindLease) != "" {
		return
	}
	mayHoldSlot := func(ob v1alpha1.NotificationOutbox) bool { return outbox.MayBeInFlight(&ob) }
	if slices.ContainsFunc(d.Others, mayHoldSlot) {
		l.recordError(snapshot.KindLease, l.loadAllClaims(ctx))
	}
}

// loadSharedProviders loads the providers that show whether a recorded block has ended. Most tenants cannot read them,
// so errors are ignored, and the explanation says what is uncertain.
func (l *SnapshotLoader) loadSharedProviders(ctx context.Context) {
	d := l.Snapshot
	isBlocked := func(ob v1alpha1.NotificationOutbox) bool { return outbox.RecordedCause(&ob).IsBlocking() }
	if !slices.ContainsFunc(d.Outboxes, isBlocked) {
		return
	}
	d.SharedProviders = map[string]*v1alpha1.NotificationProvider{}
	for _, name := range d.ListProviderNames() {
		key := apiutil.ProviderKey(d.Item.Namespace, name)
		if key.Namespace == d.Item.Namespace {
			continue // loadProviders covers it.
		}
		p := &v1alpha1.NotificationProvider{}
		if err := l.client.Get(ctx, key, p); err != nil {
			continue
		}
		var own corev1.Namespace
		if err := l.client.Get(ctx, client.ObjectKey{Name: d.Item.Namespace}, &own); err != nil {
			continue
		}
		if apiutil.IsSharedWith(p, own.Labels) {
			provider.ApplyDefaults(p)
			d.SharedProviders[name] = p
		}
	}
}

func (l *SnapshotLoader) inNamespace() client.InNamespace {
	return client.InNamespace(l.Snapshot.Item.Namespace)
}

// Explain explains the snapshot. It loads the outboxes and claims of other items only if the explanation depends on them.
func (l *SnapshotLoader) Explain(ctx context.Context) explain.Explanation {
	l.loadSharedProviders(ctx)
	l.loadSharedNamesakes(ctx)
	found := explain.Build(l.Snapshot)
	if !found.NeedsOtherOutboxes() {
		return found
	}
	if err := l.loadOtherOutboxes(ctx); err != nil {
		return found // The user has been warned.
	}
	l.loadOtherClaims(ctx)
	return explain.Build(l.Snapshot)
}
