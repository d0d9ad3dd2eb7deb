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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
)

// Incident is a fault that a test brought about in a process.
type Incident struct {
	// Kind is how tables name the fault.
	Kind string
	// Process is the name of the process that it met; empty is every process.
	Process string
	// From is when it began, and To when it was over; zero for one that is not, or never is.
	From, To time.Time
	// Orderly is a fault that lets the process record the outcomes of its calls.
	Orderly bool
}

// meets tells whether the fault can be why a call was repeated by a later one.
func (in *Incident) meets(caller string, call, later deliverytest.Call) bool {
	if in.Process != "" && in.Process != caller {
		return false
	}
	// Until when the fault may have met the call, or the record of its outcome.
	until := later.Time
	if call.ClientGone || in.Orderly {
		until = call.EndTime
	}
	return !in.From.After(until) && (in.To.IsZero() || !in.To.Before(call.Time))
}

// Causes count repeated calls by what made them necessary.
type Causes map[string]int

// Sum is how many calls have a cause.
func (c Causes) Sum() int {
	sum := 0
	for _, n := range c {
		sum += n
	}
	return sum
}

// String is how tables describe them.
func (c Causes) String() string {
	var out []string
	for _, cause := range slices.Sorted(maps.Keys(c)) {
		out = append(out, fmt.Sprintf("%d: %s", c[cause], cause))
	}
	return strings.Join(out, ", ")
}

// Repeat is a call that follows another one with the same key.
type Repeat struct {
	Before, Call deliverytest.Call
	// Cause is what made it necessary; empty if nothing did.
	Cause string
}

// Repeats finds the calls that follow others with the same key, and the cause of each: what
// the receiver answered, or an incident that met the process which made the former call.
func Repeats(calls []deliverytest.Call, caller func(deliverytest.Call) string, incidents []Incident) []Repeat {
	var out []Repeat
	last := map[string]deliverytest.Call{}
	for _, call := range calls {
		before, again := last[call.Key]
		last[call.Key] = call
		if again {
			out = append(out, Repeat{Before: before, Call: call, Cause: cause(before, call, caller(before), incidents)})
		}
	}
	return out
}

func cause(before, call deliverytest.Call, caller string, incidents []Incident) string {
	switch {
	case before.Status == http.StatusConflict:
		return "key in progress"
	case before.Status >= http.StatusMultipleChoices:
		return fmt.Sprintf("answered %d", before.Status)
	case before.Status == 0 && !before.ClientGone:
		return "connection broken by the receiver"
	}
	for i := range incidents {
		if !incidents[i].meets(caller, before, call) {
			continue
		}
		if before.ClientGone {
			return incidents[i].Kind + " in the call"
		}
		return incidents[i].Kind + " before the outcome was recorded"
	}
	return ""
}
