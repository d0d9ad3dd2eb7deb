// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// explainReady returns the finding for a notification that is due for an attempt: either the attempt is in flight, or
// something prevents the replicas from starting it.
func (e explainer) explainReady(f outbox.Facts) Finding {
	lease := e.Claim(f.Outbox)
	if lease != nil && outbox.MayBeInFlight(f.Outbox) {
		return e.explainInFlight(f, lease)
	}
	if outbox.IsRateLimited(&f.Outbox.Status) && f.Provider.Spec.RateLimit != nil {
		return e.explainRateLimit(f)
	}
	if f.Provider != nil {
		if finding, isLimited := e.explainConcurrencyLimit(f.Provider); isLimited {
			return finding
		}
	}
	if finding, isWaiting := e.explainGroupWait(f); isWaiting {
		return finding
	}
	return e.explainAwaitingClaim(f, "The notification has been ready to be sent")
}

func (e explainer) explainRateLimit(f outbox.Facts) Finding {
	p := f.Provider
	limit := p.Spec.RateLimit
	finding := Finding{
		State:       State(v1alpha1.ReasonWaitingForRateLimit),
		Why:         fmt.Sprintf("%s is rate limited to %d requests in %s.", p.Name, limit.Requests, limit.Period.Duration),
		Next:        "The notification is sent when the rate limit allows, in order of priority and age.",
		reassurance: "Nothing. If the receiver allows more requests, you can raise spec.rateLimit.",
		Command:     e.describeProviderCommand(p.Name),
	}
	if apiutil.TraitsOf(p.Spec.Type).CanGroup && p.Spec.Grouping == nil {
		finding.reassurance += " To send fewer messages, set spec.grouping."
	}
	if last := f.Outbox.Status.LastAttempt; last != nil && last.Outcome != "" {
		finding.Why += " The last attempt ended with " + last.Reason + "."
	}
	if backlog := p.Status.Waiting; backlog != nil && backlog.Until != nil {
		finding.Next += " The backlog is expected to clear at about " + e.formatTime(backlog.Until.Time) + "."
	}
	return finding
}

// explainConcurrencyLimit returns the finding for a provider whose request slots are full or whose circuit breaker is
// open. It returns false if neither applies.
func (e explainer) explainConcurrencyLimit(p *v1alpha1.NotificationProvider) (Finding, bool) {
	admission := providerhealth.State{Pause: p.Status.Pause}.Admission(p, e.Now)
	// With grouping, claims do not show the number of requests.
	if replica, n := e.findBusiestReplica(p); n >= admission.Concurrency && p.Spec.Grouping == nil {
		return Finding{
			State: SlotsFull,
			Why: replica + " has " + apiutil.Pluralize(n, "request", "requests") + " to " + p.Name +
				" in flight, which is the limit (maxInFlight).",
			Next: "The notification is sent when one of those requests finishes, or by another replica.",
			Do:   "Wait, or raise the provider's maxInFlight.", Command: e.describeProviderCommand(p.Name),
		}, true
	}
	replica, until, failures := e.findFailingReplica(p)
	if failures < providerhealth.BreakerThreshold {
		return Finding{}, false
	}
	return Finding{
		State: BreakerOpen,
		Why: "The last " + strconv.Itoa(failures) + " requests from " + replica + " to " + p.Name +
			" failed, so the circuit breaker allows one request at a time until " + p.Name + " recovers.",
		Next: "The next probe is allowed at " + e.formatTime(until) + ". Normal delivery resumes when a probe succeeds.",
		Do:   "Fix the receiver, then test the provider.", Command: e.testProviderCommand(p.Name),
	}.withTime(until), true
}

