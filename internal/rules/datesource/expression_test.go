// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	kubecel "github.com/google/cel-go/cel"
	"k8s.io/apiserver/pkg/cel/environment"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

func annotatedObject() *datesource.Object {
	return &datesource.Object{Name: "web", Content: map[string]any{
		"metadata": map[string]any{"namespace": "shop", "annotations": map[string]any{
			"t": "2027-03-01T12:00:00Z", "ttl": "36h", "n": "1803902400", "on": "true", "note": "until 2027-03-01 or 2027-04-01",
		}},
		"spec": map[string]any{"replicas": int64(3), "times": []any{"2027-05-01T00:00:00Z", "2027-02-01T00:00:00Z"}},
		"data": map[string]any{"large": strings.Repeat("x", 900<<10), "t": "2027-03-01T12:00:00Z"},
	}}
}

func TestExpressionsMatchKubernetes(t *testing.T) {
	t.Parallel()
	reference, err := environment.MustBaseEnvSet(environment.DefaultCompatibilityVersion()).StoredExpressionsEnv().
		Extend(kubecel.Variable("object", kubecel.DynType))
	if err != nil {
		t.Fatal(err)
	}
	object := annotatedObject()
	for _, expression := range []string{
		"timestamp(object.metadata.annotations['t'])",
		"timestamp(object.metadata.annotations.t) + duration(object.metadata.annotations['ttl'])",
		"timestamp(int(object.metadata.annotations['n']))",
		"timestamp(object['metadata']['annotations']['t']).getHours()",
		"timestamp(object.spec.times[0])",
		"bool(object.metadata.annotations['on'])",
		"size(object.metadata.annotations['ttl'])",
		"object.spec['replicas']",
		"object.spec.times[0] + object.spec.times[1]",
		"object.spec.times[0] > object.spec.times[1]",
		"size(object.spec.times) < 2.5",
		"timestamp(object.metadata.?annotations[?'t'].orValue(''))",
		"object.?status.?notAfter.orValue('none')",
		"object.metadata.?namespace.orValue('none')",
		"object.spec.times.map(t, timestamp(t)).min()",
		"timestamp(object.spec.times.max())",
		"timestamp(object.spec.times.sort()[0])",
		"timestamp(object.spec.times.filter(t, t != '').first().value())",
		"object.metadata.annotations.exists(k, v, k == 'ttl' && v == '36h')",
		"sets.contains(object.spec.times, ['2027-02-01T00:00:00Z'])",
		"object.metadata.annotations['note'].find('[0-9-]{10}')",
		"object.metadata.annotations['note'].findAll('[0-9-]{10}').join(' ')",
		"'%s!'.format([object.metadata.annotations['ttl']])",
		"timestamp(object.data['t'])",
		"'t' in object.data ? object.data.t : 'none'",
		"has(object.data) && object.data.exists(k, k == 't')",
		"object.?data.orValue({}).size()",
	} {
		text := "string(" + expression + ")"
		ast, issues := reference.Compile(text)
		if issues.Err() != nil {
			t.Fatal(issues.Err())
		}
		program, err := reference.Program(ast)
		if err != nil {
			t.Fatal(err)
		}
		want, _, err := program.Eval(map[string]any{"object": object.Content})
		if err != nil {
			t.Errorf("%s in Kubernetes: %v", expression, err)
			continue
		}
		s, err := datesource.Compile(newSource("'2027-03-01'", func(spec *v1alpha1.WorkItemSourceSpec) { spec.TitleExpression = text }))
		if err != nil {
			t.Errorf("%s: %v", expression, err)
			continue
		}
		if task, err := s.Evaluate(object); err != nil || task.Title != want.Value() {
			t.Errorf("%s: got %q and %v, want %q", expression, task.Title, err, want.Value())
		}
	}
}

func TestOptionalResultsAreUnwrapped(t *testing.T) {
	t.Parallel()
	for _, expression := range []string{
		"object.metadata.?annotations[?'t']",
		"object.data[?'t'].optMap(t, timestamp(t))",
		"timestamp(object.metadata.?annotations[?'t'].value())",
	} {
		task, err := mustCompile(t, newSource(expression)).Evaluate(annotatedObject())
		if err != nil || task.Due.Format(time.RFC3339) != "2027-03-01T12:00:00Z" {
			t.Errorf("%s: got %v, %v", expression, task, err)
		}
	}
	for _, expression := range []string{"object.?status.notAfter", "object.?status.notAfter.orValue(null)", "optional.none()"} {
		if task, err := mustCompile(t, newSource(expression)).Evaluate(annotatedObject()); !errors.Is(err, datesource.ErrNoDate) {
			t.Errorf("%s: got %v, %v", expression, task, err)
		}
	}
}

func TestMetadataOnlyRejectsOtherFields(t *testing.T) {
	t.Parallel()
	metadataOnly := func(spec *v1alpha1.WorkItemSourceSpec) { spec.Read = v1alpha1.SourcePartMetadata }
	mustCompile(t, newSource("object.metadata.?annotations[?object.kind]", metadataOnly))
	_, err := datesource.Compile(newSource("object.?data.expires", metadataOnly))
	if err == nil || !strings.Contains(err.Error(), "object.data is never present, because spec.read") {
		t.Errorf("got %v, want an error that names the field", err)
	}
}
