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
	// minRetryDelay and maxRetryDelay are the shortest and the longest delay after a failed pass. The
	// default of the library grows to a quarter of an hour. After an outage of the API server,
	// items would become overdue that much too late.
	minRetryDelay = 5 * time.Millisecond
	maxRetryDelay = 10 * time.Second
	// PassTimeout is how long one pass may take. Without it, an API server that does not answer
	// would block the workers.
	PassTimeout = 30 * time.Second
)

// ControllerOptions returns the options that all controllers have in common.
func ControllerOptions(workers int) controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: workers,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay),
		ReconciliationTimeout:   PassTimeout,
	}
}

// EveryReplica makes a controller run in every replica, leader or not.
func EveryReplica(o controller.Options) controller.Options {
	needLeaderElection := false
	o.NeedLeaderElection = &needLeaderElection
	return o
}
