// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestOpenIncidentGetsADormantResolveWithoutARequest(t *testing.T) {
	t.Parallel()
	env := newFixtureEnv(t)
	services := startServices(env)
	clk := restoreSelected(env, fiveKinds, services, func(name string) bool {
		return slices.Contains(channelProviders, name) || strings.HasPrefix(name, "channels-sent")
	})
	env.ChangeProvider("pager", resumeProvider)
	env.StartManager(framework.WithClock(clk))
	awaitDormantOutbox(env, "channels-sent")
	services.checkReceived(t, nil)
}

// The outboxes have no entry for a grouped message, so they must not wait for a group that they cannot join.
func TestOutboxesFromBeforeGroupingAreSentIndividually(t *testing.T) {
	t.Parallel()
	env := newFixtureEnv(t)
	services := startServices(env)
	clk := restoreFixture(env, fiveKinds+"-ungrouped", services)
	waiting := listUnsentKeys(env)
	env.ChangeProvider(groupingProvider, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Suspend = false
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 10 * time.Minute}}
	})
	env.StartManager(framework.WithClock(clk))
	awaitSent(env, waiting)
	services.checkReceived(t, waiting)
	if n := len(services.endpoints[groupingProvider].Calls()); n != groupSize {
		t.Errorf("got %d requests, want one for each of %d notifications", n, groupSize)
	}
}

// The format has other results of edits: a handover that was acknowledged is superseded, and a removed step keeps its level. The
// items also have an inserted step, a step that was postponed after it had fired, a released acknowledgement and a moved reminder.
func TestEditedItemsNotifyNoOneAgain(t *testing.T) {
	t.Parallel()
	env := newFixtureEnv(t)
	services := startServices(env)
	clk := restoreFixture(env, withHistory+"-edited", services)
	before := env.Items()
	env.StartManager(framework.WithClock(clk))
	env.Eventually("the items are up to date", framework.Later, func() error {
		for _, item := range env.Items() {
			countsRemovedStep := item.Name == "removed" && item.Status.EscalationLevel != 0
			if countsRemovedStep || hasPendingNotification(&item) {
				return fmt.Errorf("%s has the status %+v", item.Name, item.Status)
			}
		}
		return nil
	})
	if event := env.EventuallyEvent(v1alpha1.KindWorkItem, "ahead", "EscalationRescheduled"); !strings.Contains(event.Note, "plain") {
		t.Errorf("got the Event %q, want it to name the provider", event.Note)
	}

	// An item that becomes due later shows that the manager has had time for the others.
	env.Item("one-more", wrappers.Notify("accepting"), wrappers.Due(clk.Now().Add(2*time.Second)))
	last := env.AwaitReported("one-more", v1alpha1.NotificationSent, 1)
	services.checkReceived(t, map[string][]string{"accepting": {last.Status.Notifications[0].IdempotencyKey}})
	for _, was := range before {
		for _, in := range env.GetItem(was.Name).Status.Notifications {
			if was.Status.Notification(in.OutboxName) == nil {
				t.Errorf("the manager added %s, want no new notification", in.OutboxName)
			}
		}
	}
}

// The format stores an imported day as a time.
func TestImportedDaysBecomeWholeDaysWithoutNotifying(t *testing.T) {
	t.Parallel()
	env := newFixtureEnv(t)
	services := startServices(env)
	clk := restoreSelected(env, numberedDeadlines, services, func(name string) bool {
		return name == "plain" || strings.HasPrefix(name, "imported-")
	})
	before := []*v1alpha1.WorkItem{env.GetItem("imported-overdue"), env.GetItem("imported-open")}
	env.StartManager(framework.WithClock(clk))

	importContracts(newCurrentPlugin(env, clk), "contracts.csv")
	for _, was := range before {
		is := env.EventuallyItem(was.Name, "is reconciled as a day in Berlin", framework.Later, func(item *v1alpha1.WorkItem) bool {
			return item.Spec.AllDay && item.Spec.TimeZone == "Europe/Berlin" && isReconciled(item)
		})
		hasNewNotification := len(is.Status.Notifications) != len(was.Status.Notifications) || is.Status.ReminderCatchUpTime != nil
		if was.Spec.AllDay || !is.Spec.DueTime.Equal(was.Spec.DueTime) || hasNewNotification {
			t.Errorf("want the due time %s and no new notification, got %+v", was.Spec.DueTime, is)
		}
	}
	services.checkReceived(t, nil)
}

func resumeProvider(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false }
