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
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// ready is the answer for what a replica may take up now: one calls already, or something
// keeps all of them from it.
func (e explainer) ready(f outbox.Facts) Answer {
	if reason, words := delivered(f.Outbox); reason == v1alpha1.ReasonClaimRefused {
		return Answer{
			State: State(reason), Why: sentence(words), Next: "The operator tries again every 30s.",
			Do: "Put right what the API server names, such as a quota for Leases.", Command: e.kubectl("get resourcequota"),
		}
	}
	lease := e.Claim(f.Outbox)
	if lease != nil && running(f.Outbox) {
		return e.calling(f, lease)
	}
	if outbox.IsRateLimited(&f.Outbox.Status) && f.Provider.Spec.RateLimit != nil {
		return e.explainRateLimit(f)
	}
	if f.Provider != nil {
		if a, crowded := e.crowded(f.Provider); crowded {
			return a
		}
	}
	if lease != nil {
		if d := e.standing(lease, f.Outbox); d.Action == claim.Wait {
			return e.reserved(f.Outbox, lease, e.Now.Add(d.After))
		}
	}
	return e.awaited("The notification has been ready to be sent", e.readySince(f))
}

// running tells whether the last known attempt has no outcome yet. The first one is known
// from its claim alone.
func running(ob *v1alpha1.NotificationOutbox) bool {
	last := ob.Status.LastAttempt
	if last == nil && ob.Status.NextAttemptTime != nil {
		return false // The claim did not lead to a request.
	}
	return !apiutil.IsFinished(&ob.Status) && (last == nil || last.Outcome == "")
}

func (e explainer) explainRateLimit(f outbox.Facts) Answer {
	p, limit := f.Provider, f.Provider.Spec.RateLimit
	a := Answer{
		State: State(v1alpha1.ReasonWaitingForRateLimit),
		Why:   fmt.Sprintf("%s is limited to %d requests in %s.", p.Name, limit.Requests, limit.Period.Duration),
		Next:  "It is sent when the limit allows, in order of priority and age.",
		Do:    "Nothing, or raise spec.rateLimit if the receiver allows more.", Command: e.showProvider(p.Name),
	}
	if last := f.Outbox.Status.LastAttempt; last != nil && last.Outcome != "" {
		a.Why += " The last attempt ended with " + last.Reason + "."
	}
	if backlog := p.Status.Waiting; backlog != nil && backlog.Until != nil {
		a.Next += " The backlog ends at about " + e.at(backlog.Until.Time) + "."
	}
	return a
}

// crowded is the answer when no replica makes another call to a provider for now.
func (e explainer) crowded(p *v1alpha1.NotificationProvider) (Answer, bool) {
	admission := providerhealth.State{Pause: p.Status.Pause}.Admission(p, e.Now)
	if who, n := e.busiest(p); n >= admission.Concurrency {
		return Answer{
			State: SlotsFull,
			Why:   who + " has " + strconv.Itoa(n) + " calls to " + p.Name + " under way, and makes no more at once (maxInFlight).",
			Next:  "It is sent as soon as one of them has ended, or by another replica.",
			Do:    "Wait, or have the provider's maxInFlight raised.", Command: e.showProvider(p.Name),
		}, true
	}
	who, until, failures := e.broken(p)
	if failures < providerhealth.TripAfter {
		return Answer{}, false
	}
	return Answer{
		State: BreakerOpen,
		Why: "The last " + strconv.Itoa(failures) + " calls of " + who + " to " + p.Name +
			" failed, so it makes one at a time to see whether " + p.Name + " is well again.",
		Next: "The next call may be made at " + e.at(until) + ". Once one succeeds, all others follow.",
		Do:   "Put the receiver right, and test it.", Command: e.test(p.Name),
	}.when(until), true
}

// readySince is since when nothing is known to keep a notification from being sent.
func (e explainer) readySince(f outbox.Facts) time.Time {
	since := f.Outbox.CreationTimestamp.Time
	later := func(t time.Time) {
		if t.After(since) && !t.After(e.Now) {
			since = t
		}
	}
	later(snapshot.SpecWritten(e.Item))
	if next := f.Outbox.Status.NextAttemptTime; next != nil {
		later(next.Time)
	}
	if p := f.Provider; p != nil {
		later(snapshot.SpecWritten(p))
		if pause := p.Status.Pause; pause != nil && pause.Until != nil {
			later(pause.Until.Time)
		}
	}
	return since
}

// standing is whether a claim still holds. That is for the replicas to say, which watch
// it; here the clock of its holder is believed.
func (e explainer) standing(lease *coordinationv1.Lease, ob *v1alpha1.NotificationOutbox) claim.Decision {
	return claim.Decide(claim.Facts{Lease: lease, OutboxUID: ob.UID, Duration: time.Minute, ObservedAt: renewed(lease), Now: e.Now})
}

