// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"fmt"
	"strings"
)

// cell is the result of one run of one window for one design. Fields that do not apply to the window are nil or empty.
type cell struct {
	// Left describes the objects in the API server after a fault.
	Left string
	// Call describes what happened to a blocked call.
	Call string
	// Phase is the outbox's phase after a fault.
	Phase string
	// Claim describes the claim after a fault.
	Claim string
	// Transitions counts the accepted writes that made the item Overdue.
	Transitions *int
	// Outboxes counts the outboxes at the end.
	Outboxes *int
	// CallsOfEach counts the calls of each process, in start order.
	CallsOfEach []int
	// Calls, Keys and Effects count the calls that reached the provider, their distinct idempotency keys, and the calls
	// that it acted on.
	Calls, Keys, Effects *int
	// Accepted and Rejected count the writes that record a result, by the API server's response.
	Accepted, Rejected *int
	// Late describes what happened to the write of a process whose claim was taken over.
	Late string
	// Outcome describes which process's outcome is recorded at the end.
	Outcome string
	// Label is the guarantee that the outbox reports.
	Label string
}

// String formats the cell for the table. Equal measurements yield equal text.
func (c cell) String() string {
	var figures []string
	if c.Transitions != nil {
		figures = append(figures, pluralize(*c.Transitions, "transition"))
	}
	if c.Outboxes != nil {
		figures = append(figures, pluralize(*c.Outboxes, "outbox"))
	}
	if c.CallsOfEach != nil {
		figures = append(figures, strings.Trim(strings.Join(strings.Fields(fmt.Sprint(c.CallsOfEach)), " and "), "[]")+" requests")
	}
	for _, f := range []struct {
		n    *int
		noun string
	}{{c.Calls, "request"}, {c.Keys, "key"}, {c.Effects, "effect"}} {
		if f.n != nil {
			figures = append(figures, pluralize(*f.n, f.noun))
		}
	}
	if c.Accepted != nil {
		figures = append(figures, pluralize(*c.Accepted, "write")+" accepted")
	}
	if c.Rejected != nil {
		figures = append(figures, fmt.Sprint(*c.Rejected)+" rejected")
	}
	counted := strings.Join(figures, ", ")
	if c.Left != "" {
		counted = "total: " + counted // Before the fault and after it.
	}
	groups := []string{
		c.Left, joinNonEmpty(c.Phase, c.Claim), c.Call, counted, joinNonEmpty(c.Late, c.Outcome), c.Label,
	}
	var nonEmpty []string
	for _, group := range groups {
		if group != "" {
			nonEmpty = append(nonEmpty, group)
		}
	}
	return strings.Join(nonEmpty, "; ")
}

// joinNonEmpty joins a and b with a comma, omitting an empty one.
func joinNonEmpty(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + ", " + b
}

// pluralize formats a count with its noun.
func pluralize(n int, noun string) string {
	switch {
	case n == 1:
		return "1 " + noun
	case strings.HasSuffix(noun, "x"):
		return fmt.Sprintf("%d %ses", n, noun)
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
