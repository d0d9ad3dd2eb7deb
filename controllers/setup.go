// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package controllers configures a manager and adds the enabled controllers to it.
//
//	controller             writes                                     runs in
//	workitem               WorkItem.status, creates outboxes          the leader, or every replica
//	notificationprovider   NotificationProvider.status                every replica
//	dispatcher             NotificationOutbox.status, claims (Leases) every replica
//	schedule               WorkItemSchedule.status, its items         every replica
//	source                 WorkItemSource.status, its items           every replica
//	answers                user actions on a WorkItem                 every replica
//
// Each status has one writer, except that a restore writes the first status of an item or a schedule. Updates and
// deletions are conditional on the resourceVersion that the controller read. New objects have deterministic names, so
// two replicas cannot create the same object twice.
//
// The controllers communicate through the API server, with one exception: the dispatcher reports provider responses and
// pending retries to the provider controller in the same replica through providerstate.Store.
//
// The cache holds only what decisions need; see docs/development/design/0031-trimmed-cache.md. If a controller reads a
// new annotation, add it to cachedAnnotations in transform.go.
package controllers

import (
	"context"
	"fmt"
	"io"
	"time"

	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
	"github.com/workitem-operator/workitem-operator/controllers/provider"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/controllers/source"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/internal/notify/classes"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/audit"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/promclient"
)

// These permissions are for authenticating and authorizing callers of the metrics and trigger endpoints. The readiness
// check uses self-subject reviews, which need no permission.
// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create

// Every API server publishes its address in this EndpointSlice. Providers must not reach these
// addresses.
// +kubebuilder:rbac:groups=discovery.k8s.io,resources=endpointslices,resourceNames=kubernetes,verbs=list;watch

// Settings holds the configuration and dependencies of the controllers.
type Settings struct {
	// Options are the manager's flags.
	Options options.Options
	// Identity is unique to each start of the process.
	Identity string
	// Guard blocks provider requests to forbidden addresses.
	Guard *delivery.Guard
	// UserAgent is the User-Agent header of requests to providers.
	UserAgent string
	// Clock is the clock of every controller.
	Clock clock.WithTicker
	// Lock overrides the leader election lock. If it is nil, the Lease that Options specifies is used.
	Lock resourcelock.Interface
	// AuditLog receives the audit log. It is nil if that is disabled.
	AuditLog io.Writer
	// Transport replaces the network between providers and their receivers in a simulation. It is nil otherwise.
	Transport delivery.Transport
	// Jitter replaces the random numbers in [0, 1) that spread rate-limited claims in a simulation. It is nil otherwise.
	Jitter func() float64
}

