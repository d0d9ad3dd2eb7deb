// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// respondToResolves returns a script for PagerDuty that accepts triggers and responds to resolves with a status.
func respondToResolves(status int) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		if strings.Contains(string(call.Body), `"event_action":"resolve"`) {
			return deliverytest.Response{Status: status}
		}
		return deliverytest.Response{Status: 202}
	}
}

// awaitUnresolvedMetric waits until the metric has exactly one incident for each of the reasons.
func awaitUnresolvedMetric(env *framework.Env, m *framework.Manager, reasons ...string) {
	env.T.Helper()
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(workitem.NewUndeliveredCollector(m.Client(), clock.RealClock{}))
	var want []string
	for _, reason := range reasons {
		want = append(want, env.Namespace+" pager "+reason+" 1")
	}
	env.Eventually("the metric reports the unresolved incidents", framework.Soon, func() error {
		families, err := registry.Gather()
		var got []string
		for _, family := range families {
			for _, series := range family.GetMetric() {
				if l := series.GetLabel(); family.GetName() == "workitem_incidents_unresolved" {
					got = append(got, fmt.Sprint(l[0].GetValue(), " ", l[1].GetValue(), " ", l[2].GetValue(), " ", series.GetGauge().GetValue()))
				}
			}
		}
		if err == nil && !slices.Equal(got, want) {
			err = fmt.Errorf("got %q, want %q", got, want)
		}
		return err
	})
}

// awaitUnresolved waits until the condition of the item "renew" and the metric have a reason. "" means that both are absent.
func awaitUnresolved(env *framework.Env, m *framework.Manager, reason string) *v1alpha1.WorkItem {
	env.T.Helper()
	item := env.EventuallyItem("renew", "IncidentUnresolved has the reason "+reason, framework.Later, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, "IncidentUnresolved").Reason == reason
	})
	awaitUnresolvedMetric(env, m, strings.Fields(reason)...)
	return item
}

// awaitResolve returns the name of the outbox of the first resolve of the item "renew".
func awaitResolve(env *framework.Env, phase v1alpha1.OutboxPhase) (name string) {
	env.T.Helper()
	env.Eventually("the resolve is "+string(phase), framework.Later, func() error {
		for _, ob := range env.Outboxes() {
			if strings.Contains(ob.Spec.IdempotencyKey, ":Cleared-1:1:pager") && ob.Status.Phase == phase {
				name = ob.Name
				return nil
			}
		}
		return fmt.Errorf("no resolve is %s", phase)
	})
	return name
}

func completeItem(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }

func TestUnresolved_DeadLetterIsVisibleAndKeptUntilItsReplaySucceeds(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	pager := createChannels(env, acceptPost)["pager"]
	pager.SetScript(respondToResolves(400))
	clk := newSkewedClock(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("pager", "teams"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	trigger, other := env.OutboxOf("renew", "pager"), env.OutboxOf("renew", "teams")
	env.ChangeItem("renew", completeItem)
	resolve := awaitResolve(env, v1alpha1.OutboxDeadLettered)

	item := awaitUnresolved(env, m, "DeadLettered")
	message := framework.Condition(item, "IncidentUnresolved").Message
	for _, want := range []string{trigger.Spec.IdempotencyKey, "outbox replay " + resolve, "outbox resolve " + resolve + " --mark abandoned"} {
		if !strings.Contains(message, want) {
			t.Errorf("the condition does not contain %q: %s", want, message)
		}
	}
	if framework.Condition(item, v1alpha1.ConditionReady).Status != metav1.ConditionTrue || framework.Condition(item, v1alpha1.ConditionStalled).Status != "" {
		t.Errorf("the item is not Current: %+v", item.Status.Conditions)
	}
	if event := env.EventuallyEvent(v1alpha1.KindWorkItem, "renew", "IncidentUnresolved"); event.Type != corev1.EventTypeWarning {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State, it.Spec.Notify = v1alpha1.StateActive, nil })
	env.EventuallyItem("renew", "the next occurrence starts", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Occurrence == 2 })
	clk.Step(30 * 24 * time.Hour)
	awaitCollection(env, clk, other.Name)
	env.GetOutbox(trigger.Name)
	awaitUnresolved(env, m, "DeadLettered")

	pager.SetScript(respondToResolves(503))
	env.Decide(resolve, v1alpha1.DecisionReplay, "try again", "ada")
	awaitUnresolved(env, m, "Retrying")
	pager.SetScript(respondToResolves(202))
	env.AwaitSentDespiteAmbiguity(resolve)
	awaitUnresolved(env, m, "")
}

func TestUnresolved_WaitingResolveIsVisibleUntilItIsAbandoned(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createChannels(env, acceptPost)
	m := env.StartManager()
	env.Item("renew", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	deleteProvider(env, m, "pager")
	env.ChangeItem("renew", completeItem)
	resolve := awaitResolve(env, v1alpha1.OutboxPending)
	// The item is not Ready from the commit of the resolve until the controller has seen its outbox.
	env.EventuallyItem("renew", "is Ready", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionReady).Status == metav1.ConditionTrue
	})
	awaitUnresolved(env, m, v1alpha1.ReasonProviderNotFound)

	env.Provider("pager", ok, wrappers.Suspended)
	awaitUnresolved(env, m, v1alpha1.ReasonProviderSuspended)
	env.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	awaitUnresolved(env, m, v1alpha1.ReasonFormatMismatch)
	deleteProvider(env, m, "pager")
	awaitUnresolved(env, m, v1alpha1.ReasonProviderNotFound)

	env.Decide(resolve, v1alpha1.DecisionAbandon, "resolved in PagerDuty", "ada")
	awaitUnresolved(env, m, "")
}
