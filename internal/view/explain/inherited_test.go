// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestExplainNamesEachInheritedValueAndItsOrigin(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil })
	s.Item.Status.Inherited = &v1alpha1.Inherited{
		ClassName: "default", TimeZoneFrom: v1alpha1.ZoneFromNamespace, TimeZone: "Asia/Tokyo", RepeatEvery: "1w",
		Notify:      wrappers.Targets([]string{"hook"}),
		Reminders:   []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d", Notify: wrappers.Targets([]string{"mail"})}},
		Escalations: []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: 72 * time.Hour}, Notify: wrappers.Targets([]string{"lead"})}},
	}
	const want = "From the class default, it inherits notify (hook), reminders (30d before; 7d before to mail), " +
		"escalations (after 3d to lead), repeatEvery (1w). If you add spec.notify, also set spec.className to default to keep the rest. " +
		"From its namespace, it inherits the time zone Asia/Tokyo."
	if why := explain.Build(&s.Reconcile().Snapshot).Findings[0].Why; !strings.Contains(why, want) {
		t.Errorf("got %q, want %q in it", why, want)
	}
}

func TestExplainReportsAnItemThatNotifiesNoOne(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }).Reconcile()
	const want = "set spec.notify or spec.className"
	if why := explain.Build(&s.Snapshot).Findings[0].Why; !strings.Contains(why, want) {
		t.Errorf("got %q, want %q in it", why, want)
	}
}

func TestExplainSendsTheUserToTheClassThatNamesAMissingProvider(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil })
	s.Item.Status.Inherited = &v1alpha1.Inherited{ClassName: "team", Notify: wrappers.Targets([]string{"hok"})}
	findings := explain.Build(&s.Reconcile().Snapshot).Findings
	const want = "fix its name in the WorkItemClass team"
	if !slices.ContainsFunc(findings, func(f explain.Finding) bool { return strings.Contains(f.Do, want) }) {
		t.Errorf("got %+v, want the advice to %s", findings, want)
	}
}
