// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestList(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("ops-webhook", nil)
	term.StartManager()
	term.Item("renew-ingress-certificate", wrappers.DueIn(-90*time.Minute), wrappers.Notify("ops-webhook"),
		func(item *v1alpha1.WorkItem) {
			item.Spec.Assignee, item.Labels = "sre-oncall", map[string]string{"team": "sre"}
			item.Spec.Title = "Renew the ingress certificate"
		}, wrappers.Escalate(8*time.Hour, "ops-webhook"))
	term.Item("rotate-database-password", wrappers.DueIn(50*time.Hour), func(item *v1alpha1.WorkItem) {
		item.Spec.Priority, item.Spec.Title = v1alpha1.PriorityHigh, "Rotate the database password"
	})
	term.Item("upgrade-cluster", func(item *v1alpha1.WorkItem) {
		item.Spec.State, item.Spec.Title = v1alpha1.StateCompleted, "Upgrade the cluster"
	})
	term.AwaitReported("renew-ingress-certificate", v1alpha1.NotificationSent, 1)
	for _, name := range []string{"rotate-database-password", "upgrade-cluster"} {
		term.EventuallyItem(name, "reconciled", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase != "" })
	}

	term.record("kubectl workitem list")
	term.record("kubectl workitem list -l team=sre -o wide")
	term.record("kubectl workitem list -l team=unknown")
	term.checkGolden("list")
	const query = "kubectl workitem list --phase Overdue,Open --search the --due-to 7d --sort-by priority --limit 1 -o name"
	if output, code := term.run(query); code != 0 || !strings.Contains(output, "/rotate-database-password") || !strings.Contains(output, "1 of 2") {
		t.Errorf("%s exits with %d, want the first of two items:\n%s", query, code, output)
	}

	term.transcript.Reset()
	for _, format := range []string{"name", "json", "yaml", "jsonpath={.items[*].spec.title}"} {
		term.record("kubectl workitem list -l team=sre -o " + format)
	}
	term.record("kubectl workitem list -o xml")
	term.checkGolden("formats/list")
}
