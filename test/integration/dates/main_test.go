// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package dates tests on a real API server that WorkItemSchedules and WorkItemSources create WorkItems.
package dates

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}
