// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Timeouts for waits. A passing test never reaches them; they are long to allow for a busy machine.
const (
	// Soon is the timeout for changes that do not depend on an operator timer.
	Soon = 60 * time.Second
	// Later is the timeout for changes that wait for a claim to expire or for several backoffs.
	Later = 120 * time.Second
)

const (
	pollInterval = 50 * time.Millisecond
	// maxPollInterval limits the backoff of Eventually, so that it still sees a state that lasts for a second.
	maxPollInterval = 400 * time.Millisecond
)

// Eventually polls check with a backoff until it returns nil, and fails the test if that takes longer than limit.
func (e *Env) Eventually(what string, limit time.Duration, check func() error) {
	e.T.Helper()
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	for interval := pollInterval; ; interval = min(interval*3/2, maxPollInterval) {
		err := check()
		if err == nil {
			return
		}
		select {
		case <-time.After(interval):
		case <-deadline.C:
			e.T.Fatalf("%s: not within %s: %v", what, limit, err)
		}
	}
}

// Consistently polls check for the duration d and fails the test on the first error. Use it to assert that something does not
// happen within that time.
func (e *Env) Consistently(what string, d time.Duration, check func() error) {
	e.T.Helper()
	deadline := time.NewTimer(d)
	defer deadline.Stop()
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()
	for {
		if err := check(); err != nil {
			e.T.Fatalf("%s: %v", what, err)
		}
		select {
		case <-tick.C:
		case <-deadline.C:
			return
		}
	}
}

// Within returns a context that times out after limit.
func (e *Env) Within(limit time.Duration) context.Context {
	ctx, stop := context.WithTimeoutCause(e.T.Context(), limit, fmt.Errorf("not within %s", limit))
	e.T.Cleanup(stop)
	return ctx
}

// CleanupContext returns a context for cleanup work that runs after the test's context is cancelled.
func CleanupContext() (ctx context.Context, stop context.CancelFunc) {
	return context.WithTimeout(context.Background(), Soon)
}

// Await fails the test if err, the result of a wait, is not nil.
func (e *Env) Await(what string, err error) {
	e.T.Helper()
	if err != nil {
		e.T.Fatalf("%s: %v", what, err)
	}
}

// AwaitDisconnect waits until the client of the receiver's first request has disconnected, and returns that request.
func (e *Env) AwaitDisconnect(receiver *deliverytest.Endpoint) deliverytest.Call {
	e.T.Helper()
	e.Await("the first request is cancelled", receiver.WaitFor(e.Within(Soon), func(calls []deliverytest.Call) bool {
		return len(calls) > 0 && calls[0].ClientGone
	}))
	return receiver.Calls()[0]
}

// AwaitCalls waits until an endpoint has received n requests.
func (e *Env) AwaitCalls(endpoint *deliverytest.Endpoint, n int) []deliverytest.Call {
	e.T.Helper()
	e.Await("requests to the receiver", endpoint.WaitForCalls(e.Within(Later), n))
	return endpoint.Calls()
}

// GetItem reads a WorkItem.
func (e *Env) GetItem(name string) *v1alpha1.WorkItem {
	e.T.Helper()
	item := &v1alpha1.WorkItem{}
	e.get(name, item)
	return item
}

// GetOutbox reads a NotificationOutbox.
func (e *Env) GetOutbox(name string) *v1alpha1.NotificationOutbox {
	e.T.Helper()
	ob := &v1alpha1.NotificationOutbox{}
	e.get(name, ob)
	return ob
}

// GetLease reads a Lease.
func (e *Env) GetLease(name string) *coordinationv1.Lease {
	e.T.Helper()
	lease := &coordinationv1.Lease{}
	e.get(name, lease)
	return lease
}

func (e *Env) get(name string, obj client.Object) {
	e.T.Helper()
	if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, obj); err != nil {
		e.T.Fatalf("reading %T %s: %v", obj, name, err)
	}
}

// Outboxes lists the outboxes of the test.
func (e *Env) Outboxes() []v1alpha1.NotificationOutbox {
	e.T.Helper()
	var list v1alpha1.NotificationOutboxList
	if err := e.Client.List(e.T.Context(), &list, client.InNamespace(e.Namespace)); err != nil {
		e.T.Fatal("listing outboxes:", err)
	}
	return list.Items
}

// Events lists the Events of the test.
func (e *Env) Events() []eventsv1.Event {
	e.T.Helper()
	var list eventsv1.EventList
	if err := e.Client.List(e.T.Context(), &list, client.InNamespace(e.Namespace)); err != nil {
		e.T.Fatal("listing Events:", err)
	}
	return list.Items
}

// EventuallyItem waits until a WorkItem satisfies wanted.
func (e *Env) EventuallyItem(name, what string, limit time.Duration, wanted func(*v1alpha1.WorkItem) bool) *v1alpha1.WorkItem {
	e.T.Helper()
	item := &v1alpha1.WorkItem{}
	e.Eventually("WorkItem "+name+": "+what, limit, func() error {
		item = &v1alpha1.WorkItem{}
		if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, item); err != nil {
			return err
		}
		if !wanted(item) {
			return fmt.Errorf("its status is %+v", item.Status)
		}
		return nil
	})
	return item
}

