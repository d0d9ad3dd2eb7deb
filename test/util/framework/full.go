// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"fmt"
	"os"
	"testing"
)

// FullVariable names the environment variable that asks for what takes minutes: the
// proofs, which have make targets of their own, and the full length of tests that wait.
const FullVariable = "WORKITEM_TEST_FULL"

// Full tells whether that was asked for.
func Full() bool { return os.Getenv(FullVariable) != "" }

// Proof is Main for a package whose tests take minutes: as a part of all tests they are
// left out, because target runs them.
func Proof(m *testing.M, target string) int {
	if !Full() {
		fmt.Printf("left out: %s runs these tests\n", target) //nolint:forbidigo // There is no test to tell it.
		return 0
	}
	return Main(m)
}
