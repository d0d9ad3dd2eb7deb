// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestCancellationResults(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		cause  error
		reason string
		detail string
	}{
		"cancelled":          {context.Canceled, outcome.ReasonCancelled, "context canceled"},
		"timed out":          {context.DeadlineExceeded, outcome.ReasonTimeout, "context deadline exceeded"},
		"timed out, wrapped": {fmt.Errorf("timeout of hunter22: %w", context.DeadlineExceeded), outcome.ReasonTimeout, "timeout of [REDACTED]: context deadline exceeded"},
		"custom cause":       {errors.New("claim expired"), outcome.ReasonCancelled, "claim expired"},
	}
	redactor := delivery.NewRedactor("hunter22")
	for name, tc := range cases {
		ctx, cancel := context.WithCancelCause(t.Context())
		cancel(tc.cause)
		before := outcome.NotSent(tc.reason, "aborted before the request was sent: "+tc.detail)
		if diff := cmp.Diff(before, delivery.StoppedBefore(ctx, redactor)); diff != "" {
			t.Errorf("%s, before (-want +got):\n%s", name, diff)
		}
		inFlight := outcome.NoResponse(tc.reason, "aborted while waiting for the response: "+tc.detail)
		if diff := cmp.Diff(inFlight, delivery.StoppedInFlight(ctx, redactor)); diff != "" {
			t.Errorf("%s, in flight (-want +got):\n%s", name, diff)
		}
	}
	if got := delivery.StoppedBefore(t.Context(), nil); got.Reason != outcome.ReasonCancelled {
		t.Errorf("active context: %+v", got)
	}
}
