// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider reconciles NotificationProviders. Their status reports whether they are ready to send, the reason if
// they are not, and their delivery guarantee.
//
// Only this package writes NotificationProvider.status. The dispatcher passes on what it learns from receivers'
// responses through providerstate.Store.
package provider

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	providers "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=notificationproviders,verbs=list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=notificationproviders/status,verbs=update;patch
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get

const (
	// secretPollInterval is how often the controller rereads Secrets while a provider is waiting for them to change.
	secretPollInterval = 2 * time.Second
	// slowSecretPollInterval replaces secretPollInterval after slowSecretPollAfter.
	slowSecretPollInterval = 30 * time.Second
	// slowSecretPollAfter is how long the controller polls at secretPollInterval.
	slowSecretPollAfter = 10 * time.Minute
	// staleRetry is the requeue delay when the cached provider is stale.
	staleRetry = kube.ConflictTTL
	workers    = 4
)

// Reconciler reconciles NotificationProviders.
type Reconciler struct {
	client   client.Client
	resolver *endpoint.Resolver
	health   *providerstate.Store
	clock    clock.WithTicker
	backlog  *backlog
	versions kube.Versions
	messages kube.MessageGuard

	mu           sync.Mutex
	uids         map[types.NamespacedName]types.UID
	pollingSince map[types.UID]time.Time
}

// New returns a Reconciler.
func New(
	c client.Client, known *sharing.Providers, resolver *endpoint.Resolver, health *providerstate.Store, clk clock.WithTicker,
) *Reconciler {
	return &Reconciler{
		client:       c,
		resolver:     resolver,
		health:       health,
		clock:        clk,
		backlog:      newBacklog(c, known, clk),
		uids:         map[types.NamespacedName]types.UID{},
		pollingSince: map[types.UID]time.Time{},
	}
}

// SetupWithManager registers the reconciler and its watches with a manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	if err := mgr.Add(r.backlog); err != nil {
		return fmt.Errorf("adding the backlog counter: %w", err)
	}
	enqueue := &handler.TypedEnqueueRequestForObject[*v1alpha1.NotificationProvider]{}
	return ctrl.NewControllerManagedBy(mgr).
		Named("notificationprovider").
		For(&v1alpha1.NotificationProvider{}, builder.WithPredicates(r.health.ForgetRewound())).
		WatchesRawSource(source.Channel(r.health.Changes(), enqueue)).
		WatchesRawSource(source.Channel(r.backlog.changes, enqueue)).
		WithOptions(kube.WithoutLeaderElection(kube.ControllerOptions(workers))).
		Complete(r)
}

