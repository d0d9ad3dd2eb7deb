// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestRetryIsMadeAfterADowntimeBeyondTheDeadline(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	var hasRecovered atomic.Bool
	provider := env.Provider("ops", func(deliverytest.Call) deliverytest.Response {
		if hasRecovered.Load() {
			return deliverytest.Response{}
		}
		return deliverytest.Response{Status: http.StatusTooManyRequests}
	}, wrappers.Retry(time.Hour, 25*time.Minute, 30*time.Minute))
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	name := env.OutboxOf("report", "ops").Name
	env.EventuallyOutbox(name, "the first attempt has failed", framework.Later, hasOutcome)
	m.Stop()
	hasRecovered.Store(true)
	env.Skip(2 * time.Hour)

	env.SkipClaim(name, env.StartManager())

	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 2, 1)
}

func TestPlain404FromTheAPIServerIsLoggedAndRetried(t *testing.T) {
	t.Parallel()
	for name, request := range map[string]wire.Match{"outbox": createOutbox, "claim": createLease, "outcome": recordOutbox} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", deliverytest.Always(deliverytest.Response{}))
			m := env.StartManager()
			m.Wire.Inject(request, 1, wire.FailWith(http.StatusNotFound))

			env.Item("report", wrappers.Notify("ops"))

			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, 1, 1)
			// A delivery's goroutine uses the global logger, which ErrorLog does not capture.
			if name != "outcome" && len(m.ErrorLog()) == 0 {
				t.Error("want the 404 in the log")
			}
		})
	}
}

func TestOutboxCreationThatKeepsFailingShowsOnTheItem(t *testing.T) {
	t.Parallel()
	for _, code := range []int{http.StatusNotFound, http.StatusServiceUnavailable} {
		t.Run(http.StatusText(code), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", nil)
			fault := env.StartManager().Wire.Inject(createOutbox, 0, wire.FailWith(code))
			awaitRetries := func() *v1alpha1.WorkItem {
				want := fault.Hits() + 2
				env.Eventually("the creation is retried", framework.Later, func() error {
					if got := fault.Hits(); got < want {
						return fmt.Errorf("got %d requests, want %d", got, want)
					}
					return nil
				})
				return env.GetItem("report")
			}
			problem := func(item *v1alpha1.WorkItem) string {
				return framework.Condition(item, v1alpha1.ConditionDegraded).Reason
			}
			env.Item("report", wrappers.Notify("ops"))
			if got := problem(awaitRetries()); got != "" {
				t.Errorf("got the problem %s, want none in a short outage", got)
			}

			env.Skip(time.Minute)

			item := env.EventuallyItem("report", "is Degraded", framework.Later, func(item *v1alpha1.WorkItem) bool {
				return problem(item) == v1alpha1.ReasonOutboxRefused
			})
			if got := framework.Condition(item, v1alpha1.ConditionReady).Reason; got != v1alpha1.ReasonReconciled {
				t.Errorf("Ready has the reason %s, want Reconciled, as older versions compute it", got)
			}
			if awaitRetries().ResourceVersion != item.ResourceVersion {
				t.Error("want no write for further failures")
			}
			fault.Remove()
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			if got := problem(env.GetItem("report")); got != "" {
				t.Errorf("got the problem %s, want none after the delivery", got)
			}
			wantCalls(t, provider, 1, 1)
		})
	}
}
