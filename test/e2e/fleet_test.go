// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// Incident kinds, as shown in the results table.
const (
	deleted           = "pod deleted"
	forced            = "pod force-deleted"
	killed            = "killed"
	serverDown        = "API server down"
	serverPartition   = "partitioned from the API server"
	receiverPartition = "partitioned from the receiver"
	serverSlow        = "API server too slow"
)

// fleet tracks every manager pod of the test run and the incidents that affected it.
type fleet struct {
	kube kubernetes.Interface

	mu sync.Mutex
	// pods maps pod IPs to pod names.
	pods map[string]string
	// processes are the processes that have logged their identity, in start order.
	processes []process
	seen      map[string]bool
	removed   map[types.UID]bool
	incidents []*invariants.Incident
	// crashes are the container terminations with a non-zero exit code.
	crashes map[crash]bool
}

// process is one run of a manager's container.
type process struct {
	pod, identity string
	since         time.Time
}

// crash is a container termination with a non-zero exit code.
type crash struct {
	pod, reason string
	at          time.Time
}

// selector matches the manager's pods, excluding the planner and the answer page.
const selector = "app.kubernetes.io/name=workitem-operator,app.kubernetes.io/component notin (planner, answers, board)"

// watchFleet starts watching the manager's pods.
func watchFleet(ctx context.Context, kube kubernetes.Interface) (*fleet, error) {
	f := &fleet{kube: kube, pods: map[string]string{}, seen: map[string]bool{}, removed: map[types.UID]bool{}, crashes: map[crash]bool{}}
	factory := informers.NewSharedInformerFactoryWithOptions(kube, 0, informers.WithNamespace(system),
		informers.WithTweakListOptions(func(o *metav1.ListOptions) { o.LabelSelector = selector }))
	informer := factory.Core().V1().Pods().Informer()
	observePod := func(obj any) {
		if pod, ok := obj.(*corev1.Pod); ok {
			f.observePod(ctx, pod)
		}
	}
	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: observePod, UpdateFunc: func(_, now any) { observePod(now) },
	}); err != nil {
		return nil, err
	}
	factory.Start(ctx.Done())
	if !cache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return nil, context.Cause(ctx)
	}
	go f.monitorAPIServer(ctx)
	return f, nil
}

// slowThreshold is the API server latency that counts as an incident. The shortest claim is cancelled after 2.3 s without a
// renewal.
const slowThreshold = time.Second

// monitorAPIServer records an incident whenever the API server is slow, which can happen on a busy machine without an injected
// fault. Managers then have to abandon their claims and requests.
func (f *fleet) monitorAPIServer(ctx context.Context) {
	tick := time.NewTicker(slowThreshold / 2)
	defer tick.Stop()
	for ctx.Err() == nil {
		began := time.Now()
		_, err := f.kube.CoreV1().Namespaces().Get(ctx, metav1.NamespaceDefault, metav1.GetOptions{})
		if now := time.Now(); err != nil || now.Sub(began) > slowThreshold {
			f.mu.Lock()
			f.incidents = append(f.incidents, &invariants.Incident{Kind: serverSlow, From: began, To: now})
			f.mu.Unlock()
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
}

// observePod records a pod's IP, deletion, crashes and new containers.
func (f *fleet) observePod(ctx context.Context, pod *corev1.Pod) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if pod.Status.PodIP != "" {
		f.pods[pod.Status.PodIP] = pod.Name
	}
	if at := pod.DeletionTimestamp; at != nil && !f.removed[pod.UID] {
		f.removed[pod.UID] = true
		from := at.Add(-time.Duration(*pod.DeletionGracePeriodSeconds) * time.Second)
		f.incidents = append(f.incidents, &invariants.Incident{Kind: deleted, Process: pod.Name, From: from, Graceful: true})
	}
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		for _, ended := range []*corev1.ContainerStateTerminated{status.State.Terminated, status.LastTerminationState.Terminated} {
			if ended != nil && ended.ExitCode != 0 {
				f.crashes[crash{pod: pod.Name, reason: fmt.Sprintf("code %d, %s", ended.ExitCode, ended.Reason), at: ended.FinishedAt.Time}] = true
			}
		}
		if status.State.Running != nil && !f.seen[status.ContainerID] {
			f.seen[status.ContainerID] = true
			go f.readIdentity(ctx, pod.Name)
		}
	}
}

// readIdentity follows a pod's log until the process logs its identity.
func (f *fleet) readIdentity(ctx context.Context, pod string) {
	lines, err := f.kube.CoreV1().Pods(system).GetLogs(pod, &corev1.PodLogOptions{Follow: true, Timestamps: true}).Stream(ctx)
	if err != nil {
		return // The pod is already gone; its requests are checked without an identity.
	}
	defer func() { _ = lines.Close() }()
	for in := bufio.NewScanner(lines); in.Scan(); {
		stamp, line, _ := strings.Cut(in.Text(), " ")
		var entry struct{ Identity string }
		since, err := time.Parse(time.RFC3339Nano, stamp)
		if err != nil || json.Unmarshal([]byte(line), &entry) != nil || entry.Identity == "" {
			continue
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		f.processes = append(f.processes, process{pod: pod, identity: entry.Identity, since: since})
		return
	}
}

// recordIncident records the start of a fault in a pod, or in all pods if pod is empty. The returned function records its end.
func (f *fleet) recordIncident(kind, pod string) (end func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	in := &invariants.Incident{Kind: kind, Process: pod, From: time.Now()}
	f.incidents = append(f.incidents, in)
	return func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		in.To = time.Now()
	}
}

// history returns all incidents so far.
func (f *fleet) history() []invariants.Incident {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []invariants.Incident
	for _, in := range f.incidents {
		out = append(out, *in)
	}
	return out
}

// slowDurations returns the total time and the longest single period for which the API server was slow.
func (f *fleet) slowDurations() (all, longest time.Duration) {
	for _, in := range f.history() {
		if in.Kind == serverSlow {
			took := in.To.Sub(in.From)
			all, longest = all+took, max(longest, took)
		}
	}
	return all, longest
}

// caller returns the pod that sent a request.
func (f *fleet) caller(call deliverytest.Call) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.pods[call.Header.Get(ledger.CallerHeader)]
}

// holder returns the identity of the process that sent a request, or "" if it has not logged one.
func (f *fleet) holder(call deliverytest.Call) string {
	pod := f.caller(call)
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range slices.Backward(f.processes) {
		if p.pod == pod && !p.since.After(call.Time) {
			return p.identity
		}
	}
	return ""
}

// crashWindow is how long after a fault a crash is still attributed to it.
const crashWindow = time.Minute

// unexplainedCrashes returns the crashes that no incident accounts for.
func (f *fleet) unexplainedCrashes() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []string
	for c := range f.crashes {
		if !slices.ContainsFunc(f.incidents, func(in *invariants.Incident) bool {
			// The termination time is truncated to seconds.
			return (in.Process == "" || in.Process == c.pod) && in.From.Before(c.at.Add(time.Second)) &&
				(in.To.IsZero() || c.at.Before(in.To.Add(crashWindow)))
		}) {
			out = append(out, fmt.Sprintf("%s at %s: %s", c.pod, c.at, c.reason))
		}
	}
	return out
}
