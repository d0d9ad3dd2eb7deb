// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// beyondLeaderLease is longer than the leader election Lease lasts without a renewal.
const beyondLeaderLease = 20 * time.Second

// leaderElectionFlags returns the flags that enable leader election in the test's namespace.
func leaderElectionFlags(env *framework.Env) []string {
	return []string{"--leader-elect", "--leader-election-namespace=" + env.Namespace}
}

// checkRunning returns a check that fails once a process has exited.
func checkRunning(p *framework.Process) func() error {
	return func() error {
		select {
		case <-p.Ended():
			return errors.New("it has exited")
		default:
			return nil
		}
	}
}

func TestI9_ALostLeadershipLosesNoOutcome(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	provider := env.Provider("ops", holdResponses(gate), wrappers.Timeout(time.Minute), func(p *v1alpha1.NotificationProvider) {
		p.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
		p.Spec.LeaseDuration.Duration = 2 * time.Minute
	})
	proxy := env.Proxy("the leader")
	leader := env.StartProcessWith(launch.Options{Proxy: proxy, Flags: leaderElectionFlags(env)})
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	heal := proxy.Wire.Partition()
	gate.Open()
	env.Consistently("the process runs while the API server is unavailable", beyondLeaderLease, checkRunning(leader))
	heal()
	item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if ob := env.GetOutbox(item.Status.Notifications[0].OutboxName); ob.Status.Attempts != 1 {
		t.Errorf("%d attempts are counted for 1 request", ob.Status.Attempts)
	}
	env.Item("next", wrappers.Notify("ops"))
	env.AwaitReported("next", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 2, 2)
	env.Consistently("the process runs", time.Second, checkRunning(leader))
}

// Earlier versions use controller-runtime's leader election, and such a replica may be the leader during a rollout.
func TestLeaderElectionIsCompatibleWithEarlierVersions(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	sum := sha256.Sum256([]byte(env.Namespace)) // The hash of the watched namespaces.
	earlier, err := ctrl.NewManager(framework.Config(), ctrl.Options{
		Metrics:        metricsserver.Options{BindAddress: "0"},
		LeaderElection: true, LeaderElectionReleaseOnCancel: true, LeaderElectionNamespace: env.Namespace,
		LeaderElectionID: fmt.Sprintf("%x.workitem-operator.workitem.dev", sum[:4]),
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = earlier.Start(ctx) // It returns an error about the lost leadership.
	}()
	select {
	case <-earlier.Elected():
	case <-env.Within(framework.Soon).Done():
		t.Fatal("the earlier version did not become leader")
	}
	m := env.StartManager(framework.WithLeaderElection(env))
	env.Item("report")
	env.Consistently("the follower writes nothing", 5*time.Second, func() error {
		if n := len(m.Wire.Requests(wire.AnyWrite)); n != 0 {
			return fmt.Errorf("it has made %d writes", n)
		}
		return nil
	})
	stop()
	<-ended
	env.EventuallyItem("report", "Overdue", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOverdue })
}
