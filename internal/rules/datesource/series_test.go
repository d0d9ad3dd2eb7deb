// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// march2030 is 2030-03-01T12:00:00Z.
const march2030 = 1898596800

func ofSeries(spec *v1alpha1.WorkItemSourceSpec) {
	spec.ItemNamespace = "platform"
	spec.Prometheus = &v1alpha1.SourcePrometheus{Query: "expiry", IdentityLabels: []v1alpha1.SeriesLabel{"instance"}, Interval: "5m", Tolerance: "1h"}
}

// newSeries returns the object for samples with one identity.
func newSeries(t *testing.T, s *datesource.Source, samples ...datesource.Sample) *datesource.Object {
	t.Helper()
	all := s.GroupSamples(samples, nil)
	if len(all) != 1 {
		t.Fatalf("got %d series, want 1", len(all))
	}
	return &datesource.Object{Name: all[0].Name, UID: datesource.SeriesUID(all[0].Name), Content: map[string]any{}, Series: all[0]}
}

func newSample(instance string, value float64) datesource.Sample {
	return datesource.Sample{Labels: map[string]string{"instance": instance, "day": "2031-04-05", "pod": fmt.Sprint(value)}, Value: value}
}

func TestSeriesGivesADateOrNamesTheCause(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		expression string
		value      float64
		want       string
	}{
		{"", march2030 + 0.9, "2030-03-01T12:00:00Z"},
		{"", math.NaN(), "it is NaN"},
		{"", math.Inf(1), "it is +Inf"},
		{"", 0, "it is 0"},
		{"", 90, "if it counts days"},
		{"", -62135596800, "before the year 2000"},
		{"", march2030 * 1000, "if it counts milliseconds"},
		{"timestamp(int(series.value)) - duration('24h')", march2030, "2030-02-28T12:00:00Z"},
		{"timestamp(int(series.value)) + duration('24h')", 0, "it is 0"},
		{"timestamp(int(series.value) / 1000)", march2030 * 1000, "2030-03-01T12:00:00Z"},
		{"series.labels.day", 1, "2031-04-05"},
		{"series.labels.dya", 1, "dueTimeExpression: no date because of a missing field (no such key: dya)"},
		{"'1999-01-01'", 1, "dueTimeExpression: the date is before the year 2000"},
	} {
		s := mustCompile(t, newSource(tc.expression, ofSeries))
		task, err := s.Evaluate(newSeries(t, s, newSample("shop", tc.value)))
		got := fmt.Sprint(err)
		if task != nil {
			got = task.Date.String()
		}
		if !strings.Contains(got, tc.want) || errors.Is(err, datesource.ErrNoDate) {
			t.Errorf("%q for %g: got %q, want %q and no withdrawal", tc.expression, tc.value, got, tc.want)
		}
	}
}

func TestOnlyNullWithdrawsTheItemOfASeries(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("null", ofSeries))
	if task, err := s.Evaluate(newSeries(t, s, newSample("shop", march2030))); task != nil || !errors.Is(err, datesource.ErrNoDate) {
		t.Errorf("got %v and %v, want no date", task, err)
	}
}

func TestEarliestUsableDuplicateSuppliesTheDateAndTheTitle(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries, func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "series.labels.pod" }))
	task, err := s.Evaluate(newSeries(t, s, newSample("shop", 2e9), newSample("shop", 0), newSample("shop", march2030)))
	if task == nil || task.Due.Unix() != march2030 || task.Title != fmt.Sprint(float64(march2030)) || err == nil {
		t.Errorf("got %+v and %v, want the task for March 2030, and the error of the zero", task, err)
	}
}

func TestSeriesWithoutAnIdentityLabelFails(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries))
	if task, err := s.Evaluate(newSeries(t, s, newSample("", march2030))); task != nil || !strings.Contains(fmt.Sprint(err), "no label instance") {
		t.Errorf("got %v and %v, want only an error that names the label", task, err)
	}
}

func TestItemOfASeriesHasNoPasswordAndABoundedIdentity(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries, func(s *v1alpha1.WorkItemSourceSpec) { s.DescriptionExpression = "series.labels.instance" }))
	names := map[string]bool{}
	for _, path := range []string{"", strings.Repeat("x", 9000) + "1", strings.Repeat("x", 9000) + "2"} {
		o := newSeries(t, s, newSample("https://probe:hunter2@shop.example.com/"+path, march2030))
		task, err := s.Evaluate(o)
		if err != nil {
			t.Fatal(err)
		}
		item := s.NewItem(o, task, "platform", func(string) bool { return false })
		if text := fmt.Sprint(item); strings.Contains(text, "hunter2") || len(o.Name) > 300 {
			t.Errorf("got %s, want no password and a short identity", text)
		}
		names[item.Name] = true
	}
	if len(names) != 3 {
		t.Errorf("got the names %v, want three", names)
	}
}

