// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

// yearlyItem is an item from Git, on which a user takes the same action every year.
type yearlyItem struct {
	frontend, action string
	receiver         *deliverytest.Endpoint
}

func (y yearlyItem) name() string { return y.frontend + "-" + y.action }

// yearlyPhases has the phase that follows each action.
var yearlyPhases = map[string]v1alpha1.WorkItemPhase{
	"complete": v1alpha1.PhaseCompleted, "cancel": v1alpha1.PhaseCancelled, "snooze": v1alpha1.PhaseOpen, "ack": v1alpha1.PhaseOverdue,
}

func TestItemFromGitNotifiesEveryYear(t *testing.T) {
	s := newSite(t)
	answers := s.startAnswerPage()
	first := time.Date(time.Now().Year()+1, time.June, 15, 9, 0, 0, 0, time.UTC)
	s.bind("responder", rbacv1.UserKind, s.email("ada"))
	s.bind("editor", rbacv1.UserKind, s.email("ada"))
	s.start(map[string]idp.Account{"ada": {Claims: map[string]any{"email": s.email("ada"), "exp": first.AddDate(4, 0, 0).Unix()}}})
	items := s.createYearlyProviders()
	for _, y := range items {
		s.commitDueTime(y, first)
	}

	const years = 3
	for year := range years {
		due := first.AddDate(year, 0, 0)
		next := due.AddDate(1, 0, 0)
		manager := s.startAt(due.Add(time.Minute), framework.WithActionPage(answers))
		ada := s.signIn("ada")
		for _, y := range items {
			link := s.receiveOverdue(y, year, due)
			s.takeAction(ada, y, link, next.AddDate(0, 1, 0))
			s.awaitPhase(y, yearlyPhases[y.action])
			s.commitDueTime(y, next)
			s.awaitPhase(y, v1alpha1.PhaseOpen)
			if y.action == "ack" {
				continue // The work is unfinished, so a revert makes it overdue again.
			}
			s.commitDueTime(y, due)
			s.awaitPhase(y, yearlyPhases[y.action])
			s.commitDueTime(y, next)
			s.awaitPhase(y, v1alpha1.PhaseOpen)
		}
		manager.Stop()
	}
	for _, y := range items {
		if got := len(y.receiver.Calls()); got != years {
			t.Errorf("%s sent %d messages, want one in each of %d years", y.name(), got, years)
		}
	}
}

// The policy lets a link complete only an active item, and here spec.state is still Completed.
func TestLinkCompletesTheYearAfterABareCompletion(t *testing.T) {
	s := newSite(t)
	answers := s.startAnswerPage()
	first := time.Date(time.Now().Year()+1, time.June, 15, 9, 0, 0, 0, time.UTC)
	next := first.AddDate(1, 0, 0)
	s.start(map[string]idp.Account{"ada": {Claims: map[string]any{"email": s.email("ada"), "exp": next.AddDate(1, 0, 0).Unix()}}})
	y := s.createYearlyProvider("link", "complete")
	s.commitDueTime(y, first)
	manager := s.startAt(first.AddDate(0, -1, 0), framework.WithActionPage(answers))
	s.ChangeItem(y.name(), func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	s.awaitPhase(y, v1alpha1.PhaseCompleted)
	s.commitDueTime(y, next)
	s.awaitPhase(y, v1alpha1.PhaseOpen)
	manager.Stop()

	s.startAt(next.Add(time.Minute), framework.WithActionPage(answers))
	s.takeAction(s.signIn("ada"), y, s.receiveOverdue(y, 0, next), time.Time{})
	s.awaitPhase(y, v1alpha1.PhaseCompleted)
}

// startAnswerPage starts the answer page with its own ServiceAccount.
func (s *site) startAnswerPage() *framework.ActionPage {
	answers := s.NewActionPage()
	const pageAccount = "workitem-operator-answers"
	s.Bind("workitem-responder", rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: system, Name: pageAccount})
	s.StartManager(framework.Run(options.Answers), framework.WithActionPage(answers), runAs(pageAccount))
	return answers
}

func (s *site) createYearlyProviders() (items []yearlyItem) {
	for _, frontend := range []string{"plugin", "board", "link"} {
		for action := range yearlyPhases {
			if frontend == "link" && action == "cancel" {
				continue // Cancelling needs a sign-in.
			}
			items = append(items, s.createYearlyProvider(frontend, action))
		}
	}
	return items
}

func (s *site) createYearlyProvider(frontend, action string) yearlyItem {
	y := yearlyItem{frontend: frontend, action: action}
	y.receiver = s.Provider(y.name(), deliverytest.AlwaysStatus(http.StatusOK), func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.AnswerURL = "Include"
	})
	return y
}

func (s *site) commitDueTime(y yearlyItem, due time.Time) {
	s.T.Helper()
	flux.Kustomization{Client: s.Client}.Sync(s.T, fmt.Sprintf(`apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: %[1]s, namespace: %[2]s}
spec: {title: Audit, dueTime: %[3]q, notify: [{providerName: %[1]s}]}
`, y.name(), s.Namespace, due.Format(time.RFC3339)))
}

// receiveOverdue waits for the overdue message of a year, and returns its answer link.
func (s *site) receiveOverdue(y yearlyItem, year int, due time.Time) string {
	s.T.Helper()
	body := s.AwaitCalls(y.receiver, year+1)[year].Body
	var event struct {
		Type string       `json:"type"`
		Data message.Data `json:"data"`
	}
	s.Await("decoding the message", json.Unmarshal(body, &event))
	if event.Type != message.TypeOverdue || event.Data.DueTime != due.Format(time.RFC3339) {
		s.T.Fatalf("%s sent %s, want an overdue message for %s", y.name(), body, due)
	}
	s.awaitPhase(y, v1alpha1.PhaseOverdue)
	return event.Data.AnswerURL
}

func (s *site) takeAction(user visitor, y yearlyItem, link string, snoozeEnd time.Time) {
	s.T.Helper()
	before := s.GetItem(y.name()).Generation
	until := snoozeEnd.Format(time.RFC3339)
	button := map[string]string{"complete": "done", "cancel": "cancel", "snooze": "snooze", "ack": "have"}[y.action]
	switch y.frontend {
	case "plugin":
		flags := map[string][]string{"cancel": {"--yes"}, "snooze": {"--until", until}}[y.action]
		args := append([]string{y.action, y.name(), "-n", s.Namespace, "--kubeconfig", s.Kubeconfig(), "--as", "oidc:" + s.email("ada")}, flags...)
		if out, err := exec.CommandContext(s.T.Context(), s.plugin, args...).CombinedOutput(); err != nil {
			s.T.Fatalf("%s: %v: %s", y.name(), err, out)
		}
	case "board":
		page := s.itemURL(y.name())
		user.expect(page, user.fillForm(page, button, "until", until), http.StatusOK, "")
	case "link":
		user.expect(link, user.fillForm(link, button, "until", until), http.StatusOK, "")
	}
	if s.GetItem(y.name()).Generation == before {
		s.T.Fatalf("%s: the action has changed nothing", y.name())
	}
}

// awaitPhase waits until an item has recorded its edits and deliveries, and fails unless it then has a phase and no problem.
func (s *site) awaitPhase(y yearlyItem, phase v1alpha1.WorkItemPhase) {
	s.T.Helper()
	s.EventuallyItem(y.name(), "is "+string(phase)+" without a problem", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		isSending := slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
		isDegraded := meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded)
		return item.Status.ObservedGeneration == item.Generation && item.Status.Phase == phase && !isSending && !isDegraded
	})
}
