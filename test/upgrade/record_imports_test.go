// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// importFiles imports the files that the fixtures were recorded with, so those must not be edited.
func importFiles(runPlugin plugin) {
	importContracts(runPlugin, "contracts.csv")
	runPlugin("import", "testdata/imports/tasks.csv", "--notify=plain", "--time-zone=UTC", "--yes")
}

func importContracts(runPlugin plugin, file string) {
	runPlugin("import", "testdata/imports/"+file, "--import-name=contracts", "--cancel-missing", "--column=status=Status",
		"--notify=plain", "--remind=30d", "--time-zone=Europe/Berlin", "--yes")
}

// recordImports leaves imported items in each state, including those that users changed and one whose row was removed.
func (r *recorder) recordImports() {
	r.T.Helper()
	importContracts(r.runPlugin, "contracts-earlier.csv")
	for _, name := range []string{"imported-overdue", "imported-completed", "imported-renewed"} {
		r.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	r.actOn("imported-completed", "complete")
	r.actOn("imported-renewed", "complete", "--next=2090-09-15")
	r.actOn("imported-rescheduled", "reschedule", "--to=2090-04-30")
	r.actOn("imported-edited", "assign", "--to=carol")
	importFiles(r.runPlugin)
	r.EventuallyItem("imported-removed", "Cancelled", framework.Soon, isInPhase(v1alpha1.PhaseCancelled))
	for _, name := range []string{"task-1", "task-2"} {
		r.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
	}
}

func importPermits(runPlugin plugin, file string, flags ...string) {
	args := []string{"import", "testdata/imports/" + file, "--import-name=permits", "--notify=plain", "--time-zone=UTC", "--yes"}
	runPlugin(append(args, flags...)...)
}

// recordRememberedColumns imports a file with columns that are read only because the flags name them.
func (r *recorder) recordRememberedColumns() {
	r.T.Helper()
	importPermits(r.runPlugin, "permits-earlier.csv", "--column=remind=Notice", "--column=status=Stage")
	for _, name := range []string{"permit-parking", "permit-signage"} {
		r.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
	}
}

// importLeases passes periods that have a shorter spelling.
func importLeases(runPlugin plugin) {
	runPlugin("import", "testdata/imports/leases.csv", "--remind=168h0m0s", "--repeat=1.5h", "--renew=1w2d",
		"--notify=plain", "--time-zone=UTC", "--yes")
}

// recordSpelledPeriods leaves an imported item whose reminders a user has edited.
func (r *recorder) recordSpelledPeriods() {
	r.T.Helper()
	importLeases(r.runPlugin)
	editAndAwait(r.Env, "lease-office", func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}} })
}
