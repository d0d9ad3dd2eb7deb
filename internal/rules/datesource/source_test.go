// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // Do not depend on the host's time zone database.
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// newSource returns a source with the given dueTimeExpression.
func newSource(dueTime string, changes ...func(*v1alpha1.WorkItemSourceSpec)) *v1alpha1.WorkItemSource {
	src := &v1alpha1.WorkItemSource{Name: "certificates"}
	src.Spec.DueTimeExpression = dueTime
	for _, change := range changes {
		change(&src.Spec)
	}
	return src
}

func mustCompile(t *testing.T, src *v1alpha1.WorkItemSource) *datesource.Source {
	t.Helper()
	s, err := datesource.Compile(src)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// newCertificate returns an object with every field that the tests' expressions read.
func newCertificate() *datesource.Object {
	return &datesource.Object{
		Name: "web", UID: "5d0c", Labels: map[string]string{"app": "web"}, NamespaceLabels: map[string]string{"tier": "product"},
		Content: map[string]any{
			"kind": "Certificate", "metadata": map[string]any{"name": "web", "annotations": map[string]any{"review": " 2027-03-01 ", "empty": ""}},
			"spec":   map[string]any{"dnsNames": []any{"a.example.com"}, "replicas": int64(3)},
			"status": map[string]any{"notBefore": "2026-12-01T12:00:00Z", "notAfter": "2027-03-01T12:00:00Z", "odd": "1 March"},
		},
		Namespace: map[string]any{"metadata": map[string]any{"name": "shop", "labels": map[string]any{"owner": "ada@example.com"}}},
	}
}

func TestDueTimeIsDerivedFromDate(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ date, at, zone, want string }{
		"a string":                    {"object.status.notAfter", "", "", "2027-03-01T12:00:00Z"},
		"a timestamp":                 {"timestamp(object.status.notAfter) - duration('720h')", "", "", "2027-01-30T12:00:00Z"},
		"a day":                       {"object.metadata.annotations['review']", "", "", "2027-03-01T00:00:00Z"},
		"a day in a zone":             {"object.metadata.annotations['review']", "", "Europe/Berlin", "2027-02-28T23:00:00Z"},
		"a day with dueAt":            {"object.metadata.annotations['review']", "09:00", "Europe/Berlin", "2027-03-01T08:00:00Z"},
		"dueAt on the same day":       {"object.status.notAfter", "09:00", "Europe/Berlin", "2027-03-01T08:00:00Z"},
		"dueAt on the previous day":   {"object.status.notAfter", "14:00", "Europe/Berlin", "2027-02-28T13:00:00Z"},
		"dueAt equal to the time":     {"object.status.notAfter", "13:00", "Europe/Berlin", "2027-02-28T12:00:00Z"},
		"dueAt after local midnight":  {"'2027-03-01T23:30:00Z'", "00:15", "Europe/Berlin", "2027-03-01T23:15:00Z"},
		"an hour that does not exist": {"'2027-03-28'", "02:30", "Europe/Berlin", "2027-03-28T01:30:00Z"},
		"fractions of a second":       {"'2027-03-01T12:00:00.999Z'", "", "", "2027-03-01T12:00:00Z"},
		"another offset":              {"'2027-03-01T12:00:00+05:30'", "", "", "2027-03-01T06:30:00Z"},
		"a local time":                {"'2027-03-01 17:00'", "", "Europe/Berlin", "2027-03-01T16:00:00Z"},
		"a month name":                {"'15 Mar 2027'", "09:00", "Europe/Berlin", "2027-03-15T08:00:00Z"},
		"the output of OpenSSL":       {"'Mar  1 17:00:00 2027 GMT'", "", "Europe/Berlin", "2027-03-01T17:00:00Z"},
		"null":                        {"null", "", "", ""},
		"an empty string":             {"object.metadata.annotations['empty']", "", "", ""},
		"a missing field":             {"object.status.notAfterwards", "", "", ""},
		"a missing parent field":      {"object.data.x.y", "", "", ""},
		"a short-lived certificate": {
			"timestamp(object.status.notAfter) - timestamp(object.status.notBefore) > duration('2400h') ? object.status.notAfter : null", "", "", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := mustCompile(t, newSource(tc.date, func(spec *v1alpha1.WorkItemSourceSpec) { spec.DueAt, spec.TimeZone = tc.at, tc.zone }))
			task, err := s.Evaluate(newCertificate())
			if tc.want == "" {
				if !errors.Is(err, datesource.ErrNoDate) || task != nil {
					t.Errorf("got %v, %v", task, err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if got := task.Due.Format(time.RFC3339); got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func TestCompileRejectsInvalidSpec(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*v1alpha1.WorkItemSourceSpec){
		"spec.dueTimeExpression: the expression returns int, but must return a timestamp": func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "1" },
		"spec.dueTimeExpression: line 1, column 1: undeclared reference to 'resource'; the variables are object and namespace": func(s *v1alpha1.WorkItemSourceSpec) {
			s.DueTimeExpression = "resource.notAfter"
		},
		"spec.assigneeExpression: the expression returns timestamp, but must return a string": func(s *v1alpha1.WorkItemSourceSpec) { s.AssigneeExpression = "timestamp('2027-03-01T00:00:00Z')" },
		"spec.titleExpression: line 1, column 1: ":                                            func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "'Renew" },
		"unknown time zone Europe/Belin":                                                      func(s *v1alpha1.WorkItemSourceSpec) { s.TimeZone = "Europe/Belin" },
		"duration('2160h') for 90 days":                                                       func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "timestamp(object.a) + '90d'" },
		"spec.selector: ": func(s *v1alpha1.WorkItemSourceSpec) {
			s.Selector = &v1alpha1.Selector{MatchExpressions: []v1alpha1.SelectorRequirement{{Key: "a", Operator: "Is"}}}
		},
	} {
		if _, err := datesource.Compile(newSource("object.status.notAfter", change)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// A failing expression reports its cause. The task is nil only if there is no date.
func TestEvaluationErrorsAreReported(t *testing.T) {
	t.Parallel()
	for expression, want := range map[string]string{
		"object.status.odd":       `dueTimeExpression: cannot parse "1 March" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z`,
		"'01/03/2027'":            "day and month are ambiguous; write the year first: 2027-03-01 or 2027-01-03",
		"object.spec.replicas":    "dueTimeExpression: the expression returns int, but must return a timestamp",
		"object.spec.dnsNames[1]": "dueTimeExpression: line 1, column 21: index out of bounds",
		"timestamp(object.status.notAfter) + duration(object.status.odd)": "the largest unit of a duration is h",
		"timestamp(object.status.odd)":                                    "append the time",
		"'1969-12-31'":                                                    "is not between 1970 and 9999",
	} {
		task, err := mustCompile(t, newSource(expression)).Evaluate(newCertificate())
		if task != nil || err == nil || errors.Is(err, datesource.ErrNoDate) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, %v", expression, task, err)
		}
	}
	s := mustCompile(t, newSource("object.status.notAfter", func(spec *v1alpha1.WorkItemSourceSpec) {
		spec.TitleExpression, spec.Template.Spec.Title = "object.spec.dnsNames[1]", "Renew it"
		spec.AssigneeExpression = "namespace.metadata.labels.owner"
	}))
	task, err := s.Evaluate(newCertificate())
	if task == nil || task.Title != "Renew it" || task.Assignee != "ada@example.com" || err == nil || !strings.Contains(err.Error(), "titleExpression: ") {
		t.Errorf("got %+v, %v", task, err)
	}
}

// namespace is reserved in CEL but must work as a variable. Other uses of the word must not be rewritten.
func TestNamespaceVariableIsAvailable(t *testing.T) {
	t.Parallel()
	for expression, want := range map[string]string{
		"namespace.metadata.name":                                 "shop",
		"has(namespace.metadata.name)?namespace.metadata.name:''": "shop",
		"'namespace ' + \"it's namespace\"":                       "namespace it's namespace",
		`'it\'s namespace' + r'\' + namespace.metadata.name`:      `it's namespace\shop`,
		"'''a 'namespace' ''' // namespace":                       "a 'namespace'",
		"object.kind + object.metadata.namespace":                 "Renew it",
	} {
		s := mustCompile(t, newSource("object.status.notAfter", func(spec *v1alpha1.WorkItemSourceSpec) {
			spec.TitleExpression, spec.Template.Spec.Title = expression, "Renew it"
		}))
		if task, err := s.Evaluate(newCertificate()); err != nil || task.Title != want {
			t.Errorf("%s: got %+v, %v", expression, task, err)
		}
	}
}

// The API server must accept any result of an expression.
func TestTextsAreWithinTheLimits(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("object.status.notAfter", func(spec *v1alpha1.WorkItemSourceSpec) {
		spec.TitleExpression = "object.metadata.long"
		spec.DescriptionExpression = "object.metadata.long + object.metadata.long"
		spec.AssigneeExpression = "object.metadata.long"
	}))
	object := newCertificate()
	object.Content["metadata"] = map[string]any{"long": "\x00 é\u0085\n\uFFFD" + strings.Repeat("é", 4000)}
	task, err := s.Evaluate(object)
	if err != nil {
		t.Fatal(err)
	}
	for text, limit := range map[string]int{task.Title: 256, task.Description: 4096, task.Assignee: 253} {
		if n := utf8.RuneCountInString(text); n > limit || n < limit-1 || strings.ContainsAny(text, "\x00\u0085\uFFFD") || !strings.HasSuffix(text, "é…") {
			t.Errorf("%d characters of %d: %.20q", n, limit, text)
		}
	}
	if strings.Contains(task.Assignee, "\n") {
		t.Errorf("the assignee has a line break")
	}
	object.Content["metadata"] = map[string]any{"long": " "}
	task, err = s.Evaluate(object)
	if err != nil || task.Title != "Certificate web" {
		t.Errorf("got %+v, %v", task, err)
	}
}

func TestSelectorsFilterObjects(t *testing.T) {
	t.Parallel()
	selector := func(key, value string) *v1alpha1.Selector {
		return &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{key: v1alpha1.LabelValue(value)}}
	}
	for _, tc := range []struct {
		objects, namespaces *v1alpha1.Selector
		want                bool
	}{
		{nil, nil, true},
		{selector("app", "web"), selector("tier", "product"), true},
		{selector("app", "mail"), nil, false},
		{nil, selector("tier", "test"), false},
	} {
		s := mustCompile(t, newSource("null", func(spec *v1alpha1.WorkItemSourceSpec) {
			spec.Selector, spec.NamespaceSelector = tc.objects, tc.namespaces
		}))
		if got := s.Selects(newCertificate()); got != tc.want {
			t.Errorf("%v, %v: got %t", tc.objects, tc.namespaces, got)
		}
	}
}

// newItem returns the source's item for a date of the certificate, with changes applied.
func newItem(t *testing.T, s *datesource.Source, date string, changes ...func(*v1alpha1.WorkItem)) *v1alpha1.WorkItem {
	t.Helper()
	item := s.NewItem(newCertificate(), taskFor(t, s, date), "shop", func(string) bool { return false })
	item.Spec.State = v1alpha1.StateActive
	for _, change := range changes {
		change(item)
	}
	return item
}

func taskFor(t *testing.T, s *datesource.Source, date string) *datesource.Task {
	t.Helper()
	object := newCertificate()
	object.Content["status"] = map[string]any{"notAfter": date}
	task, err := s.Evaluate(object)
	if err != nil {
		t.Fatal(err)
	}
	return task
}

func withState(state v1alpha1.WorkItemState) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) { item.Spec.State = state }
}

