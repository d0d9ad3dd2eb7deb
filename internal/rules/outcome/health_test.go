// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// later returns a response with a Retry-After of one minute.
func later(status int) outcome.Result {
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
		"accepted":                  {httpcall.FromStatus(204), outcome.Well},
		"refused":                   {httpcall.FromStatus(400), outcome.Well},
		"wrong credentials":         {httpcall.FromStatus(401), outcome.Well},
		"gone":                      {httpcall.FromStatus(410), outcome.Well},
		"rate limited":              {httpcall.FromStatus(429), outcome.Well},
		"in progress":               {httpcall.FromStatus(409), outcome.Well},
		"key conflict":              {httpcall.FromStatus(422), outcome.Well},
		"limited, for how long":     {later(429), outcome.Well},
		"unavailable, for how long": {later(503), outcome.Unjudged},
		"the same in a history":     {outcome.Result{Class: outcome.Rejected, Reason: outcome.ReasonUnavailable, HTTPStatus: 503}, outcome.Unjudged},
		"unavailable":               {httpcall.FromStatus(503), outcome.Unwell},
		"server error":              {httpcall.FromStatus(500), outcome.Unwell},
		"timeout":                   {outcome.Unanswered(outcome.ReasonTimeout, "late"), outcome.Unwell},
		"refused connection":        {outcome.NotSent(outcome.ReasonConnectionRefused, "no"), outcome.Unwell},
		"no such host":              {outcome.NotSent(outcome.ReasonNameNotResolved, "no"), outcome.Unwell},
		"no trust":                  {outcome.NotSent(outcome.ReasonTLSFailed, "no"), outcome.Unwell},
		"cancelled":                 {outcome.Unanswered(outcome.ReasonCancelled, "stop"), outcome.Unjudged},
		"never begun":               {outcome.NotSent(outcome.ReasonCancelled, "stop"), outcome.Unjudged},
		"accepted by mail":          {outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted}, outcome.Well},
		"refused by mail":           {outcome.Result{Class: outcome.Rejected, Reason: outcome.ReasonRefused}, outcome.Well},
		"forbidden":                 {outcome.NotSent(outcome.ReasonAddressForbidden, "guard"), outcome.Unjudged},
	} {
		if got := outcome.HealthOf(tc.res); got != tc.want {
			t.Errorf("%s: %d, want %d", name, got, tc.want)
		}
	}
}

// Covers every HTTP status and every failure to get one.
func TestHealthOfEveryWebhookCall(t *testing.T) {
	t.Parallel()
	for status := -1; status < 1100; status++ {
		for _, pause := range []time.Duration{0, time.Minute} {
			want := outcome.Unwell
			switch {
			case status == 503 && pause > 0:
				want = outcome.Unjudged
			case status == 408 && pause == 0:
			case status >= 200 && status < 500:
				want = outcome.Well
			}
			if got := outcome.HealthOf(httpcall.FromAnswer(status, pause)); got != want {
				t.Errorf("status %d with a pause of %s: %d, want %d", status, pause, got, want)
			}
		}
	}
	for reason, want := range map[string]outcome.Health{
		outcome.ReasonTimeout: outcome.Unwell, outcome.ReasonConnectionLost: outcome.Unwell, outcome.ReasonConnectionRefused: outcome.Unwell,
		outcome.ReasonConnectionFailed: outcome.Unwell, outcome.ReasonNameNotResolved: outcome.Unwell, outcome.ReasonTLSFailed: outcome.Unwell,
		outcome.ReasonNotProcessed: outcome.Unwell, outcome.ReasonCancelled: outcome.Unjudged, outcome.ReasonAddressForbidden: outcome.Unjudged,
	} {
		for _, res := range []outcome.Result{outcome.NotSent(reason, ""), outcome.Unanswered(reason, "")} {
			if got := outcome.HealthOf(res); got != want || res.Answered() {
				t.Errorf("%s, %s: %d, want %d", res.Class, reason, got, want)
			}
		}
	}
	refused := outcome.NotSent(outcome.ReasonConnectionFailed, "")
	refused.HTTPStatus = 407 // A proxy's response.
	if got := outcome.HealthOf(refused); got != outcome.Well {
		t.Errorf("refused by a proxy: %d, want %d", got, outcome.Well)
	}
	if got := outcome.HealthOf(outcome.Unsendable("")); got != outcome.Unjudged {
		t.Errorf("a message that cannot be sent: %d, want %d", got, outcome.Unjudged)
	}
}
