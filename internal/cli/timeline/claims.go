// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
)

// claims tells who held the claim, one after the other. The Lease knows the last holder
// and when it came; the others are known from their attempts.
func (t *teller) claims(ob *v1alpha1.NotificationOutbox, about string) {
	lease := t.Claim(ob)
	source := Source{Kind: snapshot.KindLease, Name: ob.Name, Field: "spec.holderIdentity"}
	if lease == nil {
		if why := t.WhyUnread(snapshot.KindLease); why != "" {
			t.tell(Fact{
				Time: ob.CreationTimestamp, Until: latest(ob.CreationTimestamp.Time, written(ob)), What: Claimed, Notification: about,
				Source: source, Detail: "by whom is not told: " + why,
			})
		}
		return
	}
	first := Fact{Time: lease.CreationTimestamp, What: Claimed, Notification: about, Source: source, By: claim.Holder(lease)}
	first.Source.Field = "metadata.creationTimestamp"
	all := tries(ob)
	switch takeovers := transitions(lease); {
	case takeovers > 0 && len(all) > 0 && all[0].Number == 1:
		first.By = all[0].Holder
	case takeovers > 0:
		first.By = ""
	case len(all) == 0 && !apiutil.IsFinished(&ob.Status):
		first.Detail = "an attempt may be in flight: the first one is recorded when it has ended"
	}
	t.tell(first)
	t.takeovers(ob, about, lease, first.By)
}

// takeovers tells of each change of the claim's holder. The Lease has the time of the last
// one; of the others it is only known that they lie between two attempts.
func (t *teller) takeovers(ob *v1alpha1.NotificationOutbox, about string, lease *coordinationv1.Lease, holder string) {
	now, since := claim.Holder(lease), lease.CreationTimestamp.Time
	acquired := since
	if lease.Spec.AcquireTime != nil {
		acquired = lease.Spec.AcquireTime.Time
	}
	tell := func(next string, at time.Time) {
		f := Fact{
			Time: moment(since), Until: latest(since, at), What: TakenOver, Notification: about, By: next,
			Source: ofOutbox(ob, "status.history"), Detail: "from " + orUnknown(snapshot.Replica(holder)),
		}
		if next == now && !acquired.Before(since) && acquired.Before(at.Add(time.Second)) {
			f.Time, f.Until = moment(acquired), nil
			f.Source = Source{Kind: snapshot.KindLease, Name: lease.Name, Field: "spec.acquireTime"}
		}
		t.tell(f)
	}
	for _, a := range tries(ob) {
		begun := firstOf(a.StartTime, a.FinishTime).Time
		if a.Holder != holder && a.Holder != "" && holder != "" {
			tell(a.Holder, begun)
		}
		holder, since = a.Holder, begun
		if a.FinishTime != nil {
			since = a.FinishTime.Time
		}
	}
	if transitions(lease) > 0 && now != holder {
		renewed := acquired
		if lease.Spec.RenewTime != nil {
			renewed = lease.Spec.RenewTime.Time
		}
		tell(now, renewed)
	}
}

func orUnknown(who string) string {
	if who == "" {
		return "a process that is not recorded"
	}
	return who
}

// transitions is how often a claim changed its holder.
func transitions(lease *coordinationv1.Lease) int32 {
	if n := lease.Spec.LeaseTransitions; n != nil {
		return *n
	}
	return 0
}
