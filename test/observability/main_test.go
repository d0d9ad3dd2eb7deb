// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package observability tests the alerts, dashboard, metrics and traces that let administrators detect a fault before users do.
package observability

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}
