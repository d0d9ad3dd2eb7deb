// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createReconciledSchedule creates a schedule with the status that the operator would write. Its items are due on 1
// January.
func createReconciledSchedule(term *terminal, name string, change func(*v1alpha1.WorkItemSchedule)) {
	term.T.Helper()
	s := &v1alpha1.WorkItemSchedule{Name: name, Namespace: term.Namespace}
	s.Spec.Schedule, s.Spec.TimeZone = "0 9 1 1 *", "Europe/Berlin"
	s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}, {Name: "shop"}}
	s.Spec.Template.Spec.Title = "Review who has access"
	change(s)
	term.Create(s)
	now := metav1.Time{Time: time.Now().Truncate(time.Second)}
	ready := metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonReconciled, LastTransitionTime: now}
	if s.Spec.Schedule != "0 9 1 1 *" {
		ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, v1alpha1.ReasonScheduleInvalid, "it never comes"
	}
	framework.ChangeStatus(term.Env, &v1alpha1.WorkItemSchedule{}, name, func(s *v1alpha1.WorkItemSchedule) {
		s.Status.ObservedGeneration, s.Status.Conditions, s.Status.StartTime = 1, []metav1.Condition{ready}, &now
		if ready.Status == metav1.ConditionTrue && !s.Spec.Suspend {
			s.Status.UpcomingDueTime = &metav1.Time{Time: now.Add(50 * time.Hour)}
			s.Status.NextDueTime = &metav1.Time{Time: now.AddDate(0, 3, 0)}
		}
	})
}

func TestSchedule(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	createReconciledSchedule(term, "access-review", func(*v1alpha1.WorkItemSchedule) {})
	createReconciledSchedule(term, "fire-drill", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Suspend = true })
	createReconciledSchedule(term, "inventory", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Schedule = "0 9 31 2 *" })
	createReconciledSchedule(term, "outlook", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Digest = &v1alpha1.Digest{} })
	term.record("kubectl workitem schedule list")
	term.record("kubectl workitem schedule list -l team=unknown")
	term.checkGolden("schedule-list")

	term.transcript.Reset()
	term.record("kubectl workitem schedule run-now access-review")
	term.record("kubectl workitem schedule run-now access-review")
	term.record("kubectl workitem schedule run-now inventory")
	term.checkGolden("schedule-run-now")
	if items := term.Items(); len(items) != 2 || items[0].Labels[v1alpha1.LabelSchedule] != "access-review" {
		t.Errorf("got %d items", len(items))
	}

	term.transcript.Reset()
	term.record("kubectl workitem schedule suspend access-review fire-drill")
	term.record("kubectl workitem schedule suspend")
	term.checkGolden("schedule-suspend")

	term.transcript.Reset()
	term.record("kubectl workitem schedule resume access-review")
	term.record("kubectl workitem schedule resume misspelt")
	term.checkGolden("schedule-resume")
	s := &v1alpha1.WorkItemSchedule{}
	framework.Change(term.Env, s, "access-review", func(*v1alpha1.WorkItemSchedule) {})
	if s.Spec.Suspend {
		t.Error("the schedule is still suspended")
	}
}

func TestRunNowRefusesAScheduleThatHasEnded(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	createReconciledSchedule(term, "ended", func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Schedule, s.Spec.Recurrence = "", &v1alpha1.Recurrence{
			Cron: s.Spec.Schedule, Exclude: []v1alpha1.ExcludedDate{"SAT-SUN", "2021-07-01/2099-12-31"}, OnExcluded: v1alpha1.ExclusionNextWorkingDay,
		}
	})
	term.expect("kubectl workitem schedule run-now ended", 1, "has no more due times")
	if items := term.Items(); len(items) > 0 {
		t.Errorf("got %d items, want none", len(items))
	}
}

func TestDigestPreview(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew", wrappers.Due(time.Date(2025, 3, 3, 8, 0, 0, 0, time.UTC)), func(item *v1alpha1.WorkItem) {
		item.Spec.Title, item.Spec.Assignee = "Renew the certificate", "ada"
	})
	createReconciledSchedule(term, "weekly-deadlines", func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Each, s.Spec.Digest, s.Spec.Template.Spec.Title = nil, &v1alpha1.Digest{}, "Weekly deadlines"
	})
	term.record("kubectl workitem schedule preview weekly-deadlines")
	term.checkGolden("schedule-preview")

	createReconciledSchedule(term, "selecting", func(s *v1alpha1.WorkItemSchedule) {
		selector := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"kubernetes.io/metadata.name": v1alpha1.LabelValue(term.Namespace)}}
		s.Spec.Each, s.Spec.Digest = nil, &v1alpha1.Digest{NamespaceSelector: selector}
	})
	const counts = "1 overdue, 0 due within 30 days"
	term.expect("kubectl workitem schedule preview selecting", 0, counts, "("+term.Namespace+"/")
	term.expect("kubectl get workitemschedule weekly-deadlines -o yaml | kubectl workitem schedule preview -f -", 0, counts)
	term.expect("kubectl workitem schedule run-now weekly-deadlines", 0, counts, "Renew the certificate", "nothing was created or sent")
	if items := term.Items(); len(items) != 1 {
		t.Errorf("got %d items, want only the listed one", len(items))
	}

	term.Token("reader")
	term.Allow("reader", rbacv1.PolicyRule{
		APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"workitems", "workitemschedules"}, Verbs: []string{"get", "list"},
	})
	term.login(term.Account(term.Namespace, "reader"))
	term.expect("kubectl workitem schedule preview weekly-deadlines", 0, counts)
	term.expect("kubectl workitem schedule preview selecting", 3, "digest.namespaceSelector", "permission to list namespaces")
}