// Setup adds the enabled controllers to mgr.
func Setup(ctx context.Context, mgr ctrl.Manager, s Settings) error {
	providers, err := addProviders(mgr, s.Options)
	if err != nil {
		return err
	}
	classCache, err := classes.New(mgr.GetConfig(), mgr.GetHTTPClient(), providers.Namespaces, s.Options.WatchNamespaces)
	if err != nil {
		return err
	}
	if err := mgr.Add(classCache); err != nil {
		return fmt.Errorf("adding the cache of classes: %w", err)
	}
	api := undecodable.Reader{Reader: mgr.GetAPIReader()}
	var auditLog *audit.Log
	if s.AuditLog != nil {
		auditLog = audit.NewLog(s.AuditLog, s.Options.ClusterName, signedlink.RedactAll)
	}
	if s.Options.Runs(options.WorkItem) {
		r := workitem.New(workitem.Options{
			Client:          mgr.GetClient(),
			API:             api,
			Clock:           s.Clock,
			Events:          kube.NewRecorder(mgr.GetEventRecorder("workitem-controller")),
			Providers:       providers,
			Classes:         classCache,
			AnswerURL:       s.Options.AnswerURL,
			BoardURL:        s.Options.BoardURL,
			ClusterName:     s.Options.ClusterName,
			WatchNamespaces: s.Options.WatchNamespaces,
			Audit:           auditLog,
		})
		// Only processes that run this controller join the election. Any other leader would commit nothing.
		election, err := addElection(mgr, s)
		if err != nil {
			return err
		}
		if err := r.SetupWithManager(ctx, mgr, election); err != nil {
			return fmt.Errorf("setting up the WorkItem controller: %w", err)
		}
		if err := addTrigger(mgr, r, s); err != nil {
			return err
		}
	}
	if err := addPlanner(ctx, mgr, providers, classCache, s); err != nil {
		return err
	}
	if err := addAnswers(mgr, s); err != nil {
		return err
	}
	if !s.Options.Runs(options.Dispatcher) {
		return nil
	}
	network := delivery.Network{Guard: s.Guard, UserAgent: s.UserAgent, Proxy: s.Options.Proxy.Parsed, Transport: s.Transport}
	resolver := endpoint.NewResolver(mgr.GetAPIReader(), s.Clock, network)
	health := providerstate.NewStore()
	providerReconciler := provider.New(mgr.GetClient(), providers, resolver, health, s.Clock)
	if err := providerReconciler.SetupWithManager(mgr); err != nil {
		return fmt.Errorf("setting up the provider controller: %w", err)
	}
	dispatcherOpts := dispatcher.Options{
		Client:    mgr.GetClient(),
		API:       api,
		Clock:     s.Clock,
		Events:    kube.NewRecorder(mgr.GetEventRecorder("workitem-dispatcher")),
		Identity:  s.Identity,
		Resolver:  resolver,
		Health:    health,
		Providers: providers,
		Grace:     s.Options.GracePeriod,
		BoardURL:  s.Options.BoardURL,
		Audit:     auditLog,
		Jitter:    s.Jitter,
	}
	if s.Options.AnswerKeyDir != "" {
		dispatcherOpts.LinkKeys = newLinkKeyLoader(s.Options)
	}
	if err := dispatcher.New(dispatcherOpts).SetupWithManager(ctx, mgr); err != nil {
		return fmt.Errorf("setting up the dispatcher: %w", err)
	}
	return nil
}

// addProviders returns the resolver for provider references, and adds the namespace label lookup it needs to mgr.
func addProviders(mgr ctrl.Manager, o options.Options) (*sharing.Providers, error) {
	metadataClient, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("creating the metadata client: %w", err)
	}
	namespaces := sharing.NewNamespaces(metadataClient)
	if err := mgr.Add(namespaces); err != nil {
		return nil, fmt.Errorf("adding the namespace label cache: %w", err)
	}
	return sharing.New(mgr.GetClient(), namespaces, o.WatchNamespaces), nil
}

// addPlanner adds the schedule and source controllers. They need no leader election, because item names are derived
// from their dates.
func addPlanner(ctx context.Context, mgr ctrl.Manager, providers *sharing.Providers, classCache *classes.Cache, s Settings) error {
	api := undecodable.Reader{Reader: mgr.GetAPIReader()}
	if s.Options.Runs(options.Schedule) {
		r := schedule.New(schedule.Options{
			Client:           mgr.GetClient(),
			API:              api,
			Clock:            s.Clock,
			Events:           kube.NewRecorder(mgr.GetEventRecorder("workitem-schedules")),
			Providers:        providers,
			Classes:          classCache,
			DigestNamespaces: s.Options.DigestNamespaces,
		})
		if err := r.SetupWithManager(ctx, mgr); err != nil {
			return fmt.Errorf("setting up the schedule controller: %w", err)
		}
	}
	if s.Options.Runs(options.Source) {
		var prometheus source.Querier
		if s.Options.PrometheusURL != "" {
			prometheus = promclient.Client{URL: s.Options.PrometheusURL, ConfigFile: s.Options.PrometheusConfigFile}
		}
		r := source.New(source.Options{
			Client:            mgr.GetClient(),
			API:               api,
			Clock:             s.Clock,
			Events:            kube.NewRecorder(mgr.GetEventRecorder("workitem-sources")),
			Classes:           classCache,
			CanReadTLSSecrets: s.Options.ReadTLSSecrets,
			Prometheus:        prometheus,
		})
		if err := r.SetupWithManager(ctx, mgr); err != nil {
			return fmt.Errorf("setting up the source controller: %w", err)
		}
	}
	return nil
}

// StopTimeout returns the manager's shutdown timeout: the grace period for in-flight delivery attempts, plus the time
// to record their outcomes.
func StopTimeout(o options.Options) time.Duration {
	return o.GracePeriod + dispatcher.RecordGrace + 5*time.Second
}
