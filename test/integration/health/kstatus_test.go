// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// unobserved is the health of an object whose spec has not been reconciled yet.
const unobserved = "InProgress LatestGenerationNotObserved"

// checkHealth checks one version of an object with kstatus, Flux and Argo CD. want is the kstatus status, followed by
// the reason if there is one.
func checkHealth(env *framework.Env, kind, name, want string) {
	env.T.Helper()
	obj := getUnstructured(env, kind, name)
	result, err := status.Compute(obj)
	if err != nil {
		env.T.Fatalf("kstatus cannot read %s %s: %v", kind, name, err)
	}
	summary := string(result.Status)
	for _, c := range result.Conditions {
		summary += " " + c.Reason
	}
	if summary != want {
		env.T.Errorf("the health of %s is %s, want %s", name, summary, want)
	}
	checkFluxHealth(env, obj, want)
	checkArgoHealth(env.T, obj, want)
}

// scenario sets up a state and returns the name of the object to check.
type scenario func(env *framework.Env) string

// runHealthCases runs a subtest for each scenario of a kind. Each key starts with the expected health.
func runHealthCases(t *testing.T, kind string, states map[string]scenario) {
	t.Helper()
	for name, reach := range states {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			object := reach(env)
			want, _, _ := strings.Cut(name, ": ")
			checkHealth(env, kind, object, want)
		})
	}
}

// itemWithResult sets up a WorkItem whose only notification is in the given phase.
func itemWithResult(phase v1alpha1.NotificationPhase, script deliverytest.Script, options ...wrappers.ProviderChange) scenario {
	return func(env *framework.Env) string {
		env.Provider("ops", script, options...)
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		return env.AwaitReported("report", phase, 1).Name
	}
}

// itemInPhase sets up a WorkItem without providers in the given phase.
func itemInPhase(phase v1alpha1.WorkItemPhase, options ...wrappers.ItemChange) scenario {
	return func(env *framework.Env) string {
		env.StartManager()
		env.Item("report", options...)
		return env.EventuallyItem("report", string(phase), framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == phase
		}).Name
	}
}

// withState sets spec.state.
func withState(state v1alpha1.WorkItemState) wrappers.ItemChange {
	return func(item *v1alpha1.WorkItem) { item.Spec.State = state }
}

// awaitItemReason waits until a condition of the item has the given reason.
func awaitItemReason(env *framework.Env, kind, reason string) string {
	env.T.Helper()
	return env.EventuallyItem("report", reason, framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, kind).Reason == reason
	}).Name
}

func TestHealth_OfAWorkItem(t *testing.T) {
	t.Parallel()
	runHealthCases(t, v1alpha1.KindWorkItem, map[string]scenario{
		unobserved + ": new": func(env *framework.Env) string { return env.Item("report").Name },
		unobserved + ": spec changed": func(env *framework.Env) string {
			m := env.StartManager()
			env.Item("report", wrappers.DueIn(time.Hour))
			awaitItemReason(env, v1alpha1.ConditionReady, v1alpha1.ReasonReconciled)
			m.Stop()
			env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.Title = "Another" })
			return "report"
		},
		"Current: open":                     itemInPhase(v1alpha1.PhaseOpen, wrappers.DueIn(time.Hour)),
		"Current: overdue":                  itemInPhase(v1alpha1.PhaseOverdue),
		"Current: completed":                itemInPhase(v1alpha1.PhaseCompleted, withState(v1alpha1.StateCompleted)),
		"Current: cancelled":                itemInPhase(v1alpha1.PhaseCancelled, withState(v1alpha1.StateCancelled)),
		"Current: overdue, and notified":    itemWithResult(v1alpha1.NotificationSent, nil),
		"Current: overdue, a dead letter":   itemWithResult(v1alpha1.NotificationDeadLettered, deliverytest.AlwaysStatus(400)),
		"Current: overdue, and one is held": itemWithResult(v1alpha1.NotificationHeld, deliverytest.AlwaysStatus(500), wrappers.HoldAmbiguous),
		"InProgress ProviderNotFound: overdue, without its provider": func(env *framework.Env) string {
			env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			return awaitItemReason(env, v1alpha1.ConditionReconciling, v1alpha1.ReasonProviderNotFound)
		},
		"Failed OutboxNameTaken: overdue, with an outbox name conflict": func(env *framework.Env) string {
			env.Provider("ops", nil)
			item := env.Item("report", wrappers.Notify("ops"))
			stranger := *item
			stranger.UID = "11111111-2222-3333-4444-555555555555"
			conflicting := outboxFor(env, &stranger)
			conflicting.Name = outboxFor(env, item).Name
			env.Create(conflicting)
			env.StartManager()
			return awaitItemReason(env, v1alpha1.ConditionStalled, v1alpha1.ReasonOutboxNameTaken)
		},
	})
}

