// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestListRepeatedSteps_OmitsAStepThatIsStillPending(t *testing.T) {
	t.Parallel()
	due := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ops").Due(due).Escalate(time.Minute, "a").Obj()
	item = stage.New(due.Add(time.Minute), item, wrappers.MakeProvider("a", "ops").Obj()).Reconcile().Item
	item.Spec.Escalations[0].After.Duration, item.Status.EscalationLevel = time.Hour, 0
	if got := listRepeatedSteps(item); len(got) > 0 {
		t.Errorf("got %q", got)
	}
}

func TestListRepeatedSteps(t *testing.T) {
	t.Parallel()
	type steps = []wrappers.ItemChange
	const at = " at 2026-12-01T13:00:00Z"
	due, step := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC), wrappers.Escalate
	for name, tc := range map[string]struct {
		edited steps
		want   string
	}{
		"appended":             {steps{step(time.Minute, "a", "b"), step(time.Hour, "a")}, ""},
		"retimed in the past":  {steps{step(2*time.Minute, "a", "b")}, ""},
		"removed":              {steps{step(time.Hour, "c")}, ""},
		"postponed":            {steps{step(time.Hour, "a", "b", "typo"), step(2*time.Hour, "a")}, "a" + at + ", b" + at},
		"behind a past step":   {steps{step(time.Minute, "b"), step(time.Hour, "a")}, "a" + at},
		"behind a future step": {steps{step(30*time.Minute, "c"), step(time.Hour, "a")}, "a" + at},
	} {
		item := wrappers.MakeWorkItem("renew", "ops").Due(due).Escalate(time.Minute, "a", "b", "typo").Obj()
		s := stage.New(due.Add(time.Minute), item, wrappers.MakeProvider("a", "ops").Obj(), wrappers.MakeProvider("b", "ops").Obj()).Reconcile()
		for _, provider := range []string{"a", "b"} {
			s.RunAttempt("replica", provider, httpcall.FromStatus(200), 0).Reconcile()
		}
		s.AdvanceTime(10 * time.Minute).UpdateSpec(func(it *v1alpha1.WorkItem) {
			it.Spec.Escalations = nil
			for _, add := range tc.edited {
				add(it)
			}
		}).Reconcile()
		if got := strings.Join(listRepeatedSteps(s.Item), ", "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
