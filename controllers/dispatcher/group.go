// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// groupPrefix begins the name under which a group is reconciled. No outbox has a slash in its name.
const groupPrefix = "group/"

// groupKey is what the members of a group have in common.
type groupKey struct {
	provider    types.UID
	destination string
	transition  v1alpha1.Transition
	// wait is part of the key so that Critical items form their own groups, and a new value applies at once.
	wait time.Duration
}

// noGroup is the key of an outbox that is sent individually.
var noGroup groupKey

// name returns the same value in every replica.
func (k groupKey) name() types.NamespacedName {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %s %s", k.provider, k.transition, k.wait, k.destination))
	return types.NamespacedName{Name: fmt.Sprintf("%s%x", groupPrefix, sum[:12])}
}

func isGroupName(name types.NamespacedName) bool { return strings.HasPrefix(name.Name, groupPrefix) }

// findGroup returns the group of an outbox that is due. While the provider is failing, there is none: an individual
// probe uses an attempt of only one notification, and its response can be recorded.
func (r *Reconciler) findGroup(f outbox.Facts) groupKey {
	wait, isGrouped := outbox.GroupingWait(f)
	if !isGrouped {
		return noGroup
	}
	if f.IsItemLive {
		return noGroup // A group decides from the cache, which does not show this item's intent yet.
	}
	grouper, isSupported := providertypes.GrouperOf(f.Provider)
	health := r.Health.Health(f.Provider)
	isProbe := health.Admission(f.Provider, f.Now).NeedsFix && !outbox.SkipsProbe(f, health.Pause)
	if !isSupported || health.IsBreakerOpen() || isProbe {
		return noGroup
	}
	destination := grouper.Destination(string(outbox.CurrentRoute(f).Target()))
	return groupKey{provider: f.Provider.UID, destination: destination, transition: f.Outbox.Spec.Transition, wait: wait}
}

// joinGroup leaves the next attempt of an outbox to its group. It holds no claim while it waits.
func (r *Reconciler) joinGroup(ctx context.Context, f outbox.Facts, key groupKey) error {
	if err := r.checkClaimable(ctx, f); err != nil {
		return err
	}
	name := key.name()
	wait := outbox.ResumeGroupingWait(f, key.wait, r.startTime)
	wait = outbox.EndBeforeQuietHours(f, wait)
	readyAt := r.groups.Join(name, wait, newCandidate(f, 0), f.Now)
	r.workers.enqueue(name)
	cause := outbox.CauseQueued
	isWorthReporting := f.Now.Sub(readyAt) >= outbox.GroupQueueTime || showsBlockOfSharedProvider(f.Outbox)
	if f.Now.Before(readyAt) {
		cause = outbox.CauseGrouping
	} else if isWorthReporting && r.shouldReportRateLimit(f) {
		cause = outbox.CauseRateLimit
	}
	recheckAt := datetime.Later(readyAt, f.Now).Add(outbox.GroupQueueTime)
	return r.wait(ctx, f, outbox.WaitFor(cause, recheckAt))
}

// checkClaimable returns a requeueError if a claim on an outbox is known to fail at present.
func (r *Reconciler) checkClaimable(ctx context.Context, f outbox.Facts) error {
	if at := r.tracker.get(f.Outbox).rejoinAt; f.Now.Before(at) {
		return requeueAt(at, f.Now)
	}
	_, _, err := r.claims.decide(ctx, f.Outbox, leaseDuration(f.Provider), r.getOwnRequests(f.Outbox))
	return err
}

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
	err := r.attemptGroup(ctx, name, first, rank)
	after, err := r.toRequeueDelay(ctx, first.Outbox, err)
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
	idleSince := datetime.Later(state.ReadySince, state.Contested.Add(peerBusyTimeout))
	return idleSince.Add(time.Duration(rank) * yieldPerRank)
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
	if err := r.Client.Get(ctx, member, ob); err != nil {
		return f, false
	}
	if r.workers.isLocked(ob.UID) {
		return f, false
	}
	r.tracker.observeOutbox(ob)
	f, err := r.gatherFacts(ctx, ob)
	if err != nil {
		return f, false // The member's own reconcile reports the error.
	}
	if outbox.Decide(f).Action != outbox.Attempt || r.findGroup(f).name() != group {
		return f, false
	}
	return f, r.checkClaimable(ctx, f) == nil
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
	jobs := r.claimMembers(ctx, others)
	jobs = append(jobs, j)
	// Sorting keeps the list the same in every attempt. It also fixes the first job, which represents the request in the
	// provider's health.
	slices.SortFunc(jobs, func(a, b *job) int {
		return cmp.Or(cmp.Compare(a.outbox.Namespace, b.outbox.Namespace), cmp.Compare(a.outbox.Name, b.outbox.Name))
	})
	r.resolveSender(ctx, req)
	r.workers.launch(func(ctx context.Context) {
		sent, res := r.sendClaimed(ctx, req, jobs)
		r.recordOutcomes(ctx, req, sent, res)
	})
	return nil
}

