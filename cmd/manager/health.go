// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/healthz"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/options"
)

// addHealthChecks adds the liveness and readiness checks. A replica is ready once its caches have synced and it has the
// permissions it needs.
func addHealthChecks(ctx context.Context, mgr ctrl.Manager, o options.Options) error {
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return fmt.Errorf("adding the health check: %w", err)
	}
	checkCaches := func(req *http.Request) error {
		if !mgr.GetCache().WaitForCacheSync(req.Context()) {
			return errors.New("the caches are not synced yet")
		}
		return nil
	}
	if err := mgr.AddReadyzCheck("caches", checkCaches); err != nil {
		return fmt.Errorf("adding the cache readiness check: %w", err)
	}
	componentOf := map[string]string{
		options.WorkItem:   auth.ComponentWorkItem,
		options.Dispatcher: auth.ComponentDispatcher,
		options.Schedule:   auth.ComponentPlanner,
		options.Source:     auth.ComponentPlanner,
		options.Answers:    auth.ComponentAnswers,
	}
	var components []string
	for controller, component := range componentOf {
		if o.Runs(controller) && !slices.Contains(components, component) {
			components = append(components, component)
		}
	}
	namespaced, err := auth.RequiredPermissions(components...)
	if err != nil {
		return fmt.Errorf("loading the required permissions: %w", err)
	}
	var clusterWide []auth.Permission
	if o.HasTriggerAPI() || o.MetricsSecure {
		clusterWide, err = auth.RequiredPermissions(auth.ComponentCallers)
		if err != nil {
			return fmt.Errorf("loading the required permissions: %w", err)
		}
	}
	reviews, err := authorizationclient.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating the access review client: %w", err)
	}
	checker := auth.NewPermissionChecker(reviews.SelfSubjectAccessReviews(), reviews.SelfSubjectRulesReviews(),
		mgr.GetLogger().WithName("rights"), o.WatchNamespaces, namespaced, clusterWide)
	// Do not wait for the caches: a missing permission may be what keeps them from syncing.
	go checker.Watch(ctx)
	if err := mgr.AddReadyzCheck("rights", func(*http.Request) error { return checker.Ready() }); err != nil {
		return fmt.Errorf("adding the permission readiness check: %w", err)
	}
	return nil
}
