// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// loadRate returns the number of items that become due per second during a fault.
func loadRate() int {
	if framework.IsFullRun() {
		return 50
	}
	return 10
}

func TestRollingUpdate(t *testing.T) {
	w := newWorld(t, 3, 50*time.Millisecond)
	stop := w.startLoad(loadRate())
	w.endpoint.await(loadRate())
	kubectl(t, "", "--namespace", system, "rollout", "restart", "deployment/"+manager)
	awaitRollout(t, 3)
	stop()
	w.finish(fmt.Sprintf("rolling update under %d items/s", loadRate()))
}

func TestAPIServerRestart(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	requireNode(t)
	w := newWorld(t, 3, 50*time.Millisecond)
	// Two cores cannot start the API server and work off the backlog at the full rate.
	rate := loadRate() / 2
	stop := w.startLoad(rate)
	w.endpoint.await(rate)
	endIncident := cluster.fleet.recordIncident(serverDown, "")
	runClusterScript(t, "", "restart-apiserver")
	endIncident()
	stop()
	w.finish(fmt.Sprintf("API server restarts under %d items/s", rate))
}

// freezeScript pauses the API server for longer than the leader election Lease lasts.
const freezeScript = `pid=$(cat /run/kube-apiserver.pid) && kill -STOP "$pid" && { sleep 20; kill -CONT "$pid"; }`

// TestAPIServerFrozen freezes the API server while every replica has requests in flight, and the receiver responds during the
// freeze. No manager may exit on losing leadership, and no response may be lost.
func TestAPIServerFrozen(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	requireNode(t)
	w := newWorld(t, 3, 10*time.Second, wrappers.HoldAmbiguous, withLongLease)
	restarts := w.countRestarts()
	w.createItems(12, time.Now())
	w.endpoint.await(12)
	endIncident := cluster.fleet.recordIncident(serverDown, "")
	runClusterScript(t, "", "enter", "bash", "-c", freezeScript)
	endIncident()
	w.createItem("late", time.Now())
	if r := w.finish("API server frozen for 20 s during delivery by all replicas"); r.calls != r.items {
		t.Errorf("%d items caused %d requests", r.items, r.calls)
	}
	if n := w.countRestarts() - restarts; n != 0 {
		t.Errorf("managers restarted %d times", n)
	}
}

// countRestarts returns the total restart count of the manager's containers.
func (w *world) countRestarts() (sum int32) {
	w.T.Helper()
	pods, err := listManagerPods(w.T)
	if err != nil {
		w.T.Fatal(err)
	}
	for i := range pods {
		for _, status := range pods[i].Status.ContainerStatuses {
			sum += status.RestartCount
		}
	}
	return sum
}

// TestPartitionFromAPIServer partitions one replica from the API server during delivery.
func TestPartitionFromAPIServer(t *testing.T) {
	w, victim := startHeldDeliveries(t, withShortLease)
	endIncident := cluster.fleet.recordIncident(serverPartition, victim)
	heal := w.partition(w.podIP(system, victim), "", 6443)
	w.awaitRequestsClosed(victim)
	w.endpoint.release()
	if r := w.finish("one replica partitioned from the API server during delivery"); r.calls == r.items {
		t.Error("no request was retried, so the replica was not partitioned during delivery")
	}
	heal()
	endIncident()
}

// TestPartitionFromReceiver partitions all replicas from the receiver while it responds and while another item becomes due.
func TestPartitionFromReceiver(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	w := newWorld(t, 3, 0, withShortLease, wrappers.Timeout(2*time.Second))
	w.endpoint.hold()
	w.createItems(12, time.Now())
	w.endpoint.await(12)
	endIncident := cluster.fleet.recordIncident(receiverPartition, "")
	heal := w.partition("", w.podIP(receivers, "receiver"), 8080)
	w.endpoint.release()
	w.createItem("late", time.Now())
	w.Eventually("an attempt fails to reach the receiver", framework.Later, func() error {
		if ob := w.OutboxOf("late", provider); ob.Status.Attempts < 2 {
			return errors.New("no retry yet")
		}
		return nil
	})
	heal()
	endIncident()
	if r := w.finish("all replicas partitioned from the receiver during delivery"); r.calls == r.items {
		t.Error("no request was retried, so no response was lost")
	}
}

// partition drops all packets between a client and a server port, in both directions, until heal is called. An empty address
// matches any address.
func (w *world) partition(client, server string, port int) (heal func()) {
	w.T.Helper()
	requireNode(w.T)
	outbound, inbound := fmt.Sprintf("tcp dport %d drop", port), fmt.Sprintf("tcp sport %d drop", port)
	if client != "" {
		outbound, inbound = "ip saddr "+client+" "+outbound, "ip daddr "+client+" "+inbound
	}
	if server != "" {
		outbound, inbound = "ip daddr "+server+" "+outbound, "ip saddr "+server+" "+inbound
	}
	table := "table inet e2e {"
	// Between pods, packets are forwarded; the API server is on the node itself.
	for _, hook := range []string{"forward", "input", "output"} {
		table += fmt.Sprintf("\nchain %[1]s {\ntype filter hook %[1]s priority 0\n%[2]s\n%[3]s\n}", hook, outbound, inbound)
	}
	runClusterScript(w.T, table+"\n}\n", "enter", "nft", "-f", "-")
	heal = sync.OnceFunc(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if _, err := runCommand(ctx, "", clusterScript, "enter", "nft", "delete", "table", "inet", "e2e"); err != nil {
			w.T.Error(err)
		}
	})
	w.T.Cleanup(heal)
	return heal
}

func (w *world) podIP(namespace, pod string) string {
	w.T.Helper()
	found, err := cluster.kube.CoreV1().Pods(namespace).Get(w.T.Context(), pod, metav1.GetOptions{})
	if err != nil {
		w.T.Fatal(err)
	}
	return found.Status.PodIP
}
