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

// addElection adds the leader election for committing transitions. It returns nil if leader election is disabled, in
// which case every replica commits.
func addElection(mgr ctrl.Manager, s Settings) (*leaderelection.Election, error) {
	if !s.Options.LeaderElect {
		return nil, nil
	}
	lock := s.Lock
	if lock == nil {
		var err error
		lock, err = newLock(mgr, s.Options)
		if err != nil {
			return nil, err
		}
	}
	election, err := leaderelection.New(electionID(s.Options), lock, mgr.GetLogger().WithName("leaderelection"))
	if err != nil {
		return nil, fmt.Errorf("setting up leader election: %w", err)
	}
	if err := mgr.Add(election); err != nil {
		return nil, fmt.Errorf("adding leader election: %w", err)
	}
	return election, nil
}

// newLock returns controller-runtime's resource lock, whose client times out a request before leadership is lost.
func newLock(mgr ctrl.Manager, o options.Options) (resourcelock.Interface, error) {
	lock, err := crleaderelection.NewResourceLock(rest.CopyConfig(mgr.GetConfig()), mgr, crleaderelection.Options{
		LeaderElection: true, LeaderElectionID: electionID(o), LeaderElectionNamespace: electionNamespace(o),
		RenewDeadline: leaderelection.RenewDeadline,
	})
	if err != nil {
		return nil, fmt.Errorf("creating the leader election lock (set its namespace with --leader-election-namespace): %w", err)
	}
	return lock, nil
}

// ElectionName is the suffix of every leader election Lease name.
const ElectionName = "workitem-operator.workitem.dev"

// electionID returns the name of the leader election Lease. Managers that watch different namespaces have separate
// elections.
func electionID(o options.Options) string {
	if len(o.WatchNamespaces) == 0 {
		return ElectionName
	}
	namespaces := slices.Sorted(slices.Values(o.WatchNamespaces))
	sum := sha256.Sum256([]byte(strings.Join(namespaces, ",")))
	return hex.EncodeToString(sum[:4]) + "." + ElectionName
}

// electionNamespace returns the namespace of the leader election Lease. In a cluster it may be empty, and
// controller-runtime uses the manager's own namespace. Outside a cluster it must be explicit.
func electionNamespace(o options.Options) string {
	isInCluster := os.Getenv("KUBERNETES_SERVICE_HOST") != ""
	if o.LeaderElectionNamespace != "" || isInCluster {
		return o.LeaderElectionNamespace
	}
	if len(o.WatchNamespaces) > 0 {
		return o.WatchNamespaces[0]
	}
	return metav1.NamespaceDefault
}
