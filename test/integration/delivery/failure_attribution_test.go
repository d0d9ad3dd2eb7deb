// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitNotReady waits until the provider ops is not Ready, with the given reason and a message that contains all parts.
func awaitNotReady(env *framework.Env, reason string, parts ...string) {
	env.T.Helper()
	env.Eventually("the provider reports "+reason, framework.Soon, func() error {
		c := providerReady(env)
		if c.Status != metav1.ConditionFalse || c.Reason != reason {
			return errUnexpected(c)
		}
		for _, w := range parts {
			if !strings.Contains(c.Message, w) {
				return fmt.Errorf("%q does not contain %q", c.Message, w)
			}
		}
		return nil
	})
}

// countByPhase counts the outboxes in each phase. An empty phase counts as Pending.
func countByPhase(env *framework.Env) map[v1alpha1.OutboxPhase]int {
	out := map[v1alpha1.OutboxPhase]int{}
	for _, ob := range env.Outboxes() {
		phase := ob.Status.Phase
		if phase == "" {
			phase = v1alpha1.OutboxPending
		}
		out[phase]++
	}
	return out
}

// rejectContaining responds with status to requests whose body contains word.
func rejectContaining(word string, status int) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		if strings.Contains(string(call.Body), word) {
			return deliverytest.Response{Status: status}
		}
		return deliverytest.Response{}
	}
}

func TestMovedAddressIsAttributedToTheProvider(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusMovedPermanently, http.StatusPermanentRedirect} {
		t.Run(http.StatusText(status), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			const items = 4
			moved := env.Endpoint("moved", deliverytest.None, ok)
			address := env.Gateway.URL("/moved")
			env.Provider("ops", deliverytest.Always(deliverytest.Response{Status: status, Header: http.Header{"Location": {address}}}), slowRetry)
			env.StartManager()
			for n := range items {
				env.Item(fmt.Sprintf("report-%d", n), wrappers.Notify("ops"))
			}
			awaitNotReady(env, "Redirected", address)
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = address })
			for n := range items {
				env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
			}
			wantCalls(t, moved, items, items)
		})
	}
}

func TestRejectionOfAllNotificationsIsAttributedToTheProvider(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.AlwaysStatus(http.StatusBadRequest), slowRetry, wrappers.MaxInFlight(1))
	const items = 6
	for n := range items {
		env.Item(fmt.Sprintf("report-%d", n), wrappers.Notify("ops"))
	}
	env.StartManager() // It starts last, because the rejections must follow each other within the attribution delay.
	awaitNotReady(env, v1alpha1.ReasonRefusesAll, "400", "provider test ops")
	env.Consistently("nothing is dead-lettered", 7*time.Second, func() error {
		if got := countByPhase(env); got[v1alpha1.OutboxDeadLettered] != 0 {
			return fmt.Errorf("there are %v", got)
		}
		return nil
	})
	if n := len(provider.Calls()); n > 4 {
		t.Errorf("%d requests were rejected, want three and a probe at most", n)
	}
	provider.SetScript(ok)
	requestRetryNow(env)
	for n := range items {
		env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
	}
	if n := provider.Effects(); n != items {
		t.Errorf("there were %d effects, want %d", n, items)
	}
}

// Some notifications are rejected for their content, which the acceptance of another one proves.
func TestRejectedNotificationDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	const odd = 3 // Enough rejections to make the provider not Ready.
	// A permanent rejection is dead-lettered regardless of the deadline. Otherwise the retry deadline keeps running.
	for status, deadline := range map[int]time.Duration{http.StatusBadRequest: 24 * time.Hour, http.StatusForbidden: 20 * time.Second} {
		t.Run(http.StatusText(status), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", rejectContaining("odd", status), wrappers.Retry(deadline, time.Second, 4*time.Second), wrappers.MaxInFlight(1))
			for n := range odd {
				env.Item(fmt.Sprintf("odd-%d", n), wrappers.Notify("ops"))
			}
			env.StartManager()
			env.Eventually("the provider is not Ready", framework.Soon, func() error {
				if c := providerReady(env); c.Status != metav1.ConditionFalse {
					return errUnexpected(c)
				}
				return nil
			})
			for n := range 3 {
				env.Item(fmt.Sprintf("plain-%d", n), wrappers.Notify("ops"))
			}
			for n := range 3 {
				env.AwaitReported(fmt.Sprintf("plain-%d", n), v1alpha1.NotificationSent, 1)
			}
			for n := range odd {
				env.AwaitReported(fmt.Sprintf("odd-%d", n), v1alpha1.NotificationDeadLettered, 1)
			}
			if n := provider.Effects(); n != 3 {
				t.Errorf("there were %d effects, want 3", n)
			}
		})
	}
}

func TestReceiverThatTimesOutGetsFewRequests(t *testing.T) {
	t.Parallel()
	for name, items := range map[string]int{"one notification": 1, "several": 5} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			gate := wire.NewGate()
			t.Cleanup(gate.Open)
			// Every claim must expire quickly, or it would hide a missing backoff.
			provider := env.Provider("ops", holdResponses(gate), wrappers.Timeout(500*time.Millisecond), wrappers.MaxInFlight(1),
				wrappers.Retry(24*time.Hour, 100*time.Millisecond, 10*time.Minute), wrappers.LeaseDuration(framework.MinLease))
			env.StartManager()
			for n := range items {
				env.Item(fmt.Sprintf("report-%d", n), wrappers.Notify("ops"))
			}
			if items > 1 {
				awaitNotReady(env, v1alpha1.ReasonTimesOut, "spec.timeout", "500ms", "respond before")
			}
			env.Consistently("there are few requests", 3*framework.MinLease, func() error {
				if n := len(provider.Calls()); n > 3 {
					return fmt.Errorf("there are %d requests", n)
				}
				return nil
			})
			for _, ob := range env.Outboxes() {
				if c := deliveredCondition(&ob); hasOutcome(&ob) && !strings.Contains(c.Message, "spec.timeout") && !strings.Contains(c.Message, v1alpha1.ReasonTimesOut) {
					t.Errorf("the outbox reports %+v", c)
				}
			}
			gate.Open()
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) {
				p.Spec.Timeout.Duration = time.Minute
				p.Spec.LeaseDuration.Duration = framework.Lease
			})
			for n := range items {
				env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
			}
		})
	}
}

func TestOversizedBodyIsReportedWithARemedy(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", rejectContaining("long", http.StatusRequestEntityTooLarge), slowRetry)
	env.StartManager()
	for _, name := range []string{"report", "long", "another"} {
		env.Item(name, wrappers.Notify("ops"))
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.AwaitReported("another", v1alpha1.NotificationSent, 1)
	item := env.AwaitReported("long", v1alpha1.NotificationDeadLettered, 1)
	ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	for _, part := range []string{"413", "a replay sends the same", "shorten", "snooze long --for"} {
		if c := deliveredCondition(ob); !strings.Contains(c.Message, part) {
			t.Errorf("the outbox's message %q does not contain %q", c.Message, part)
		}
	}
	if c := providerReady(env); c.Status != metav1.ConditionTrue {
		t.Errorf("one item made the provider %+v", c)
	}
}
