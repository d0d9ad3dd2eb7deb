// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package prerequisite handles tests that need more than Go, such as a browser or the git history.
package prerequisite

import (
	"os"
	"testing"
)

// requiredVariable is set by CI, where a skip would hide that a test no longer runs.
const requiredVariable = "WORKITEM_TEST_REQUIRE_TOOLS"

// SkipOrFailf ends a test that lacks a prerequisite. The test is skipped, or fails if WORKITEM_TEST_REQUIRE_TOOLS is set.
func SkipOrFailf(t *testing.T, format string, args ...any) {
	t.Helper()
	if os.Getenv(requiredVariable) != "" {
		t.Fatalf(requiredVariable+" is set, but "+format, args...)
	}
	t.Skipf(format, args...)
}