// outboxFor returns the outbox that the operator would create for an item's first occurrence.
func outboxFor(env *framework.Env, item *v1alpha1.WorkItem) *v1alpha1.NotificationOutbox {
	intent := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops",
	}, time.Now())
	return wrappers.Desired(item, &intent, env.NewProvider("ops"))
}

// outboxInPhase sets up an outbox with the given phase and reason.
func outboxInPhase(phase v1alpha1.OutboxPhase, reason string, script deliverytest.Script, options ...wrappers.ProviderChange) scenario {
	return func(env *framework.Env) string {
		env.Provider("ops", script, options...)
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		return awaitOutboxPhase(env, phase, reason)
	}
}

// awaitOutboxPhase waits until the item's outbox has the given phase and reason.
func awaitOutboxPhase(env *framework.Env, phase v1alpha1.OutboxPhase, reason string) string {
	env.T.Helper()
	name := env.OutboxOf("report", "ops").Name
	return env.EventuallyOutbox(name, reason, framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.Phase == phase && framework.DeliveredReason(ob) == reason
	}).Name
}

func TestHealth_OfANotificationOutbox(t *testing.T) {
	t.Parallel()
	slow := wrappers.Retry(24*time.Hour, time.Hour, time.Hour)
	runHealthCases(t, v1alpha1.KindNotificationOutbox, map[string]scenario{
		unobserved + ": new": func(env *framework.Env) string {
			env.Provider("ops", nil)
			env.StartManager(framework.Run(options.WorkItem))
			env.Item("report", wrappers.Notify("ops"))
			return env.OutboxOf("report", "ops").Name
		},
		"InProgress Unavailable: retrying":                 outboxInPhase(v1alpha1.OutboxPending, "Unavailable", deliverytest.AlwaysStatus(503), slow),
		"InProgress ProviderSuspended: suspended provider": outboxInPhase(v1alpha1.OutboxPending, v1alpha1.ReasonProviderSuspended, nil, wrappers.Suspended),
		"Current: Sent":                              outboxInPhase(v1alpha1.OutboxSent, v1alpha1.ReasonSent, nil),
		"Failed Refused: DeadLettered":               outboxInPhase(v1alpha1.OutboxDeadLettered, "Refused", deliverytest.AlwaysStatus(400)),
		"Failed AmbiguousOutcome: Held":              outboxInPhase(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome, deliverytest.AlwaysStatus(500), wrappers.HoldAmbiguous),
		"Current: DeadLettered, then marked as sent": outboxAfterDecision(v1alpha1.DecisionMarkSent, v1alpha1.OutboxSent, v1alpha1.ReasonMarkedSent),
		"Current: DeadLettered, then abandoned":      outboxAfterDecision(v1alpha1.DecisionAbandon, v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned),
		"Failed NotRequested: created manually": func(env *framework.Env) string {
			env.Provider("ops", nil)
			env.StartManager()
			item := env.Item("report", wrappers.DueIn(time.Hour))
			byHand := outboxFor(env, item)
			env.Create(byHand)
			return env.EventuallyOutbox(byHand.Name, "NotRequested", framework.Soon, framework.HasReason(v1alpha1.ReasonNotRequested)).Name
		},
	})
}

