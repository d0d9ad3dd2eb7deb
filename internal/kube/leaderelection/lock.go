// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaderelection

import (
	"context"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// diagnosticLock logs an actionable error if the namespace of the Lease does not exist. client-go only logs the API
// server's response, every two seconds.
type diagnosticLock struct {
	resourcelock.Interface

	log logr.Logger
	// logged suppresses repeats while the namespace stays missing.
	logged bool
}

// Create implements resourcelock.Interface.
func (l *diagnosticLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	err := l.Interface.Create(ctx, record)
	missing := apierrors.IsNotFound(err)
	if missing && !l.logged {
		l.log.Error(err, "Leader election namespace does not exist, so WorkItems will not become overdue on time; "+
			"create the namespace or set --leader-election-namespace",
			"lease", l.Describe())
	}
	l.logged = missing
	return err
}
