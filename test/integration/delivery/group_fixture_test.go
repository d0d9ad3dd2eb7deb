// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	// memberPrefix starts the name of every item in a storm.
	memberPrefix = "task-"
	// stormSize is large enough for a grouped message to remain if a slow machine splits the members into two windows.
	stormSize = 7
	// shortWait is the grouping wait of the tests that let it elapse, and longWait outlasts any test.
	shortWait, longWait = 2 * time.Second, 10 * time.Minute
)

// storm is the provider "ops" with grouping, its receiver, and items that notify it. The WorkItem controller runs from
// the start, and a test starts the dispatcher when all outboxes exist.
type storm struct {
	// Env is the provider's namespace.
	*framework.Env
	*groupReceiver
	// homes are the namespaces of the items.
	homes   []*framework.Env
	members []member
	page    *framework.ActionPage
	// itemManager runs the WorkItem controller and serves the answer page.
	itemManager *framework.Manager
}

// member is an item of a storm.
type member struct {
	*framework.Env
	name string
}

// newStorm creates a provider of the given type that is shared with a number of new namespaces. Without tenants, the
// items are in the provider's namespace.
func newStorm(t *testing.T, kind v1alpha1.ProviderType, tenants int, changes ...wrappers.ProviderChange) *storm {
	t.Helper()
	s := &storm{Env: framework.New(t), groupReceiver: &groupReceiver{}}
	s.page = s.NewActionPage()
	// The long claims neither expire nor are renewed on a slow machine.
	defaults := []wrappers.ProviderChange{s.serve(s.Env, kind), groupFor(shortWait), wrappers.LeaseDuration(time.Hour), raiseRateLimit}
	for range tenants {
		tenant := framework.In(t, framework.Config())
		labelNamespace(tenant)
		s.homes = append(s.homes, tenant)
	}
	if tenants == 0 {
		s.homes = []*framework.Env{s.Env}
	} else {
		defaults = append(defaults, sharedByTier)
	}
	s.Create(s.NewProvider("ops", append(defaults, changes...)...))
	s.itemManager = s.startManager(framework.Run(options.WorkItem, options.Answers))
	return s
}

func groupFor(wait time.Duration) wrappers.ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: wait}}
	}
}

func removeGrouping(p *v1alpha1.NotificationProvider) { p.Spec.Grouping = nil }

func resumeProvider(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false }

func raiseRateLimit(p *v1alpha1.NotificationProvider) {
	p.Spec.RateLimit = &v1alpha1.RateLimit{Requests: 100, Period: v1alpha1.Duration{Duration: time.Second}}
}

func makeCritical(it *v1alpha1.WorkItem) { it.Spec.Priority = v1alpha1.PriorityCritical }

func (s *storm) startManager(opts ...framework.ManagerOption) *framework.Manager {
	s.T.Helper()
	opts = append(opts, framework.WithActionPage(s.page))
	for _, home := range s.homes {
		if home != s.Env {
			opts = append(opts, framework.AlsoWatch(home))
		}
	}
	return s.StartManager(opts...)
}

func (s *storm) startDispatcher(opts ...framework.ManagerOption) *framework.Manager {
	s.T.Helper()
	return s.startManager(append(opts, framework.Run(options.Dispatcher))...)
}

// startReplicas starts dispatchers for a suspended provider, and resumes it when all of them run.
func (s *storm) startReplicas(n int) []*framework.Manager {
	s.T.Helper()
	replicas := make([]*framework.Manager, n)
	for i := range replicas {
		replicas[i] = s.startDispatcher()
	}
	awaitReason(s.members, v1alpha1.ReasonProviderSuspended)
	s.ChangeProvider("ops", resumeProvider)
	return replicas
}

// addMembers creates overdue items in the namespaces in turn, and returns them when their outboxes exist.
func (s *storm) addMembers(n int, changes ...wrappers.ItemChange) []member {
	s.T.Helper()
	first := len(s.members)
	for i := first; i < first+n; i++ {
		m := member{Env: s.homes[i%len(s.homes)], name: fmt.Sprintf("%s%02d", memberPrefix, i)}
		m.Item(m.name, append(changes, wrappers.Notify(s.Namespace+"/ops"))...)
		s.members = append(s.members, m)
	}
	added := slices.Clone(s.members[first:])
	for _, m := range added {
		m.getOutbox()
	}
	return added
}

// getOutbox waits for the outbox of the member's latest notification.
func (m member) getOutbox() *v1alpha1.NotificationOutbox {
	m.T.Helper()
	return m.OutboxOf(m.name, m.GetItem(m.name).Spec.Notify[0].ProviderName)
}

func awaitOutboxes(members []member, what string, wanted func(*v1alpha1.NotificationOutbox) bool) {
	for _, m := range members {
		m.T.Helper()
		m.EventuallyOutbox(m.getOutbox().Name, what, framework.Later, wanted)
	}
}

func awaitReason(members []member, reason string) {
	members[0].T.Helper()
	awaitOutboxes(members, "it reports "+reason, framework.HasReason(reason))
}

func awaitSent(members []member) {
	members[0].T.Helper()
	awaitOutboxes(members, "it is Sent", isSent)
}

// awaitSentDespiteAmbiguity is like awaitSent, but ambiguous attempts are retried without the wait for their claims.
func (s *storm) awaitSentDespiteAmbiguity(members []member) {
	s.T.Helper()
	awaitOutboxes(members, "it is Sent", func(ob *v1alpha1.NotificationOutbox) bool {
		for _, home := range s.homes {
			home.ShortenAmbiguousWaits()
		}
		return isSent(ob)
	})
}

// wantNamed fails the test unless each of the members is named in exactly n of the messages.
func wantNamed(t *testing.T, messages []groupMessage, members []member, n int) {
	t.Helper()
	for _, m := range members {
		if got := len(listNaming(messages, m)); got != n {
			t.Errorf("%s is named in %d messages, want %d: %v", m.name, got, n, messages)
		}
	}
}

// wantGrouped fails the test unless each of the members is named once, and at least one of the messages is a group.
func wantGrouped(t *testing.T, messages []groupMessage, members []member) {
	t.Helper()
	wantNamed(t, messages, members, 1)
	if !slices.ContainsFunc(messages, groupMessage.isGroup) {
		t.Errorf("no message is grouped: %v", messages)
	}
}

func listNaming(messages []groupMessage, m member) []groupMessage {
	return slices.DeleteFunc(slices.Clone(messages), func(msg groupMessage) bool { return !slices.Contains(msg.items, m.name) })
}
