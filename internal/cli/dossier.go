// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// pageSize is how many objects are read at once.
const pageSize = 500

// clerk reads what there is about one item. What the user may not read is noted, and the
// rest is read all the same: only the item itself has to be readable.
type clerk struct {
	client  client.Client
	dossier *snapshot.Dossier
	warn    func(consequence string, err error)
}

// loadNamedSnapshot reads all that the user may read about the item that the arguments of a command name.
func loadNamedSnapshot(f *factory, cmd *cobra.Command, args []string) (*clerk, error) {
	item := &v1alpha1.WorkItem{}
	c, err := getObject(cmd.Context(), f, v1alpha1.KindWorkItem, args, item)
	if err != nil {
		return nil, err
	}
	return loadSnapshot(cmd.Context(), f, c, item)
}

// loadSnapshot reads all that the user may read about an item.
func loadSnapshot(ctx context.Context, f *factory, c client.Client, item *v1alpha1.WorkItem) (*clerk, error) {
	k := &clerk{client: c, dossier: &snapshot.Dossier{Item: item}, warn: f.warn}
	if err := k.read(ctx); err != nil {
		return nil, err
	}
	k.dossier.Now = f.clock.Now()
	return k, nil
}

func (k *clerk) read(ctx context.Context) error {
	d := k.dossier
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
func (k *clerk) note(kind string, err error) {
	if err != nil {
		cause, _ := judge(err, apiServer{}) // It has answered: the item was read.
		k.dossier.Unread = append(k.dossier.Unread, snapshot.Unread{Kind: kind, Cause: cause})
	}
	// Many roles cannot read some of the kinds. The output names a missing permission where it matters.
	if !apierrors.IsForbidden(err) {
		k.warn(kind+" objects are left out", err)
	}
}

// outboxes reads those that carry the item's label, and what else has the name of one that
// the item waits for.
func (k *clerk) outboxes(ctx context.Context, ours client.MatchingLabels) error {
	d := k.dossier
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
		err := k.client.Get(ctx, client.ObjectKey{Namespace: k.dossier.Item.Namespace, Name: in.OutboxName}, ob)
		if err == nil {
			d.Outboxes = append(d.Outboxes, *ob)
		} else if !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}

// events reads the Events on the item and on its outboxes.
func (k *clerk) events(ctx context.Context) error {
	d := k.dossier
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
func (k *clerk) others(ctx context.Context) error {
	err := list(ctx, k, &v1alpha1.NotificationOutboxList{}, func(l *v1alpha1.NotificationOutboxList) {
		for i := range l.Items {
			if l.Items[i].Spec.WorkItemRef.UID != k.dossier.Item.UID {
				l.Items[i].Spec.Payload = v1alpha1.Payload{} // Of no interest, and up to 20 kB each.
				k.dossier.Others = append(k.dossier.Others, l.Items[i])
			}
		}
	})
	k.warn("notifications of other items are left out", err)
	return err
}

// list reads objects of the item's namespace.
func list[L client.ObjectList](ctx context.Context, k *clerk, page L, take func(L), options ...client.ListOption) error {
	return eachPage(ctx, k.client, page, take, append(options, client.InNamespace(k.dossier.Item.Namespace))...)
}

// eachPage reads objects page by page.
func eachPage[L client.ObjectList](ctx context.Context, c client.Client, page L, take func(L), options ...client.ListOption) error {
	options = append(options, client.Limit(pageSize))
	for {
		if err := c.List(ctx, page, options...); err != nil {
			return fmt.Errorf("listing %T: %w", page, err)
		}
		take(page)
		m, err := meta.ListAccessor(page)
		if err != nil || m.GetContinue() == "" {
			return err
		}
		options = append(options, client.Continue(m.GetContinue()))
	}
}