// asWithdrawn marks an item as cancelled by its source. status determines whether its notifications were delivered.
func asWithdrawn(status v1alpha1.WorkItemStatus) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) {
		item.Spec.State, item.Status = v1alpha1.StateCancelled, status
		delete(item.Annotations, v1alpha1.AnnotationObjectDate)
	}
}

func TestPlanSteps(t *testing.T) {
	t.Parallel()
	const first, second, third = "2027-03-01T12:00:00Z", "2027-06-01T12:00:00Z", "2027-09-01T12:00:00Z"
	s := mustCompile(t, newSource("object.status.notAfter"))
	delivered := v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseCancelled}
	waiting := v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseCancelled, Notifications: []v1alpha1.Intent{{Phase: v1alpha1.NotificationRecorded}}}
	cleared := func(phase v1alpha1.NotificationPhase) v1alpha1.WorkItemStatus {
		return v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseCancelled, Notifications: []v1alpha1.Intent{
			{Transition: v1alpha1.TransitionOverdue, Phase: v1alpha1.NotificationHeld}, {Transition: v1alpha1.TransitionCleared, Phase: phase},
		}}
	}
	reopened := func(item *v1alpha1.WorkItem) { // Completed for an earlier due time.
		item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{DueTime: &metav1.Time{Time: time.Unix(0, 0)}}
	}
	moved := func(item *v1alpha1.WorkItem) {
		item.Generation, item.Annotations[v1alpha1.AnnotationPreviousDate] = 3, first
	}
	reminded := func(item *v1alpha1.WorkItem) {
		in := intent.New(intent.Identity{
			WorkItemName: item.Name, WorkItemUID: "1", Transition: v1alpha1.TransitionReminder, Occurrence: 1, Provider: "ops",
			Detail: intent.ReminderDetail(time.Hour, item.Spec.DueTime.Time),
		}, time.Unix(0, 0))
		item.Status.Notifications = []v1alpha1.Intent{in}
	}
	late := func(item *v1alpha1.WorkItem) { item.Status.OverdueTime = item.Spec.DueTime }
	for name, tc := range map[string]struct {
		date  string
		items []*v1alpha1.WorkItem
		// want describes the outcome for each item, and whether a new one is created.
		want []string
	}{
		"a new date":                                  {first, nil, []string{"new"}},
		"a date that has its item":                    {first, []*v1alpha1.WorkItem{newItem(t, s, first)}, []string{"-"}},
		"a completed item":                            {first, []*v1alpha1.WorkItem{newItem(t, s, first, withState(v1alpha1.StateCompleted))}, []string{"-"}},
		"an item that a user cancelled":               {first, []*v1alpha1.WorkItem{newItem(t, s, first, withState(v1alpha1.StateCancelled))}, []string{"-"}},
		"a date that moves":                           {second, []*v1alpha1.WorkItem{newItem(t, s, first)}, []string{"Active " + second}},
		"a date that moves after completion":          {second, []*v1alpha1.WorkItem{newItem(t, s, first, withState(v1alpha1.StateCompleted))}, []string{"Completed " + first, "new"}},
		"a completion for an earlier date":            {second, []*v1alpha1.WorkItem{newItem(t, s, first, reopened)}, []string{"Completed " + second}},
		"the latest open item moves":                  {third, []*v1alpha1.WorkItem{newItem(t, s, first), newItem(t, s, second)}, []string{"-", "Active " + third}},
		"a date that returns to a completed item":     {first, []*v1alpha1.WorkItem{newItem(t, s, first, withState(v1alpha1.StateCompleted)), newItem(t, s, second)}, []string{"-", "Cancelled "}},
		"an earlier item that was reopened":           {second, []*v1alpha1.WorkItem{newItem(t, s, first), newItem(t, s, second)}, []string{"-", "-"}},
		"a deleted object":                            {"", []*v1alpha1.WorkItem{newItem(t, s, first), newItem(t, s, second, withState(v1alpha1.StateCompleted))}, []string{"Cancelled ", "-"}},
		"withdrawn, notifications pending":            {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(waiting))}, []string{"-"}},
		"withdrawn, not yet reconciled":               {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOverdue}))}, []string{"-"}},
		"withdrawn, notifications delivered":          {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(delivered))}, []string{"deleted"}},
		"withdrawn, Cleared dead-lettered":            {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(cleared(v1alpha1.NotificationDeadLettered)))}, []string{"-"}},
		"withdrawn, Cleared held":                     {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(cleared(v1alpha1.NotificationHeld)))}, []string{"-"}},
		"withdrawn, Cleared sent":                     {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(cleared(v1alpha1.NotificationSent)))}, []string{"deleted"}},
		"withdrawn, Cleared abandoned":                {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(cleared(v1alpha1.NotificationSuperseded)))}, []string{"deleted"}},
		"withdrawn, and the date returns":             {second, []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(waiting))}, []string{"Active " + second}},
		"withdrawn, and reopened by a user":           {"", []*v1alpha1.WorkItem{newItem(t, s, first, asWithdrawn(delivered), withState(v1alpha1.StateActive))}, []string{"-"}},
		"completed after the date moved":              {second, []*v1alpha1.WorkItem{newItem(t, s, second, withState(v1alpha1.StateCompleted), moved)}, []string{"Completed " + first}},
		"cancelled after the date moved":              {second, []*v1alpha1.WorkItem{newItem(t, s, second, withState(v1alpha1.StateCancelled), moved)}, []string{"-"}},
		"completed after a reminder for the new date": {second, []*v1alpha1.WorkItem{newItem(t, s, second, withState(v1alpha1.StateCompleted), moved, reminded)}, []string{"-"}},
		"completed after it was overdue":              {second, []*v1alpha1.WorkItem{newItem(t, s, second, withState(v1alpha1.StateCompleted), moved, late)}, []string{"-"}},
		"a restored object with a new UID":            {first, []*v1alpha1.WorkItem{newItem(t, s, first, func(i *v1alpha1.WorkItem) { i.Labels[v1alpha1.LabelObjectUID] = "old" })}, []string{"Active " + first}},
		"due time differs for the same date":          {first, []*v1alpha1.WorkItem{newItem(t, s, first, func(i *v1alpha1.WorkItem) { i.Spec.DueTime = nil })}, []string{"Active " + first}},
		"due time differs on a completed item":        {first, []*v1alpha1.WorkItem{newItem(t, s, first, withState(v1alpha1.StateCompleted), func(i *v1alpha1.WorkItem) { i.Spec.DueTime = nil })}, []string{"-"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var task *datesource.Task
			if tc.date != "" {
				task = taskFor(t, s, tc.date)
			}
			steps := s.PlanSteps(newCertificate(), task, tc.items, february.Time)
			var got []string
			for _, item := range tc.items {
				result := "-"
				for _, change := range steps.Change {
					if change.From == item {
						result = string(change.To.Spec.State) + " " + change.To.Annotations[v1alpha1.AnnotationObjectDate]
					}
				}
				if slices.Contains(steps.Delete, item) {
					result = "deleted"
				}
				got = append(got, result)
			}
			if len(steps.Create) > 0 {
				got = append(got, "new")
			}
			if !slices.Equal(got, tc.want) {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

// All replicas must choose the same name, and it must be valid as a label.
func TestItemNamesAreDeterministicAndValid(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("object.status.notAfter"))
	names := map[string]bool{}
	for object, want := range map[string]string{
		"web": "web-2027-03-01-", "system:node.x": "system-node-x-2027-03-01-", "::": "2027-03-01-",
		strings.Repeat("a", 39) + ".b": strings.Repeat("a", 39) + "-2027-03-01-",
	} {
		o := newCertificate()
		o.Name = object
		item := s.NewItem(o, taskFor(t, s, "2027-03-01T12:00:00Z"), "shop", func(string) bool { return false })
		again := s.NewItem(o, taskFor(t, s, "2027-03-01T12:00:00Z"), "shop", func(string) bool { return false })
		other := s.NewItem(o, taskFor(t, s, "2027-03-01T12:00:00Z"), "shop", func(name string) bool { return name == item.Name })
		if !strings.HasPrefix(item.Name, want) || len(item.Name) > 63 || again.Name != item.Name || other.Name == item.Name {
			t.Errorf("%s: got %s, %s, %s, want %s…", object, item.Name, again.Name, other.Name, want)
		}
		names[item.Name] = true
	}
	if len(names) != 4 {
		t.Errorf("the names are %v", names)
	}
}

func TestFinishingAMovedItem(t *testing.T) {
	t.Parallel()
	const first, second = "2027-03-01T12:00:00Z", "2027-06-01T12:00:00Z"
	s := mustCompile(t, newSource("object.status.notAfter"))
	notified := func(item *v1alpha1.WorkItem) {
		due := taskFor(t, s, first).Due
		item.Status.OverdueTime = &metav1.Time{Time: due}
		item.Status.Notifications = []v1alpha1.Intent{intent.New(intent.Identity{Transition: v1alpha1.TransitionOverdue, Occurrence: 1}, due)}
	}
	upgraded := func(item *v1alpha1.WorkItem) { delete(item.Annotations, v1alpha1.AnnotationLastApplied) }
	copied := func(item *v1alpha1.WorkItem) { item.Generation = 1 }
	restored := func(item *v1alpha1.WorkItem) { item.Status.UID = "old" }
	adopted := func(item *v1alpha1.WorkItem) { item.Status.PreviousUIDs = []types.UID{"old"} }
	cancelled, completed := withState(v1alpha1.StateCancelled), withState(v1alpha1.StateCompleted)
	type changes = []func(*v1alpha1.WorkItem)
	for name, tc := range map[string]struct {
		changes  changes
		wantDate string
	}{
		"cancelled after a notification":     {changes{cancelled, notified}, first},
		"cancelled without a notification":   {changes{cancelled}, second},
		"cancelled before the upgrade":       {changes{cancelled, notified, upgraded}, second},
		"withdrawn":                          {changes{asWithdrawn(v1alpha1.WorkItemStatus{}), notified}, second},
		"completed, restored without status": {changes{completed, copied}, second},
		"completed, restored with status":    {changes{completed, copied, restored}, first},
		"completed, restored and adopted":    {changes{completed, copied, adopted}, first},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item := newItem(t, s, second, func(item *v1alpha1.WorkItem) {
				item.Generation, item.Annotations[v1alpha1.AnnotationPreviousDate] = 3, first
			})
			for _, change := range tc.changes {
				change(item)
			}
			for _, change := range s.PlanSteps(newCertificate(), taskFor(t, s, second), []*v1alpha1.WorkItem{item}, february.Time).Change {
				item = change.To
			}
			if got := item.Annotations[v1alpha1.AnnotationObjectDate]; got != tc.wantDate {
				t.Errorf("the item has the date %s, want %s", got, tc.wantDate)
			}
		})
	}
}
