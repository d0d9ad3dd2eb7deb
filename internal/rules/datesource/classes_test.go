// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

type sourceSpec = v1alpha1.WorkItemSourceSpec

// newDaySource returns a source of whole days at 09:00 that has no time zone.
func newDaySource(t *testing.T, changes ...func(*sourceSpec)) *datesource.Source {
	t.Helper()
	src := newSource("object.status.notAfter")
	src.Spec.DueAt = "09:00"
	src.Spec.Template.Spec.AllDay = true
	for _, change := range changes {
		change(&src.Spec)
	}
	return mustCompile(t, src)
}

func inZone(name string) func(*sourceSpec) { return func(s *sourceSpec) { s.TimeZone = name } }

func dueAt(hour string) func(*sourceSpec) { return func(s *sourceSpec) { s.DueAt = hour } }

func withoutAllDay(s *sourceSpec) { s.Template.Spec.AllDay = false }

func inheritSydney(item *v1alpha1.WorkItem) {
	item.Status.Inherited = &v1alpha1.Inherited{TimeZoneFrom: v1alpha1.ZoneFromNamespace, TimeZone: "Australia/Sydney"}
}

// spelling returns the fields of a spec that give its due time, such as "2027-03-01 Asia/Tokyo all-day".
func spelling(item *v1alpha1.WorkItem) string {
	text := string(item.Spec.DueDate)
	if item.Spec.DueTime != nil {
		text += item.Spec.DueTime.UTC().Format("2006-01-02T15:04Z")
	}
	if item.Spec.TimeZone != "" {
		text += " " + item.Spec.TimeZone
	}
	if deadline.IsAllDay(item) {
		text += " all-day"
	}
	return text
}

func TestWholeDayAtNineIsWrittenAsDueDate(t *testing.T) {
	t.Parallel()
	keep := func(*sourceSpec) {}
	inTemplate := func(s *sourceSpec) { s.Template.Spec.TimeZone = "Europe/Berlin" }
	for name, tc := range map[string]struct {
		change     func(*sourceSpec)
		date, want string
	}{
		"no zone":                   {keep, "2027-03-01", "2027-03-01 all-day"},
		"a zone":                    {inZone("Asia/Tokyo"), "2027-03-01", "2027-03-01 Asia/Tokyo all-day"},
		"UTC":                       {inZone("UTC"), "2027-03-01", "2027-03-01 UTC all-day"},
		"an instant in a zone":      {inZone("Asia/Tokyo"), "2027-03-01T23:00:00Z", "2027-03-01 Asia/Tokyo all-day"},
		"an instant without a zone": {keep, "2027-03-01T12:00:00Z", "2027-03-01T09:00Z all-day"},
		"another hour":              {dueAt("14:00"), "2027-03-01", "2027-03-01T14:00Z all-day"},
		"no hour":                   {dueAt(""), "2027-03-01", "2027-03-01T00:00Z all-day"},
		"no whole day":              {withoutAllDay, "2027-03-01", "2027-03-01T09:00Z"},
		"a zone in the template":    {inTemplate, "2027-03-01", "2027-03-01T09:00Z Europe/Berlin all-day"},
		"too early for dueDate":     {keep, "1970-06-01", "1970-06-01T09:00Z all-day"},
		"too late for dueDate":      {keep, "9999-12-31", "9999-12-31T09:00Z all-day"},
	} {
		s := newDaySource(t, tc.change)
		item := newItem(t, s, tc.date)
		if got := spelling(item); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
		inheritSydney(item)
		if again := reconcileItem(t, s, tc.date, item); again != item {
			t.Errorf("%s: the next reconcile writes %s, want no write", name, spelling(again))
		}
	}
}

func TestStoredDueTimeBecomesADayOnlyWithANewDate(t *testing.T) {
	t.Parallel()
	s := newDaySource(t)
	stored := newItem(t, s, "2027-03-01")
	stored.Spec.DueTime, stored.Spec.DueDate = deadline.ManifestDueTime(stored), ""
	if got := reconcileItem(t, s, "2027-03-01", stored); got != stored {
		t.Errorf("got %s for the same date, want no write", spelling(got))
	}
	if got, want := spelling(reconcileItem(t, s, "2027-06-01", stored)), "2027-06-01 all-day"; got != want {
		t.Errorf("got %s for a new date, want %s", got, want)
	}
	stored.Spec.AllDay = false
	if got, want := spelling(reconcileItem(t, s, "2027-06-01", stored)), "2027-06-01T09:00Z"; got != want {
		t.Errorf("got %s after a user has removed allDay, want %s", got, want)
	}
}

