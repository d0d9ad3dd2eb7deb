// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ledger is what the receiver in the cluster and the suite tell each other.
package ledger

import "github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"

// CallerHeader is where a call in the ledger has the IP address that it came from.
const CallerHeader = "X-Caller-Address"

// Ledger is what an endpoint got.
type Ledger struct {
	// Calls are in the order of their arrival.
	Calls []deliverytest.Call
	// Effects is how many effects the calls with each key had.
	Effects map[string]int
}
