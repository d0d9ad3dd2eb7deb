// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestManyItemsDueAtOnce(t *testing.T) {
	w := newWorld(t, 3, 50*time.Millisecond, withLongLease)
	w.createItems(200, time.Now().Add(10*time.Second))
	r := w.finish("200 items due at once, 3 replicas")
	if r.calls != r.items {
		t.Errorf("%d items caused %d requests without any fault", r.items, r.calls)
	}
	callers := map[string]int{}
	for _, call := range w.endpoint.ledger().Calls {
		callers[cluster.fleet.caller(call)]++
	}
	if len(callers) != 3 {
		t.Errorf("the claims are not spread over the replicas: %v", callers)
	}
	t.Logf("requests per pod: %v", callers)
}

// startHeldDeliveries creates 12 items whose requests the receiver holds open, and returns the pod that sent the first.
func startHeldDeliveries(t *testing.T, lease wrappers.ProviderChange) (w *world, victim string) {
	t.Helper()
	w = newWorld(t, 3, 0, lease)
	w.endpoint.hold()
	w.createItems(12, time.Now())
	return w, cluster.fleet.caller(w.endpoint.await(12).Calls[0])
}

func TestPodDeletedDuringDelivery(t *testing.T) {
	w, victim := startHeldDeliveries(t, withLongLease)
	kubectl(t, "", "--namespace", system, "delete", "pod", victim, "--wait=false")
	w.awaitLog(victim, "Stopping and waiting")
	w.endpoint.release()
	if r := w.finish("pod deleted during delivery"); r.calls != r.items {
		t.Errorf("%d items caused %d requests despite a graceful shutdown", r.items, r.calls)
	}
}

func TestPodForceDeletedDuringDelivery(t *testing.T) {
	w, victim := startHeldDeliveries(t, withShortLease)
	cluster.fleet.recordIncident(forced, victim)
	kubectl(t, "", "--namespace", system, "delete", "pod", victim, "--grace-period=0", "--force")
	w.awaitRequestsClosed(victim)
	w.endpoint.release()
	w.finish("pod force-deleted during delivery")
}

func TestKillDuringDelivery(t *testing.T) {
	requireNode(t)
	w, victim := startHeldDeliveries(t, withShortLease)
	cluster.fleet.recordIncident(killed, victim)
	runClusterScript(t, "", "enter", "bash", "-c", "kill -KILL "+w.managerPID(victim))
	w.awaitRequestsClosed(victim)
	w.endpoint.release()
	if r := w.finish("SIGKILL in the container during delivery"); r.calls == r.items {
		t.Error("no request was retried, so the process was not killed during delivery")
	}
}

// awaitLog waits until a pod has logged text.
func (w *world) awaitLog(pod, text string) {
	w.T.Helper()
	w.Eventually(pod+" logs "+text, framework.Soon, func() error {
		log, err := cluster.kube.CoreV1().Pods(system).GetLogs(pod, &corev1.PodLogOptions{}).DoRaw(w.T.Context())
		if err == nil && !strings.Contains(string(log), text) {
			err = errors.New("not logged yet")
		}
		return err
	})
}

// awaitRequestsClosed waits until a pod has no requests in flight.
func (w *world) awaitRequestsClosed(pod string) {
	w.T.Helper()
	w.Eventually("no requests in flight from "+pod, framework.Later, func() error {
		if slices.ContainsFunc(w.endpoint.ledger().Calls, func(c deliverytest.Call) bool {
			return cluster.fleet.caller(c) == pod && c.EndTime.IsZero()
		}) {
			return errors.New("requests are still in flight")
		}
		return nil
	})
}

// managerPID returns the PID of a manager's process on the node.
func (w *world) managerPID(pod string) string {
	w.T.Helper()
	pods, err := listManagerPods(w.T)
	if err != nil {
		w.T.Fatal(err)
	}
	for i := range pods {
		if pods[i].Name != pod {
			continue
		}
		id := strings.TrimPrefix(pods[i].Status.ContainerStatuses[0].ContainerID, "containerd://")
		for line := range strings.Lines(runClusterScript(w.T, "", "enter", "ctr", "--namespace", "k8s.io", "task", "list")) {
			if fields := strings.Fields(line); len(fields) > 1 && fields[0] == id {
				return fields[1]
			}
		}
	}
	w.T.Fatalf("no process found for pod %s", pod)
	return ""
}