// readySince returns the time since which nothing is known to have blocked the notification.
func (e explainer) readySince(f outbox.Facts) time.Time {
	since := f.Outbox.CreationTimestamp.Time
	advanceTo := func(t time.Time) {
		if t.After(since) && !t.After(e.Now) {
			since = t
		}
	}
	advanceTo(snapshot.LastSpecWriteTime(e.Item))
	advanceTo(apiutil.TimeOf(f.Outbox.Status.NextAttemptTime))
	advanceTo(apiutil.TimeOf(deadline.Of(e.Item).SnoozeEnd))
	advanceTo(diagnosis.FindQuietHoursEnd(f, reconcileGracePeriod))
	if p := f.Provider; p != nil {
		advanceTo(snapshot.LastSpecWriteTime(p))
		for _, c := range slices.Concat(p.Status.Conditions, e.Item.Status.Conditions) { // Such as a Secret that was fixed.
			advanceTo(c.LastTransitionTime.Time)
		}
		for _, ahead := range e.listProviderOutboxes(p.Name) {
			advanceTo(apiutil.TimeOf(ahead.Status.FinishedTime))
		}
		if pause := p.Status.Pause; pause != nil && pause.Until != nil {
			advanceTo(pause.Until.Time)
		}
	}
	return since
}

// evaluateClaim estimates whether a claim is still valid. Replicas determine that by watching the Lease; this function
// has to trust the holder's clock.
func (e explainer) evaluateClaim(lease *coordinationv1.Lease, ob *v1alpha1.NotificationOutbox) claim.Step {
	return claim.Decide(claim.Facts{Lease: lease, OutboxUID: ob.UID, Duration: time.Minute, ObservedAt: lastRenewTime(lease), Now: e.Now})
}

func lastRenewTime(lease *coordinationv1.Lease) time.Time {
	if lease.Spec.RenewTime != nil {
		return lease.Spec.RenewTime.Time
	}
	return lease.CreationTimestamp.Time
}

// explainInFlight returns the finding for an attempt that is in flight, or whose replica stopped during the request.
func (e explainer) explainInFlight(f outbox.Facts, lease *coordinationv1.Lease) Finding {
	replica := snapshot.ShortReplicaName(claim.Holder(lease))
	name := f.Outbox.Spec.ProviderName
	if d := e.evaluateClaim(lease, f.Outbox); d.Action == claim.Wait {
		end := e.Now.Add(d.After)
		return Finding{
			State: Claimed, Why: replica + " holds the claim (renewed at " + e.formatTime(lastRenewTime(lease)) +
				") and is sending the notification to " + name + ".",
			Next: "The outcome is recorded when the request finishes. If " + replica +
				" stops first, another replica takes over the claim no earlier than " + e.formatTime(end) + ".",
			Command: e.kubectlCommand("get lease " + lease.Name),
		}.withTime(end)
	}
	again := "retries with the same idempotency key"
	if f.Provider != nil && outbox.HoldsAmbiguous(f) {
		again = "holds the notification for manual action, because the provider's onAmbiguous policy is Hold"
	}
	return Finding{
		State: ClaimLeft,
		Why: replica + " holds the claim but has not renewed it since " + e.formatTime(lastRenewTime(lease)) +
			". It probably stopped during a request.",
		Next: "Another replica takes over the claim after seeing no renewal for " +
			claim.DurationOf(lease, time.Minute).String() + ", and " + again + ".",
		reassurance: "Nothing, as long as another replica is running.", Command: operatorPodsCommand,
	}
}

// explainAwaitingClaim returns the finding for a notification that only needs a replica to claim it. what describes the wait.
func (e explainer) explainAwaitingClaim(f outbox.Facts, what string) Finding {
	since := e.readySince(f)
	finding := e.explainAwaitingOperator(what, since)
	lease := e.Claim(f.Outbox)
	if lease == nil {
		return finding
	}
	replica := snapshot.ShortReplicaName(claim.Holder(lease))
	holder := replica + " has held the claim since attempt " + strconv.Itoa(int(f.Outbox.Status.Attempts))
	if d := e.evaluateClaim(lease, f.Outbox); d.Action == claim.Wait {
		end := e.Now.Add(d.After)
		return Finding{
			State: Claimed, Why: holder + ".", Command: e.kubectlCommand("get lease " + lease.Name),
			Next: "That replica makes the next attempt. If it stops, another replica takes over no earlier than " + e.formatTime(end) + ".",
		}.withTime(end)
	}
	if finding.State == NotWatched { // A new replica waits for the whole duration, however old the claim is (I7).
		finding.State = ClaimLeft
		finding.Why = what + " since " + e.formatTime(since) + ". " + holder + ", but no longer renews it."
		finding.Next = "A replica takes over the claim after running for " + claim.DurationOf(lease, time.Minute).String() +
			". If none does, the operator is not running or does not watch this namespace, or the API server rejects its writes."
	}
	return finding
}

