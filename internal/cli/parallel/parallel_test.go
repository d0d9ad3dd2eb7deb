// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package parallel

import (
	"slices"
	"sync/atomic"
	"testing"
)

func TestMapKeepsTheOrderIfALaterValueIsDoneFirst(t *testing.T) {
	t.Parallel()
	values := make([]int, 3*maxAhead)
	for i := range values {
		values[i] = i
	}
	secondIsDone := make(chan struct{})
	got := slices.Collect(Map(slices.Values(values), func(value int) int {
		switch value {
		case 0:
			<-secondIsDone
		case 1:
			close(secondIsDone)
		}
		return value
	}))
	if !slices.Equal(got, values) {
		t.Errorf("got %v, want %v", got, values)
	}
}

func TestMapFinishesWhatItHasStartedIfTheCallerStops(t *testing.T) {
	t.Parallel()
	var converted atomic.Int32
	for range Map(slices.Values(make([]int, 3*maxAhead)), func(int) int32 { return converted.Add(1) }) {
		break
	}
	if got := converted.Load(); got != maxAhead {
		t.Errorf("got %d conversions, want %d", got, maxAhead)
	}
}
