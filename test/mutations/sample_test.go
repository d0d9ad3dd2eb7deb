// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strconv"
	"testing"
	"time"
)

func TestSample(t *testing.T) {
	t.Parallel()
	var list []mutation
	for n := range 17 {
		list = append(list, mutation{Name: "m" + strconv.Itoa(n)})
	}
	const each = 5
	morning := time.Date(2026, 12, 1, 0, 0, 1, 0, time.UTC)
	first := names(sample(list, each, morning))
	if evening := names(sample(list, each, morning.Add(23*time.Hour))); evening != first {
		t.Errorf("the sample changed during the day: %s, then %s", first, evening)
	}
	if berlin := names(sample(list, each, morning.In(time.FixedZone("", 3600)))); berlin != first {
		t.Errorf("the sample depends on the time zone: %s and %s", first, berlin)
	}
	if tomorrow := names(sample(list, each, morning.Add(24*time.Hour))); tomorrow == first {
		t.Errorf("the sample is the same on the next day: %s", first)
	}
	// Any four consecutive days cover every mutation.
	for start := range 40 {
		drawn := map[string]bool{}
		for day := range 4 {
			got := sample(list, each, morning.AddDate(0, 0, start+day))
			if len(got) != each {
				t.Fatalf("got %d mutations, want %d", len(got), each)
			}
			for _, m := range got {
				drawn[m.Name] = true
			}
		}
		if len(drawn) != len(list) {
			t.Errorf("the four days from day %d cover %d of %d mutations", start, len(drawn), len(list))
		}
	}
	for n, m := range sample(list, len(list)+1, morning) {
		if m.Name != list[n].Name {
			t.Errorf("the full sample is out of order: %s at index %d", m.Name, n)
		}
	}
}
