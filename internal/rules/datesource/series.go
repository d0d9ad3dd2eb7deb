// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Sample is one element of the result of a query.
type Sample struct {
	Labels map[string]string
	Value  float64
}

// Series is one object of a source that reads Prometheus: the samples that have the same identity, and whose item goes to the same
// namespace.
type Series struct {
	// Name is the identity as a PromQL selector, such as {instance="shop.example.com:443"}.
	Name, Namespace string
	// NamespaceError says why the item goes to spec.itemNamespace although spec.namespaceExpression wants another namespace.
	NamespaceError error

	samples []Sample
}

// seriesRules are the compiled settings that only a source of series has.
type seriesRules struct {
	// identityLabels are sorted, so that reordering them in the spec changes no identity.
	identityLabels      []string
	interval, tolerance time.Duration
	namespace           *expression
}

func compileSeriesRules(spec *v1alpha1.WorkItemSourceSpec) (*seriesRules, error) {
	rules := &seriesRules{}
	for _, label := range spec.Prometheus.IdentityLabels {
		rules.identityLabels = append(rules.identityLabels, string(label))
	}
	slices.Sort(rules.identityLabels)
	var err error
	rules.interval, err = datetime.ParseDuration(spec.Prometheus.Interval)
	if err != nil {
		return nil, fmt.Errorf("spec.prometheus.interval: %w", err)
	}
	rules.tolerance, err = datetime.ParseDuration(spec.Prometheus.Tolerance)
	if err != nil {
		return nil, fmt.Errorf("spec.prometheus.tolerance: %w", err)
	}
	rules.namespace, err = compileField(spec, spec.NamespaceExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.namespaceExpression: %w", err)
	}
	for _, variable := range []string{namespaceVariable, "item", "otherSources"} {
		if rules.namespace != nil && rules.namespace.hasVariable(variable) {
			return nil, errors.New("spec.namespaceExpression: the only variable is series, because the others depend on the result")
		}
	}
	return rules, nil
}

// Query returns the PromQL query of a source of series, and the time between its runs.
func (s *Source) Query() (query string, interval time.Duration) {
	return s.spec.Prometheus.Query, s.series.interval
}

// NamespaceLabels returns the labels of a namespace, and whether it exists.
type NamespaceLabels func(name string) (labels map[string]string, exists bool)

// GroupSamples turns the result of the source's query into its objects.
func (s *Source) GroupSamples(samples []Sample, labelsOf NamespaceLabels) []*Series {
	// Prometheus promises no order. Among duplicates with the same date, the first supplies the title, which must not alternate.
	byLabels := map[string]Sample{}
	for _, sample := range samples {
		byLabels[fmt.Sprintf("%q", sample.Labels)] = sample
	}
	type key struct{ namespace, name string }
	byKey := map[key]*Series{}
	var all []*Series
	for _, text := range slices.Sorted(maps.Keys(byLabels)) {
		sample := dropCredentials(byLabels[text])
		name := s.series.formatIdentity(sample)
		namespace, err := s.chooseNamespace(sample, labelsOf)
		series := byKey[key{namespace, name}]
		if series == nil {
			series = &Series{Name: name, Namespace: namespace}
			byKey[key{namespace, name}] = series
			all = append(all, series)
		}
		series.samples = append(series.samples, sample)
		if err != nil {
			series.NamespaceError = fmt.Errorf("the item is in %s because of namespaceExpression: %w", namespace, err)
		}
	}
	return all
}

// credentials matches the start of https://token@example.com and of user:password@example.com:5432, but no email address.
var credentials = regexp.MustCompile(`^(?:([\w+.-]+://)[^/?#]*|[^/@:\s]+:[^/\s]*)@`)

// dropCredentials keeps the credentials in a probe's target out of items and messages.
func dropCredentials(sample Sample) Sample {
	sample.Labels = maps.Clone(sample.Labels)
	for name, value := range sample.Labels {
		if strings.Contains(value, "@") && !strings.HasPrefix(value, "mailto:") {
			sample.Labels[name] = credentials.ReplaceAllString(value, "$1")
		}
	}
	return sample
}

// maxIdentity limits the name of a series in characters, because tenants can set labels of any length.
const maxIdentity = 253

func (r *seriesRules) formatIdentity(sample Sample) string {
	pairs := make([]string, len(r.identityLabels))
	for i, label := range r.identityLabels {
		pairs[i] = fmt.Sprintf("%s=%q", label, sample.Labels[label])
	}
	name := "{" + strings.Join(pairs, ", ") + "}"
	if shortened := apiutil.Shorten(name, maxIdentity); shortened != name {
		return shortened + SeriesUID(name)
	}
	return name
}

// SeriesUID returns what stands for the UID of an object in the items of a series. It does not depend on the source, so that a
// renamed source finds them.
func SeriesUID(name string) string {
	sum := sha256.Sum256([]byte(name))
	return hex.EncodeToString(sum[:16])
}

// chooseNamespace returns spec.itemNamespace along with any error, because a date in the wrong namespace still notifies.
func (s *Source) chooseNamespace(sample Sample, labelsOf NamespaceLabels) (string, error) {
	fallback := s.spec.ItemNamespace
	if s.series.namespace == nil {
		return fallback, nil
	}
	name, err := s.series.namespace.evaluateText(&Object{Content: sample.toVariable()}, &certificate.Reader{}, "")
	if errors.Is(err, ErrMissingField) {
		return fallback, errors.New("it reads a label that the series lacks; correct the name, or write series.labels.?NAME if that is optional")
	}
	if err != nil {
		return fallback, err
	}
	if name == "" || name == fallback {
		return fallback, nil
	}
	namespaceLabels, exists := labelsOf(name)
	if !exists {
		return fallback, fmt.Errorf("the namespace %.64q does not exist", name)
	}
	if !s.namespaces.Matches(labels.Set(namespaceLabels)) {
		return fallback, fmt.Errorf("spec.namespaceSelector does not match the namespace %s", name)
	}
	return name, nil
}

// toVariable returns the value of the CEL variable series.
func (sample Sample) toVariable() map[string]any {
	return map[string]any{"labels": sample.Labels, "value": sample.Value}
}

// Equal reports whether two results for the same series need the same items.
func (series *Series) Equal(other *Series) bool {
	isSame := func(a, b Sample) bool { return a.Value == b.Value && maps.Equal(a.Labels, b.Labels) }
	return slices.EqualFunc(series.samples, other.samples, isSame) && fmt.Sprint(series.NamespaceError) == fmt.Sprint(other.NamespaceError)
}
