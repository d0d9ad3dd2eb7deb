// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// scenario describes the delivery of an item's notifications and the expected result.
type scenario struct {
	name string
	// setup creates the objects that exist when the manager starts.
	setup func(w *world)
	// before optionally runs a manager that is gone when the manager under test starts.
	before func(w *world)
	// actions are the user's actions while the manager runs, in order.
	actions []action
	// finalState is the expected state, with or without a fault.
	finalState finalState
	// calls is the number of calls in a baseline run, by call name.
	calls map[string]int
	// effects is the number of effects at a provider that does not deduplicate. A provider that does has at most one
	// per call name.
	effects map[string]int
	// effectOptional allows a fault to prevent the effect, because a user marks the notification as sent.
	effectOptional bool
	// verify optionally checks what the recipients see at the end.
	verify func(w *world) error
	// events are the Events that a baseline run records.
	events []string
	// optional are the requests that depend on the timing of the manager's caches: a reconcile can skip an
	// intermediate state, or read what is not cached yet. A run may make them or not.
	optional []string
	// includesStartup makes the lists and watches at startup points, too.
	includesStartup bool
	// afterCrash optionally runs after the manager has crashed.
	afterCrash func(w *world)
	// leaderElection makes the manager commit transitions only while it is the leader. The only fault is then an outage
	// in which it loses leadership, because the other faults do not depend on leader election.
	leaderElection bool
	// includesRenewal makes the renewal of a claim a point. In other scenarios a renewal only indicates a slow machine.
	includesRenewal bool
	// isDeliveryOnly limits the points to the calls and to the requests for Leases and outboxes.
	isDeliveryOnly bool
	// dialects are the provider's idempotency dialects. nil means all.
	dialects []deliverytest.Dialect
}

// action is something that a user does once a condition is met.
type action struct {
	description string
	when        func(s points.State) error
	do          func(w *world) error
}

// finalState is the expected result of a scenario.
type finalState struct {
	// items are the names of the items, if they are not just itemName.
	items             []string
	phase             v1alpha1.WorkItemPhase
	occurrence, level int32
	// intents are the item's notifications, and outboxes all outboxes, by name without the digest.
	intents  map[string]v1alpha1.NotificationPhase
	outboxes map[string]v1alpha1.OutboxPhase
	// suspended is true if the provider's Ready condition has the reason Suspended.
	suspended bool
	// isDeleted is true if the item no longer exists.
	isDeleted bool
}

const itemName = "job"

// check returns an error if s is not the final state.
func (e finalState) check(s points.State) error {
	names := e.items
	if names == nil {
		names = []string{itemName}
	}
	intents := map[string]v1alpha1.NotificationPhase{}
	for _, name := range names {
		item := s.Items[name]
		if (item == nil) != e.isDeleted {
			return fmt.Errorf("the item %s exists: %t", name, item != nil)
		}
		if item == nil {
			return e.checkOutboxes(s)
		}
		st := &item.Status
		if st.ObservedGeneration != item.Generation || st.Phase != e.phase || st.Occurrence != e.occurrence || st.EscalationLevel != e.level {
			return fmt.Errorf("the item %s is %s %d/%d, observed %d of %d",
				name, st.Phase, st.Occurrence, st.EscalationLevel, st.ObservedGeneration, item.Generation)
		}
		// The deletion resolves of two incidents have the same stem, so the earlier one can stand in for a missing one.
		if meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionDeletionResolveMissing) {
			return fmt.Errorf("the item %s lacks a deletion resolve", name)
		}
		for _, in := range st.Notifications {
			intents[points.Stem(in.OutboxName)] = in.Phase
		}
	}
	if !maps.Equal(intents, e.intents) {
		return fmt.Errorf("the intents are %v", intents)
	}
	return e.checkOutboxes(s)
}

// checkOutboxes returns an error if an outbox or a provider is not in its final state.
func (e finalState) checkOutboxes(s points.State) error {
	outboxes := map[string]v1alpha1.OutboxPhase{}
	for name, ob := range s.Outboxes {
		outboxes[points.Stem(name)] = ob.Status.Phase
		if ob.Annotations[v1alpha1.AnnotationDecision] != "" {
			return fmt.Errorf("the decision on %s is not removed", name)
		}
		if ob.Status.Phase == dormant && ob.Status.Receipt == "" {
			return fmt.Errorf("%s has neither a phase nor the receipt of a trigger", name)
		}
	}
	if len(s.Outboxes) != len(e.outboxes) || !maps.Equal(outboxes, e.outboxes) {
		return fmt.Errorf("the outboxes are %v", outboxes)
	}
	return e.checkProviders(s)
}

// checkProviders returns an error if a provider is not in its final state.
func (e finalState) checkProviders(s points.State) error {
	for name, p := range s.Providers {
		ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
		if ready == nil || ready.Status != metav1.ConditionTrue || e.suspended != (ready.Reason == v1alpha1.ReasonSuspended) ||
			ready.ObservedGeneration != p.Generation || p.Status.Pause != nil {
			return fmt.Errorf("the provider %s is %+v, paused: %+v", name, ready, p.Status.Pause)
		}
	}
	return nil
}

// outbox returns the outbox with the given name, ignoring the digest, or nil.
func outbox(s points.State, name string) *v1alpha1.NotificationOutbox {
	for _, full := range slices.Sorted(maps.Keys(s.Outboxes)) {
		if points.Stem(full) == name {
			return s.Outboxes[full]
		}
	}
	return nil
}

// reported returns a condition that the item reports its first notification in a phase.
func reported(phase v1alpha1.NotificationPhase) func(points.State) error {
	return reportedOf(overdue1, phase)
}

// reportedOf returns a condition that the item reports the named notification in a phase.
func reportedOf(name string, phase v1alpha1.NotificationPhase) func(points.State) error {
	return func(s points.State) error {
		if item := s.Items[itemName]; item != nil {
			for _, in := range item.Status.Notifications {
				if points.Stem(in.OutboxName) == name && in.Phase == phase {
					return nil
				}
			}
		}
		return fmt.Errorf("%s is not reported as %s", name, phase)
	}
}

// inPhase returns a condition that the item is in a phase.
func inPhase(phase v1alpha1.WorkItemPhase) func(points.State) error {
	return func(s points.State) error {
		if item := s.Items[itemName]; item != nil && item.Status.Phase == phase {
			return nil
		}
		return fmt.Errorf("the item is not %s", phase)
	}
}

// hasReason returns a condition that an outbox's Delivered condition has a reason.
func hasReason(name, reason string) func(points.State) error {
	return func(s points.State) error {
		if ob := outbox(s, name); ob != nil && framework.DeliveredReason(ob) == reason {
			return nil
		}
		return fmt.Errorf("%s is not %s", name, reason)
	}
}
