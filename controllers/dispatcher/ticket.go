// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// addTicket completes the message of an outbox that may update a ticket. msg.Thread must be set.
func addTicket(msg *delivery.Message, f outbox.Facts) {
	if !outbox.HasTicket(f.Outbox) {
		return
	}
	msg.TicketIdentity = outbox.FindTicketIdentity(f, msg.Thread)
	msg.TicketTime = outbox.FindTicketTime(f, msg.Thread)
	if !outbox.IsDeletionResolve(f.Outbox) {
		return
	}
	payload, err := providertypes.RenderTicketClosing(f.Provider, f.Outbox, outbox.EnqueueTime(f.Outbox).Time)
	ticket := ptr.Deref(payload.Ticket, v1alpha1.TicketPayload{})
	msg.Body = []byte(payload.Body)
	msg.Update = []byte(ticket.Update)
	msg.Comment = []byte(ticket.Comment)
	msg.ContentType = payload.ContentType
	msg.IsFallback = err != nil || payload.ExpressionError != "" // The sender then reports the expression.
}

// announceTicket records in the deletion resolve of a ticket that a job is about to create or update it. A reopened ticket has a new
// deletion resolve, which may not have copied the receipt yet.
func (r *Reconciler) announceTicket(ctx context.Context, j *job) {
	if j.closing == "" {
		return
	}
	if j.message.Thread == "" {
		r.announceCreation(ctx, j)
		return
	}
	j.message.BeforeCreation = func(ctx context.Context) {
		_, timeout := j.provider.Spec.AnswerTimeout()
		ctx, stop := context.WithTimeout(ctx, timeout/3) // The rest is for the tracker.
		defer stop()
		r.announceCreation(ctx, j)
	}
	cached := kube.FindOutbox(ctx, r.Client, client.ObjectKey{Namespace: j.outbox.Namespace, Name: j.closing})
	if cached == nil || cached.Status.Receipt == "" {
		r.updateClosing(ctx, j, func(closing *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
			return outbox.RecordReceipt(closing, j.message.Thread, j.message.TicketIdentity)
		})
	}
}

func (r *Reconciler) announceCreation(ctx context.Context, j *job) {
	j.isCreation = true
	r.updateClosing(ctx, j, func(closing *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
		j.isOnlyCreation = !outbox.IsTicketUnconfirmed(closing)
		return outbox.RecordCreationStart(closing, r.Clock.Now())
	})
}

// concludeCreation records the result of a job in the deletion resolve of the ticket that it was to create.
func (r *Reconciler) concludeCreation(ctx context.Context, j *job, res outcome.Result) {
	if !j.isCreation {
		return
	}
	r.updateClosing(context.WithoutCancel(ctx), j, func(closing *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
		return outbox.RecordCreationResult(closing, res, j.isOnlyCreation, j.start.At)
	})
}

// updateClosing writes the status of j.closing, if that outbox exists. A failure must not stop the notification, so it is only logged.
func (r *Reconciler) updateClosing(
	ctx context.Context, j *job, next func(*v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus,
) {
	ctx, stop := context.WithTimeout(ctx, requestTimeout)
	defer stop()
	write := func() error {
		closing := &v1alpha1.NotificationOutbox{}
		if err := r.API.Get(ctx, client.ObjectKey{Namespace: j.outbox.Namespace, Name: j.closing}, closing); err != nil {
			return err
		}
		st := next(closing)
		if apiutil.IsFinished(&closing.Status) || equality.Semantic.DeepEqual(st, closing.Status) {
			return nil
		}
		_, err := r.updateStatus(ctx, closing, st)
		return err
	}
	err := write()
	for apierrors.IsConflict(err) { // Each write decides again from a new read.
		err = write()
	}
	if kube.IgnoreObjectNotFound(err) != nil {
		r.log(j).Error(err, "Failed to record a ticket in its dormant NotificationOutbox", "dormantOutbox", j.closing)
	}
}

// isActiveClosing reports whether an outbox waits to close the known ticket of a deleted item.
func isActiveClosing(ob *v1alpha1.NotificationOutbox) bool {
	return outbox.IsDeletionResolve(ob) && outbox.HasTicket(ob) && outbox.IsBacklog(ob) && ob.Status.Receipt != ""
}

// findSuccessor returns a provider that can close the ticket of a deleted item in place of a missing one, or nil. A user may have
// renamed the item and its provider together, so no item names the successor.
func (r *Reconciler) findSuccessor(ctx context.Context, ob *v1alpha1.NotificationOutbox) (*v1alpha1.NotificationProvider, error) {
	var list v1alpha1.NotificationProviderList
	namespace := apiutil.ProviderKey(ob.Namespace, ob.Spec.ProviderName).Namespace
	if err := r.Client.List(ctx, &list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	slices.SortFunc(list.Items, func(a, b v1alpha1.NotificationProvider) int { return strings.Compare(a.Name, b.Name) })
	for i := range list.Items {
		p, err := r.Providers.Find(ctx, ob.Namespace, namespace+"/"+list.Items[i].Name) // It applies the defaults and the sharing.
		if err != nil {
			return nil, err
		}
		if p != nil && r.canClose(ctx, p, ob.Status.Receipt) {
			return p, nil
		}
	}
	return nil, nil
}

func (r *Reconciler) canClose(ctx context.Context, p *v1alpha1.NotificationProvider, receipt string) bool {
	if p.DeletionTimestamp != nil || p.Spec.Suspend || !p.Spec.OnEnd.Notifies() {
		return false
	}
	if !apiutil.TraitsOf(p.Spec.Type).HasTickets || !providertypes.MayUpdateTicket(p, receipt) {
		return false
	}
	ep, _ := r.Resolver.Resolve(ctx, p, endpoint.Recent) // The provider's status changes once it is fixed.
	updater, ok := ep.Sender.(delivery.Updater)
	return ok && updater.CanUpdate(receipt)
}

// indexClosings finds the outboxes for which findSuccessor may choose a provider of a namespace.
const indexClosings = "spec.providerName.closings"

func indexClosingsByProviderNamespace(obj client.Object) []string {
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && isActiveClosing(ob) {
		return []string{apiutil.ProviderKey(ob.Namespace, ob.Spec.ProviderName).Namespace}
	}
	return nil
}

// mapProviderToOutboxes returns the outboxes that name a provider, and those for which it may be the successor.
func (r *Reconciler) mapProviderToOutboxes(ctx context.Context, p client.Object) []reconcile.Request {
	referrers := r.Providers.MapToReferrers(newOutboxes, indexProvider)(ctx, p)
	return append(referrers, kube.ListRequests(ctx, r.Client, newOutboxes(), client.MatchingFields{indexClosings: p.GetNamespace()})...)
}