// chooseOtherMembers returns the members that share a message with the first one: as many as fit, or none if they are
// too few for a grouped message.
func (r *Reconciler) chooseOtherMembers(ctx context.Context, name types.NamespacedName, first outbox.Facts) []outbox.Facts {
	for {
		members := []outbox.Facts{first}
		hasDropped := false
		for _, c := range r.groups.Peek(name, outbox.MaxGroupSize, first.Now).Ready {
			if c.Key == client.ObjectKeyFromObject(first.Outbox) {
				continue
			}
			if f, isDue := r.loadMember(ctx, name, c.Key); isDue {
				members = append(members, f)
			} else {
				r.dropMember(c.Key)
				hasDropped = true
			}
		}
		if hasDropped {
			continue // Other members may take the places of those that were dropped.
		}
		listed := r.countListable(members)
		return members[1:listed]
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
			j, err := r.claimMember(ctx, f, nil)
			jobs[i] = j
			if err != nil {
				logf.FromContext(ctx).Error(err, "Failed to claim a member of a group, retrying", "notificationOutbox", klog.KObj(f.Outbox))
			}
		})
	}
	claiming.Wait()
	return slices.DeleteFunc(jobs, func(j *job) bool { return j == nil })
}

// claimMember takes a member out of its group and starts its job. Without a job, the member joins again later.
func (r *Reconciler) claimMember(ctx context.Context, f outbox.Facts, reserved *flowcontrol.Reservation) (j *job, _ error) {
	key := client.ObjectKeyFromObject(f.Outbox)
	held, err := r.acquireClaim(ctx, f, reserved)
	if err == nil {
		j, err = r.startJob(ctx, f, held)
	}
	if j != nil {
		r.groups.Leave(key)
		return j, nil
	}
	after, err := r.toRequeueDelay(ctx, f.Outbox, err)
	r.tracker.update(f.Outbox, func(known *record) { known.rejoinAt = r.Clock.Now().Add(max(after, leaseRetry)) })
	r.dropMember(key)
	return nil, err
}

// newEntry returns the entry of an outbox. Its link is unsigned, and has the same length as the signed one.
func newEntry(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem, to v1alpha1.Recipient) message.Entry {
	frozen := ob.Spec.Payload.Entry
	entry := message.Entry{
		Headline: frozen.Headline, Item: ob.Namespace + "/" + ob.Spec.WorkItemRef.Name, AnswerURL: frozen.AnswerURL, Recipient: string(to),
	}
	if item == nil {
		return entry
	}
	entry.Priority = item.Spec.Priority
	// The entry's headline was rendered for the time of the transition, and the group's must agree with it.
	due := apiutil.TimeOf(deadline.CurrentDueTime(item))
	for _, notification := range item.Status.Notifications {
		if notification.OutboxName == ob.Name {
			entry.IsDueToday = deadline.CalendarOf(item).IsDueToday(due, apiutil.TimeOf(notification.TransitionTime))
		}
	}
	return entry
}

// countListable returns how many of the members, from the first, are sent in the next message. It is 1 for an ordinary
// message.
func (r *Reconciler) countListable(members []outbox.Facts) int {
	provider := members[0].Provider
	grouper, _ := providertypes.GrouperOf(provider) // findGroup has checked the type.
	entries := make([]message.Entry, min(len(members), outbox.MaxGroupSize))
	for i := range entries {
		entries[i] = newEntry(members[i].Outbox, members[i].Item, outbox.CurrentRoute(members[i]).Recipient)
	}
	for n := len(entries); n >= outbox.MinGroupSize; n-- {
		group := message.Group{Transition: members[0].Outbox.Spec.Transition, Entries: entries[:n], BoardURL: r.BoardURL}
		if _, fits := grouper.RenderGroup(provider, group); fits {
			return n
		}
	}
	return 1
}

// sendGroup sends one message that lists the outboxes of several jobs.
func (r *Reconciler) sendGroup(ctx context.Context, req *providerRequest, jobs []*job) outcome.Result {
	msg, id := r.composeGroup(req.provider, jobs)
	for _, j := range jobs {
		j.start.Group = id
		r.observeStart(ctx, j) // Each member has its own trace, so none is propagated to the receiver.
	}
	metrics.ObserveGroupSize(req.provider.Namespace, req.provider.Name, len(jobs))
	return outbox.GroupResult(send(ctx, req.sender, msg))
}

// composeGroup returns the grouped message of some jobs and its ID. The message is never stored, because it contains the
// text and the links of several namespaces.
func (r *Reconciler) composeGroup(provider *v1alpha1.NotificationProvider, jobs []*job) (_ delivery.Message, id string) {
	grouper, _ := providertypes.GrouperOf(provider)
	first := jobs[0].message
	msg := delivery.Message{
		ContentType: first.ContentType, IsFollowUp: first.IsFollowUp, Thread: first.Thread, Recipient: grouper.Destination(first.Recipient),
		Time: first.Time, IsGrouped: true,
	}
	group := message.Group{Transition: jobs[0].outbox.Spec.Transition, BoardURL: r.BoardURL}
	keys := make([]string, len(jobs))
	for i, j := range jobs {
		entry := newEntry(j.outbox, j.item, j.start.Recipient)
		entry.AnswerURL = string(r.signLink(j.outbox, []byte(entry.AnswerURL)))
		group.Entries = append(group.Entries, entry)
		keys[i] = j.message.Key
		if j.message.Thread != first.Thread {
			msg.Thread = ""
		}
	}
	id = outbox.GroupID(keys)
	body, _ := grouper.RenderGroup(provider, group) // It has no more entries than countListable allowed.
	msg.Key = "group:" + id
	msg.Body = []byte(body)
	return msg, id
}
