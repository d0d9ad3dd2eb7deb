// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// listSyncedItems returns the items of a file as a sync leaves them: without the import's label and annotation.
func listSyncedItems(t *testing.T, file string, operation metav1.ManagedFieldsOperationType) (items []v1alpha1.WorkItem) {
	t.Helper()
	plan, err := planFile(file, makeOptions())
	if err != nil {
		t.Fatal(err)
	}
	owner := metav1.ManagedFieldsEntry{Manager: "helm", Operation: operation, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:title":{}}}`)}
	for _, change := range plan.Changes {
		items = append(items, v1alpha1.WorkItem{Name: change.After.Name, ManagedFields: []metav1.ManagedFieldsEntry{owner}, Spec: change.After.Spec})
	}
	return items
}

func TestRowsOfSyncedItemsGetNoSecondItem(t *testing.T) {
	t.Parallel()
	const (
		titled   = "Title,Due\nAudit,2027-01-01\n"
		keyed    = "ID,Title,Due\nA-1,Audit,2027-01-01\n"
		numbered = "ID,Title,Due\n1,Audit,2027-01-01\n"
		repeated = titled + "Audit,2027-02-01\n"
	)
	for name, tc := range map[string]struct{ synced, file, created string }{
		"title":                     {titled, titled, ""},
		"time of day":               {"Title,Due\nAudit,2027-01-01 23:30\n", "Title,Due\nAudit,2027-01-01 23:30\n", ""},
		"key":                       {keyed, keyed, ""},
		"key with another title":    {keyed, "ID,Title,Due\nA-1,Review,2027-01-01\n", ""},
		"key with another date":     {keyed, "ID,Title,Due\nA-1,Audit,2028-01-01\n", ""},
		"key of another list":       {keyed, "ID,Title,Due\nA-1,Rent,2028-01-01\n", "test-a-1"},
		"renamed key":               {keyed, "ID,Title,Due\nB-1,Audit,2027-01-01\n", ""},
		"new key with other notes":  {keyed, "ID,Title,Due,Notes\nB-1,Audit,2027-01-01,Of the shop\n", "b-1"},
		"new key with the title":    {keyed, keyed + "A-2,Audit,2027-01-01\n", "a-2"},
		"new key first":             {keyed, "ID,Title,Due\nA-2,Audit,2027-01-01\nA-1,Audit,2027-01-01\n", "a-2"},
		"row number":                {numbered, numbered, ""},
		"row number, another date":  {numbered, "ID,Title,Due\n1,Audit,2028-01-01\n", ""},
		"repeated title":            {repeated, repeated, ""},
		"repeated title, new dates": {repeated, strings.ReplaceAll(repeated, "2027", "2028"), ""},
		"new row with the title":    {titled, "Title,Due\nAudit,2026-12-15\nAudit,2027-01-01\n", "test-audit"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			options := makeOptions()
			options.Existing = listSyncedItems(t, tc.synced, metav1.ManagedFieldsOperationApply)
			plan, err := planFile(tc.file, options)
			if err != nil {
				t.Fatal(err)
			}
			var names []string
			for _, change := range plan.Changes {
				names = append(names, change.After.Name)
			}
			if got := strings.Join(names, " "); got != tc.created {
				t.Errorf("got changes to %q, want %q", got, tc.created)
			}
		})
	}
}

func TestASkippedRowThatDiffersFromItsManifestIsReported(t *testing.T) {
	t.Parallel()
	const header = "ID,Title,Due,Owner\n"
	for want, row := range map[string]string{
		"":              "A-1,Audit,2027-01-01 09:00,ada\n",
		"another date":  "A-1,Audit,2027-01-02 09:00,ada\n",
		"another time":  "A-1,Audit,2027-01-01 17:00,ada\n",
		"another title": "A-1,Rent,2027-01-01 09:00,ada\n",
		"another owner": "A-1,Audit,2027-01-01 09:00,bob\n",
	} {
		options := makeOptions()
		options.Existing = listSyncedItems(t, header+"A-1,Audit,2027-01-01 09:00,ada\n", metav1.ManagedFieldsOperationApply)
		im, err := parseFile(header+row, options)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(im.Warnings, "\n"); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("row %q: got the warnings %q, want %q", row, got, want)
		}
		if isDiffering := len(im.DifferingRows) > 0; isDiffering != (want != "") {
			t.Errorf("row %q: got the differing rows %v with the warning %q", row, im.DifferingRows, want)
		}
	}
}

func TestARowThatIsDueAfterItsSyncedItemHasEndedIsRejected(t *testing.T) {
	t.Parallel()
	const file = "Title,Due\nAudit,2027-01-01\n"
	options := makeOptions()
	options.Existing = listSyncedItems(t, file, metav1.ManagedFieldsOperationApply)
	options.Existing[0].Spec.State = v1alpha1.StateCompleted
	if _, err := planFile(file, options); err != nil {
		t.Errorf("got the error %v for the deadline that has ended, want none", err)
	}
	if _, err := planFile("Title,Due\nAudit,2028-01-01\n", options); err == nil || !strings.Contains(err.Error(), "has left its import") {
		t.Errorf("got the error %v for a later deadline, want one that says that the item has left the import", err)
	}
}

func TestARowThatSharesOnlyItsNameWithAManifestIsRejected(t *testing.T) {
	t.Parallel()
	options := makeOptions()
	options.Existing = listSyncedItems(t, "Name,Title,Due\nbackup,Audit of the database,2027-09-01\n", metav1.ManagedFieldsOperationApply)
	if _, err := planFile("Title,Due\nBackup,2027-03-01\n", options); err == nil || !strings.Contains(err.Error(), "--adopt") {
		t.Errorf("got the error %v, want one that offers --adopt", err)
	}
}

func TestOnlyAnAppliedItemCountsAsSynced(t *testing.T) {
	t.Parallel()
	const file = "Title,Due\nAudit,2027-01-01\n"
	options := makeOptions()
	options.Existing = listSyncedItems(t, file, metav1.ManagedFieldsOperationUpdate)
	if _, err := planFile(file, options); err == nil || !strings.Contains(err.Error(), "--adopt") {
		t.Errorf("got the error %v, want one that offers --adopt", err)
	}
	options.Existing = listSyncedItems(t, file, metav1.ManagedFieldsOperationApply)
	options.ShouldAdopt = true
	if plan, err := planFile(file, options); err != nil || plan.Count(Updated) != 1 {
		t.Errorf("got the error %v and the plan %+v, want --adopt to update the item", err, plan)
	}
}
