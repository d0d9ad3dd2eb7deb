// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	ctrl "sigs.k8s.io/controller-runtime"
	crleaderelection "sigs.k8s.io/controller-runtime/pkg/leaderelection"

	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
	"github.com/workitem-operator/workitem-operator/internal/options"
)

// addElection adds the election of the replica that commits transitions. It returns nil if the
// options turn the election off: then every replica commits.
func addElection(mgr ctrl.Manager, s Settings) (*leaderelection.Election, error) {
	if !s.Options.LeaderElect {
		return nil, nil
	}
	lock := s.Lock
	if lock == nil {
		var err error
		if lock, err = newLock(mgr, s.Options); err != nil {
			return nil, err
		}
	}
	election, err := leaderelection.New(electionID(s.Options), lock, mgr.GetLogger().WithName("leaderelection"))
	if err != nil {
		return nil, fmt.Errorf("setting up the election: %w", err)
	}
	if err := mgr.Add(election); err != nil {
		return nil, fmt.Errorf("adding the election: %w", err)
	}
	return election, nil
}

// newLock returns the lock that controller-runtime makes, because managers of earlier versions
// use it. Its client gives up a request before the leadership is lost.
func newLock(mgr ctrl.Manager, o options.Options) (resourcelock.Interface, error) {
	lock, err := crleaderelection.NewResourceLock(rest.CopyConfig(mgr.GetConfig()), mgr, crleaderelection.Options{
		LeaderElection: true, LeaderElectionID: electionID(o), LeaderElectionNamespace: electionNamespace(o),
		RenewDeadline: leaderelection.RenewDeadline,
	})
	if err != nil {
		return nil, fmt.Errorf("making the lock of the election, whose namespace is set with --leader-election-namespace: %w", err)
	}
	return lock, nil
}

// ElectionName is the end of the name of every election's Lease.
const ElectionName = "workitem-operator.workitem.dev"

// electionID is the name of the election's Lease. Managers that watch other namespaces have an
// election of their own.
func electionID(o options.Options) string {
	if len(o.WatchNamespaces) == 0 {
		return ElectionName
	}
	sum := sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(o.WatchNamespaces)), ",")))
	return hex.EncodeToString(sum[:4]) + "." + ElectionName
}

// electionNamespace is the namespace of the election's Lease. In a cluster it may be empty:
// controller-runtime then finds the manager's own namespace. Outside of a cluster it has to be
// named.
func electionNamespace(o options.Options) string {
	switch {
	case o.LeaderElectionNamespace != "" || os.Getenv("KUBERNETES_SERVICE_HOST") != "":
		return o.LeaderElectionNamespace
	case len(o.WatchNamespaces) > 0:
		return o.WatchNamespaces[0]
	}
	return metav1.NamespaceDefault
}