// listProviderOutboxes returns the provider's outboxes in the snapshot, including those of other items.
func (e explainer) listProviderOutboxes(provider string) []*v1alpha1.NotificationOutbox {
	var out []*v1alpha1.NotificationOutbox
	for _, all := range [][]v1alpha1.NotificationOutbox{e.Outboxes, e.Others} {
		for i := range all {
			if all[i].Spec.ProviderName == provider {
				out = append(out, &all[i])
			}
		}
	}
	return out
}

// findBusiestReplica returns the replica with the most in-flight requests to a provider, and their number.
func (e explainer) findBusiestReplica(p *v1alpha1.NotificationProvider) (replica string, inFlight int) {
	count := map[string]int{}
	for _, ob := range e.listProviderOutboxes(p.Name) {
		lease := e.Claim(ob)
		if lease == nil || !outbox.MayBeInFlight(ob) || e.evaluateClaim(lease, ob).Action != claim.Wait {
			continue
		}
		holder := claim.Holder(lease)
		count[holder]++
		if n := count[holder]; n > inFlight || (n == inFlight && holder < replica) {
			replica = holder
			inFlight = n
		}
	}
	return snapshot.ShortReplicaName(replica), inFlight
}

// findFailingReplica returns the replica with the most consecutive failed requests to a provider, the time at which its
// circuit breaker allows the next request, and the number of failures.
func (e explainer) findFailingReplica(p *v1alpha1.NotificationProvider) (replica string, until time.Time, failures int) {
	var all []v1alpha1.Attempt
	for _, ob := range e.listProviderOutboxes(p.Name) {
		all = append(all, ob.Status.History...)
	}
	since := snapshot.LastSpecWriteTime(p) // A spec change closes the circuit breaker.
	all = slices.DeleteFunc(all, func(a v1alpha1.Attempt) bool { return a.FinishTime == nil || a.FinishTime.Time.Before(since) })
	slices.SortStableFunc(all, func(a, b v1alpha1.Attempt) int { return a.FinishTime.Compare(b.FinishTime.Time) })
	consecutive := map[string]int{}
	lastFailure := map[string]time.Time{}
	for _, a := range keepOnePerRequest(all) {
		isDeferral := a.DeferredSince != nil
		result := outcome.Result{
			Class: outcome.Class(a.Outcome), Reason: a.Reason, HTTPStatus: int(a.HTTPStatus),
			IsRecipientSpecific: isDeferral, IsRecipientFailure: isDeferral,
		}
		switch outcome.HealthOf(result, a.Number) {
		case outcome.Inconclusive:
		case outcome.Reachable:
			consecutive[a.Holder] = 0
		case outcome.Unreachable:
			consecutive[a.Holder]++
			lastFailure[a.Holder] = a.FinishTime.Time
		}
	}
	_, responseTimeout := p.Spec.AnswerTimeout()
	breakDuration := providerhealth.BreakDuration(p.Spec.Retry)
	for holder, n := range consecutive {
		if e.Now.Sub(lastFailure[holder]) > breakDuration+responseTimeout+reconcileGracePeriod {
			continue // The replica has not retried in time, so assume that it is gone.
		}
		if n > failures || (n == failures && holder < replica) {
			replica = holder
			failures = n
		}
	}
	return snapshot.ShortReplicaName(replica), lastFailure[replica].Add(breakDuration), failures
}
