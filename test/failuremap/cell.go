// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"fmt"
	"strings"
)

// cell is what one run of one window showed for one design. What a window is not about
// is nil or empty.
type cell struct {
	// Left is what a fault left behind in the API server.
	Left string
	// Call is what became of a call that was held.
	Call string
	// Phase is the outbox's phase after a fault.
	Phase string
	// Claim is what became of the claim after a fault.
	Claim string
	// Transitions are the accepted writes that made the item Overdue.
	Transitions *int
	// Outboxes are the outboxes that exist at the end.
	Outboxes *int
	// CallsOfEach are the calls of each process, in the order of their start.
	CallsOfEach []int
	// Calls, Keys and Effects are the provider's: the calls that arrived, the distinct
	// keys that they carried, and how often something happened.
	Calls, Keys, Effects *int
	// Accepted and Refused are the writes that say that something was done, by the API
	// server's answer.
	Accepted, Rejected *int
	// Late is what became of the write of a process that was overtaken.
	Late string
	// Outcome is whose outcome is recorded at the end.
	Outcome string
	// Label is the guarantee that the outbox shows.
	Label string
}

// String is the cell in words, the same ones for the same figures.
func (c cell) String() string {
	var figures []string
	if c.Transitions != nil {
		figures = append(figures, pluralize(*c.Transitions, "transition"))
	}
	if c.Outboxes != nil {
		figures = append(figures, pluralize(*c.Outboxes, "outbox"))
	}
	if c.CallsOfEach != nil {
		figures = append(figures, strings.Trim(strings.Join(strings.Fields(fmt.Sprint(c.CallsOfEach)), " and "), "[]")+" calls")
	}
	for _, f := range []struct {
		n    *int
		noun string
	}{{c.Calls, "call"}, {c.Keys, "key"}, {c.Effects, "effect"}} {
		if f.n != nil {
			figures = append(figures, pluralize(*f.n, f.noun))
		}
	}
	if c.Accepted != nil {
		figures = append(figures, pluralize(*c.Accepted, "write")+" accepted")
	}
	if c.Rejected != nil {
		figures = append(figures, fmt.Sprint(*c.Rejected)+" refused")
	}
	counted := strings.Join(figures, ", ")
	if c.Left != "" {
		counted = "in all " + counted // Before the fault and after it.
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

// and joins what is there.
func joinNonEmpty(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + ", " + b
}

// count is a number of things.
func pluralize(n int, noun string) string {
	switch {
	case n == 1:
		return "1 " + noun
	case strings.HasSuffix(noun, "x"):
		return fmt.Sprintf("%d %ses", n, noun)
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
