// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPauseAfterResult(t *testing.T) {
	t.Parallel()
	provider := wrappers.MakeProvider("hook", "ops").Generation(3).Obj()
	at := func(d time.Duration) *metav1.Time { return &metav1.Time{Time: noon.Add(d)} }
	after := httpcall.FromResponse
	cases := map[string]struct {
		res  outcome.Result
		want *v1alpha1.ProviderPause
	}{
		"accepted":                            {after(204, time.Minute), nil},
		"401 pauses for maxBackoff":           {after(401, 0), &v1alpha1.ProviderPause{Reason: outcome.ReasonUnauthorized, Until: at(10 * time.Minute)}},
		"403":                                 {after(403, 0), &v1alpha1.ProviderPause{Reason: outcome.ReasonForbidden, Until: at(10 * time.Minute)}},
		"404":                                 {after(404, 0), &v1alpha1.ProviderPause{Reason: outcome.ReasonEndpointNotFound, Until: at(10 * time.Second)}},
		"a redirect":                          {after(308, 0), &v1alpha1.ProviderPause{Reason: outcome.ReasonRedirected, Until: at(10 * time.Minute)}},
		"410 has no end":                      {after(410, time.Second), &v1alpha1.ProviderPause{Reason: outcome.ReasonEndpointGone}},
		"429 with Retry-After":                {after(429, 7*time.Second), &v1alpha1.ProviderPause{Reason: outcome.ReasonRateLimited, Until: at(7 * time.Second)}},
		"429 without Retry-After":             {after(429, 0), nil},
		"429 with a negative Retry-After":     {after(429, -time.Second), nil},
		"429 with the longest Retry-After":    {after(429, httpcall.MaxRetryAfter), &v1alpha1.ProviderPause{Reason: outcome.ReasonRateLimited, Until: at(10 * time.Minute)}},
		"503 with Retry-After below a second": {after(503, time.Millisecond), &v1alpha1.ProviderPause{Reason: outcome.ReasonUnavailable, Until: at(time.Second)}},
		"500 does not pause":                  {after(500, time.Minute), nil},
		"422 does not pause":                  {after(422, time.Minute), nil},
		"a lost connection does not pause":    {outcome.NoResponse(outcome.ReasonConnectionLost, "x"), nil},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := wrappers.PauseAfter(tc.res, provider, "s@1", noon)
			if tc.want != nil {
				tc.want.Generation, tc.want.Since, tc.want.Secrets = 3, at(0), "s@1"
			}
			if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(v1alpha1.ProviderPause{}, "Message")); diff != "" {
				t.Errorf("pause (-want +got):\n%s", diff)
			}
		})
	}
	pause := &v1alpha1.ProviderPause{Generation: 3, Until: at(time.Second)}
	for name, tc := range map[string]struct {
		pause *v1alpha1.ProviderPause
		now   time.Time
		want  bool
	}{
		"none": {nil, noon, false}, "in force": {pause, noon, true}, "expired": {pause, noon.Add(time.Second), false},
		"another generation": {&v1alpha1.ProviderPause{Generation: 2}, noon, false}, "indefinite": {&v1alpha1.ProviderPause{Generation: 3}, noon.Add(1e6 * time.Hour), true},
	} {
		if got := providerhealth.IsPauseInForce(tc.pause, provider, tc.now); got != tc.want {
			t.Errorf("%s: in force %t, want %t", name, got, tc.want)
		}
	}
}

// Responses can arrive out of order, so the same pause must win in either order.
func TestStrongerPause(t *testing.T) {
	t.Parallel()
	until := func(reason string, generation int64, d time.Duration) *v1alpha1.ProviderPause {
		p := &v1alpha1.ProviderPause{Reason: reason, Generation: generation}
		if d != 0 {
			p.Until = &metav1.Time{Time: noon.Add(d)}
		}
		return p
	}
	for name, tc := range map[string]struct{ strong, weak *v1alpha1.ProviderPause }{
		"a pause over none":                    {until(outcome.ReasonRateLimited, 1, time.Second), nil},
		"newer generation":                     {until(outcome.ReasonRateLimited, 2, time.Second), until(outcome.ReasonEndpointGone, 1, 0)},
		"gone over misconfigured":              {until(outcome.ReasonEndpointGone, 1, 0), until(outcome.ReasonUnauthorized, 1, time.Hour)},
		"misconfigured over rate limited":      {until(outcome.ReasonEndpointNotFound, 1, time.Second), until(outcome.ReasonRateLimited, 1, time.Hour)},
		"longer of two Retry-After pauses":     {until(outcome.ReasonUnavailable, 1, time.Hour), until(outcome.ReasonRateLimited, 1, time.Minute)},
		"longer of two configuration errors":   {until(outcome.ReasonForbidden, 1, time.Hour), until(outcome.ReasonUnauthorized, 1, time.Minute)},
		"both nil":                             {nil, nil},
		"newer generation over a longer pause": {until(outcome.ReasonRateLimited, 2, time.Second), until(outcome.ReasonRateLimited, 1, time.Hour)},
	} {
		if got := providerhealth.StrongerPause(tc.strong, tc.weak); got != tc.strong {
			t.Errorf("%s: %+v", name, got)
		}
		if got := providerhealth.StrongerPause(tc.weak, tc.strong); got != tc.strong {
			t.Errorf("%s, reversed: %+v", name, got)
		}
	}
}

// An accepted attempt clears a configuration pause only if it started after the response that caused the pause. The API
// stores that time in whole seconds.
func TestClearsPause(t *testing.T) {
	t.Parallel()
	responded := noon.Add(900 * time.Millisecond)
	paused := wrappers.PauseAfter(httpcall.FromStatus(401), wrappers.MakeProvider("hook", "ops").Obj(), "", responded)
	for name, tc := range map[string]struct {
		pause *v1alpha1.ProviderPause
		start time.Time
		want  bool
	}{
		"none":                       {nil, noon, false},
		"started after the pause":    {paused, responded.Add(time.Second), true},
		"started before the pause":   {paused, responded.Add(-time.Second), false},
		"started in the same second": {paused, responded.Add(-500 * time.Millisecond), false},
		"requested by the provider":  {&v1alpha1.ProviderPause{Reason: outcome.ReasonRateLimited}, responded.Add(time.Hour), false},
		"an endpoint that is gone":   {&v1alpha1.ProviderPause{Reason: outcome.ReasonEndpointGone}, responded.Add(time.Hour), false},
		"pause without a start time": {&v1alpha1.ProviderPause{Reason: outcome.ReasonForbidden}, noon, true},
	} {
		if got := providerhealth.ClearsPause(tc.pause, tc.start); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}
