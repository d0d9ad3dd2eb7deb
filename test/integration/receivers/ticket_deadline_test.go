// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func testRenewedCertificate(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.StartManager()
	r.StartManager(framework.Run(options.Source), framework.WatchAllNamespaces)
	expiring, _ := pemtest.NewCertificate(t, "shop.example.com", time.Now().Add(day))
	r.Create(&corev1.ConfigMap{
		Namespace: r.Namespace, Name: "shop",
		Data: map[string]string{"tls.crt": expiring},
	})
	r.Create(&v1alpha1.WorkItemSource{
		GenerateName: "certificates-",
		Spec: v1alpha1.WorkItemSourceSpec{
			Resource: v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"},
			Certificates: &v1alpha1.SourceCertificates{
				Namespaces: []v1alpha1.NamespaceName{v1alpha1.NamespaceName(r.Namespace)},
			},
			DueTimeExpression: "certificateExpiries(object.data['tls.crt'])",
			Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{
				Title:     "Renew the certificate",
				Notify:    wrappers.Targets([]string{tracker}),
				Reminders: []v1alpha1.Reminder{{Before: "2d"}},
			}},
		},
	})
	r.awaitMail("#1 Reminder")

	// In a manifest, a date this close would only move the deadline.
	renewed, _ := pemtest.NewCertificate(t, "shop.example.com", time.Now().Add(7*day))
	framework.Change(r.Env, &corev1.ConfigMap{}, "shop", func(cm *corev1.ConfigMap) { cm.Data["tls.crt"] = renewed })
	r.awaitMail("#1 Reminder", "#1 closed #1", "#1 Replaced")
	r.wantIssues("closed")
}

func testNextDateInManifest(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.Item(itemName, wrappers.Notify(tracker), wrappers.DueIn(20*day), func(it *v1alpha1.WorkItem) {
		it.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
	s.awaitSent(v1alpha1.TransitionReminder)
	s.ChangeItem(itemName, wrappers.DueIn(15*day)) // A move that halves the remaining time would repeat the reminder.
	s.awaitMail("#1 Reminder", "#1 Rescheduled")
	s.wantDueDateInTitle(s.wantIssues("open")[0])

	s.ChangeItem(itemName, wrappers.DueIn(year))
	s.awaitSent(v1alpha1.TransitionCleared)
	s.wantIssues("closed")
	s.skipToDueTime(-day)
	s.awaitMail("#1 Reminder", "#1 Rescheduled", "#1 closed #1", "#1 Replaced", "#2 Reminder")
	s.wantIssues("closed", "open")
}

func testUndoneCompletion(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.play(storySteps[:2]...)
	await := func(transition v1alpha1.Transition, state string, mail ...string) {
		t.Helper()
		s.awaitSent(transition)
		s.wantIssues(state)
		s.mail = append(s.mail, mail...)
		s.awaitMail(s.mail...)
	}
	finish := func(it *v1alpha1.WorkItem) {
		deadline.Complete(it, deadline.CurrentDueTime(it), deadline.Author{By: "Ada", Time: s.clock.Now()})
	}
	reopen := func(it *v1alpha1.WorkItem) { deadline.Reopen(it, s.clock.Now()) }

	s.ChangeItem(itemName, finish)
	await(v1alpha1.TransitionCleared, "closed", "#1 closed #1", "#1 Completed")
	s.ChangeItem(itemName, reopen)
	await(v1alpha1.TransitionCleared, "open", "#1 reopened #1", "#1 Reopened")

	s.renew()
	await(v1alpha1.TransitionCleared, "closed", "#1 closed #1", "#1 Completed")
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) { deadline.UndoRenewal(it, s.clock.Now()) })
	await(v1alpha1.TransitionCleared, "open", "#1 reopened #1", "#1 Reopened")

	s.play(storySteps[2])
	s.ChangeItem(itemName, finish)
	await(v1alpha1.TransitionCleared, "closed", "#1 closed #1", "#1 Completed")
	s.ChangeItem(itemName, reopen)
	await(v1alpha1.TransitionOverdue, "open", "#1 reopened #1", "#1 Overdue")
}

func testReassignment(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	assign := func(assignee string, wanted ...string) {
		t.Helper()
		s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
			it.Spec.Assignee = assignee
			deadline.Attribute(it, v1alpha1.ActionAssigned, deadline.Author{By: "Ada", Time: s.clock.Now()})
		})
		s.check(storyStep{transition: v1alpha1.TransitionCleared, state: "Reassigned"})
		var comments []struct{ Body string }
		g.call(t, http.MethodGet, s.issuePath(1)+"/comments", "", &comments)
		for _, want := range wanted {
			if got := comments[len(comments)-1].Body; !strings.Contains(got, want) {
				t.Errorf("the comment is %q, want it to contain %q", got, want)
			}
		}
	}
	s.play(storySteps[0])
	assign("grace", "grace", "Ada")
	s.play(storySteps[2])
	assign("", "None")
	s.play(storySteps[3:5]...)
	assign("linus", "linus", "Snoozed until")
}

func testLongExtension(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.play(storySteps[0], storySteps[2])
	now := s.clock.Now()
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		deadline.Reschedule(it, wrappers.DueTime(now.Add(45*day)), now)
		deadline.Attribute(it, v1alpha1.ActionRescheduled, deadline.Author{By: "Ada", Time: now})
	})
	s.check(storySteps[1])
	s.wantDueDateInTitle(s.wantIssues("open")[0])
	s.play(storySteps[2], storySteps[5])
}
