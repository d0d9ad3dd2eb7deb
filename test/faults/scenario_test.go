// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// scenario is a story in which somebody is told of an item.
type scenario struct {
	name string
	// setup makes what exists when the manager starts.
	setup func(w *world)
	// before runs a manager that is gone when the one that is tried starts; nil for none.
	before func(w *world)
	// acts are what people do meanwhile, one after the other.
	actions []action
	// end is what everything looks like at the end, disturbed or not.
	finalState finalState
	// calls is how many calls an undisturbed run makes, by what they tell.
	calls map[string]int
	// effects is how many effects they have at a provider without keys; with keys it is
	// one for each that has any.
	effects map[string]int
	// maybe tells that a fault may cost the effect, because a person says that it
	// happened.
	effectOptional bool
	// heard says what is wrong with what people see at the end; nil for nothing to look at.
	verify func(w *world) error
	// events are the Events that an undisturbed run records.
	events []string
	// optional are the requests that depend on the timing of the manager's caches: a reconcile can skip an
	// intermediate state, or read what is not cached yet. A run may make them or not.
	optional []string
	// starts tells that the lists and watches of the start are points, too.
	includesStartup bool
	// crashed is what people do when a process has crashed; nil for nothing.
	afterCrash func(w *world, point string)
	// elected has the manager commit transitions only while it leads. What is tried then is an
	// outage in which it loses its leadership; the rest does not depend on that.
	leaderElection bool
	// renews tells that the renewal of a claim is a point. Elsewhere one only shows that
	// the machine was slow.
	includesRenewal bool
	// dialects are those of the provider; nil for all.
	dialects []deliverytest.Dialect
}

// act is something that a person does once the world is in some state.
type action struct {
	description string
	when        func(s points.State) error
	do          func(w *world) error
}

// end is the end of a scenario.
type finalState struct {
	phase             v1alpha1.WorkItemPhase
	occurrence, level int32
	// intents are the notifications that the item has, and outboxes all that there are,
	// by their names without the digest.
	intents  map[string]v1alpha1.NotificationPhase
	outboxes map[string]v1alpha1.OutboxPhase
	// suspended tells that the provider is suspended, and not Ready.
	suspended bool
}

const itemName = "job"

// reached says what of the end is missing; nil if nothing is.
func (e finalState) check(s points.State) error {
	item := s.Items[itemName]
	if item == nil {
		return errors.New("there is no item")
	}
	st := &item.Status
	if st.ObservedGeneration != item.Generation || st.Phase != e.phase || st.Occurrence != e.occurrence || st.EscalationLevel != e.level {
		return fmt.Errorf("the item is %s %d/%d, observed %d of %d", st.Phase, st.Occurrence, st.EscalationLevel, st.ObservedGeneration, item.Generation)
	}
	intents := map[string]v1alpha1.NotificationPhase{}
	for _, in := range st.Notifications {
		intents[points.Stem(in.OutboxName)] = in.Phase
	}
	if !maps.Equal(intents, e.intents) {
		return fmt.Errorf("the intents are %v", intents)
	}
	outboxes := map[string]v1alpha1.OutboxPhase{}
	for name, ob := range s.Outboxes {
		outboxes[points.Stem(name)] = ob.Status.Phase
		if ob.Annotations[v1alpha1.AnnotationDecision] != "" {
			return fmt.Errorf("the decision on %s is not removed", name)
		}
	}
	if len(s.Outboxes) != len(e.outboxes) || !maps.Equal(outboxes, e.outboxes) {
		return fmt.Errorf("the outboxes are %v", outboxes)
	}
	return e.checkProviders(s)
}

// providers says which provider is not as it should be at the end.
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

// outbox finds an outbox by its name without the digest; nil if there is none.
func outbox(s points.State, name string) *v1alpha1.NotificationOutbox {
	for _, full := range slices.Sorted(maps.Keys(s.Outboxes)) {
		if points.Stem(full) == name {
			return s.Outboxes[full]
		}
	}
	return nil
}

// reported waits until the item says that its first notification is in a phase.
func reported(phase v1alpha1.NotificationPhase) func(points.State) error {
	return reportedOf(overdue1, phase)
}

// reportedOf waits until the item says that a notification is in a phase.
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

// inPhase waits until the item is in a phase.
func inPhase(phase v1alpha1.WorkItemPhase) func(points.State) error {
	return func(s points.State) error {
		if item := s.Items[itemName]; item != nil && item.Status.Phase == phase {
			return nil
		}
		return fmt.Errorf("the item is not %s", phase)
	}
}

// because waits until an outbox says why it is not sent.
func hasReason(name, reason string) func(points.State) error {
	return func(s points.State) error {
		if ob := outbox(s, name); ob != nil && framework.DeliveredReason(ob) == reason {
			return nil
		}
		return fmt.Errorf("%s is not %s", name, reason)
	}
}
