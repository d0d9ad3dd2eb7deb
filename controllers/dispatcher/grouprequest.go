// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// continueAfter is the requeue delay of a group that may have more to send.
const continueAfter = time.Millisecond

// reconcileGroup prepares the next request of a group.
func (r *Reconciler) reconcileGroup(ctx context.Context, name types.NamespacedName) (ctrl.Result, error) {
	now := r.Clock.Now()
	state := r.groups.Peek(name, 1, now)
	if len(state.Ready) == 0 {
		return ctrl.Result{RequeueAfter: max(state.Closes.Sub(now), 0)}, nil
	}
	rank := r.peers.rank(types.UID(name.Name), now)
	if wait := groupYieldEnd(state, rank).Sub(now); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	first, isDue := r.loadMember(ctx, name, state.Ready[0].Key)
	if !isDue {
		if until := throttledUntil(first); now.Before(until) {
			return ctrl.Result{RequeueAfter: until.Sub(now)}, nil // The members stay ready, so they do not wait twice.
		}
		r.dropMember(state.Ready[0].Key)
		return ctrl.Result{RequeueAfter: continueAfter}, nil
	}
	after, err := r.toRequeueDelay(ctx, first.Outbox, r.attemptGroup(ctx, name, first, rank))
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("preparing a grouped request for NotificationOutbox %s: %w", klog.KObj(first.Outbox), err)
	}
	return withPriority(ctrl.Result{RequeueAfter: max(after, continueAfter)}, first.Item), nil
}

// groupYieldEnd returns until when a group is left to other replicas. Replicas that work on a group at the same time
// split its messages, so the one that ranks first keeps the group for as long as it continues to claim members.
func groupYieldEnd(state flowcontrol.GroupState, rank int) time.Time {
	if rank == 0 {
		return state.Contested.Add(yieldPerRank) // Another replica may be in the middle of its claims.
	}
	return datetime.Later(state.ReadySince, state.Contested.Add(peerBusyTimeout)).Add(time.Duration(rank) * yieldPerRank)
}

// throttledUntil returns the end of a pause that the receiver asked for; zero if there is none.
func throttledUntil(f outbox.Facts) time.Time {
	if f.Pause == nil || providerhealth.NeedsFix(f.Pause) {
		return time.Time{}
	}
	return apiutil.TimeOf(f.Pause.Until)
}

// loadMember decides again about a member, which may have changed since it joined. isDue is false if it is no longer
// due, belongs to another group or cannot be claimed.
func (r *Reconciler) loadMember(ctx context.Context, group, member types.NamespacedName) (f outbox.Facts, isDue bool) {
	ob := &v1alpha1.NotificationOutbox{}
	if r.Client.Get(ctx, member, ob) != nil || r.workers.isLocked(ob.UID) {
		return f, false
	}
	r.tracker.observeOutbox(ob)
	f, err := r.gatherFacts(ctx, ob) // The member's own reconcile reports the error.
	return f, err == nil && outbox.Decide(f).Action == outbox.Attempt && r.findGroup(f).name() == group && r.checkClaimable(ctx, f) == nil
}

// dropMember returns an outbox to its own reconciles.
func (r *Reconciler) dropMember(member types.NamespacedName) {
	r.groups.Leave(member)
	r.workers.enqueue(member)
}

// attemptGroup acquires a slot, claims the members of one message and launches its request. It claims the first member
// before the others. All replicas begin with that member, so only the one that wins it continues. That claim also carries
// the request's rate limit reservation.
func (r *Reconciler) attemptGroup(ctx context.Context, name types.NamespacedName, first outbox.Facts, rank int) error {
	ctx, stop := r.withShutdownGrace(ctx)
	defer stop()
	candidate := newCandidate(first, 0)
	candidate.Key = name
	req, err := r.admitRequest(ctx, first, candidate)
	if req == nil {
		return err
	}
	others := r.chooseOtherMembers(ctx, name, first)
	j, err := r.claimMember(ctx, first, req.slot.Reservation)
	if j == nil {
		req.slot.Cancel()
		r.groups.Contest(name, r.Clock.Now()) // The delay also keeps denied claims from being tried in a tight loop.
		return err
	}
	if rank > 0 {
		r.peers.dropUnresponsive(types.UID(name.Name), first.Now)
	}
	jobs := append(r.claimMembers(ctx, others), j)
	// Sorting keeps the list the same in every attempt. It also fixes the first job, which represents the request in the
	// provider's health.
	slices.SortFunc(jobs, func(a, b *job) int {
		return cmp.Or(cmp.Compare(a.outbox.Namespace, b.outbox.Namespace), cmp.Compare(a.outbox.Name, b.outbox.Name))
	})
	r.launchRequest(ctx, req, jobs)
	return nil
}

// chooseOtherMembers returns the members that share a message with the first one: as many as fit, or none if they are
// too few for a grouped message.
func (r *Reconciler) chooseOtherMembers(ctx context.Context, name types.NamespacedName, first outbox.Facts) []outbox.Facts {
	for {
		members, isComplete := []outbox.Facts{first}, true
		for _, c := range r.groups.Peek(name, outbox.MaxGroupSize, first.Now).Ready {
			if c.Key == client.ObjectKeyFromObject(first.Outbox) {
				continue
			}
			if f, isDue := r.loadMember(ctx, name, c.Key); isDue {
				members = append(members, f)
			} else {
				r.dropMember(c.Key)
				isComplete = false
			}
		}
		if isComplete {
			return members[1:countListable(members)]
		}
	}
}

// claimMembers claims members concurrently, and skips those whose claim fails or takes too long.
func (r *Reconciler) claimMembers(ctx context.Context, members []outbox.Facts) []*job {
	ctx, stop := context.WithTimeout(ctx, requestTimeout)
	defer stop()
	jobs := make([]*job, len(members))
	var claiming sync.WaitGroup
	for i, f := range members {
		claiming.Go(func() {
			var err error
			if jobs[i], err = r.claimMember(ctx, f, nil); err != nil {
				logf.FromContext(ctx).Error(err, "Failed to claim a member of a group, retrying", "notificationOutbox", klog.KObj(f.Outbox))
			}
		})
	}
	claiming.Wait()
	return slices.DeleteFunc(jobs, func(j *job) bool { return j == nil })
}

// claimMember takes a member out of its group and starts its job. Without a job, the member joins again later.
func (r *Reconciler) claimMember(ctx context.Context, f outbox.Facts, reserved *flowcontrol.Reservation) (*job, error) {
	key := client.ObjectKeyFromObject(f.Outbox)
	j, err := r.startJob(ctx, f, reserved)
	if j != nil {
		r.groups.Leave(key)
		return j, nil
	}
	after, err := r.toRequeueDelay(ctx, f.Outbox, err)
	r.tracker.update(f.Outbox, func(known *record) { known.rejoinAt = r.Clock.Now().Add(max(after, leaseRetry)) })
	r.dropMember(key)
	return nil, err
}
