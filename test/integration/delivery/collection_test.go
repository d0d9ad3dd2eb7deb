// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// advanceClock steps the clock and changes the item "renew", because work queues do not notice the step.
func advanceClock(env *framework.Env, clk *framework.Clock, by time.Duration) {
	env.T.Helper()
	clk.Step(by)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) {
		it.Annotations = map[string]string{"example.com/time": clk.Now().String()}
	})
}

// awaitCollection waits until outboxes of the item "renew" are deleted. Only events of the item enqueue them.
func awaitCollection(env *framework.Env, clk *framework.Clock, names ...string) {
	env.T.Helper()
	env.Eventually("the outboxes are collected", framework.Soon, func() error {
		for _, ob := range env.Outboxes() {
			if slices.Contains(names, ob.Name) {
				advanceClock(env, clk, 30*time.Second)
				return fmt.Errorf("%s still exists", ob.Name)
			}
		}
		return nil
	})
}

// deleteProvider deletes a provider and waits until a manager's cache no longer has it.
func deleteProvider(env *framework.Env, m *framework.Manager, name string) {
	env.T.Helper()
	provider := &v1alpha1.NotificationProvider{Namespace: env.Namespace, Name: name}
	if err := env.Client.Delete(env.T.Context(), provider); err != nil {
		env.T.Fatal(err)
	}
	env.Eventually("the manager sees the deletion of "+name, framework.Soon, func() error {
		if err := m.Client().Get(env.T.Context(), client.ObjectKeyFromObject(provider), provider); err != nil {
			return client.IgnoreNotFound(err)
		}
		return errors.New("it is still cached")
	})
}

func TestCollection_KeepsTheTriggerOfAnOpenIncidentWithoutItsProvider(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createChannels(env, acceptPost)
	clk := newSkewedClock(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("pager", "teams"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	trigger, other := env.OutboxOf("renew", "pager"), env.OutboxOf("renew", "teams")
	deleteProvider(env, m, "pager")

	clk.Step(30 * 24 * time.Hour)
	awaitCollection(env, clk, other.Name)
	m.Stop()
	env.GetOutbox(trigger.Name)
}

func TestCollection_KeepsTheTenNewestRepeatsAcrossOccurrences(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Provider("ops", ok)
	clk := newSkewedClock(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("ops"), func(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "1h" })
	var sent []string
	awaitNext := func() {
		env.EventuallyItem("renew", "the next notification is sent", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			for _, in := range it.Status.Notifications {
				if in.Phase == v1alpha1.NotificationSent && !slices.Contains(sent, in.OutboxName) {
					sent = append(sent, in.OutboxName)
					return true
				}
			}
			return false
		})
	}
	awaitNext()
	for hour := 1; hour <= 13; hour++ {
		if hour == 7 {
			env.ChangeItem("renew", wrappers.Due(clk.Now().Add(30*time.Minute)))
			env.EventuallyItem("renew", "it is Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
		}
		advanceClock(env, clk, time.Hour)
		awaitNext()
	}
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "" })
	env.EventuallyItem("renew", "repeats have stopped", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})

	awaitCollection(env, clk, sent[1], sent[2])
	m.Stop()
	if kept, calls := len(env.Outboxes()), len(hook.Calls()); kept != 12 || calls != 14 {
		t.Errorf("got %d outboxes and %d requests, want 12 (2 Overdue and 10 repeats) and 14", kept, calls)
	}
}
