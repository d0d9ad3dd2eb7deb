// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// listReportRows returns the rows that an item has in a report of all dates.
func listReportRows(item *v1alpha1.WorkItem, now time.Time) []string {
	r := report.New(report.Options{Query: itemquery.Query{Now: now}, Selector: labels.Everything()})
	r.AddItem(item)
	var rows []string
	for _, reported := range r.Items {
		for _, d := range reported.Deadlines {
			rows = append(rows, strings.Join([]string{d.DueTime.Format(time.DateOnly), string(d.Outcome), d.By, d.Note}, "|"))
		}
	}
	return rows
}

// The expected rows are those that bccaab6f reports.
func TestItemsWithoutRecordsKeepTheirReportRows(t *testing.T) {
	t.Parallel()
	want := map[string]string{
		"plugin-completed":  "2027-01-09|CompletedLate|admin|Serial 4711",
		"plugin-cancelled":  "2027-01-09|Cancelled|admin|",
		"date-renewed":      "2027-01-06|CompletedLate|admin|",
		"lapsed-completion": "2027-01-06|CompletedLate||",
		"imported-done":     "2020-06-15|Completed||Marked as done in the imported file",
		"task-2":            "2020-03-01|CompletedOnTime||Marked as done in the imported file",
	}
	var info recording
	var items []v1alpha1.WorkItem
	readYAML(t, filepath.Join(fixtureDir("bccaab6f"), recordingFile), &info)
	readYAML(t, filepath.Join(fixtureDir("bccaab6f"), "workitems.yaml"), &items)
	now := info.Time.UTC()
	for i := range items {
		item := &items[i]
		before := listReportRows(item, now)
		if row, isExpected := want[item.Name]; isExpected && slices.Contains(before, row) {
			delete(want, item.Name)
		}
		item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		if diff := cmp.Diff(before, listReportRows(item, now)); diff != "" {
			t.Errorf("%s: storing its records has changed its rows (-before +after):\n%s", item.Name, diff)
		}
	}
	if len(want) > 0 {
		t.Errorf("the reports lack the rows %q", want)
	}
}
