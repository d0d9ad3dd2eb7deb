// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
)

// addTrigger adds the HTTP trigger server if it is enabled.
func addTrigger(mgr ctrl.Manager, r *workitem.Reconciler, s Settings) error {
	if !s.Options.HasTriggerAPI() {
		return nil
	}
	reviewer, err := auth.NewForConfig(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("setting up the trigger: %w", err)
	}
	server := &trigger.Server{
		Address: s.Options.TriggerAddress, CertDir: s.Options.TriggerCertDir, Namespaces: s.Options.WatchNamespaces,
		Processor: dueProcessor{r}, Reviewer: reviewer, Clock: s.Clock, Log: mgr.GetLogger().WithName("trigger"),
	}
	if err := mgr.AddReadyzCheck("trigger", server.CheckReady); err != nil {
		return fmt.Errorf("adding the trigger readiness check: %w", err)
	}
	if err := mgr.Add(server); err != nil {
		return fmt.Errorf("adding the trigger: %w", err)
	}
	return nil
}

// dueProcessor serves trigger requests with the same WorkItem reconciler that the controller runs.
type dueProcessor struct{ reconciler *workitem.Reconciler }

// ProcessDue implements trigger.Processor.
func (p dueProcessor) ProcessDue(ctx context.Context, namespace string, wait time.Duration) (trigger.Result, error) {
	processed, err := p.reconciler.ProcessDue(ctx, namespace)
	if err != nil {
		return trigger.Result{}, fmt.Errorf("processing due items: %w", err)
	}
	failed := slices.Clone(processed.Failed)
	result := trigger.Result{ProcessedCount: len(processed.Committed)}
	for _, c := range processed.Committed {
		result.NotificationCount += len(c.Outboxes)
		if c.Stuck && wait == 0 {
			failed = append(failed, c.Key)
		}
	}
	if wait > 0 {
		waitCtx, stop := context.WithTimeout(ctx, wait)
		failed = append(failed, p.reconciler.AwaitDeliveries(waitCtx, processed.Committed)...)
		stop()
		if err := ctx.Err(); err != nil {
			return trigger.Result{}, fmt.Errorf("waiting for notifications: %w", context.Cause(ctx))
		}
	}
	result.FailedNotificationWorkItemIDs = sortedIDs(failed)
	return result, nil
}

func sortedIDs(keys []types.NamespacedName) []string {
	out := make([]string, 0, len(keys))
	for _, key := range keys {
		out = append(out, key.String())
	}
	slices.Sort(out)
	return out
}
