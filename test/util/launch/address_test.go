// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import "testing"

// Addresses must not repeat, because a process may not be listening on an earlier one yet.
func TestFreeAddress_ReturnsDistinctAddresses(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for range blockSize / 2 {
		address, err := FreeAddress(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if seen[address] {
			t.Fatalf("%s was returned twice", address)
		}
		seen[address] = true
	}
}