// Reconcile updates the status of one provider.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	provider := &v1alpha1.NotificationProvider{}
	if err := r.client.Get(ctx, req.NamespacedName, provider); err != nil {
		if apierrors.IsNotFound(err) {
			r.forgetProvider(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if provider.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if r.versions.IsStale(provider, r.clock.Now()) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	r.trackUID(req.NamespacedName, provider.UID)
	now := r.clock.Now()
	ep, err := r.resolver.Resolve(ctx, provider, endpoint.Now)
	var problem *endpoint.Problem
	if err != nil && !errors.As(err, &problem) {
		return ctrl.Result{}, fmt.Errorf("reconciling NotificationProvider: %w", err)
	}
	if err := providers.Validate(provider); err != nil && problem == nil {
		// Outboxes that are already rendered do not need the expression and are still sent.
		problem = &endpoint.Problem{Reason: v1alpha1.ReasonExpressionInvalid, Message: err.Error()}
	}
	lastPause := r.health.Health(provider).Pause
	failed := r.health.ExpressionFailure(provider)
	waiting := r.backlog.takeWaitingStatus(provider, now)
	facts := Facts{
		Provider: provider,
		Now:      now,
		Pause:    lastPause,
		Sender:   ep.Sender,
		Secrets:  ep.Secrets,
		Failed:   failed,
		Problem:  problem,
		Waiting:  waiting,
	}
	status := Next(facts)
	r.messages.KeepRewordings(provider.UID, provider.Status.Conditions, status.Conditions)
	if err := r.writeStatus(ctx, provider, status, lastPause); err != nil {
		return r.handleWriteError(ctx, provider, err)
	}
	return r.requeueResult(provider, facts, status), nil
}

func (r *Reconciler) writeStatus(
	ctx context.Context,
	provider *v1alpha1.NotificationProvider,
	status v1alpha1.NotificationProviderStatus,
	lastPause *v1alpha1.ProviderPause,
) error {
	if equality.Semantic.DeepEqual(status, provider.Status) {
		r.health.MarkWritten(provider, lastPause)
		return nil
	}
	updated := provider.DeepCopy()
	updated.Status = status
	if err := r.client.Status().Update(ctx, updated); err != nil {
		return err
	}
	r.versions.Observe(updated, r.clock.Now())
	r.messages.RecordWrite(provider.UID, provider.Status.Conditions, status.Conditions)
	r.health.MarkWritten(updated, lastPause)
	ready := readyCondition(status)
	logf.FromContext(ctx).Info("Updated status of NotificationProvider",
		"ready", ready.Status, "reason", ready.Reason, "guarantee", status.Guarantee)
	return nil
}

func (r *Reconciler) handleWriteError(
	ctx context.Context, provider *v1alpha1.NotificationProvider, err error,
) (ctrl.Result, error) {
	switch {
	case kube.IsObjectNotFound(err):
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err):
		metrics.RecordConflict(v1alpha1.KindNotificationProvider)
		r.versions.RecordConflict(provider, r.clock.Now())
		logf.FromContext(ctx).V(1).Info("NotificationProvider was modified concurrently, retrying")
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	return ctrl.Result{}, fmt.Errorf("reconciling NotificationProvider: %w", err)
}

// requeueResult returns when to requeue the provider: at the next poll while a changed Secret could help, at the end of
// a pause that the receiver requested, and otherwise never.
func (r *Reconciler) requeueResult(
	provider *v1alpha1.NotificationProvider, facts Facts, status v1alpha1.NotificationProviderStatus,
) ctrl.Result {
	var result ctrl.Result
	pause := status.Pause
	if r.shouldPollSecrets(provider, facts.Problem, pause) {
		result.RequeueAfter = r.nextSecretPoll(provider.UID, facts.Now)
	} else {
		r.mu.Lock()
		delete(r.pollingSince, provider.UID)
		r.mu.Unlock()
	}
	if pause == nil || providerhealth.NeedsFix(pause) || pause.Until == nil {
		return result // There is no pause, or it does not end by itself.
	}
	left := max(pause.Until.Sub(facts.Now), time.Millisecond) // A delay of zero would not requeue.
	if result.RequeueAfter == 0 || left < result.RequeueAfter {
		result.RequeueAfter = left
	}
	return result
}

// shouldPollSecrets reports whether a changed Secret could help the provider. Secrets are not watched.
func (r *Reconciler) shouldPollSecrets(
	provider *v1alpha1.NotificationProvider, problem *endpoint.Problem, pause *v1alpha1.ProviderPause,
) bool {
	if problem != nil {
		isInSpec := problem.Reason == v1alpha1.ReasonExpressionInvalid || problem.Reason == v1alpha1.ReasonSpecInvalid
		if !isInSpec {
			return true // A Secret is missing, unreadable or invalid.
		}
	}
	if !endpoint.HasSecrets(provider) {
		return false
	}
	if pause != nil && providerhealth.NeedsFix(pause) {
		return true // The fix may be a new token, for example.
	}
	return r.health.HasRetries(provider.UID)
}

// nextSecretPoll returns the delay until the provider's Secrets are read again.
func (r *Reconciler) nextSecretPoll(uid types.UID, now time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, ok := r.pollingSince[uid]; !ok {
		r.pollingSince[uid] = now
	}
	if now.Sub(r.pollingSince[uid]) >= slowSecretPollAfter {
		return slowSecretPollInterval
	}
	return secretPollInterval
}

// trackUID records a provider's UID and discards the state of a deleted provider with the same name.
func (r *Reconciler) trackUID(key types.NamespacedName, uid types.UID) {
	r.mu.Lock()
	old, ok := r.uids[key]
	r.uids[key] = uid
	r.mu.Unlock()
	if ok && old != uid {
		r.forgetUID(old)
	}
}

func (r *Reconciler) forgetProvider(key types.NamespacedName) {
	r.mu.Lock()
	uid, ok := r.uids[key]
	delete(r.uids, key)
	r.mu.Unlock()
	if ok {
		r.forgetUID(uid)
		metrics.DeleteProviderSeries(key.Namespace, key.Name)
	}
}

func (r *Reconciler) forgetUID(uid types.UID) {
	r.mu.Lock()
	delete(r.pollingSince, uid)
	r.mu.Unlock()
	r.resolver.Forget(uid)
	r.health.Forget(uid)
}
