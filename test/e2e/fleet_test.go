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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// The faults, as the table names them.
const (
	deleted           = "pod deleted"
	forced            = "pod deleted by force"
	killed            = "killed"
	serverDown        = "API server away"
	serverPartition   = "cut off from the API server"
	receiverPartition = "cut off from the receiver"
	serverSlow        = "API server too slow"
)

// fleet knows every pod of the manager that there ever was, and what happened to it.
type fleet struct {
	kube kubernetes.Interface

	mu sync.Mutex
	// pods are the pods' names by their addresses.
	pods map[string]string
	// processes are those that have said who they are, in the order of their start.
	processes []process
	seen      map[string]bool
	removed   map[types.UID]bool
	incidents []*invariants.Incident
	// crashes are the ends of containers with an error.
	crashes map[crash]bool
}

// process is one run of a manager's container.
type process struct {
	pod, identity string
	since         time.Time
}

// crash is the end of a container with an error.
type crash struct {
	pod, reason string
	at          time.Time
}

// selector finds the pods of the manager, and not those of the planner and of the page for answers.
const selector = "app.kubernetes.io/name=workitem-operator,app.kubernetes.io/component notin (planner, answers)"

// watchFleet begins to watch the manager's pods.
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

// tooSlow is how long the API server may take for a request. The shortest claim is cancelled
// when it could not be renewed for 2.3 s.
const slowThreshold = time.Second

// heed notes when the API server does not answer in time, which happens on a busy machine
// without any test's doing. Managers have to give up claims and calls then.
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

// note takes what a pod's status says.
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

// introduce reads the log of a process until it says who it is.
func (f *fleet) readIdentity(ctx context.Context, pod string) {
	lines, err := f.kube.CoreV1().Pods(system).GetLogs(pod, &corev1.PodLogOptions{Follow: true, Timestamps: true}).Stream(ctx)
	if err != nil {
		return // It is gone already; its calls are judged without its identity.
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

// happens notes that a fault meets a pod, or all if it has no name, and returns what notes
// its end.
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

// history is every incident so far.
func (f *fleet) history() []invariants.Incident {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []invariants.Incident
	for _, in := range f.incidents {
		out = append(out, *in)
	}
	return out
}

// slowness is for how long the API server was too slow, in all, and the longest at once.
func (f *fleet) slowDurations() (all, longest time.Duration) {
	for _, in := range f.history() {
		if in.Kind == serverSlow {
			took := in.To.Sub(in.From)
			all, longest = all+took, max(longest, took)
		}
	}
	return all, longest
}

// caller is the pod that made a call.
func (f *fleet) caller(call deliverytest.Call) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.pods[call.Header.Get(ledger.CallerHeader)]
}

// holder is the identity of the process that made a call; empty if it has not said any.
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

// aftermath is how long after a fault a manager may end because of it.
const crashWindow = time.Minute

// unexplainedCrashes are the processes that ended with an error although nothing had been
// done to them.
func (f *fleet) unexplainedCrashes() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []string
	for c := range f.crashes {
		if !slices.ContainsFunc(f.incidents, func(in *invariants.Incident) bool {
			// The time of the end is in whole seconds.
			return (in.Process == "" || in.Process == c.pod) && in.From.Before(c.at.Add(time.Second)) &&
				(in.To.IsZero() || c.at.Before(in.To.Add(crashWindow)))
		}) {
			out = append(out, fmt.Sprintf("%s at %s: %s", c.pod, c.at, c.reason))
		}
	}
	return out
}
