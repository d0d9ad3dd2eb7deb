// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestCellsThatTheFormatBccaab6fReadOtherwiseChangeNothing(t *testing.T) {
	t.Parallel()
	const header = "Title,Due,Owner,Priority,Notes,Card URL,Status,Resolution\n"
	options := makeOptions()
	plan, err := planFile(header+"A,2027-01-01,,,,,Closed,\n", options)
	if err != nil {
		t.Fatal(err)
	}
	item := plan.Changes[0].After
	item.Spec.Assignee = "Unassigned"
	item.Spec.Priority = v1alpha1.PriorityNormal
	item.Spec.Description = "n/a"
	stored := readRecord(item)
	stored.rememberCell("assignee", hashText("Unassigned"))
	stored.rememberCell("priority", hashText("Normal"))
	stored.rememberCell("description", hashText("n/a"))
	stored.writeTo(item)
	options.Existing = []v1alpha1.WorkItem{*item}

	plan, err = planFile(header+"A,2027-01-01,Unassigned,None,n/a,https://a.example/Büro,Closed,Declined\n", options)
	if err != nil {
		t.Fatal(err)
	}
	if change := plan.Changes[0]; change.Operation != Unchanged {
		t.Errorf("got the differences %+v, want an unchanged item", change.ListDifferences())
	}
}
