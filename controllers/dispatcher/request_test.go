// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var memberNames = []string{"task-1", "task-2", "task-3"}

// claimedGroup is a replica that has claimed an outbox for each of memberNames. It is used in a synctest bubble.
type claimedGroup struct {
	cluster  *fakeCluster
	replica  *Reconciler
	provider *v1alpha1.NotificationProvider
	jobs     []*job
}

func newClaimedGroup(t *testing.T) *claimedGroup {
	t.Helper()
	w := newFakeCluster(t)
	g := &claimedGroup{cluster: w, replica: w.newReplica("a"), provider: wrappers.MakeProvider("chat", "ops").Obj()}
	spec := &g.provider.Spec
	spec.Type, spec.Webhook, spec.Slack = v1alpha1.ProviderSlack, nil, &v1alpha1.SlackProvider{}
	spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Second}}
	objects := []client.Object{g.provider}
	for _, name := range memberNames {
		item := wrappers.MakeWorkItem(name, "ops").UID(types.UID(name)).Notify("chat").Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
		in := intent.New(intent.Identity{
			WorkItemName: name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "chat",
		}, time.Now())
		item.Status.Notifications = []v1alpha1.Intent{in}
		ob := wrappers.OutboxFrom(wrappers.Desired(item, &in, g.provider)).Obj()
		ob.UID = types.UID(ob.Name)
		objects = append(objects, item, ob)
	}
	for _, obj := range objects {
		g.create(t, obj)
		if _, ok := obj.(*v1alpha1.NotificationOutbox); !ok {
			continue
		}
		w.key = client.ObjectKeyFromObject(obj)
		j, err := claimAndStart(t, g.replica, w.facts(t, g.replica))
		if j == nil {
			t.Fatalf("claiming %s: %v", w.key, err)
		}
		t.Cleanup(j.stopRenewing)
		g.jobs = append(g.jobs, j)
	}
	return g
}

// create stores an object, including the status of an item.
func (g *claimedGroup) create(t *testing.T, obj client.Object) {
	t.Helper()
	obj.SetResourceVersion("")
	wanted := obj.DeepCopyObject()
	if err := g.cluster.Create(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	if item, ok := wanted.(*v1alpha1.WorkItem); ok {
		item.ResourceVersion = obj.GetResourceVersion()
		if err := g.cluster.Status().Update(t.Context(), item); err != nil {
			t.Fatal(err)
		}
	}
}

// deleteLastClaim deletes the Lease of the last member, as the garbage collector does after the deletion of its item.
func (g *claimedGroup) deleteLastClaim(t *testing.T) {
	t.Helper()
	ob := g.jobs[len(g.jobs)-1].outbox
	lease := &coordinationv1.Lease{Namespace: ob.Namespace, Name: ob.Name}
	if err := g.cluster.Delete(t.Context(), lease); err != nil {
		t.Fatal(err)
	}
}

// senderFunc is a Sender that calls a function.
type senderFunc struct {
	delivery.Sender
	send func(context.Context, delivery.Message) outcome.Result
}

func (s senderFunc) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	return s.send(ctx, msg)
}

// deliver passes the group's request to send, and returns when every member has recorded the result.
func (g *claimedGroup) deliver(t *testing.T, send func(context.Context, delivery.Message) outcome.Result) {
	t.Helper()
	slot, _ := g.replica.limiter.Acquire(g.provider, flowcontrol.Candidate{Key: client.ObjectKey{Name: "group"}}, 1, time.Time{})
	if slot == nil {
		t.Fatal("there is no slot for the request")
	}
	req := &providerRequest{provider: g.provider, slot: slot, sender: senderFunc{send: send}, timeout: time.Hour, admitted: time.Now()}
	sent, res := g.replica.sendClaimed(t.Context(), req, g.jobs)
	g.replica.recordOutcomes(t.Context(), req, sent, res)
}

// listOutcomes returns the outcome of each member's last attempt, or "" if it has none.
func (g *claimedGroup) listOutcomes(t *testing.T) []v1alpha1.AttemptOutcome {
	t.Helper()
	outcomes := make([]v1alpha1.AttemptOutcome, len(g.jobs))
	for i, j := range g.jobs {
		g.cluster.key = client.ObjectKeyFromObject(j.outbox)
		if last := g.cluster.facts(t, g.replica).Outbox.Status.LastAttempt; last != nil {
			outcomes[i] = last.Outcome
		}
	}
	return outcomes
}

func TestI5_MemberThatLostItsClaimIsNotListed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := newClaimedGroup(t)
		g.deleteLastClaim(t)
		<-g.jobs[2].claim.Done()
		var listed []string
		g.deliver(t, func(_ context.Context, msg delivery.Message) outcome.Result {
			listed = slices.DeleteFunc(slices.Clone(memberNames), func(name string) bool { return !strings.Contains(string(msg.Body), name) })
			return httpcall.FromStatus(200)
		})
		if !slices.Equal(listed, memberNames[:2]) {
			t.Errorf("the message lists %v, want %v", listed, memberNames[:2])
		}
		want := []v1alpha1.AttemptOutcome{v1alpha1.OutcomeAccepted, v1alpha1.OutcomeAccepted, ""}
		if got := g.listOutcomes(t); !slices.Equal(got, want) {
			t.Errorf("the outcomes are %q, want %q", got, want)
		}
	})
}

func TestI6_LostClaimOfOneMemberCancelsTheRequest(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := newClaimedGroup(t)
		g.deliver(t, func(ctx context.Context, _ delivery.Message) outcome.Result {
			g.deleteLastClaim(t) //nolint:contextcheck // The deletion is not part of the request.
			<-ctx.Done()
			if cause := context.Cause(ctx); !errors.Is(cause, errPreempted) {
				t.Errorf("the request ended with %q, want %q", cause, errPreempted)
			}
			return outcome.NoResponse(outcome.ReasonCancelled, "")
		})
	})
}

func TestI12_EveryMemberRecordsTheOutcome(t *testing.T) {
	t.Parallel()
	for want, res := range map[v1alpha1.AttemptOutcome]outcome.Result{
		v1alpha1.OutcomeAccepted:  httpcall.FromStatus(200),
		v1alpha1.OutcomeRejected:  httpcall.FromStatus(429),
		v1alpha1.OutcomeAmbiguous: outcome.NoResponse(outcome.ReasonConnectionLost, ""),
	} {
		synctest.Test(t, func(t *testing.T) {
			g := newClaimedGroup(t)
			g.deliver(t, func(context.Context, delivery.Message) outcome.Result { return res })
			if got := g.listOutcomes(t); slices.ContainsFunc(got, func(o v1alpha1.AttemptOutcome) bool { return o != want }) {
				t.Errorf("the outcomes are %q, want %s for all", got, want)
			}
		})
	}
}

// The Lease names the process, so it does not keep an outbox's own reconcile from a claim that its group has acquired.
func TestI5_OutboxHasOneJobPerProcess(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := newClaimedGroup(t)
		j, err := claimAndStart(t, g.replica, g.cluster.facts(t, g.replica))
		if j != nil {
			j.stopRenewing()
		}
		if j != nil || !errors.As(err, &requeueError{}) {
			t.Errorf("a second job started: %t, with the error %v; want a requeue", j != nil, err)
		}
	})
}
