// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestExportKeepsEveryDeadlineAfterTheOutboxesAreDeleted(t *testing.T) {
	t.Parallel()
	const name = "renew-ingress-certificate"
	term := openTerminal(t)
	term.Provider("ops-webhook", nil)
	manager := term.StartManager()
	term.Item(name, wrappers.Notify("ops-webhook"), func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = wrappers.DueTime(time.Now().Add(-time.Hour))
	})
	term.AwaitReported(name, v1alpha1.NotificationSent, 1)
	term.expect("kubectl workitem complete "+name+" --note first", 0)
	term.awaitObserved(name)
	term.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = wrappers.DueTime(time.Now().AddDate(1, 0, 0)) })
	term.awaitObserved(name)
	term.expect("kubectl workitem complete "+name+" --note second", 0)
	user := term.awaitObserved(name).Spec.Completion.By
	manager.Stop()
	if err := term.Client.DeleteAllOf(t.Context(), &v1alpha1.NotificationOutbox{}, client.InNamespace(term.Namespace)); err != nil {
		t.Fatal(err)
	}

	output, _ := term.run("kubectl workitem export -o json")
	var r report.Report
	if err := json.Unmarshal([]byte(output), &r); err != nil || len(r.Items) != 1 || len(term.Outboxes()) > 0 {
		t.Fatalf("got %v, want one item and no outboxes:\n%s", err, output)
	}
	var got []string
	for _, d := range r.Items[0].Deadlines {
		got = append(got, fmt.Sprintf("%s by %s: %s", d.Outcome, d.By, d.Note))
		for _, n := range d.Notifications {
			got = append(got, fmt.Sprintf("%s %s to %s", n.Transition, n.Result, n.Provider))
		}
	}
	want := []string{"CompletedLate by " + user + ": first", "Overdue Sent to ops-webhook", "CompletedOnTime by " + user + ": second"}
	if diff := cmp.Diff(want, got); diff != "" || user == "" {
		t.Errorf("(-want +got):\n%s\n%s", diff, output)
	}

	createReconciledSchedule(term, "access-review", func(*v1alpha1.WorkItemSchedule) {})
	term.expect(fmt.Sprint("kubectl workitem export -o ics --period ", time.Now().Year()+2), 0, "SUMMARY:Review who has access")

	term.record("kubectl workitem export --output-file report.html")
	term.record("kubectl workitem export --output-file deadlines.csv")
	term.checkGolden("export")
}
