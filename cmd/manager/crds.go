// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"k8s.io/client-go/discovery"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/internal/kube/crdcheck"
)

// startCRDCheck reports outdated CRDs until ctx is done. It does not wait for the manager to start, which an outdated CRD
// may prevent.
func startCRDCheck(ctx context.Context, mgr ctrl.Manager) error {
	client, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating the discovery client: %w", err)
	}
	checker, err := crdcheck.New(client.RESTClient(), mgr.GetLogger().WithName("crds"))
	if err != nil {
		return fmt.Errorf("creating the CRD check: %w", err)
	}
	go checker.Watch(ctx, clock.RealClock{})
	return nil
}
