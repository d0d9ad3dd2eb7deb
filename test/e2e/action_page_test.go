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

// TestActionPage turns the page on as docs/answers.md says, and tries what it is for and what it must not do.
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
		scenario: "messages answered by their links while the page restarts",
		items:    len(w.Items()) - 1, calls: len(got.Calls), effects: len(got.Effects), took: time.Since(w.began),
	})
}

// answerOnce has somebody answer the message about an item, beside one that nobody answers.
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
	form := url.Values{"seal": {w.expectPageText(link, "will be told that it is still overdue")}, "answer": {"have"}, "name": {"Ada"}, "note": {"I look at it"}}
	if status, page := w.visit(link, form); status != http.StatusOK {
		w.T.Fatalf("the answer has the status %d:\n%s", status, page)
	}
	for _, name := range items {
		w.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.Escalations[0].After.Duration = time.Second })
	}
	w.AwaitReported("unanswered", v1alpha1.NotificationSent, 2)
	item := w.EventuallyItem("approve", "is looked at", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.ObservedGeneration == item.Generation })
	if cond := framework.Condition(item, v1alpha1.ConditionAcknowledged); cond.Status != metav1.ConditionTrue || cond.Message != "link:ops has it" || len(item.Status.Notifications) != 1 {
		w.T.Errorf("somebody has the item, and its status has %+v and the notifications %+v", cond, item.Status.Notifications)
	}
	timeline, err := runCommand(w.T.Context(), "", os.Getenv("PLUGIN"), "timeline", "--namespace", w.Namespace, "approve")
	if err != nil || !regexp.MustCompile(`Acknowledged .*Ada: I look at it; by link:ops`).MatchString(timeline) {
		w.T.Errorf("the timeline does not tell who has it, and how that is known: %v\n%s", err, timeline)
	}
	w.expectPageText(link, "Somebody with the message to ops")
	w.expectPageText(link, "Nobody else is told.")
	if n := len(w.endpoint.ledger().Calls); n != 3 {
		w.T.Errorf("%d calls, want one about the item that somebody has, and two about the other one", n)
	}
}

// shows opens a link, expects words on its page, and returns the seal of the form.
func (w *world) expectPageText(link, text string) (seal string) {
	w.T.Helper()
	status, page := w.visit(link, nil)
	if seal = extractSeal(page); status != http.StatusOK || seal == "" || !strings.Contains(page, text) {
		w.T.Fatalf("the link leads to the status %d, and not to a page with %q:\n%s", status, text, page)
	}
	return seal
}

// sealIn is the seal of the form on a page; empty if it has none.
func extractSeal(page string) string {
	_, after, _ := strings.Cut(page, `name="seal" value="`)
	seal, _, _ := strings.Cut(after, `"`)
	return seal
}
