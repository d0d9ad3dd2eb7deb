// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// quietNow sets quiet hours around the current time, with a margin of at least an hour on both sides.
func quietNow() wrappers.ProviderChange {
	now := time.Now().UTC()
	return wrappers.Quiet(now.Add(-time.Hour).Format("15:04"), now.Add(2*time.Hour).Format("15:04"))
}

func TestQuietHours_DelayDeliveryAndSendOnlyTheNewest(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	team, boss := env.Provider("team", ok, quietNow()), env.Provider("boss", ok)
	clk := newSkewedClock(0)
	m := env.StartManager(framework.WithClock(clk))
	env.Item("renew", wrappers.Notify("team"), wrappers.Escalate(0, "team", "boss"))
	// A provider without quiet hours is not delayed.
	env.AwaitCalls(boss, 1)
	waiting := framework.HasReason(v1alpha1.ReasonQuietHours)
	var boxes []string
	for _, in := range env.GetItem("renew").Status.Notifications {
		if in.ProviderName == "team" {
			ob := env.EventuallyOutbox(in.OutboxName, "it waits", framework.Soon, waiting)
			if ob.Status.Phase != v1alpha1.OutboxPending || ob.Status.Attempts != 0 || ob.Status.ExcusedSince == nil {
				t.Errorf("the outbox is %+v", ob.Status)
			}
			boxes = append(boxes, in.OutboxName)
		}
	}
	if len(boxes) != 2 {
		t.Fatalf("the outboxes for the team are %v, want 2", boxes)
	}

	awaitIdle(env)
	mark := m.Wire.Mark()
	env.Consistently("there are no API requests", 5*time.Second, func() error {
		if got := m.Wire.Since(mark, isNotWatch); len(got) > 0 {
			return fmt.Errorf("there are %d requests: %v", len(got), got[:min(len(got), 5)])
		}
		return nil
	})
	wantCalls(t, team, 0, 0)

	clk.Step(3 * time.Hour)
	for _, name := range boxes { // Timers do not follow the clock step.
		framework.Change(env, &v1alpha1.NotificationOutbox{}, name, func(ob *v1alpha1.NotificationOutbox) {
			ob.Labels["example.com/reconcile"] = "again"
		})
	}
	if body := string(env.AwaitCalls(team, 1)[0].Body); !strings.Contains(body, `"transition":"Escalated"`) {
		t.Errorf("the team received %s", body)
	}
	env.EventuallyOutbox(boxes[1], "it is sent", framework.Soon, framework.HasReason(v1alpha1.ReasonSent))
	older := env.EventuallyOutbox(boxes[0], "it is outdated", framework.Soon, framework.HasReason(v1alpha1.ReasonOutdated))
	if older.Status.Phase != v1alpha1.OutboxSuperseded {
		t.Errorf("the older outbox is %s", older.Status.Phase)
	}
	wantCalls(t, team, 1, 1)
}

func TestQuietHours_RemovalResumesDeliveryImmediately(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	team := env.Provider("team", ok, quietNow())
	env.StartManager()
	env.Item("renew", wrappers.Notify("team"))
	env.EventuallyOutbox(env.OutboxOf("renew", "team").Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonQuietHours))
	wantCalls(t, team, 0, 0)
	env.ChangeProvider("team", func(p *v1alpha1.NotificationProvider) { p.Spec.Quiet = nil })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	wantCalls(t, team, 1, 1)
}
