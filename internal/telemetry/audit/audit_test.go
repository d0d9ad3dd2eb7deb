// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/audit"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestReopenedLineNamesWhatWasUndone(t *testing.T) {
	now := metav1.Date(2026, time.December, 1, 9, 0, 0, 0, time.UTC)
	actions := []v1alpha1.ActionRecord{
		{Type: v1alpha1.ActionCancelled, Time: &now},
		{Type: v1alpha1.ActionReopened, Time: &now, Undone: v1alpha1.UndoneCancellation},
		{Type: v1alpha1.ActionAcknowledged, Time: &now},
		{Type: v1alpha1.ActionReopened, Time: &now, Undone: v1alpha1.UndoneAcknowledgement},
		{Type: v1alpha1.ActionAssigned, Time: &now},
	}
	item := &v1alpha1.WorkItem{Status: v1alpha1.WorkItemStatus{History: &v1alpha1.History{Actions: actions[:3]}}}
	var out strings.Builder
	log := audit.NewLog(&out, "", func(line string) string { return line })
	if err := log.RecordStatus(item, &v1alpha1.WorkItemStatus{History: &v1alpha1.History{Actions: actions}}, nil, now.Time); err != nil {
		t.Fatal(err)
	}
	reopened, assigned, _ := strings.Cut(out.String(), "\n")
	if !strings.Contains(reopened, `"type":"Reopened"`) || !strings.Contains(reopened, `"undone":"Acknowledgement"`) {
		t.Errorf("want a Reopened action that undid an acknowledgement, got %s", reopened)
	}
	if strings.Contains(assigned, "undone") {
		t.Errorf("want no undone field in %s", assigned)
	}
}

var now = time.Date(2026, time.December, 1, 9, 0, 0, 0, time.UTC)

// logNextHistory returns the lines for the next update of an item's history.
func logNextHistory(t *testing.T, item *v1alpha1.WorkItem, outboxes map[string]*v1alpha1.NotificationOutbox) string {
	t.Helper()
	var out strings.Builder
	next := &v1alpha1.WorkItemStatus{History: history.Of(item, now)}
	history.AddDeliveries(next.History, item, outboxes, nil, now)
	if err := audit.NewLog(&out, "", strings.Clone).RecordStatus(item, next, outboxes, now); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestLineNamesTheTicketsOfItsDeadline(t *testing.T) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).State(v1alpha1.StateCompleted).Obj()
	item.Status.Deadline = 2
	item.Status.Notifications = []v1alpha1.Intent{
		{ProviderName: "last-year", Deadline: 1, Receipt: "3@0a1b2c3d"},
		{ProviderName: "gitea", Deadline: 2, Receipt: "17@0a1b2c3d"},
		{ProviderName: "slack", Deadline: 2, Receipt: "C1/1.2@1.2"},
		{ProviderName: "pager", Deadline: 2, Receipt: "0a1b2c3d0a1b2c3d"},
		{ProviderName: "jira", Deadline: 2, OutboxName: "created"},
	}
	ob := wrappers.MakeOutbox("created", "ops").Finished(v1alpha1.OutboxSent, now).Obj()
	ob.Spec.ProviderName = "jira"
	ob.Spec.Payload.Format = v1alpha1.ProviderTicket
	ob.Status.Receipt = "OPS-4@0a1b2c3d"
	got := logNextHistory(t, item, map[string]*v1alpha1.NotificationOutbox{ob.Name: ob})
	for _, want := range []string{`"tickets":{"gitea":"17"},"action"`, `"tickets":{"gitea":"17","jira":"OPS-4"},"delivery"`} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in %s", want, got)
		}
	}
}

func TestNextDateFromAManifestHasItsOwnLine(t *testing.T) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Obj()
	item.Status.History = history.Of(item, now)
	deadline.Complete(item, item.Spec.DueTime, deadline.Author{By: "ada", Time: now})
	item.Spec.DueTime = wrappers.DueTime(now.AddDate(1, 0, 0))
	if got := logNextHistory(t, item, nil); !strings.Contains(got, `"type":"Rescheduled"`) {
		t.Errorf("want a Rescheduled action in %s", got)
	}
}

func TestDecisionIsLoggedWithoutItsItem(t *testing.T) {
	ob := wrappers.MakeOutbox("resolve", "ops").Obj()
	ob.Spec.WorkItemRef.Name = "renew"
	var out strings.Builder
	err := audit.NewLog(&out, "", strings.Clone).RecordDecision(nil, ob, v1alpha1.Decision{Action: v1alpha1.DecisionAbandon, By: "ada"}, now)
	if err != nil || !strings.Contains(out.String(), `"namespace":"ops","name":"renew"`) {
		t.Errorf("want a line about ops/renew, got %v: %s", err, &out)
	}
}

func TestEndedDeadlineIsLoggedOnce(t *testing.T) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Obj()
	var out strings.Builder
	log := audit.NewLog(&out, "", strings.Clone)
	for _, edit := range []func(){
		func() {},
		func() { deadline.Complete(item, item.Spec.DueTime, deadline.Author{By: "ada", Time: now}) },
		func() { item.Spec.DueTime = wrappers.DueTime(now.AddDate(1, 0, 0)) },
	} {
		edit()
		item.Generation++
		next := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		if err := log.RecordStatus(item, &next, nil, now); err != nil {
			t.Fatal(err)
		}
		item.Status = next
	}
	const want = `"deadline":{"dueTime":"2026-12-01T09:00:00Z","outcome":"CompletedOnTime"`
	if got := strings.Count(out.String(), want); got != 1 {
		t.Errorf("got %d lines with %s, want 1 in %s", got, want, &out)
	}
}

func TestRecordKeepsItsIDAfterARollback(t *testing.T) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Obj()
	var out strings.Builder
	log := audit.NewLog(&out, "", strings.Clone)
	for _, edit := range []func(){
		func() {},
		func() {
			deadline.Renew(item, wrappers.DueTime(now.AddDate(1, 0, 0)), deadline.Author{By: "ada", Time: now})
		},
		func() {
			item.Status.History.Deadlines = nil
			item.Status.History.Observed.Priority = ""
		},
	} {
		edit()
		item.Generation++
		next := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		if err := log.RecordStatus(item, &next, nil, now); err != nil {
			t.Fatal(err)
		}
		item.Status = next
	}
	ids := regexp.MustCompile(`"id":"(\w+)".*"deadline":`).FindAllStringSubmatch(out.String(), -1)
	if len(ids) != 2 || ids[0][1] != ids[1][1] {
		t.Errorf("want two deadline lines with one ID in %s", &out)
	}
}