func renewed(lease *coordinationv1.Lease) time.Time {
	if lease.Spec.RenewTime != nil {
		return lease.Spec.RenewTime.Time
	}
	return lease.CreationTimestamp.Time
}

// calling is the answer while a replica calls the provider, or has stopped in the middle
// of that.
func (e explainer) calling(f outbox.Facts, lease *coordinationv1.Lease) Answer {
	who, name, d := snapshot.Replica(claim.Holder(lease)), f.Outbox.Spec.ProviderName, e.standing(lease, f.Outbox)
	if d.Action == claim.Wait {
		end := e.Now.Add(d.After)
		return Answer{
			State: Claimed, Why: who + " has the claim, renewed at " + e.at(renewed(lease)) + ", and is calling " + name + ".",
			Next: "The outcome is recorded when the call ends. If " + who +
				" stops before, another replica takes the claim over, at " + e.at(end) + " or later.",
			Do: "Nothing.", Command: e.kubectl("get lease " + lease.Name),
		}.when(end)
	}
	again := "makes the next attempt, with the same key"
	if f.Provider != nil && f.Provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold {
		again = "leaves the rest to a person, as the provider's onAmbiguous says"
	}
	return Answer{
		State: ClaimLeft,
		Why: who + " has the claim and has not renewed it since " + e.at(renewed(lease)) +
			": it has probably stopped in the middle of a call.",
		Next: "Another replica takes the claim over once it has watched it for " +
			claim.DurationOf(lease, time.Minute).String() + ", and " + again + ".",
		Do: "Nothing, if another replica runs.", Command: operatorPods,
	}
}

// reserved is the answer between two attempts of one replica.
func (e explainer) reserved(ob *v1alpha1.NotificationOutbox, lease *coordinationv1.Lease, end time.Time) Answer {
	who := snapshot.Replica(claim.Holder(lease))
	return Answer{
		State: Claimed, Why: who + " has the claim since attempt " + strconv.Itoa(int(ob.Status.Attempts)) + ".",
		Next: "It makes the next attempt itself, or another replica does at " + e.at(end) + " or later.",
		Do:   "Nothing.", Command: e.kubectl("get lease " + lease.Name),
	}.when(end)
}

// of are the known outboxes of a provider.
func (e explainer) of(p *v1alpha1.NotificationProvider) []*v1alpha1.NotificationOutbox {
	var out []*v1alpha1.NotificationOutbox
	for _, all := range [][]v1alpha1.NotificationOutbox{e.Outboxes, e.Others} {
		for i := range all {
			if all[i].Spec.ProviderName == p.Name {
				out = append(out, &all[i])
			}
		}
	}
	return out
}

// busiest is the replica with the most calls to a provider under way.
func (e explainer) busiest(p *v1alpha1.NotificationProvider) (who string, calls int) {
	count := map[string]int{}
	for _, ob := range e.of(p) {
		lease := e.Claim(ob)
		if lease == nil || !running(ob) || e.standing(lease, ob).Action != claim.Wait {
			continue
		}
		holder := claim.Holder(lease)
		count[holder]++
		if n := count[holder]; n > calls || (n == calls && holder < who) {
			who, calls = holder, n
		}
	}
	return snapshot.Replica(who), calls
}

// broken finds the replica that has failed most often in a row to get an answer from a
// provider, and until when it calls nobody there.
func (e explainer) broken(p *v1alpha1.NotificationProvider) (who string, until time.Time, failures int) {
	var all []v1alpha1.Attempt
	for _, ob := range e.of(p) {
		all = append(all, ob.Status.History...)
	}
	since := snapshot.SpecWritten(p) // A change of spec closes the breaker.
	all = slices.DeleteFunc(all, func(a v1alpha1.Attempt) bool { return a.FinishTime == nil || a.FinishTime.Time.Before(since) })
	slices.SortStableFunc(all, func(a, b v1alpha1.Attempt) int { return a.FinishTime.Compare(b.FinishTime.Time) })
	row, last := map[string]int{}, map[string]time.Time{}
	for _, a := range all {
		switch outcome.HealthOf(outcome.Result{Class: outcome.Class(a.Outcome), Reason: a.Reason, HTTPStatus: int(a.HTTPStatus)}) {
		case outcome.Unjudged:
		case outcome.Well:
			row[a.Holder] = 0
		case outcome.Unwell:
			row[a.Holder]++
			last[a.Holder] = a.FinishTime.Time
		}
	}
	_, answered := p.Spec.AnswerTimeout()
	for holder, n := range row {
		if e.Now.Sub(last[holder]) > providerhealth.Break(p.Spec.Retry)+answered+patience {
			continue // It has not tried again since, so it is gone.
		}
		if n > failures || (n == failures && holder < who) {
			who, failures = holder, n
		}
	}
	return snapshot.Replica(who), last[who].Add(providerhealth.Break(p.Spec.Retry)), failures
}