// outboxAfterDecision sets up a dead-lettered outbox and applies a manual decision to it.
func outboxAfterDecision(action v1alpha1.DecisionAction, phase v1alpha1.OutboxPhase, reason string) scenario {
	return func(env *framework.Env) string {
		name := outboxInPhase(v1alpha1.OutboxDeadLettered, "Refused", deliverytest.AlwaysStatus(400))(env)
		env.Decide(name, action, "notified by phone", "jo")
		return awaitOutboxPhase(env, phase, reason)
	}
}

// awaitProviderReason waits until the provider's Ready condition has the given reason.
func awaitProviderReason(env *framework.Env, reason string) string {
	env.T.Helper()
	env.Eventually("the provider is "+reason, framework.Soon, func() error {
		if got := readyReason(env); got != reason {
			return fmt.Errorf("it is %q", got)
		}
		return nil
	})
	return "ops"
}

func readyReason(env *framework.Env) string {
	env.T.Helper()
	conditions, err := status.GetObjectWithConditions(getUnstructured(env, v1alpha1.KindNotificationProvider, "ops").Object)
	if err != nil {
		env.T.Fatal("reading the conditions:", err)
	}
	for _, c := range conditions.Status.Conditions {
		if c.Type == v1alpha1.ConditionReady {
			return c.Reason
		}
	}
	return ""
}

// reconciledProvider sets up a provider that the operator has reconciled.
func reconciledProvider(reason string, options ...wrappers.ProviderChange) scenario {
	return func(env *framework.Env) string {
		env.Provider("ops", nil, options...)
		env.StartManager()
		return awaitProviderReason(env, reason)
	}
}

// providerAfterResponse sets up a provider whose receiver has responded with the given status.
func providerAfterResponse(code int, reason string) scenario {
	return func(env *framework.Env) string {
		env.Provider("ops", deliverytest.AlwaysStatus(code), wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
		env.StartManager()
		env.Item("report", wrappers.Notify("ops"))
		env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "it was attempted", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
			return ob.Status.Attempts == 1
		})
		return awaitProviderReason(env, reason)
	}
}

func TestHealth_OfANotificationProvider(t *testing.T) {
	t.Parallel()
	runHealthCases(t, v1alpha1.KindNotificationProvider, map[string]scenario{
		unobserved + ": new": func(env *framework.Env) string {
			env.Provider("ops", nil)
			return "ops"
		},
		unobserved + ": spec changed": func(env *framework.Env) string {
			env.Provider("ops", nil)
			m := env.StartManager()
			awaitProviderReason(env, v1alpha1.ReasonReconciled)
			m.Stop()
			env.ChangeProvider("ops", wrappers.Suspended)
			return "ops"
		},
		"Current: ready":                            reconciledProvider(v1alpha1.ReasonReconciled),
		"Current: suspended":                        reconciledProvider(v1alpha1.ReasonSuspended, wrappers.Suspended),
		"Current: rate limited":                     providerAfterResponse(429, v1alpha1.ReasonReconciled),
		"Failed Unauthorized: credentials rejected": providerAfterResponse(401, "Unauthorized"),
		"Failed EndpointNotFound: wrong address":    providerAfterResponse(404, "EndpointNotFound"),
		"Failed ExpressionInvalid: invalid body": reconciledProvider(v1alpha1.ReasonExpressionInvalid, func(p *v1alpha1.NotificationProvider) {
			p.Spec.Webhook.Format, p.Spec.Webhook.Body = v1alpha1.FormatExpression, "1 +"
		}),
		"Failed EndpointGone: endpoint removed":                providerAfterResponse(410, v1alpha1.ReasonEndpointGone),
		"InProgress SecretNotFound: its Secret does not exist": reconciledProvider(v1alpha1.ReasonSecretNotFound, wrappers.SignedWith("hook", "whsec")),
		"Failed SecretInvalid: invalid signing key": func(env *framework.Env) string {
			env.Create(&corev1.Secret{
				Namespace: env.Namespace, Name: "hook",
				StringData: map[string]string{"whsec": "no key"},
			})
			return reconciledProvider(v1alpha1.ReasonSecretInvalid, wrappers.SignedWith("hook", "whsec"))(env)
		},
	})
}
