// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// AllocsPerRun does not work in a parallel test.
func TestEmptyCellIsNotParsedForARemark(t *testing.T) {
	if got := testing.AllocsPerRun(100, func() { trimRemark(spreadsheet.Cell{}) }); got != 0 {
		t.Errorf("got %v allocations, want none", got)
	}
}

// AllocsPerRun does not work in a parallel test.
func TestLookalikesNeedNoRecordsOfOwnItems(t *testing.T) {
	im := &Import{Name: "expiries", Existing: make([]v1alpha1.WorkItem, 100)}
	for i := range im.Existing {
		im.Existing[i].Labels = map[string]string{v1alpha1.LabelImport: im.Name}
	}
	if got := testing.AllocsPerRun(100, func() { im.indexLookalikes() }); got >= float64(len(im.Existing)) {
		t.Errorf("got %v allocations, want fewer than one for each item", got)
	}
}
