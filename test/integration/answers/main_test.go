// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package answers proves, on a real API server, that what a person says about an item
// stands: that it is done, that it waits, and who hears of it. Tools that deploy the item's
// manifest again do not undo it, and nobody is told twice.
package answers

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}
