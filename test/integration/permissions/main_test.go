// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package permissions tests that the manager needs every RBAC permission that it is granted. It has its own API server,
// because the admission policies of an installation would deny the requests of its managers and tests.
package permissions

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}
