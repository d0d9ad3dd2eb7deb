// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestActionPage enables the page as described in docs/guides/answer-links.md and checks its actions, permissions and availability.
func TestActionPage(t *testing.T) {
	deployWithActionPage(t)
	w := newWorldWithoutDeploy(t, 0, withActionLinks)
	w.checkAcknowledgeByLink()
	w.checkPageRBAC()
	w.checkPageNetworkPolicy()
	w.checkActionsDuringRollout()
	got := w.endpoint.ledger()
	w.checkInvariants(got)
	results.add(result{
		scenario: "actions through links during a rollout of the page",
		items:    len(w.Items()) - 1, calls: len(got.Calls), effects: len(got.Effects), took: time.Since(w.began),
	})
}

// checkAcknowledgeByLink acknowledges one of two items through its link and checks that only the other one escalates.
func (w *world) checkAcknowledgeByLink() {
	w.T.Helper()
	items := []string{"approve", "unanswered"}
	for _, name := range items {
		w.Item(name, wrappers.Notify(provider), wrappers.Escalate(time.Hour, provider), func(item *v1alpha1.WorkItem) { item.Spec.RepeatEvery = "1d" })
	}
	link := w.actionLinkPath("approve")
	// kube-proxy adds the routes of a Service some time after its pods are ready.
	w.Eventually("the Service is routable", framework.Soon, func() error {
		if status, _ := w.visit(link, nil); status == http.StatusBadGateway {
			return fmt.Errorf("got the status %d", status)
		}
		return nil
	})
	form := url.Values{"seal": {w.expectPageText(link, "Escalation to ")}, "answer": {"have"}, "name": {"Ada"}, "note": {"Investigating"}}
	if status, page := w.visit(link, form); status != http.StatusOK {
		w.T.Fatalf("the action returned status %d:\n%s", status, page)
	}
	for _, name := range items {
		w.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.Escalations[0].After.Duration = time.Second })
	}
	w.AwaitReported("unanswered", v1alpha1.NotificationSent, 2)
	item := w.EventuallyItem("approve", "is reconciled", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.ObservedGeneration == item.Generation })
	cond := framework.Condition(item, v1alpha1.ConditionAcknowledged)
	if cond.Status != metav1.ConditionTrue || !strings.HasPrefix(cond.Message, "acknowledged by link:ops until ") || len(item.Status.Notifications) != 1 {
		w.T.Errorf("the acknowledged item has condition %+v and notifications %+v", cond, item.Status.Notifications)
	}
	timeline, err := runCommand(w.T.Context(), "", os.Getenv("PLUGIN"), "timeline", "--namespace", w.Namespace, "approve")
	if err != nil || !regexp.MustCompile(`Acknowledged .*Ada: Investigating; until .*; by link:ops`).MatchString(timeline) {
		w.T.Errorf("the timeline does not show who acknowledged the item and how: %v\n%s", err, timeline)
	}
	w.expectPageText(link, "Ada (unverified, via ops link")
	w.expectPageText(link, "Ends the acknowledgement now")
	if n := len(w.endpoint.ledger().Calls); n != 3 {
		w.T.Errorf("got %d requests, want one for the acknowledged item and two for the other", n)
	}
}

// expectPageText opens a link, checks that the page contains text, and returns the form's seal.
func (w *world) expectPageText(link, text string) (seal string) {
	w.T.Helper()
	status, page := w.visit(link, nil)
	seal = extractSeal(page)
	if status != http.StatusOK || seal == "" || !strings.Contains(page, text) {
		w.T.Fatalf("the link returned status %d, want a page containing %q:\n%s", status, text, page)
	}
	return seal
}

// extractSeal returns the seal of the page's form, or "" if there is none.
func extractSeal(page string) string {
	_, after, _ := strings.Cut(page, `name="seal" value="`)
	seal, _, _ := strings.Cut(after, `"`)
	return seal
}
