// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// isProviderMissing reports whether an item's ProviderMissing condition has the reason and names the provider.
func isProviderMissing(item *v1alpha1.WorkItem, reason, provider string) bool {
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionProviderMissing)
	return c != nil && c.Reason == reason && strings.Contains(c.Message, provider)
}

// awaitMissingProviderCount waits until the metric counts n items whose provider is missing.
func awaitMissingProviderCount(env *framework.Env, m *framework.Manager, n int) {
	env.T.Helper()
	m.EventuallyUnnotified(fmt.Sprintf("%d items lack their provider", n), func(now metrics.UndeliveredStats) bool {
		return now.MissingProvider[env.Namespace] == n
	})
}

func TestAnUnknownProviderIsAHintAndThenAWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	manager := env.StartManager()
	env.Item("typo", wrappers.DueIn(time.Hour), wrappers.Notify("ops-webhok"))
	item := env.EventuallyItem("typo", "the hint is reported", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return isProviderMissing(it, v1alpha1.ReasonProviderNotFound, "ops-webhok")
	})
	if c := framework.Condition(item, v1alpha1.ConditionReady); c.Status != metav1.ConditionTrue {
		t.Errorf("the hint makes the item unhealthy: Ready is %s, %s", c.Status, c.Message)
	}
	if ev := env.EventuallyEvent(v1alpha1.KindWorkItem, "typo", v1alpha1.ReasonProviderNotFound); !strings.Contains(ev.Note, "ops-webhok") {
		t.Errorf("the hint does not name the provider: %s", ev.Note)
	}
	awaitMissingProviderCount(env, manager, 0) // No notification has been missed yet.

	env.ChangeItem("typo", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now()) })
	ev := env.EventuallyEvent(v1alpha1.KindWorkItem, "typo", v1alpha1.ReasonNotTold)
	if ev.Type != corev1.EventTypeWarning || !strings.Contains(ev.Note, "ops-webhok") {
		t.Errorf("want a Warning that names the provider, got %s: %s", ev.Type, ev.Note)
	}
	awaitMissingProviderCount(env, manager, 1)

	endpoint := env.Provider("ops-webhok", deliverytest.Always(deliverytest.Response{}))
	item = env.AwaitReported("typo", v1alpha1.NotificationSent, 1)
	if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionProviderMissing); c != nil {
		t.Errorf("the provider exists, but the condition remains: %+v", c)
	}
	awaitMissingProviderCount(env, manager, 0)
	if n := len(endpoint.Calls()); n != 1 {
		t.Errorf("%d requests, want 1", n)
	}
}

func TestWarningClearsWhenTheProviderNameIsFixed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops-webhook", deliverytest.Always(deliverytest.Response{}))
	env.StartManager()
	env.Item("corrected", wrappers.Notify("ops-webhok"))
	env.EventuallyEvent(v1alpha1.KindWorkItem, "corrected", v1alpha1.ReasonNotTold)

	env.ChangeItem("corrected", func(it *v1alpha1.WorkItem) { it.Spec.Notify[0].ProviderName = "ops-webhook" })
	env.EventuallyItem("corrected", "the new provider is notified", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.ProviderName == "ops-webhook" && in.Phase == v1alpha1.NotificationSent
		})
	})
	for _, ev := range env.Events() {
		if ev.Reason == v1alpha1.ReasonProviderNotFound {
			t.Errorf("the name is fixed, but an Event reports a missing provider: %s", ev.Note)
		}
	}
}

func TestItemAppliedWithItsProviderCausesNoWarning(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	env.Item("first", wrappers.Notify("late"))
	env.EventuallyItem("first", "is overdue without its provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOverdue
	})
	env.Provider("late", deliverytest.Always(deliverytest.Response{}))
	env.AwaitReported("first", v1alpha1.NotificationSent, 1)
	for _, ev := range env.Events() {
		if slices.Contains([]string{v1alpha1.ReasonProviderNotFound, v1alpha1.ReasonNotTold}, ev.Reason) {
			t.Errorf("a false alarm: %s", ev.Note)
		}
	}
}

func TestEvents_StepsThatFireTogetherAreAllNamed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("boss", deliverytest.Always(deliverytest.Response{}))
	env.StartManager()
	env.Item("late", wrappers.Escalate(0, "boss"), wrappers.Escalate(time.Second, "boss"), wrappers.Escalate(2*time.Second, "boss"))
	ev := env.EventuallyEvent(v1alpha1.KindWorkItem, "late", string(v1alpha1.TransitionEscalated))
	if !strings.Contains(ev.Note, "steps 1, 2 and 3") {
		t.Errorf("three steps fired, and the Event reports: %s", ev.Note)
	}
}
