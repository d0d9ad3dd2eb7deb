// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// now is 09:00 in a zone that is ahead of UTC, so that a day in UTC gives other results.
var now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.FixedZone("", 2*3600))

func makeEntries() []itemquery.Entry {
	item := func(name string, due time.Duration, priority v1alpha1.WorkItemPriority) *wrappers.WorkItem {
		return wrappers.MakeWorkItem(name, "ops").Title(name).Due(now.Add(due)).With(func(it *v1alpha1.WorkItem) { it.Spec.Priority = priority })
	}
	acknowledged := item("acked", -72*time.Hour, "").Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
	acknowledged.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ben", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	snoozed := item("snoozed", -time.Hour, v1alpha1.PriorityLow).Obj()
	snoozed.Spec.SnoozedUntil = &metav1.Time{Time: now.Add(15*time.Hour - time.Second)}
	undated := item("undated", 0, v1alpha1.PriorityHigh).Assignee("Ben").Obj()
	undated.Spec.DueTime, undated.CreationTimestamp = nil, metav1.Time{Time: now}
	var entries []itemquery.Entry
	for _, it := range []*v1alpha1.WorkItem{
		acknowledged, snoozed, undated,
		item("old", -48*time.Hour, v1alpha1.PriorityNormal).Description("Ask MÜLLER for the key").Obj(),
		// The operator has not recorded that this item is overdue.
		item("new", -time.Minute, v1alpha1.PriorityCritical).Phase(v1alpha1.PhaseOpen).Title("Renew the key").Assignee("ada").Obj(),
		item("midnight", 15*time.Hour, v1alpha1.PriorityCritical).Obj(),
		item("done", -96*time.Hour, v1alpha1.PriorityNormal).State(v1alpha1.StateCompleted).Obj(),
	} {
		entries = append(entries, itemquery.NewEntry(it, now))
	}
	return entries
}

func parse(t *testing.T, text string) (itemquery.Query, error) {
	t.Helper()
	values, err := url.ParseQuery(text)
	if err != nil {
		t.Fatal(err)
	}
	return itemquery.Parse(values, itemquery.ItemPhases, now)
}

func selectEntries(q *itemquery.Query, entries []itemquery.Entry) (selected []itemquery.Entry) {
	for _, entry := range entries {
		selected = append(selected, q.Select(&itemquery.Timeline{Current: entry}).Entries...)
	}
	slices.SortFunc(selected, q.Compare)
	return selected
}

func TestSelectFiltersAndSorts(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                 "new old acked snoozed midnight undated done",
		"search=&phase=&due-to=&sort-by=":  "new old acked snoozed midnight undated done",
		"phase=all":                        "new old acked snoozed midnight undated done",
		"search=KEY":                       "new old",
		"search=key+müller":                "old",
		"search=ada":                       "new",
		"search=ops":                       "",
		"search=ops/mid":                   "midnight",
		"phase=overdue":                    "new old acked",
		"phase=Open,+completed":            "snoozed midnight undated done",
		"priority=normal&phase=overdue":    "old acked",
		"priority=high&priority=low":       "snoozed undated",
		"assignee=+ben":                    "undated",
		"assignee=none&phase=overdue":      "old acked",
		"assignee=<none>&phase=overdue":    "old acked",
		"acknowledged=true":                "acked",
		"acknowledged=false&phase=overdue": "new old",
		"due-from=today&due-to=today":      "new snoozed",
		"due-to=2026-12-01&phase=open":     "snoozed",
		"due-from=2026-12-02":              "midnight",
		"due-from=-2d&due-to=now":          "new old snoozed",
		"due-from=now&due-to=1d":           "midnight",
		"sort-by=due":                      "done acked old snoozed new midnight undated",
		"sort-by=-.spec.dueTime":           "undated midnight new snoozed old acked done",
		"due-from=now&due-to=3mo":          "midnight",
		"due-from=-1y&due-to=now":          "new old acked snoozed done",
		"sort-by=priority":                 "new midnight undated old acked done snoozed",
		"sort-by=name":                     "acked done midnight new old snoozed undated",
		"sort-by=title":                    "acked done midnight old new snoozed undated",
		"sort-by=assignee":                 "new undated old acked snoozed midnight done",
		"sort-by=-created&phase=open":      "undated midnight snoozed",
	} {
		q, err := parse(t, text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		var names []string
		for _, entry := range selectEntries(&q, makeEntries()) {
			names = append(names, entry.Item.Name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestDateFiltersUseTheDueTimeOfASnoozedItem(t *testing.T) {
	t.Parallel()
	lastSecond := time.Date(2026, 11, 18, 23, 59, 59, 0, now.Location())
	item := wrappers.MakeWorkItem("late", "ops").Due(lastSecond).Obj()
	item.Spec.SnoozedUntil = &metav1.Time{Time: now.AddDate(0, 0, 7)}
	entry := itemquery.NewEntry(item, now)
	for text, want := range map[string]bool{
		"due-from=2026-11-18&due-to=2026-11-18": true,
		"due-to=now":                            true,
		"due-from=2026-11-19":                   false,
		"due-from=now&due-to=30d":               false,
		"phase=Open":                            true,
		"phase=Overdue":                         false,
	} {
		q, err := parse(t, text)
		if got := q.IsMatch(entry); got != want || err != nil {
			t.Errorf("%s: got %t and %v, want %t", text, got, err, want)
		}
	}
}

func TestParseRejectsInvalidValues(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"phase=open,late":       `invalid phase value "late": use Overdue, Open, Completed, Cancelled or All`,
		"phase=,":               `invalid phase value ""`,
		"priority=urgent":       `invalid priority value "urgent": use Critical, High, Normal or Low`,
		"acknowledged=maybe":    `invalid acknowledged value "maybe": use true or false`,
		"due-from=soon":         `invalid due-from value "soon": use a date such as`,
		"due-to=2027-02-30":     `invalid due-to value "2027-02-30"`,
		"due-from=2d&due-to=1d": `invalid due-to value "1d": it is before the start`,
		"due-to=3m":             `m means minutes`,
		"sort-by=-":             `invalid sort-by value "-"`,
	} {
		if _, err := parse(t, text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}

// Pages would repeat or skip rows if the order of equal items depended on the order of the cache.
func TestOrderDoesNotDependOnTheInput(t *testing.T) {
	t.Parallel()
	var entries []itemquery.Entry
	for _, key := range []string{"a/x", "a/y", "b/x"} {
		namespace, name, _ := strings.Cut(key, "/")
		entries = append(entries, itemquery.NewEntry(wrappers.MakeWorkItem(name, namespace).Title("same").Due(now).Obj(), now))
	}
	reversed := slices.Clone(entries)
	slices.Reverse(reversed)
	for _, key := range itemquery.SortKeys {
		if q := (itemquery.Query{SortBy: key}); !slices.Equal(selectEntries(&q, entries), selectEntries(&q, reversed)) {
			t.Errorf("the order by %s depends on the input", key)
		}
	}
}

func TestDigestIsNeverOverdue(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("weekly", "ops").Due(now).Phase(v1alpha1.PhaseOverdue).Obj()
	wrappers.Digest(item)
	if got := itemquery.NewEntry(item, now).Phase; got != v1alpha1.PhaseOpen {
		t.Errorf("got phase %s, want Open", got)
	}
}
