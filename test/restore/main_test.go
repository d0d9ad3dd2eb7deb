// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package restore follows docs/operations/backup-and-restore.md from one control plane to another, with the garbage
// collector and the admission policies. `make test-restore` runs it.
package restore

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.MainSlow(m, "make test-restore")) //nolint:forbidigo // TestMain is the main of the test binary.
}
