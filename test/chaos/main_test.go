// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// The protocol's API requests, in order.
var (
	commitItem   = wire.Is("update", "workitems/status")
	transition   = commitItem.And(wire.BodyHas(`"phase":"Overdue"`))
	createOutbox = wire.Is("create", "notificationoutboxes")
	createLease  = wire.Is("create", "leases")
	updateLease  = wire.Is("update", "leases")
	recordOutbox = wire.Is("update", "notificationoutboxes/status")
	begin        = recordOutbox.And(wire.BodyHas(`"reason":"AttemptRunning"`))
	report       = commitItem.And(wire.BodyHas(`"phase":"Sent"`))
)

func TestMain(m *testing.M) {
	code := framework.MainSlow(m, "make test-chaos")
	if framework.IsFullRun() {
		results.print(os.Stdout)
	}
	os.Exit(code) //nolint:forbidigo // TestMain is the main of the test binary.
}

// conflicted narrows a match to requests with a 409 response.
func conflicted(match wire.Match) wire.Match {
	return func(r *wire.Request) bool { return match(r) && r.Code == 409 }
}
