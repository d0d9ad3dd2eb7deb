// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// startWaiting starts a dispatcher, and checks that the members wait without any write while a later Critical item is
// sent.
func startWaiting(s *storm, opts ...framework.ManagerOption) {
	s.T.Helper()
	waiting := s.members
	dispatcher := s.startDispatcher(opts...)
	awaitSent(s.addMembers(1, makeCritical))
	wantNamed(s.T, s.listMessages(), waiting, 0)
	for _, m := range waiting {
		if writes := dispatcher.Wire.Requests(wire.Named(m.getOutbox().Name).And(wire.AnyWrite)); len(writes) > 0 {
			s.T.Errorf("%s caused writes while it was waiting: %v", m.name, writes)
		}
	}
}

func TestGrouping_ProviderChangeEndsTheWait(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change    wrappers.ProviderChange
		isGrouped bool
	}{
		"shorter wait":     {groupFor(shortWait), true},
		"grouping removed": {removeGrouping, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 0, groupFor(longWait))
			members := s.addMembers(stormSize)
			startWaiting(s)
			s.ChangeProvider("ops", tc.change)
			awaitSent(members)
			messages := s.listMessages()
			wantNamed(t, messages, members, 1)
			if slices.ContainsFunc(messages, groupMessage.isGroup) != tc.isGrouped {
				t.Errorf("the messages are %v", messages)
			}
		})
	}
}

func TestGrouping_MemberDropsOutWhileWaiting(t *testing.T) {
	t.Parallel()
	for name, dropOut := range map[string]func([]member){
		"item is completed": func(members []member) {
			for _, m := range members {
				m.ChangeItem(m.name, completeItem)
			}
			awaitOutboxes(members, "it is superseded", framework.InPhase(v1alpha1.OutboxSuperseded))
		},
		"provider is no longer shared": func(members []member) {
			home := members[0].Env
			framework.Change(home, &corev1.Namespace{}, home.Namespace, func(ns *corev1.Namespace) { delete(ns.Labels, tier) })
			awaitReason(members, v1alpha1.ReasonProviderNotFound)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 3)
			leaving, staying := splitByHome(s.addMembers(stormSize+1), s.homes[0])
			clk := &pausedClock{at: time.Now()}
			startWaiting(s, framework.WithClock(clk))
			dropOut(leaving)
			clk.isResumed.Store(true)
			awaitSent(staying)
			wantGrouped(t, s.listMessages(), staying)
			wantNamed(t, s.listMessages(), leaving, 0)
		})
	}
}

func TestGrouping_ReleasedBacklogIsGrouped(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		block   []wrappers.ProviderChange
		reason  string
		release func(*storm, *framework.Clock)
	}{
		"suspension ends": {
			[]wrappers.ProviderChange{wrappers.Suspended},
			v1alpha1.ReasonProviderSuspended,
			func(s *storm, _ *framework.Clock) { s.ChangeProvider("ops", resumeProvider) },
		},
		"grouping is enabled for existing outboxes": {
			[]wrappers.ProviderChange{wrappers.Suspended, removeGrouping},
			v1alpha1.ReasonProviderSuspended,
			func(s *storm, _ *framework.Clock) {
				s.ChangeProvider("ops", groupFor(shortWait))
				s.ChangeProvider("ops", resumeProvider)
			},
		},
		"quiet hours end": {
			[]wrappers.ProviderChange{quietNow()},
			v1alpha1.ReasonQuietHours,
			func(s *storm, clk *framework.Clock) {
				clk.Step(3 * time.Hour)
				s.ChangeProvider("ops", wrappers.MaxInFlight(8)) // Timers do not follow the clock step.
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 0, tc.block...)
			members := s.addMembers(stormSize)
			clk := newSkewedClock(0)
			s.startDispatcher(framework.WithClock(clk))
			awaitReason(members, tc.reason)
			tc.release(s, clk)
			awaitSent(members)
			wantGrouped(t, s.listMessages(), members)
		})
	}
}

func TestGrouping_WaitEndsBeforeQuietHours(t *testing.T) {
	t.Parallel()
	start := time.Now().UTC().Truncate(time.Minute).Add(5 * time.Minute)
	s := newStorm(t, v1alpha1.ProviderSlack, 0, groupFor(longWait), wrappers.Quiet(start.Format("15:04"), start.Add(time.Hour).Format("15:04")))
	members := s.addMembers(1)
	s.startDispatcher(framework.WithClock(&pausedClock{at: start.Add(-10 * time.Second)}))
	awaitSent(members)
	wantNamed(t, s.listMessages(), members, 1)
}
