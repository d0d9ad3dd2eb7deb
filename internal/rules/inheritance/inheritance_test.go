// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package inheritance_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	berlin = "Europe/Berlin"
	tokyo  = "Asia/Tokyo"
)

var (
	chat      = wrappers.Targets([]string{"chat"})
	pager     = wrappers.Targets([]string{"pager"})
	reminders = []v1alpha1.Reminder{{Before: "7d"}}

	findClass = inheritance.FindIn([]v1alpha1.WorkItemClass{
		{Name: "default", Spec: v1alpha1.WorkItemClassSpec{TimeZone: berlin, Notify: chat, Reminders: reminders, RepeatEvery: "1w"}},
		{Name: "urgent", Spec: v1alpha1.WorkItemClassSpec{Notify: pager}},
		{Name: "empty"},
	})
	ofDefault = v1alpha1.Settings{TimeZone: berlin, Notify: chat, Reminders: reminders, RepeatEvery: "1w"}
)

type spec = v1alpha1.WorkItemSpec

func newItem(s spec) *v1alpha1.WorkItem {
	if s.DueTime == nil {
		s.DueDate = "2035-03-01"
	}
	return &v1alpha1.WorkItem{Generation: 1, Spec: s, Status: v1alpha1.WorkItemStatus{ObservedGeneration: 1}}
}

func TestItemGetsTheFieldsThatItOmits(t *testing.T) {
	t.Parallel()
	none := []v1alpha1.NotifyTarget{}
	noon := &metav1.Time{Time: time.Date(2035, 3, 1, 12, 0, 0, 0, time.UTC)}
	for name, tc := range map[string]struct {
		spec      spec
		namespace inheritance.Namespace
		want      v1alpha1.Settings
	}{
		"the default class":           {want: ofDefault},
		"the namespace's class":       {namespace: inheritance.Namespace{ClassName: "urgent"}, want: v1alpha1.Settings{Notify: pager}},
		"an empty class":              {spec: spec{ClassName: "empty"}},
		"notify ends the default":     {spec: spec{Notify: pager}, want: v1alpha1.Settings{Notify: pager}},
		"an empty notify ends it too": {spec: spec{Notify: none}, want: v1alpha1.Settings{Notify: none}},
		"className before annotation": {spec: spec{ClassName: "default"}, namespace: inheritance.Namespace{ClassName: "urgent"}, want: ofDefault},
		"lists are not merged": {
			spec: spec{ClassName: "default", Notify: pager, Reminders: []v1alpha1.Reminder{}, RepeatEvery: "1d"},
			want: v1alpha1.Settings{TimeZone: berlin, Notify: pager, Reminders: []v1alpha1.Reminder{}, RepeatEvery: "1d"},
		},
		"the namespace's zone without a class": {
			spec: spec{Notify: pager}, namespace: inheritance.Namespace{TimeZone: tokyo}, want: v1alpha1.Settings{TimeZone: tokyo, Notify: pager},
		},
		"the namespace's zone before the class's": {
			namespace: inheritance.Namespace{TimeZone: tokyo},
			want:      v1alpha1.Settings{TimeZone: tokyo, Notify: chat, Reminders: reminders, RepeatEvery: "1w"},
		},
		"no zone for a time": {
			spec: spec{ClassName: "urgent", DueTime: noon, AllDay: true}, namespace: inheritance.Namespace{TimeZone: tokyo},
			want: v1alpha1.Settings{Notify: pager},
		},
		"no zone beside that of the renewal": {
			spec:      spec{ClassName: "urgent", Renewal: &v1alpha1.Renewal{TimeZone: berlin}},
			namespace: inheritance.Namespace{TimeZone: tokyo}, want: v1alpha1.Settings{Notify: pager},
		},
	} {
		item := newItem(tc.spec)
		result := inheritance.Resolve(item, inheritance.Defaults{FindClass: findClass, Namespace: &tc.namespace})
		if diff := cmp.Diff(tc.want, inheritance.Apply(item, result.Inherited).Settings()); diff != "" || result.Problem != "" {
			t.Errorf("%s: got the problem %q, want none, and the settings (-want +got):\n%s", name, result.Problem, diff)
		}
	}
}

