// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The receiver rate limits one request while another is being prepared, so the second is aborted before it is sent. The
// replica that takes over that notification must not treat it as ambiguous and hold it for a manual decision.
func TestI8_AbortedRequestIsNotALostAttempt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		// response is the response to the notification's first request. preparing is the API request that is in flight
		// when the other notification is rejected.
		response  deliverytest.Response
		preparing wire.Match
		calls     int
		attempts  int32
	}{
		"first attempt": {deliverytest.Response{}, createLease, 3, 1},
		"later attempt": {deliverytest.Response{Status: http.StatusTooEarly}, beginAttempt, 4, 3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			rejection, prepared := wire.NewGate(), wire.NewGate()
			t.Cleanup(rejection.Open)
			t.Cleanup(prepared.Open)
			limit := deliverytest.Response{Status: http.StatusTooManyRequests, Header: http.Header{"Retry-After": {"300"}}, Hold: rejection.Opened()}
			provider := env.Provider("ops", func(call deliverytest.Call) deliverytest.Response {
				switch call.Nth {
				case 1:
					return limit
				case 2:
					return c.response
				}
				return deliverytest.Response{}
			}, wrappers.HoldAmbiguous, wrappers.Retry(time.Hour, 100*time.Millisecond, 5*time.Minute))
			first := env.StartManager()
			env.Item("other", wrappers.Notify("ops"))
			env.AwaitCalls(provider, 1)
			preparing := first.Wire.Inject(c.preparing, 1, wire.HoldUntil(prepared))
			env.Item("report", wrappers.Notify("ops"))
			env.Await("the attempt is being prepared", preparing.WaitHits(env.Within(framework.Soon), 1))
			rejection.Open()
			env.EventuallyOutbox(env.OutboxOf("other", "ops").Name, "rejected", framework.Soon, hasAttempts(1))
			prepared.Open()
			ob := env.OutboxOf("report", "ops")
			env.Await("the API request completes", first.Wire.WaitFor(env.Within(framework.Soon), 1, succeeded(c.preparing).And(wire.Named(ob.Name))))
			first.Stop()
			env.ShortenClaims(first.Identity, time.Second) // The handover omits a claim if the cache is behind.
			env.Skip(5 * time.Minute)
			env.StartManager()
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			env.AwaitReported("other", v1alpha1.NotificationSent, 1)
			ob = env.GetOutbox(ob.Name)
			if ob.Status.Attempts != c.attempts {
				t.Errorf("%d attempts are counted, want %d: %+v", ob.Status.Attempts, c.attempts, ob.Status.History)
			}
			for _, a := range ob.Status.History {
				if a.Outcome == v1alpha1.OutcomeAmbiguous {
					t.Errorf("attempt %d is recorded as %+v", a.Number, a)
				}
			}
			wantCalls(t, provider, c.calls, 2)
		})
	}
}