// EventuallyOutbox waits until an outbox satisfies wanted.
func (e *Env) EventuallyOutbox(name, what string, limit time.Duration, wanted func(*v1alpha1.NotificationOutbox) bool) *v1alpha1.NotificationOutbox {
	e.T.Helper()
	ob := &v1alpha1.NotificationOutbox{}
	e.Eventually("NotificationOutbox "+name+": "+what, limit, func() error {
		ob = &v1alpha1.NotificationOutbox{}
		if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, ob); err != nil {
			return err
		}
		if !wanted(ob) {
			return fmt.Errorf("its status is %+v", ob.Status)
		}
		return nil
	})
	return ob
}

// OutboxOf waits until the outbox of an item's latest intent for a provider exists, and returns it.
func (e *Env) OutboxOf(item, provider string) *v1alpha1.NotificationOutbox {
	e.T.Helper()
	ob := &v1alpha1.NotificationOutbox{}
	e.Eventually("the outbox of "+item+" for "+provider, Soon, func() error {
		it := &v1alpha1.WorkItem{}
		if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: item}, it); err != nil {
			return err
		}
		for _, in := range slices.Backward(it.Status.Notifications) {
			if in.ProviderName == provider {
				ob = &v1alpha1.NotificationOutbox{}
				return e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: in.OutboxName}, ob)
			}
		}
		return errors.New("there is no intent yet")
	})
	return ob
}

// AwaitReported waits until a WorkItem's status lists exactly n notifications, all in the given phase.
func (e *Env) AwaitReported(item string, phase v1alpha1.NotificationPhase, n int) *v1alpha1.WorkItem {
	e.T.Helper()
	return e.EventuallyItem(item, fmt.Sprintf("%d notifications are %s", n, phase), Later, func(it *v1alpha1.WorkItem) bool {
		count := 0
		for _, in := range it.Status.Notifications {
			if in.Phase == phase {
				count++
			}
		}
		return count == n && len(it.Status.Notifications) == n
	})
}

// AwaitIntent waits until an item reports a notification to a provider in a phase, and returns it. Pending includes
// Recorded, because no status write records only that change.
func (e *Env) AwaitIntent(item, provider string, transition v1alpha1.Transition, phase v1alpha1.NotificationPhase) (found v1alpha1.Intent) {
	e.T.Helper()
	e.EventuallyItem(item, fmt.Sprintf("reports %s to %s as %s", transition, provider, phase), Soon, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			found = in
			isInPhase := in.Phase == phase || (phase == v1alpha1.NotificationPending && in.Phase == v1alpha1.NotificationRecorded)
			return in.ProviderName == provider && in.Transition == transition && isInPhase
		})
	})
	return found
}

// AwaitAllSent waits until each item reports its single notification as sent. It returns the items that have not done so
// within limit.
func (e *Env) AwaitAllSent(items []string, limit time.Duration) []string {
	e.T.Helper()
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		missing := e.listUnsent(items)
		if len(missing) == 0 {
			return nil
		}
		select {
		case <-tick.C:
		case <-deadline.C:
			return missing
		}
	}
}

func (e *Env) listUnsent(items []string) []string {
	var list v1alpha1.WorkItemList
	if err := e.Client.List(e.T.Context(), &list, client.InNamespace(e.Namespace)); err != nil {
		return []string{err.Error()}
	}
	sent := map[string]bool{}
	for i := range list.Items {
		in := list.Items[i].Status.Notifications
		sent[list.Items[i].Name] = len(in) == 1 && in[0].Phase == v1alpha1.NotificationSent
	}
	return slices.DeleteFunc(slices.Clone(items), func(name string) bool { return sent[name] })
}

// InPhase returns a predicate that matches outboxes in the given phase.
func InPhase(phase v1alpha1.OutboxPhase) func(*v1alpha1.NotificationOutbox) bool {
	return func(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Phase == phase }
}

// DeliveredReason returns the reason of an outbox's Delivered condition.
func DeliveredReason(ob *v1alpha1.NotificationOutbox) string {
	return apiutil.DeliveredCondition(&ob.Status).Reason
}

// HasReason returns a predicate that matches outboxes whose Delivered condition has the given reason.
func HasReason(reason string) func(*v1alpha1.NotificationOutbox) bool {
	return func(ob *v1alpha1.NotificationOutbox) bool { return DeliveredReason(ob) == reason }
}

// Condition returns a condition of a WorkItem, or the zero value if it is not set.
func Condition(item *v1alpha1.WorkItem, kind string) metav1.Condition {
	if c := meta.FindStatusCondition(item.Status.Conditions, kind); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// EventuallyEvent waits for an Event with this reason on an object of this kind and
// name.
func (e *Env) EventuallyEvent(kind, name, reason string) eventsv1.Event {
	e.T.Helper()
	var found eventsv1.Event
	e.Eventually("the Event "+reason+" on "+kind+" "+name, Soon, func() error {
		for _, ev := range e.Events() {
			if ev.Regarding.Kind == kind && ev.Regarding.Name == name && ev.Reason == reason {
				found = ev
				return nil
			}
		}
		return errors.New("the Event does not exist")
	})
	return found
}

// Items lists the WorkItems of the test.
func (e *Env) Items() []v1alpha1.WorkItem {
	e.T.Helper()
	var list v1alpha1.WorkItemList
	if err := e.Client.List(e.T.Context(), &list, client.InNamespace(e.Namespace)); err != nil {
		e.T.Fatal("listing WorkItems:", err)
	}
	return list.Items
}
