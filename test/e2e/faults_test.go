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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestManyItemsDueAtOnce(t *testing.T) {
	w := newWorld(t, 3, 50*time.Millisecond)
	w.createItems(200, time.Now().Add(10*time.Second))
	r := w.finish("200 items due at once, 3 replicas")
	if r.calls != r.items {
		t.Errorf("nothing went wrong, and %d items had %d calls", r.items, r.calls)
	}
	callers := map[string]int{}
	for _, call := range w.endpoint.ledger().Calls {
		callers[cluster.fleet.caller(call)]++
	}
	if len(callers) != 3 {
		t.Errorf("the claims are not spread over the replicas: %v", callers)
	}
	t.Logf("calls of each pod: %v", callers)
}

// inCalls makes a world in which the receiver holds a call of each of 12 items, and returns
// the pod that made the first one.
func startHeldDeliveries(t *testing.T) (w *world, victim string) {
	t.Helper()
	w = newWorld(t, 3, 0)
	w.endpoint.hold()
	w.createItems(12, time.Now())
	return w, cluster.fleet.caller(w.endpoint.await(12).Calls[0])
}

func TestPodDeletedDuringDelivery(t *testing.T) {
	w, victim := startHeldDeliveries(t)
	kubectl(t, "", "--namespace", system, "delete", "pod", victim, "--wait=false")
	w.awaitLog(victim, "Stopping and waiting")
	w.endpoint.release()
	if r := w.finish("pod deleted in its calls"); r.calls != r.items {
		t.Errorf("the pod had time to end its calls, and %d items had %d", r.items, r.calls)
	}
}

func TestPodForceDeletedDuringDelivery(t *testing.T) {
	w, victim := startHeldDeliveries(t)
	cluster.fleet.recordIncident(forced, victim)
	kubectl(t, "", "--namespace", system, "delete", "pod", victim, "--grace-period=0", "--force")
	w.awaitRequestsClosed(victim)
	w.endpoint.release()
	w.finish("pod deleted by force in its calls")
}

func TestKillDuringDelivery(t *testing.T) {
	requireNode(t)
	w, victim := startHeldDeliveries(t)
	cluster.fleet.recordIncident(killed, victim)
	runClusterScript(t, "", "enter", "bash", "-c", "kill -KILL "+w.managerPID(victim))
	w.awaitRequestsClosed(victim)
	w.endpoint.release()
	if r := w.finish("SIGKILL in the container, in its calls"); r.calls == r.items {
		t.Error("no call was repeated, so the process was not killed in its calls")
	}
}

// says waits until a pod has logged a text.
func (w *world) awaitLog(pod, text string) {
	w.T.Helper()
	w.Eventually(pod+" says "+text, framework.Soon, func() error {
		log, err := cluster.kube.CoreV1().Pods(system).GetLogs(pod, &corev1.PodLogOptions{}).DoRaw(w.T.Context())
		if err == nil && !strings.Contains(string(log), text) {
			err = errors.New("it does not")
		}
		return err
	})
}

// left waits until a pod has no call open any more.
func (w *world) awaitRequestsClosed(pod string) {
	w.T.Helper()
	w.Eventually("the end of the calls of "+pod, framework.Later, func() error {
		if slices.ContainsFunc(w.endpoint.ledger().Calls, func(c deliverytest.Call) bool {
			return cluster.fleet.caller(c) == pod && c.EndTime.IsZero()
		}) {
			return errors.New("some are open")
		}
		return nil
	})
}

// pid is the number of a manager's process in the node.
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
	w.T.Fatalf("no process of %s is known", pod)
	return ""
}
