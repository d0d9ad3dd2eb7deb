// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strconv"
	"testing"
)

func TestSampleDependsOnlyOnTheNames(t *testing.T) {
	t.Parallel()
	var list []mutation
	for n := range 17 {
		list = append(list, mutation{Name: "m" + strconv.Itoa(n)})
	}
	first := sample(list, 5)
	if len(first) != 5 {
		t.Errorf("got %d mutations, want 5", len(first))
	}
	slices.Reverse(list)
	if again := sample(list, 5); names(again) != names(first) {
		t.Errorf("the sample changed with the order of the list: %s, then %s", names(first), names(again))
	}
	if all := sample(list, len(list)+1); len(all) != len(list) {
		t.Errorf("a sample larger than the list has %d of %d mutations", len(all), len(list))
	}
}