func TestWhatIsMissingTakesNothingAway(t *testing.T) {
	t.Parallel()
	inTokyo := &inheritance.Namespace{TimeZone: tokyo}
	for name, tc := range map[string]struct {
		before      *inheritance.Namespace
		after       inheritance.Defaults
		wantProblem string
	}{
		"a deleted class":         {&inheritance.Namespace{}, inheritance.Defaults{Namespace: &inheritance.Namespace{}}, `"default"`},
		"a deleted class, a zone": {inTokyo, inheritance.Defaults{Namespace: inTokyo}, `"default"`},
		"nothing is readable":     {inTokyo, inheritance.Defaults{}, `"default"`},
		"an unreadable namespace": {&inheritance.Namespace{ClassName: "urgent", TimeZone: tokyo}, inheritance.Defaults{FindClass: findClass}, ""},
		"a mistyped class": {
			inTokyo, inheritance.Defaults{FindClass: findClass, Namespace: &inheritance.Namespace{ClassName: "Urgent", TimeZone: tokyo}}, `"Urgent"`,
		},
		"a mistyped zone": {inTokyo, inheritance.Defaults{FindClass: findClass, Namespace: &inheritance.Namespace{TimeZone: "tokyo"}}, tokyo},
		"a path as the zone": {
			inTokyo, inheritance.Defaults{FindClass: findClass, Namespace: &inheritance.Namespace{TimeZone: "./././UTC"}}, "./././UTC",
		},
	} {
		item := newItem(spec{})
		item.Status.Inherited = inheritance.Resolve(item, inheritance.Defaults{FindClass: findClass, Namespace: tc.before}).Inherited
		got := inheritance.Resolve(item, tc.after)
		if diff := cmp.Diff(item.Status.Inherited, got.Inherited); diff != "" {
			t.Errorf("%s changes the inherited values (-want +got):\n%s", name, diff)
		}
		if !strings.Contains(got.Problem, tc.wantProblem) || (got.Problem == "") != (tc.wantProblem == "") {
			t.Errorf("%s: got the problem %q, want one that names %q", name, got.Problem, tc.wantProblem)
		}
	}
}

func TestOnlyANamedClassIsRequired(t *testing.T) {
	t.Parallel()
	for _, d := range []inheritance.Defaults{{}, {Namespace: &inheritance.Namespace{}}, {FindClass: findClass}} {
		if got := inheritance.Resolve(newItem(spec{}), d); got != (inheritance.Result{}) {
			t.Errorf("got %+v, want neither a class nor a problem", got)
		}
		if got := inheritance.Resolve(newItem(spec{ClassName: "typo"}), d); got.Inherited != nil || got.Problem == "" {
			t.Errorf("got %+v for a missing class, want only a problem", got)
		}
	}
}

func TestDigestHasNoClass(t *testing.T) {
	t.Parallel()
	item := newItem(spec{DueTime: new(metav1.Unix(0, 0))})
	wrappers.Digest(item)
	if got := inheritance.Resolve(item, inheritance.Defaults{FindClass: findClass, Namespace: &inheritance.Namespace{}}); got.Inherited != nil {
		t.Errorf("got %+v, want no class", got.Inherited)
	}
}

func TestOnlyAChangedValueIsAnEdit(t *testing.T) {
	t.Parallel()
	item := newItem(spec{})
	item.Status.Inherited = &v1alpha1.Inherited{ClassName: "default", Notify: chat}
	if got := inheritance.Apply(item, &v1alpha1.Inherited{ClassName: "renamed", Notify: chat}); got.Status.ObservedGeneration != 1 {
		t.Error("another class with the same values counts as an edit")
	}
	if got := inheritance.Apply(item, &v1alpha1.Inherited{ClassName: "default", Notify: pager}); got.Status.ObservedGeneration == 1 {
		t.Error("another provider does not count as an edit")
	}
}
