// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// groupWait counts from the creation of the outboxes. It is long enough for a busy machine to start the manager under test, which
// can take five seconds, and to reconcile three outboxes after that.
const groupWait = 12 * time.Second

// members are the items of a group.
var members = []string{points.MemberPrefix + "1", points.MemberPrefix + "2", points.MemberPrefix + "3"}

// readMember is the point at which the dispatcher reads a member after its claim. A first attempt needs that read only
// if the cache has seen no recent event.
const readMember = "get.notificationoutboxes.member-overdue-1"

// group sends the notifications of three items in two namespaces in one request.
func group() *scenario {
	s := newGroupScenario("group", 1, func(post deliverytest.Script) deliverytest.Script { return post })
	s.events = []string{"update.notificationoutboxes-status.member-overdue-1.Sent-Sent-1.3"}
	s.optional = []string{readMember, readMember + ".2", readMember + ".3"}
	return s
}

// groupRejected has a receiver that rejects the content of a grouped message, but accepts the individual ones.
func groupRejected() *scenario {
	s := newGroupScenario("group-rejected", 2, func(post deliverytest.Script) deliverytest.Script {
		return func(call deliverytest.Call) deliverytest.Response {
			if len(channels.ListNamed(call.Body, points.MemberPrefix)) > 1 {
				return deliverytest.Response{Status: http.StatusBadRequest, Body: "invalid_payload"}
			}
			return post(call)
		}
	})
	s.events = []string{"update.notificationoutboxes-status.member-overdue-1.Sent-Sent-2.3"}
	s.optional = []string{readMember + ".4", readMember + ".5", readMember + ".6"}
	return s
}

// newGroupScenario returns a scenario in which each member arrives once, after the given number of requests. wrap
// returns the receiver's script, given that of the Slack workspace.
func newGroupScenario(name string, requests int, wrap func(post deliverytest.Script) deliverytest.Script) *scenario {
	s := &scenario{
		name:   name,
		setup:  func(w *world) { createMembers(w, wrap(w.openWorkspace())) },
		before: createOutboxes,
		finalState: finalState{
			items: members, phase: v1alpha1.PhaseOverdue, occurrence: 1,
			intents: map[string]v1alpha1.NotificationPhase{}, outboxes: map[string]v1alpha1.OutboxPhase{},
		},
		calls: map[string]int{}, effects: map[string]int{}, dialects: keyless, isDeliveryOnly: true,
	}
	for _, item := range members {
		name := item + "-overdue-1"
		s.finalState.intents[name], s.finalState.outboxes[name] = reportedSent, sent
		s.calls["call."+name], s.effects["call."+name] = requests, 1
	}
	return s
}

// createMembers creates a shared Slack provider with grouping, and the items that notify it. None is in the provider's
// namespace, because it would be due before the others, which wait for the cache of namespace labels.
func createMembers(w *world, script deliverytest.Script) {
	tenants := []*framework.Env{w.AddTenant(), w.AddTenant()}
	provider := w.provider("ops", script, w.useSlackBot(), func(p *v1alpha1.NotificationProvider) {
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: groupWait}}
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{
			MatchExpressions: []v1alpha1.SelectorRequirement{{Key: corev1.LabelMetadataName, Operator: "Exists"}},
		}}
	})
	// A member's claim must also last while the others are claimed.
	provider.Spec.LeaseDuration.Duration = 2 * leaseDuration
	w.Create(provider)
	for i, name := range members {
		tenants[i%len(tenants)].Item(name, wrappers.Notify(w.Namespace+"/ops"), func(item *v1alpha1.WorkItem) {
			item.Spec.Title = "Task " + strconv.Itoa(i+1)
		})
	}
}

// createOutboxes runs a manager without a dispatcher, so that the manager under test finds all members at once.
func createOutboxes(w *world) {
	m := w.StartTracedManager(nil, framework.Run(options.WorkItem))
	defer m.Crash()
	ctx, stop := context.WithTimeout(w.t.Context(), worldTimeout)
	defer stop()
	state, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, func(s points.State) error {
		if len(s.Outboxes) < len(members) {
			return fmt.Errorf("there are %d outboxes", len(s.Outboxes))
		}
		return nil
	})
	if err != nil {
		w.t.Fatal("creating the outboxes:", err)
	}
	w.SetMembers(slices.Collect(maps.Values(state.Outboxes)))
}
