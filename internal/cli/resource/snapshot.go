// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"slices"

	"github.com/spf13/cobra"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/explain"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// SnapshotLoader reads what there is about one item. What the user may not read is noted, and the
// rest is read all the same: only the item itself has to be readable.
type SnapshotLoader struct {
	client   client.Client
	Snapshot *snapshot.Dossier
	warn     func(consequence string, err error)
}

// LoadNamedSnapshot reads all that the user may read about the item that the arguments of a command name.
func LoadNamedSnapshot(f *cmdutil.Factory, cmd *cobra.Command, args []string) (*SnapshotLoader, error) {
	item := &v1alpha1.WorkItem{}
	c, err := Get(cmd.Context(), f, v1alpha1.KindWorkItem, args, item)
	if err != nil {
		return nil, err
	}
	return LoadSnapshot(cmd.Context(), f, c, item)
}

// LoadSnapshot reads all that the user may read about an item.
func LoadSnapshot(ctx context.Context, f *cmdutil.Factory, c client.Client, item *v1alpha1.WorkItem) (*SnapshotLoader, error) {
	k := &SnapshotLoader{client: c, Snapshot: &snapshot.Dossier{Item: item}, warn: f.Warn}
	if err := k.read(ctx); err != nil {
		return nil, err
	}
	k.Snapshot.Now = f.Clock.Now()
	return k, nil
}

func (k *SnapshotLoader) read(ctx context.Context) error {
	d := k.Snapshot
	ours := client.MatchingLabels{v1alpha1.LabelWorkItemUID: string(d.Item.UID)}
	claims := client.MatchingLabels{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue}
	k.note(v1alpha1.KindNotificationOutbox, k.outboxes(ctx, ours))
	k.note(snapshot.KindLease, list(ctx, k, &coordinationv1.LeaseList{}, func(l *coordinationv1.LeaseList) {
		d.Leases = append(d.Leases, l.Items...)
	}, claims))
	k.note(v1alpha1.KindNotificationProvider, list(ctx, k, &v1alpha1.NotificationProviderList{}, func(l *v1alpha1.NotificationProviderList) {
		for i := range l.Items {
			provider.ApplyDefaults(&l.Items[i])
		}
		d.Providers = append(d.Providers, l.Items...)
	}))
	k.note(snapshot.KindEvent, k.events(ctx))
	return ctx.Err()
}

// note notes why objects of a kind could not be read.
func (k *SnapshotLoader) note(kind string, err error) {
	if err != nil {
		cause, _ := cmdutil.ClassifyError(err, cmdutil.APIServer{}) // It has answered: the item was read.
		k.Snapshot.Unread = append(k.Snapshot.Unread, snapshot.Unread{Kind: kind, Cause: cause})
	}
	// Many roles cannot read some of the kinds. The output names a missing permission where it matters.
	if !apierrors.IsForbidden(err) {
		k.warn(kind+" objects are left out", err)
	}
}

// outboxes reads those that carry the item's label, and what else has the name of one that
// the item waits for.
func (k *SnapshotLoader) outboxes(ctx context.Context, ours client.MatchingLabels) error {
	d := k.Snapshot
	if err := list(ctx, k, &v1alpha1.NotificationOutboxList{}, func(l *v1alpha1.NotificationOutboxList) {
		d.Outboxes = append(d.Outboxes, l.Items...)
	}, ours); err != nil {
		return err
	}
	for _, in := range d.Item.Status.Notifications {
		if !lifecycle.IsPending(in.Phase) || d.Outbox(in.OutboxName) != nil {
			continue
		}
		ob := &v1alpha1.NotificationOutbox{}
		err := k.client.Get(ctx, client.ObjectKey{Namespace: k.Snapshot.Item.Namespace, Name: in.OutboxName}, ob)
		if err == nil {
			d.Outboxes = append(d.Outboxes, *ob)
		} else if !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}

// events reads the Events on the item and on its outboxes.
func (k *SnapshotLoader) events(ctx context.Context) error {
	d := k.Snapshot
	for _, kind := range []string{v1alpha1.KindWorkItem, v1alpha1.KindNotificationOutbox} {
		err := list(ctx, k, &corev1.EventList{}, func(l *corev1.EventList) {
			d.Events = append(d.Events, slices.DeleteFunc(l.Items, func(ev corev1.Event) bool {
				about := ev.InvolvedObject
				ob := d.Outbox(about.Name)
				return about.UID != d.Item.UID && (ob == nil || ob.UID != about.UID)
			})...)
		}, client.MatchingFields{"involvedObject.kind": kind})
		if err != nil {
			return err
		}
	}
	return nil
}

// others reads the outboxes of other items: they say how busy and how well a provider is.
func (k *SnapshotLoader) others(ctx context.Context) error {
	err := list(ctx, k, &v1alpha1.NotificationOutboxList{}, func(l *v1alpha1.NotificationOutboxList) {
		for i := range l.Items {
			if l.Items[i].Spec.WorkItemRef.UID != k.Snapshot.Item.UID {
				l.Items[i].Spec.Payload = v1alpha1.Payload{} // Of no interest, and up to 20 kB each.
				k.Snapshot.Others = append(k.Snapshot.Others, l.Items[i])
			}
		}
	})
	k.warn("notifications of other items are left out", err)
	return err
}

// list reads objects of the item's namespace.
func list[L client.ObjectList](ctx context.Context, k *SnapshotLoader, page L, take func(L), options ...client.ListOption) error {
	return ForEachPage(ctx, k.client, page, take, append(options, client.InNamespace(k.Snapshot.Item.Namespace))...)
}

// Explain explains what the dossier has. What other items say of a provider is read only if it matters.
func (k *SnapshotLoader) Explain(ctx context.Context) explain.Explanation {
	found := explain.Of(k.Snapshot)
	if found.NeedsOthers() && k.others(ctx) == nil {
		found = explain.Of(k.Snapshot)
	}
	return found
}
