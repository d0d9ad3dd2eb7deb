// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
)

// sample returns n mutations, always the same for a list. They are selected by a hash of the name, because neighbours
// in the list cover the same feature.
func sample(list []mutation, n int) []mutation {
	mixed := slices.SortedFunc(slices.Values(list), func(a, b mutation) int {
		x, y := sha256.Sum256([]byte(a.Name)), sha256.Sum256([]byte(b.Name))
		return bytes.Compare(x[:], y[:])
	})
	return mixed[:min(n, len(mixed))]
}

// names returns the mutations' names, separated by commas.
func names(list []mutation) string {
	var out []string
	for _, m := range list {
		out = append(out, m.Name)
	}
	return strings.Join(out, ", ")
}
