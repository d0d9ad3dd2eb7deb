// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"context"
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// World is the input of a check: a namespace and the requests that its receivers got.
type World struct {
	// Namespace contains the objects to check.
	Namespace string
	// Tenants are further namespaces to check, whose items use the providers of Namespace.
	Tenants []string
	// Calls are the requests to all receivers of the namespace, in order per endpoint.
	Calls []deliverytest.Call
	// GroupedCalls has an element for each member of each grouped request, with the member's key and the text of the
	// whole message. These requests are not in Calls.
	GroupedCalls []deliverytest.Call
	// Effects is the number of effects at the receiver per idempotency key.
	Effects map[string]int
	// Holder returns the identity of the process that sent a request, or "" if it is unknown. If Holder is nil, the
	// User-Agent is used, which package framework sets to the identity.
	Holder func(call deliverytest.Call) string
	// Keys sign the links in messages; empty if there are none.
	Keys signedlink.Keys
	// Stalled holds the identities of processes that were paused for longer than their claims, or partitioned without
	// noticing. Their requests may reach the network late, which is the documented gap in I5.
	Stalled map[string]bool
	// InProgress indicates that notifications may still be pending. I9 then only checks that none has disappeared, and
	// I14 allows incidents to be open.
	InProgress bool
}

// Check returns one line per violation, prefixed with the number of the invariant. It returns an error if the history
// is unavailable.
func (r *Recorder) Check(ctx context.Context, w World) ([]string, error) {
	h, err := r.awaitHistory(ctx, w.Namespace)
	if err != nil {
		return nil, err
	}
	for _, namespace := range w.Tenants {
		tenant, err := r.awaitHistory(ctx, namespace)
		if err != nil {
			return nil, err
		}
		h.merge(tenant)
	}
	return findViolations(h, w), nil
}

// allCalls returns the individual requests and the members of the grouped ones.
func (w *World) allCalls() []deliverytest.Call { return slices.Concat(w.Calls, w.GroupedCalls) }

// Mark is a snapshot of a namespace, for use with Unchanged.
type Mark struct {
	world World
	last  map[id]uint64
}

// Mark takes a snapshot of a namespace and of the number of requests.
func (r *Recorder) Mark(ctx context.Context, w World) (Mark, error) {
	h, err := r.awaitHistory(ctx, w.Namespace)
	if err != nil {
		return Mark{}, err
	}
	return Mark{world: w, last: h.lastVersions()}, nil
}

// Unchanged checks I10. It reports the writes, deletions and requests since a mark. calls is the current list of
// requests.
func (r *Recorder) Unchanged(ctx context.Context, m Mark, calls []deliverytest.Call) ([]string, error) {
	h, err := r.awaitHistory(ctx, m.world.Namespace)
	if err != nil {
		return nil, err
	}
	var out []string
	now := h.lastVersions()
	for k, rv := range now {
		if before, known := m.last[k]; !known || before != rv {
			out = append(out, fmt.Sprintf("I10: %s was written by a redundant reconcile: version %d, then %d", k.name, before, rv))
		}
	}
	if n := len(calls) - len(m.world.Calls); n != 0 {
		out = append(out, fmt.Sprintf("I10: a redundant reconcile sent %d requests", n))
	}
	return out, nil
}

// lastVersions returns the revision of each object's last change.
func (h *history) lastVersions() map[id]uint64 {
	out := map[id]uint64{}
	for k, l := range h.items {
		out[k] = max(l.last().rv, l.deleted)
	}
	for k, l := range h.outboxes {
		out[k] = max(l.last().rv, l.deleted)
	}
	for k, l := range h.providers {
		out[k] = max(l.last().rv, l.deleted)
	}
	for k, l := range h.leases {
		out[k] = max(l.last().rv, l.deleted)
	}
	return out
}

// checker collects the violations in a history.
type checker struct {
	history    *history
	world      World
	violations []string
}

func (c *checker) addViolation(invariant, format string, args ...any) {
	c.violations = append(c.violations, invariant+": "+fmt.Sprintf(format, args...))
}

func findViolations(h *history, w World) []string {
	if w.Holder == nil {
		w.Holder = func(call deliverytest.Call) string { return call.Header.Get("User-Agent") }
	}
	c := &checker{history: h, world: w}
	for _, item := range sortByCreation(h.items) {
		c.checkTransitions(item)
		c.checkIntentsRetained(item)
		c.checkIntentsFinished(item)
		c.checkActionsApplyToTheirDeadline(item)
		c.checkSilencesEnd(item)
		c.checkRestore(item)
	}
	for _, ob := range sortByCreation(h.outboxes) {
		c.checkOutboxHasIntent(ob)
		c.checkPayloadFrozen(ob)
		c.checkFencing(ob)
		c.checkAttemptsCounted(ob)
		c.checkGuarantee(ob)
		c.checkAmbiguousRetries(ob)
		c.checkResolveIsDue(ob)
	}
	for _, lease := range sortByCreation(h.leases) {
		c.checkTakeovers(lease)
	}
	c.checkKeysUnique()
	c.checkIncidentsResolved()
	for _, call := range w.allCalls() {
		c.checkClaim(call)
	}
	return c.violations
}
