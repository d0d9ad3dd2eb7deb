// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest_test

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const day = 24 * time.Hour

// now is Monday, 09:00 in Berlin.
var now = time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)

func newSchedule() *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{Namespace: "shop", Name: "weekly"}
	s.Spec.TimeZone, s.Spec.Digest, s.Spec.Template.Spec.Title = "Europe/Berlin", &v1alpha1.Digest{}, "Deadlines"
	return s
}

func newItem(title string, dueIn time.Duration, edits ...func(*v1alpha1.WorkItem)) v1alpha1.WorkItem {
	item := v1alpha1.WorkItem{Namespace: "shop", Name: "item"}
	item.Spec.Title, item.Spec.DueTime = title, &metav1.Time{Time: now.Add(dueIn)}
	for _, edit := range edits {
		edit(&item)
	}
	return item
}

func assignTo(assignee string) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) { item.Spec.Assignee = assignee }
}

func snoozeFor(d time.Duration) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = &metav1.Time{Time: now.Add(d)} }
}

func summarize(t *testing.T, s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, items ...v1alpha1.WorkItem) digest.Summary {
	t.Helper()
	q, err := digest.NewQuery(s)
	if err != nil {
		t.Fatal(err)
	}
	return q.Summarize(entry, digest.Work{Items: items}, now)
}

func TestSummaryListsOverdueItemsFirst(t *testing.T) {
	t.Parallel()
	s := newSchedule()
	s.Spec.Template.Spec.Description = "Please review.\n"
	got := summarize(t, s, v1alpha1.ScheduledFor{},
		newItem("Upgrade", 30*day),
		newItem("Audit", -2*day, snoozeFor(60*day)),
		newItem("", day, snoozeFor(time.Hour)),
		newItem("Rotate", 0, assignTo("Ada"), func(item *v1alpha1.WorkItem) {
			item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
		}),
		newItem("Renew\r\n\u2028• the\u202e certificate", -10*day, snoozeFor(-day)),
	)
	want := digest.Summary{Overdue: 2, Upcoming: 2, Snoozed: 1, Title: "Deadlines: 2 overdue, 2 due within 30 days, 1 snoozed"}
	want.Description = `Please review.

Overdue (2)
• Renew • the certificate (item, due 28 Dec 2029 09:00)
• Rotate (item, due Mon 7 Jan 09:00, Ada, acknowledged)

Due within 30 days (2)
• Untitled (item, due Tue 8 Jan 09:00)
• Upgrade (item, due Wed 6 Feb 09:00)

Snoozed (1)
• Audit (item, due Sat 5 Jan 09:00, snoozed until Fri 8 Mar 09:00)

As of Mon 7 Jan 2030 09:00 (Europe/Berlin).`
	for _, title := range []string{"Renew • the certificate", "Rotate", "Untitled", "Upgrade", "Audit"} {
		want.Rows = append(want.Rows, digest.Row{Title: title, Item: "shop/item"})
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}

func TestSummaryOmitsItemsThatDoNotMatch(t *testing.T) {
	t.Parallel()
	s := newSchedule()
	s.Spec.Digest.Within = "36h"
	s.Spec.Digest.Selector = &v1alpha1.Selector{
		MatchExpressions: []v1alpha1.SelectorRequirement{{Key: "private", Operator: metav1.LabelSelectorOpDoesNotExist}},
	}
	got := summarize(t, s, v1alpha1.ScheduledFor{},
		newItem("later", 36*time.Hour+time.Second),
		newItem("undated", 0, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil }),
		newItem("completed", 0, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }),
		newItem("deleted", 0, func(item *v1alpha1.WorkItem) { item.DeletionTimestamp = &metav1.Time{Time: now} }),
		newItem("foreign", 0, func(item *v1alpha1.WorkItem) { item.Namespace = "bank" }),
		newItem("digest", 0, wrappers.Digest),
		newItem("unselected", 0, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{"private": ""} }),
	)
	want := digest.Summary{
		Title:       "Deadlines: 0 overdue, 0 due within 36 hours",
		Description: "No items are overdue or due within 36 hours.\n\nAs of Mon 7 Jan 2030 09:00 (Europe/Berlin).",
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}

func TestTheLabelAloneDoesNotMakeATaskADigest(t *testing.T) {
	t.Parallel()
	task := newItem("Renew", 0, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{v1alpha1.LabelDigest: "true"} })
	if got := summarize(t, newSchedule(), v1alpha1.ScheduledFor{}, task); got.Overdue != 1 {
		t.Errorf("the task is not listed: %+v", got)
	}
}

