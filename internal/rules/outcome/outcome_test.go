// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestResultsWithoutAResponse(t *testing.T) {
	t.Parallel()
	cases := map[string]struct{ got, want outcome.Result }{
		"not sent": {
			got:  outcome.NotSent(outcome.ReasonTLSFailed, "m"),
			want: outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: "TLSFailed", Message: "m"},
		},
		"no response": {
			got:  outcome.NoResponse(outcome.ReasonConnectionLost, "m"),
			want: outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: "ConnectionLost", Message: "m"},
		},
		"unsendable": {
			got:  outcome.Unsendable("m"),
			want: outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: "InvalidMessage", Message: "m"},
		},
	}
	for name, tc := range cases {
		if diff := cmp.Diff(tc.want, tc.got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestStatusPrefixRecognizesEveryWording(t *testing.T) {
	t.Parallel()
	for message, want := range map[string]string{
		"the receiver returned HTTP 500: oops": "the receiver returned HTTP 500",
		"the provider answered 500: oops":      "the provider answered 500",
		"Slack returned fatal_error":           "the receiver returned HTTP 500",
	} {
		if got := outcome.StatusPrefix(message, 500); got != want {
			t.Errorf("StatusPrefix(%q) = %q, want %q", message, got, want)
		}
	}
}
