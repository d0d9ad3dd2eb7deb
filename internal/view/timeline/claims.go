// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"cmp"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// addClaims adds the successive holders of an outbox's claim. The Lease records the last holder and its acquire time;
// earlier holders are inferred from their attempts.
func (t *builder) addClaims(ob *v1alpha1.NotificationOutbox, label string) {
	lease := t.Claim(ob)
	source := Source{Kind: snapshot.KindLease, Name: ob.Name, Field: "spec.holderIdentity"}
	if lease == nil {
		if why := t.UnreadCause(snapshot.KindLease); why != "" {
			t.addFact(Fact{
				Time: ob.CreationTimestamp, Until: rangeEnd(ob.CreationTimestamp.Time, lastStatusWriteTime(ob)),
				What: Claimed, Notification: label, Source: source, Detail: "the holder is unknown: " + why,
			})
		}
		return
	}
	first := Fact{Time: lease.CreationTimestamp, What: Claimed, Notification: label, Source: source, By: claim.Holder(lease)}
	first.Source.Field = "metadata.creationTimestamp"
	all := listAttempts(ob)
	switch takeovers := leaseTransitions(lease); {
	case takeovers > 0 && len(all) > 0 && all[0].Number == 1:
		first.By = all[0].Holder
	case takeovers > 0:
		first.By = "" // The first attempt is not in the history, so the first holder is unknown.
	case len(all) == 0 && !apiutil.IsFinished(&ob.Status):
		first.Detail = "an attempt may be in flight; the first attempt is recorded when it finishes"
	}
	t.addFact(first)
	t.addTakeovers(ob, label, lease, first.By)
}

// addTakeovers adds a fact for each change of holder. The Lease has the exact time of the last one; earlier ones are
// reported as a range between two attempts.
func (t *builder) addTakeovers(ob *v1alpha1.NotificationOutbox, label string, lease *coordinationv1.Lease, holder string) {
	current := claim.Holder(lease)
	since := lease.CreationTimestamp.Time // The last time at which holder is known to have had the claim.
	acquired := since
	if lease.Spec.AcquireTime != nil {
		acquired = lease.Spec.AcquireTime.Time
	}
	add := func(next string, at time.Time) {
		f := Fact{
			Time: toFactTime(since), Until: rangeEnd(since, at), What: TakenOver, Notification: label, By: next,
			Source: outboxSource(ob, "status.history"), Detail: "from " + cmp.Or(snapshot.ShortReplicaName(holder), "an unknown replica"),
		}
		// The acquire time has microseconds, whereas at may be truncated to seconds.
		isAcquiredInRange := !acquired.Before(since) && acquired.Before(at.Add(time.Second))
		if next == current && isAcquiredInRange {
			f.Time = toFactTime(acquired)
			f.Until = nil
			f.Source = Source{Kind: snapshot.KindLease, Name: lease.Name, Field: "spec.acquireTime"}
		}
		t.addFact(f)
	}
	for _, a := range listAttempts(ob) {
		started := firstKnownTime(a.StartTime, a.FinishTime).Time
		if a.Holder != holder && a.Holder != "" && holder != "" {
			add(a.Holder, started)
		}
		holder = a.Holder
		since = started
		if a.FinishTime != nil {
			since = a.FinishTime.Time
		}
	}
	if leaseTransitions(lease) > 0 && current != holder {
		renewed := acquired
		if lease.Spec.RenewTime != nil {
			renewed = lease.Spec.RenewTime.Time
		}
		add(current, renewed)
	}
}

// leaseTransitions returns the number of holder changes.
func leaseTransitions(lease *coordinationv1.Lease) int32 {
	if n := lease.Spec.LeaseTransitions; n != nil {
		return *n
	}
	return 0
}
