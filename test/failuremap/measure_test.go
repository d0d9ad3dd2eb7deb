// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"fmt"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// The writes that are counted, with or without a resourceVersion.
var (
	// commit matches a write that marks an item Overdue.
	commit wire.Match = func(r *wire.Request) bool {
		return r.Resource == "workitems/status" && r.IsWrite() && wire.BodyHas(`"phase":"Overdue"`)(r)
	}
	// record matches a write of an outbox's status.
	record wire.Match = func(r *wire.Request) bool {
		return r.Resource == "notificationoutboxes/status" && r.IsWrite()
	}
	// claimed matches a write that creates, renews or takes over a claim.
	claimed wire.Match = func(r *wire.Request) bool { return r.Resource == "leases" && r.IsWrite() }
)

// accepted narrows a match to requests that the API server applied.
func accepted(match wire.Match) wire.Match {
	return func(r *wire.Request) bool { return match(r) && r.Code >= 200 && r.Code < 300 }
}

// rejected narrows a match to requests that failed with 409 Conflict.
func rejected(match wire.Match) wire.Match {
	return func(r *wire.Request) bool { return match(r) && r.Code == 409 }
}

// countRequests counts the matching requests of the managers.
func countRequests(match wire.Match, managers ...*framework.Manager) int {
	n := 0
	for _, m := range managers {
		n += len(m.Wire.Requests(match))
	}
	return n
}

// countTransitions counts the accepted writes that changed the item from another phase to Overdue. A write without a
// resourceVersion always counts, because its writer must have read another phase.
func countTransitions(env *framework.Env, managers ...*framework.Manager) int {
	env.T.Helper()
	n := 0
	for _, m := range managers {
		for _, r := range m.Wire.Requests(accepted(commit.And(wire.Named(report)))) {
			var written v1alpha1.WorkItem
			if err := r.Decode(&written); err != nil {
				env.T.Fatalf("reading %s: %v", &r, err)
			}
			if written.ResourceVersion == "" || phaseAt(env, written.ResourceVersion) != v1alpha1.PhaseOverdue {
				n++
			}
		}
	}
	return n
}

// phaseAt returns the item's phase at a resource version.
func phaseAt(env *framework.Env, version string) v1alpha1.WorkItemPhase {
	env.T.Helper()
	var list v1alpha1.WorkItemList
	exact := &client.ListOptions{
		Namespace: env.Namespace,
		Raw:       &metav1.ListOptions{ResourceVersion: version, ResourceVersionMatch: metav1.ResourceVersionMatchExact},
	}
	if err := env.Client.List(env.T.Context(), &list, exact); err != nil {
		env.T.Fatalf("listing the WorkItems of version %s: %v", version, err)
	}
	for _, it := range list.Items {
		if it.Name == report {
			return it.Status.Phase
		}
	}
	env.T.Fatalf("there is no WorkItem %s in version %s", report, version)
	return ""
}

// describeLeftovers describes the objects after a fault.
func describeLeftovers(env *framework.Env) string {
	env.T.Helper()
	it := env.GetItem(report)
	return fmt.Sprintf("after crash: %s, %s, %s",
		it.Status.Phase, pluralize(len(it.Status.Notifications), "intent"), pluralize(len(env.Outboxes()), "outbox"))
}

// countOutboxes counts the outboxes, in a design that has any.
func (c *cell) countOutboxes(env *framework.Env) {
	env.T.Helper()
	if n := len(env.Outboxes()); n > 0 {
		c.Outboxes = new(n)
	}
}

// countCalls counts the calls that a process made.
func countCalls(provider *deliverytest.Endpoint, m *framework.Manager) int {
	n := 0
	for _, call := range provider.Calls() {
		if call.Header.Get("User-Agent") == m.Identity {
			n++
		}
	}
	return n
}

// countKeys counts the distinct idempotency keys of the calls.
func countKeys(provider *deliverytest.Endpoint) int {
	distinct := map[string]bool{}
	for _, call := range provider.Calls() {
		distinct[call.Key] = true
	}
	return len(distinct)
}

// claimEnd returns when the claim's first term expires, according to the accepted Lease writes. found is false if no
// Lease was created. A takeover begins a new term, with a different acquireTime.
func claimEnd(env *framework.Env, managers ...*framework.Manager) (end time.Time, found bool) {
	env.T.Helper()
	var first, acquired time.Time
	leases := map[time.Time][]coordinationv1.LeaseSpec{}
	for _, m := range managers {
		for _, r := range m.Wire.Requests(accepted(claimed)) {
			var lease coordinationv1.Lease
			if err := r.Decode(&lease); err != nil {
				env.T.Fatalf("reading %s: %v", &r, err)
			}
			at := lease.Spec.AcquireTime.UTC()
			leases[at] = append(leases[at], lease.Spec)
			if r.Verb == "create" && (first.IsZero() || r.Time.Before(first)) {
				first, acquired = r.Time, at
			}
		}
	}
	for _, spec := range leases[acquired] {
		if until := spec.RenewTime.Add(time.Duration(*spec.LeaseDurationSeconds) * time.Second); until.After(end) {
			end = until
		}
	}
	return end, !first.IsZero()
}

// claimAfter describes the state of the first claim at the time of the second call.
func claimAfter(env *framework.Env, provider *deliverytest.Endpoint, managers ...*framework.Manager) string {
	env.T.Helper()
	end, found := claimEnd(env, managers...)
	switch {
	case !found:
		return "no claim"
	case env.Clock.At(provider.Calls()[1].Time).Before(end):
		return "retried before claim expiry"
	}
	return "claim held until expiry"
}

// phaseOf returns an outbox's phase, which defaults to Pending.
func phaseOf(ob *v1alpha1.NotificationOutbox) string {
	if ob.Status.Phase == "" {
		return string(v1alpha1.OutboxPending)
	}
	return string(ob.Status.Phase)
}

// labelOf describes the guarantee that an outbox reports.
func labelOf(ob *v1alpha1.NotificationOutbox) string {
	if ob.Status.Guarantee == "" {
		return "no guarantee reported"
	}
	return "reports " + string(ob.Status.Guarantee)
}

// outcomeOf describes which process's outcome an outbox records.
func outcomeOf(ob *v1alpha1.NotificationOutbox, first, second *framework.Manager) string {
	last := ob.Status.LastAttempt
	switch {
	case last == nil:
		return "no outcome recorded"
	case last.Holder == first.Identity:
		return "first process's outcome kept"
	case last.Holder == second.Identity:
		return "second process's outcome kept"
	}
	return "outcome of " + strings.SplitN(last.Holder, "_", 2)[0] + " kept"
}
