// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// verbosity selects what a monitor prints.
type verbosity int

const (
	// messagesOnly prints the text of each received notification.
	messagesOnly verbosity = iota
	// allEvents also prints its key, and the state changes of objects.
	allEvents
)

// monitor prints events as they happen and detects when the demo is idle.
type monitor struct {
	out     *printer
	shows   verbosity
	cancel  context.CancelFunc
	changed chan struct{}

	mu      sync.Mutex
	last    time.Time
	writes  int
	phases  map[string]string
	readers sync.WaitGroup
}

// watch follows the demo's objects and the notifications that its channels receive.
func (s *environment) watch(ctx context.Context, shows verbosity, all ...channel) *monitor {
	ctx, cancel := context.WithCancel(ctx)
	f := &monitor{
		out:     s.out,
		shows:   shows,
		cancel:  cancel,
		changed: make(chan struct{}, 1),
		last:    time.Now(),
		phases:  map[string]string{},
	}
	lists := []client.ObjectList{&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &coordinationv1.LeaseList{}}
	for _, list := range lists {
		f.readers.Go(func() { f.watchList(ctx, s.client, list) })
	}
	for _, c := range all {
		f.readers.Go(func() { f.printMessages(ctx, c) })
	}
	return f
}

func (f *monitor) stop() {
	f.cancel()
	f.readers.Wait()
}

func (f *monitor) watchList(ctx context.Context, c client.WithWatch, list client.ObjectList) {
	// Without a resourceVersion, the API server first waits for its cache to catch up with etcd. With an old etcd, it
	// ends the watch after three seconds unless an object of this kind is written meanwhile.
	fromCache := &client.ListOptions{Namespace: namespace, Raw: &metav1.ListOptions{ResourceVersion: "0"}}
	w, err := c.Watch(ctx, list, fromCache)
	if err != nil {
		f.out.printLine("  failed to watch: %v", err)
		return
	}
	defer w.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case e, ok := <-w.ResultChan():
			if !ok {
				return
			}
			f.handleEvent(e)
		}
	}
}

func (f *monitor) handleEvent(e watch.Event) {
	f.recordActivity()
	if f.shows == allEvents {
		f.printEvent(e)
	}
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

// printEvent prints a watch event if it is relevant to the user.
func (f *monitor) printEvent(e watch.Event) {
	switch obj := e.Object.(type) {
	case *v1alpha1.WorkItem:
		f.printItem(obj)
	case *v1alpha1.NotificationOutbox:
		f.printOutbox(e.Type, obj)
	case *coordinationv1.Lease:
		if e.Type == watch.Added && obj.Spec.HolderIdentity != nil {
			f.out.printEntry("claim", "Lease %s created", obj.Name)
		}
	}
}

func (f *monitor) printItem(item *v1alpha1.WorkItem) {
	st := item.Status
	changed := f.recordState("item/"+item.Name, fmt.Sprint(st.Phase, st.Occurrence, st.EscalationLevel))
	if changed && st.Phase != "" {
		f.out.printEntry("item", "%s is %s (occurrence %d, escalation level %d, notifications: %d)",
			item.Name, st.Phase, st.Occurrence, st.EscalationLevel, len(st.Notifications))
	}
	for _, in := range st.Notifications {
		changed := f.recordState("intent/"+in.OutboxName, string(in.Phase))
		if changed && in.Phase != v1alpha1.NotificationRecorded {
			f.out.printEntry("reported", "%s reports %s as %s", item.Name, in.OutboxName, in.Phase)
		}
	}
}

func (f *monitor) printOutbox(kind watch.EventType, ob *v1alpha1.NotificationOutbox) {
	if kind == watch.Added && ob.Status.Phase == "" {
		f.out.printEntry("outbox", "%s created for provider %s", ob.Name, ob.Spec.ProviderName)
	}
	changed := f.recordState("outbox/"+ob.Name, string(ob.Status.Phase))
	if changed && ob.Status.Phase != "" {
		f.out.printEntry("outcome", "%s is %s (attempts: %d, guarantee: %s)",
			ob.Name, ob.Status.Phase, ob.Status.Attempts, ob.Status.Guarantee)
	}
}

// printMessages prints the notifications that a channel receives.
func (f *monitor) printMessages(ctx context.Context, c channel) {
	for seen := 0; c.await(ctx, seen+1) == nil; seen++ {
		f.recordActivity()
		got := c.received()[seen]
		if f.shows == allEvents && got.key != "" {
			got.text += ", key " + got.key
		}
		f.out.printEntry("received", "by %s: %s", c.name, got.text)
	}
}

// recordState stores the state for a key and reports whether it has changed.
func (f *monitor) recordState(key, state string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.phases[key] == state {
		return false
	}
	f.phases[key] = state
	return true
}

func (f *monitor) recordActivity() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = time.Now()
	f.writes++
}

func (f *monitor) countEvents() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.writes
}

// waitForIdle blocks until there has been no activity for d, counting from the call at the earliest.
func (f *monitor) waitForIdle(ctx context.Context, d time.Duration) error {
	since := time.Now()
	for {
		f.mu.Lock()
		last := datetime.Later(f.last, since)
		f.mu.Unlock()
		left := d - time.Since(last)
		if left <= 0 {
			return nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(left):
		}
	}
}
