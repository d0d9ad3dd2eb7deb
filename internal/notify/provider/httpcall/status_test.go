// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"math"
	"regexp"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestFromStatus(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		statuses []int
		want     outcome.Result
	}{
		"every 2xx is accepted": {
			statuses: []int{200, 201, 202, 203, 204, 205, 206, 207, 226, 299},
			want:     outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted},
		},
		"a redirect pauses the provider": {
			statuses: []int{300, 301, 302, 303, 304, 305, 307, 308, 399},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: "Redirected"},
		},
		"any other 4xx is a permanent rejection": {
			statuses: []int{400, 402, 405, 406, 407, 411, 412, 413, 414, 415, 418, 421, 423, 424, 426, 428, 431, 451, 499},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused},
		},
		"401 pauses the provider": {
			statuses: []int{401},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: "Unauthorized"},
		},
		"403 pauses the provider": {
			statuses: []int{403},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: "Forbidden"},
		},
		"404 pauses the provider": {
			statuses: []int{404},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: "EndpointNotFound"},
		},
		"410 marks the endpoint as gone": {
			statuses: []int{410},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDisable, Reason: "EndpointGone"},
		},
		"422 is an idempotency key conflict": {
			statuses: []int{422},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: "IdempotencyKeyConflict"},
		},
		"409 means the first request is in progress": {
			statuses: []int{409},
			want:     outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: "RequestInProgress"},
		},
		"408 may come from a gateway": {
			statuses: []int{408},
			want:     outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: "RequestTimeout"},
		},
		"425 is retried": {
			statuses: []int{425},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: "TooEarly"},
		},
		"429 is retried": {
			statuses: []int{429},
			want:     outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: "RateLimited"},
		},
		"503 may come from a gateway": {
			statuses: []int{503},
			want:     outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: "Unavailable"},
		},
		"every other 5xx is ambiguous": {
			statuses: []int{500, 501, 502, 504, 505, 506, 507, 508, 510, 511, 520, 599},
			want:     outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonServerError},
		},
		"a non-final status is ambiguous": {
			statuses: []int{math.MinInt, -1, 0, 1, 99, 100, 101, 102, 103, 199, 600, 999, math.MaxInt},
			want:     outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, status := range tc.statuses {
				tc.want.HTTPStatus = status
				got := httpcall.FromStatus(status)
				if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(outcome.Result{}, "Message")); diff != "" {
					t.Errorf("status %d (-want +got):\n%s", status, diff)
				}
				if got.Message == "" {
					t.Errorf("status %d has no message", status)
				}
			}
		})
	}
}

// Retry-After turns 408 and 503 from Ambiguous into Rejected, and affects the classification of no other status.
func TestFromResponse(t *testing.T) {
	t.Parallel()
	for status := 100; status < 600; status++ {
		plain, withRetryAfter := httpcall.FromStatus(status), httpcall.FromResponse(status, time.Minute)
		want := plain
		if status == 408 || status == 503 {
			want.Class = outcome.Rejected
		}
		if want.Follow == outcome.FollowRetry {
			want.RetryAfter = time.Minute
		}
		if diff := cmp.Diff(want, withRetryAfter); diff != "" {
			t.Errorf("%d with a Retry-After (-want +got):\n%s", status, diff)
		}
		for _, invalid := range []time.Duration{0, -1, math.MinInt64} {
			if diff := cmp.Diff(plain, httpcall.FromResponse(status, invalid)); diff != "" {
				t.Errorf("%d with a Retry-After of %d (-want +got):\n%s", status, invalid, diff)
			}
		}
	}
}

// Only a 2xx may complete a notification as accepted, and only a definite rejection may end it as rejected.
func TestFromStatusIsConsistent(t *testing.T) {
	t.Parallel()
	camelCase := regexp.MustCompile(`^[A-Z][A-Za-z]+$`)
	for status := -10; status < 1100; status++ {
		got := httpcall.FromStatus(status)
		if accepted := got.Class == outcome.Accepted; accepted != (status >= 200 && status < 300) || accepted != (got.Follow == outcome.FollowNone) {
			t.Errorf("status %d: %+v", status, got)
		}
		if got.Class == outcome.Ambiguous && got.Follow != outcome.FollowRetry {
			t.Errorf("status %d: ambiguous, but %s", status, got.Follow)
		}
		if !camelCase.MatchString(got.Reason) {
			t.Errorf("status %d: %q is not a valid condition reason", status, got.Reason)
		}
		if got.RetryAfter != 0 {
			t.Errorf("status %d: RetryAfter is %s without a header", status, got.RetryAfter)
		}
	}
}
