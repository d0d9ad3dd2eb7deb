// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// withRetryAfter returns a response with a Retry-After of one minute.
func withRetryAfter(status int) outcome.Result {
	res := httpcall.FromStatus(status)
	res.Class, res.RetryAfter = outcome.Rejected, time.Minute
	return res
}

func TestHealthOf(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		res  outcome.Result
		want outcome.Health
	}{
		"accepted":                   {httpcall.FromStatus(204), outcome.Reachable},
		"rejected":                   {httpcall.FromStatus(400), outcome.Reachable},
		"wrong credentials":          {httpcall.FromStatus(401), outcome.Reachable},
		"gone":                       {httpcall.FromStatus(410), outcome.Reachable},
		"rate limited":               {httpcall.FromStatus(429), outcome.Inconclusive},
		"in progress":                {httpcall.FromStatus(409), outcome.Reachable},
		"key conflict":               {httpcall.FromStatus(422), outcome.Reachable},
		"429 with Retry-After":       {withRetryAfter(429), outcome.Inconclusive},
		"503 with Retry-After":       {withRetryAfter(503), outcome.Inconclusive},
		"503 rejection from history": {outcome.Result{Class: outcome.Rejected, Reason: outcome.ReasonUnavailable, HTTPStatus: 503}, outcome.Inconclusive},
		"unavailable":                {httpcall.FromStatus(503), outcome.Unreachable},
		"server error":               {httpcall.FromStatus(500), outcome.Unreachable},
		"timeout":                    {outcome.NoResponse(outcome.ReasonTimeout, "late"), outcome.Unreachable},
		"connection refused":         {outcome.NotSent(outcome.ReasonConnectionRefused, "no"), outcome.Unreachable},
		"no such host":               {outcome.NotSent(outcome.ReasonNameNotResolved, "no"), outcome.Unreachable},
		"TLS failure":                {outcome.NotSent(outcome.ReasonTLSFailed, "no"), outcome.Unreachable},
		"cancelled":                  {outcome.NoResponse(outcome.ReasonCancelled, "stop"), outcome.Inconclusive},
		"cancelled before sending":   {outcome.NotSent(outcome.ReasonCancelled, "stop"), outcome.Inconclusive},
		"accepted by SMTP":           {outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted}, outcome.Reachable},
		"rejected by SMTP":           {outcome.Result{Class: outcome.Rejected, Reason: outcome.ReasonRefused}, outcome.Reachable},
		"forbidden":                  {outcome.NotSent(outcome.ReasonAddressForbidden, "guard"), outcome.Inconclusive},
	} {
		if got := outcome.HealthOf(tc.res, 1); got != tc.want {
			t.Errorf("%s: %d, want %d", name, got, tc.want)
		}
	}
}

// Covers every HTTP status and every failure to get one.
func TestHealthOfEveryHTTPResult(t *testing.T) {
	t.Parallel()
	for status := -1; status < 1100; status++ {
		for _, retryAfter := range []time.Duration{0, time.Minute} {
			want := outcome.Unreachable
			switch {
			case status == 425, status == 429, (status == 408 || status == 503) && retryAfter > 0:
				want = outcome.Inconclusive
			case status == 408 && retryAfter == 0:
			case status >= 200 && status < 500:
				want = outcome.Reachable
			}
			if got := outcome.HealthOf(httpcall.FromResponse(status, retryAfter), 1); got != want {
				t.Errorf("status %d with a pause of %s: %d, want %d", status, retryAfter, got, want)
			}
		}
	}
	for reason, want := range map[string]outcome.Health{
		outcome.ReasonTimeout: outcome.Unreachable, outcome.ReasonConnectionLost: outcome.Unreachable, outcome.ReasonConnectionRefused: outcome.Unreachable,
		outcome.ReasonConnectionFailed: outcome.Unreachable, outcome.ReasonNameNotResolved: outcome.Unreachable, outcome.ReasonTLSFailed: outcome.Unreachable,
		outcome.ReasonNotProcessed: outcome.Unreachable, outcome.ReasonCancelled: outcome.Inconclusive, outcome.ReasonAddressForbidden: outcome.Inconclusive,
	} {
		for _, res := range []outcome.Result{outcome.NotSent(reason, ""), outcome.NoResponse(reason, "")} {
			if got := outcome.HealthOf(res, 1); got != want || res.HasResponse() {
				t.Errorf("%s, %s: %d, want %d", res.Class, reason, got, want)
			}
		}
	}
	proxyRejection := outcome.NotSent(outcome.ReasonConnectionFailed, "")
	proxyRejection.HTTPStatus = 407 // A proxy's response.
	if got := outcome.HealthOf(proxyRejection, 1); got != outcome.Reachable {
		t.Errorf("rejected by a proxy: %d, want %d", got, outcome.Reachable)
	}
	if got := outcome.HealthOf(outcome.Unsendable(""), 1); got != outcome.Inconclusive {
		t.Errorf("a message that cannot be sent: %d, want %d", got, outcome.Inconclusive)
	}
}
