// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"
	"time"
)

// sample returns the n mutations for a day (UTC), in list order. Consecutive days rotate through all mutations. The
// rotation is ordered by a hash of the name, so that neighbours in the list, which cover the same feature, are not
// selected together.
func sample(list []mutation, n int, day time.Time) []mutation {
	if n >= len(list) {
		return list
	}
	mixed := slices.Clone(list)
	slices.SortFunc(mixed, func(a, b mutation) int {
		x, y := sha256.Sum256([]byte(a.Name)), sha256.Sum256([]byte(b.Name))
		return cmp.Compare(string(x[:]), string(y[:]))
	})
	number := int(day.Unix() / (24 * 60 * 60))
	drawn := map[string]bool{}
	for i := range n {
		drawn[mixed[(number*n+i)%len(mixed)].Name] = true
	}
	return slices.DeleteFunc(slices.Clone(list), func(m mutation) bool { return !drawn[m.Name] })
}

// names returns the mutations' names, separated by commas.
func names(list []mutation) string {
	var out []string
	for _, m := range list {
		out = append(out, m.Name)
	}
	return strings.Join(out, ", ")
}
