// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ledger defines the request log that the in-cluster receiver returns to the suite.
package ledger

import "github.com/workitem-operator/workitem-operator/test/util/deliverytest"

// CallerHeader holds the source IP address of a recorded request.
const CallerHeader = "X-Caller-Address"

// Ledger records the requests that an endpoint received.
type Ledger struct {
	// Calls are the requests in order of arrival.
	Calls []deliverytest.Call
	// Effects is the number of side effects per idempotency key.
	Effects map[string]int
}
