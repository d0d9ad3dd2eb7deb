// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// Incident is a fault that a test injected into a process.
type Incident struct {
	// Kind is the name of the fault in result tables.
	Kind string
	// Process is the name of the affected process. Empty means all processes.
	Process string
	// From and To are the start and end of the fault. To is zero if the fault has not ended.
	From, To time.Time
	// Graceful is true if the fault lets the process record the outcomes of its requests.
	Graceful bool
}

// canExplain reports whether the fault can explain why call was repeated by later.
func (in *Incident) canExplain(caller string, call, later deliverytest.Call) bool {
	if in.Process != "" && in.Process != caller {
		return false
	}
	// The latest time at which the fault can have affected the request or the write of its outcome.
	until := later.Time
	if call.ClientGone || in.Graceful {
		until = call.EndTime
	}
	return !in.From.After(until) && (in.To.IsZero() || !in.To.Before(call.Time))
}

// Causes counts repeated requests by cause.
type Causes map[string]int

// Sum returns the total number of requests.
func (c Causes) Sum() int {
	sum := 0
	for _, n := range c {
		sum += n
	}
	return sum
}

// String formats the counts for result tables.
func (c Causes) String() string {
	var out []string
	for _, cause := range slices.Sorted(maps.Keys(c)) {
		out = append(out, fmt.Sprintf("%d: %s", c[cause], cause))
	}
	return strings.Join(out, ", ")
}

// Repeat is a request that follows another one with the same key.
type Repeat struct {
	Before, Call deliverytest.Call
	// Cause explains the repetition. It is empty if there is no explanation.
	Cause string
}

// Repeats returns the repeated requests and the cause of each: the receiver's response, or an incident that affected
// the sender of the previous request.
func Repeats(calls []deliverytest.Call, caller func(deliverytest.Call) string, incidents []Incident) []Repeat {
	var out []Repeat
	last := map[string]deliverytest.Call{}
	for _, call := range calls {
		before, again := last[call.Key]
		last[call.Key] = call
		if again {
			out = append(out, Repeat{Before: before, Call: call, Cause: findCause(before, call, caller(before), incidents)})
		}
	}
	return out
}

func findCause(before, call deliverytest.Call, caller string, incidents []Incident) string {
	switch {
	case before.Status == http.StatusConflict:
		return "key in progress"
	case before.Status >= http.StatusMultipleChoices:
		return fmt.Sprintf("HTTP %d response", before.Status)
	case before.Status == 0 && !before.ClientGone:
		return "connection broken by the receiver"
	}
	for i := range incidents {
		if !incidents[i].canExplain(caller, before, call) {
			continue
		}
		if before.ClientGone {
			return incidents[i].Kind + " during the request"
		}
		return incidents[i].Kind + " before the outcome was recorded"
	}
	return ""
}
