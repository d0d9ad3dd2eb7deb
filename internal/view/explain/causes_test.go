// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
)

func TestExplainAndTimelineGiveTheCauses(t *testing.T) {
	t.Parallel()
	deliver := func(s *stage.Stage) *stage.Stage {
		return s.Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(202), 0).Reconcile()
	}
	acknowledged := func() *stage.Stage {
		return deliver(newIncidentStage().UpdateSpec(func(item *v1alpha1.WorkItem) {
			item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
				By: "ada", Time: &metav1.Time{Time: noon}, Until: &metav1.Time{Time: noon.Add(time.Hour)}, UID: item.UID, Occurrence: 1,
			}
		}))
	}
	reassign := func(s *stage.Stage) *stage.Stage {
		s.Providers[0].Spec.Recipients = map[string]v1alpha1.Recipient{"bob": "C2"}
		return s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "bob" }).Reconcile()
	}
	restore := func(s *stage.Stage) *stage.Stage {
		s.Item.UID = "restored"
		return s.DeleteOutboxes()
	}
	allDay := newIncidentStage().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.AllDay = true }).Reconcile()
	repeating := func() *stage.Stage {
		return newIncidentStage().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.RepeatEvery = "1h" }).Reconcile()
	}
	for name, tc := range map[string]struct {
		stage             *stage.Stage
		explain, timeline string
	}{
		"upcoming retrigger":     {repeating(), "in 60m, then every 1h; hook will be notified.", ""},
		"end of the day":         {allDay, "The next repeat is at 2026-12-02T00:00:00Z, in 12h; hook will be notified.", ""},
		"retrigger":              {repeating().AdvanceTime(time.Hour).Reconcile(), "It triggers the incident work-item:", "triggers the incident work-item:"},
		"upcoming expiry":        {acknowledged(), "The acknowledgement expires at 2026-12-01T13:00:00Z, in 60m; hook will be notified.", ""},
		"expiry":                 {acknowledged().AdvanceTime(time.Hour).Reconcile(), "because the acknowledgement ended", "repeat 1, because the acknowledgement ended"},
		"replaced incident":      {deliver(acknowledged().AdvanceTime(time.Hour)), "that a new one has replaced", "that a new one has replaced"},
		"reassignment":           {reassign(deliver(newOverdueStage(makeWebhookProvider().Obj()))), "because the item was reassigned", "because the item was reassigned"},
		"ended acknowledgement":  {reassign(acknowledged()), "by ada ended when the item was reassigned", "ended when the item was reassigned"},
		"restored, not adopted":  {restore(acknowledged()), "waiting to be reconciled", ""},
		"restored and sent":      {restore(acknowledged()).Reconcile(), "Sent before the item was restored", "before the item was restored"},
		"restored, acknowledged": {restore(acknowledged()).Reconcile(), "acknowledged by ada", "until 2026-12-01T13:00:00Z"},
		"restored and pending":   {restore(newOverdueStage(makeWebhookProvider().Obj())).Reconcile(), "may also have been sent", "may also have been sent"},
	} {
		if got := fmt.Sprint(explain.Build(&tc.stage.Snapshot)); !strings.Contains(got, tc.explain) {
			t.Errorf("%s: explain does not contain %q: %s", name, tc.explain, got)
		}
		if got := fmt.Sprint(timeline.Build(&tc.stage.Snapshot)); !strings.Contains(got, tc.timeline) {
			t.Errorf("%s: the timeline does not contain %q: %s", name, tc.timeline, got)
		}
	}
}
