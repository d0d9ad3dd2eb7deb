// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package answers tests against a real API server that users' actions on an item persist: completion, snooze and
// reassignment. Redeploying the item's manifest does not undo them, and no notification is sent twice.
package answers

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}