func TestDayWithAnInheritedZoneFollowsEditsOfItsSource(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		edit                    func(*sourceSpec)
		wantAtOnce, wantReapply string
	}{
		"a zone":       {inZone("America/New_York"), "2027-03-01 all-day", "2027-03-01 America/New_York all-day"},
		"no whole day": {withoutAllDay, "2027-03-01 all-day", "2027-03-01T09:00Z"},
		// In Sydney, that time is on 2 March.
		"another hour": {dueAt("14:00"), "2027-03-01T14:00Z all-day", "2027-03-01T14:00Z all-day"},
	} {
		original := newItem(t, newDaySource(t), "2027-03-01", inheritSydney)
		edited := newDaySource(t, tc.edit)
		item := reconcileItem(t, edited, "2027-03-01", original).DeepCopy()
		if got := spelling(item); got != tc.wantAtOnce {
			t.Errorf("%s: got %s after the edit, want %s", name, got, tc.wantAtOnce)
		}
		item.Annotations[v1alpha1.AnnotationReapplyTemplate] = "true"
		if got := spelling(reconcileItem(t, edited, "2027-03-01", item)); got != tc.wantReapply {
			t.Errorf("%s: got %s with the new template, want %s", name, got, tc.wantReapply)
		}
		moved := reconcileItem(t, edited, "2027-06-01", original)
		if got, want := spelling(moved), spelling(newItem(t, edited, "2027-06-01")); got != want {
			t.Errorf("%s: got %s for a new date, want %s as for a new item", name, got, want)
		}
	}
}

func TestEmptyListDiffersFromAnAbsentOne(t *testing.T) {
	t.Parallel()
	absent := newDaySource(t)
	empty := newDaySource(t, func(s *sourceSpec) { s.Template.Spec.Notify = []v1alpha1.NotifyTarget{} })
	pager := newDaySource(t, func(s *sourceSpec) { s.Template.Spec.Notify = wrappers.Targets([]string{"pager"}) })
	for before, after := range map[*datesource.Source]*datesource.Source{absent: empty, empty: absent} {
		item := newItem(t, before, march)
		steps := after.PlanSteps(newCertificate(), taskFor(t, after, march), []*v1alpha1.WorkItem{item}, february.Time)
		if !steps.IsOutdated || len(steps.Change) > 0 {
			t.Errorf("got %+v after an edit of the template, want an outdated item and no write", steps)
		}
		want := newItem(t, after, june).Spec.Notify
		if got := reconcileItem(t, after, june, item).Spec.Notify; !reflect.DeepEqual(got, want) {
			t.Errorf("got %#v for a new date, want %#v", got, want)
		}
		item.Spec.Notify = want
		if got := reconcileItem(t, pager, june, item).Spec.Notify; !reflect.DeepEqual(got, want) {
			t.Errorf("got %#v after a user's edit, want %#v", got, want)
		}
	}
}

func TestClassFollowsItsExpression(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("object.status.notAfter", func(spec *v1alpha1.WorkItemSourceSpec) {
		spec.ClassNameExpression = "object.metadata.annotations.class"
		spec.Template.Spec.ClassName = "standard"
	}))
	o := newCertificate()
	annotations := o.Content["metadata"].(map[string]any)["annotations"].(map[string]any)
	annotations["class"] = "On Call"
	task, err := s.Evaluate(o)
	if task == nil || err == nil || !strings.Contains(err.Error(), `classNameExpression: "On Call" is not the name`) {
		t.Fatalf("got %v and %v, want a task and an error that names the value", task, err)
	}
	item := s.NewItem(o, task, "shop", func(string) bool { return false })
	for _, step := range []struct{ value, want string }{{"On Call", "standard"}, {"urgent", "urgent"}, {"Urgent!", "urgent"}, {"", "standard"}} {
		annotations["class"] = step.value
		task, _ = s.Evaluate(o)
		for _, change := range s.PlanSteps(o, task, []*v1alpha1.WorkItem{item}, time.Time{}).Change {
			item = change.To
		}
		if item.Spec.ClassName != step.want {
			t.Errorf("the annotation %q gives the class %q, want %q", step.value, item.Spec.ClassName, step.want)
		}
	}
}
