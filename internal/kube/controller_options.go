// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// minRetryDelay and maxRetryDelay bound the backoff after a failed reconcile. The default backoff grows to about 15
	// minutes, which would delay overdue transitions by that much after an API server outage.
	minRetryDelay = 5 * time.Millisecond
	maxRetryDelay = 10 * time.Second
	// ReconcileTimeout limits one reconcile, so that an unresponsive API server cannot block the workers.
	ReconcileTimeout = 30 * time.Second
	// cacheSyncTimeout replaces the default of 2 minutes, after which a manager would exit and start the same slow list again.
	cacheSyncTimeout = 10 * time.Minute
)

// ControllerOptions returns the options shared by all controllers.
func ControllerOptions(workers int) controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: workers,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay),
		CacheSyncTimeout:        cacheSyncTimeout,
		ReconciliationTimeout:   ReconcileTimeout,
	}
}

// WithoutLeaderElection makes a controller run in every replica, leader or not.
func WithoutLeaderElection(o controller.Options) controller.Options {
	o.NeedLeaderElection = new(false)
	return o
}
