// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"flag"
	"os"
	"testing"
)

// TestMain gives the property tests a fixed seed, unless RAPID_SEED or -rapid.seed chooses another.
func TestMain(m *testing.M) {
	if os.Getenv("RAPID_SEED") == "" {
		if err := flag.Set("rapid.seed", "1"); err != nil {
			panic(err)
		}
	}
	m.Run()
}