func TestMoveBelowTheToleranceIsIgnored(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries))
	now := time.Unix(march2030, 0).AddDate(-1, 0, 0)
	newItem := func(value float64) *v1alpha1.WorkItem {
		o := newSeries(t, s, newSample("shop", value))
		task, _ := s.Evaluate(o)
		return s.NewItem(o, task, "platform", func(string) bool { return false })
	}
	plan := func(value float64, items ...*v1alpha1.WorkItem) datesource.Steps {
		o := newSeries(t, s, newSample("shop", value))
		o.SetItems(items, nil, now)
		task, _ := s.Evaluate(o)
		return s.PlanSteps(o, task, items, now)
	}
	for move, wantChanges := range map[float64]int{-3600: 1, -3599: 0, 0: 0, 3599: 0, 3600: 1} {
		if steps := plan(march2030+move, newItem(march2030)); len(steps.Change) != wantChanges || len(steps.Create) > 0 {
			t.Errorf("a move by %g s gives %+v, want %d changes", move, steps, wantChanges)
		}
	}
	// The response to the first creation was lost.
	second := newItem(march2030 + 300)
	steps := plan(march2030+600, newItem(march2030), second)
	if len(steps.Change) != 1 || steps.Change[0].From != second || steps.Change[0].To.Spec.State != v1alpha1.StateCancelled {
		t.Errorf("got %+v, want the second of two items withdrawn", steps)
	}
}

func TestMistakeInASourceOfSeriesIsNamed(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*v1alpha1.WorkItemSourceSpec){
		"spec.titleExpression: ":              func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "object.metadata.name" },
		"the variables are series.labels":     func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "series.label.instance" },
		"use timestamp(int(series.value))":    func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "timestamp(series.value)" },
		"returns double, but must return a t": func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "series.value" },
		"the only variable is series":         func(s *v1alpha1.WorkItemSourceSpec) { s.NamespaceExpression = "namespace.metadata.name" },
	} {
		if _, err := datesource.Compile(newSource("", ofSeries, change)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestLabelsLoseOnlyCredentials(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries))
	for label, want := range map[string]string{
		"https://token@shop/a@b": "https://shop/a@b", "https://a:p@ss@shop": "https://shop", "ada:secret@db:5432": "db:5432",
		"ada@example.com": "ada@example.com", "mailto:ada@example.com": "mailto:ada@example.com", "registry:5000/a@sha256:1": "registry:5000/a@sha256:1",
	} {
		if got := newSeries(t, s, newSample(label, march2030)).Name; got != `{instance="`+want+`"}` {
			t.Errorf("%s: got %s, want %s", label, got, want)
		}
	}
}

func TestUnusableDuplicateDoesNotPostponeTheItem(t *testing.T) {
	t.Parallel()
	s := mustCompile(t, newSource("", ofSeries))
	o := newSeries(t, s, newSample("shop", march2030), newSample("shop", 2e9))
	task, _ := s.Evaluate(o)
	items := []*v1alpha1.WorkItem{s.NewItem(o, task, "platform", func(string) bool { return false })}
	for other, wantsMove := range map[float64]bool{2e9: false, 1.8e9: true} {
		o = newSeries(t, s, newSample("shop", math.NaN()), newSample("shop", other))
		o.SetItems(items, nil, time.Unix(1.7e9, 0))
		if task, err := s.Evaluate(o); (task != nil) != wantsMove || err == nil || errors.Is(err, datesource.ErrNoDate) {
			t.Errorf("beside %g: got %+v and %v, want an error, and a move = %t", other, task, err, wantsMove)
		}
	}
}

func TestMistypedLabelOfTheNamespaceIsReported(t *testing.T) {
	t.Parallel()
	for expression, wantsError := range map[string]bool{"series.labels.taem": true, "series.labels.?team": false} {
		s := mustCompile(t, newSource("", ofSeries, func(s *v1alpha1.WorkItemSourceSpec) { s.NamespaceExpression = expression }))
		if series := newSeries(t, s, newSample("shop", march2030)).Series; series.Namespace != "platform" || (series.NamespaceError != nil) != wantsError {
			t.Errorf("%s: got %+v, want platform, and an error = %t", expression, series, wantsError)
		}
	}
}
