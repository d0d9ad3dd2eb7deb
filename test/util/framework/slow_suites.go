// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"fmt"
	"os"
	"testing"
)

// FullVariable is the environment variable that enables slow tests: the suites that have their own make targets, and
// the full-length variants of tests that wait.
const FullVariable = "WORKITEM_TEST_FULL"

// IsFullRun reports whether slow tests are enabled.
func IsFullRun() bool { return os.Getenv(FullVariable) != "" }

// SkipUnlessFullRun skips a slow test, and names the make target that runs it.
func SkipUnlessFullRun(t *testing.T, target string) {
	t.Helper()
	if !IsFullRun() {
		t.Skip(target + " runs this test")
	}
}

// MainSlow replaces Main in slow suites. It skips the suite unless slow tests are enabled, and names the make target that
// runs it.
func MainSlow(m *testing.M, target string) int {
	if !IsFullRun() {
		fmt.Printf("skipped: %s runs these tests\n", target) //nolint:forbidigo // There is no testing.T to log to.
		return 0
	}
	return Main(m)
}