func TestEntriesListTheItemsOfTheirAssignee(t *testing.T) {
	t.Parallel()
	items := []v1alpha1.WorkItem{newItem("A", 0, assignTo(" ADA ")), newItem("B", 0, assignTo("Bob")), newItem("C", 0)}
	for _, test := range []struct{ entry, assignee, template, title, listed string }{
		{"ada", "Ada", "Bob", "Deadlines (Ada):", "A"},
		{"rest", "", "Bob", "Deadlines (Bob):", "B"},
		{"rest", "", "", "Deadlines (unassigned):", "C"},
		{"", "", "Bob", "Deadlines:", "ABC"},
	} {
		s := newSchedule()
		s.Spec.Template.Spec.Assignee = test.template
		got := summarize(t, s, v1alpha1.ScheduledFor{Name: test.entry, Assignee: test.assignee}, items...)
		var listed []string
		for _, match := range regexp.MustCompile(`• (\w)`).FindAllStringSubmatch(got.Description, -1) {
			listed = append(listed, match[1])
		}
		slices.Sort(listed)
		if !strings.HasPrefix(got.Title, test.title) || strings.Join(listed, "") != test.listed {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
}

func TestSummaryIsValidAndAccountsForEveryItem(t *testing.T) {
	t.Parallel()
	const total = 300
	forbidden := regexp.MustCompile(`[\x00-\x09\x0b-\x1f\x7f-\x{9f}\x{fffd}]`)
	for _, unit := range []string{"x", "a\n", "я", "😀", "\x00\xff\u0085\ufffd", " "} {
		for _, introduction := range []string{"", strings.Repeat("x", 4096), strings.Repeat("😀", 4096)} {
			s, text := newSchedule(), strings.Repeat(unit, 256)
			s.Spec.Digest.NamespaceSelector = &v1alpha1.Selector{}
			s.Spec.Template.Spec.Title, s.Spec.Template.Spec.Description = text, introduction
			var items []v1alpha1.WorkItem
			for i := range total {
				items = append(items, newItem(text, time.Duration(i-5)*time.Hour, assignTo(text)))
			}
			got := summarize(t, s, v1alpha1.ScheduledFor{Name: "entry", Assignee: text}, items...)
			isTooLong := utf8.RuneCountInString(got.Title) > 256 || utf8.RuneCountInString(got.Description) > 4096
			if isTooLong || forbidden.MatchString(got.Title+got.Description) {
				t.Errorf("%q: admission would reject %+v", unit, got)
			}
			count := strings.Count(got.Description, " (shop/item, due ")
			for _, match := range regexp.MustCompile(`… and (\d+) more`).FindAllStringSubmatch(got.Description, -1) {
				more, _ := strconv.Atoi(match[1])
				count += more
			}
			if !strings.HasSuffix(got.Title, ": 6 overdue, 294 due within 30 days") || count != total {
				t.Errorf("%q: want the counts and %d items, got %d in %+v", unit, total, count, got)
			}
		}
	}
}

func TestInvalidDigestNamesTheField(t *testing.T) {
	t.Parallel()
	invalid := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"a b": "c"}}
	for field, spec := range map[string]v1alpha1.Digest{
		"digest.within": {Within: "0d"}, "digest.selector": {Selector: invalid}, "digest.namespaceSelector": {NamespaceSelector: invalid},
	} {
		s := newSchedule()
		s.Spec.Digest = &spec
		if _, err := digest.NewQuery(s); err == nil || !strings.HasPrefix(err.Error(), field) {
			t.Errorf("%s: got error %v", field, err)
		}
	}
}

func TestLongSummaryStartsWithCriticalItemsAndHasEverySection(t *testing.T) {
	t.Parallel()
	prioritize := func(priority v1alpha1.WorkItemPriority) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { item.Spec.Priority = priority }
	}
	generated := func(item *v1alpha1.WorkItem) {
		item.Name, item.Labels = "web-2030-01-08-4f2a9c01", map[string]string{v1alpha1.LabelSource: "tls"}
	}
	items := []v1alpha1.WorkItem{
		newItem("Domain", 20*day, prioritize(v1alpha1.PriorityCritical), generated), newItem("Key", -day, prioritize(v1alpha1.PriorityCritical)),
		newItem("Audit", -time.Hour, prioritize(v1alpha1.PriorityHigh)), newItem("Parked", -day, snoozeFor(day), prioritize(v1alpha1.PriorityLow)),
	}
	for i := range 98 {
		items = append(items, newItem(fmt.Sprint("Late ", i), -100*day), newItem(fmt.Sprint("Soon ", i), day, prioritize(v1alpha1.PriorityLow)))
	}
	got := summarize(t, newSchedule(), v1alpha1.ScheduledFor{}, items...).Description
	const start = "Critical (2)\n• Key (item, overdue since Sun 6 Jan 09:00)\n• Domain (due Sun 27 Jan 09:00)\n\nOverdue (99)\n• Audit (High, item, due"
	if !strings.HasPrefix(got, start) || !strings.Contains(got, "Due within 30 days (98)\n• Soon") || !strings.Contains(got, "Snoozed (1)\n• Parked") {
		t.Errorf("got\n%s", got)
	}
}
