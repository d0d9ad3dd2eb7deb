// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// Source is a compiled WorkItemSource. It is safe for concurrent use.
type Source struct {
	name        string
	spec        *v1alpha1.WorkItemSourceSpec
	zone        *time.Location
	objects     labels.Selector
	namespaces  labels.Selector
	date        *expression
	title       *expression
	description *expression
	assignee    *expression
	className   *expression
	// series is nil unless the source reads Prometheus.
	series *seriesRules
	// dateHash and textHash are the values for lastApplied.DateExpression and TextExpressions, which reveal an edit of the source.
	dateHash, textHash string
	// readsUnextended is set if the items must remember the validity of their certificate.
	readsUnextended bool
}

// Compile validates a WorkItemSource and compiles its selectors and expressions. An error names the invalid field.
func Compile(src *v1alpha1.WorkItemSource) (*Source, error) {
	spec := src.Spec.DeepCopy()
	s := &Source{
		name:     src.Name,
		spec:     spec,
		dateHash: hashDateSettings(spec),
		textHash: hashTextExpressions(spec),
	}
	var err error
	s.zone, err = time.LoadLocation(spec.TimeZone)
	if err != nil {
		return nil, fmt.Errorf("spec.timeZone: unknown time zone %s; use an IANA name such as Europe/Berlin", spec.TimeZone)
	}
	s.objects, err = compileSelector(spec.Selector)
	if err != nil {
		return nil, fmt.Errorf("spec.selector: %w", err)
	}
	s.namespaces, err = compileSelector(spec.NamespaceSelector)
	if err != nil {
		return nil, fmt.Errorf("spec.namespaceSelector: %w", err)
	}
	dateText := spec.DueTimeExpression
	if spec.Prometheus != nil {
		s.series, err = compileSeriesRules(spec)
		if err != nil {
			return nil, err
		}
		dateText = cmp.Or(dateText, defaultSeriesDate)
	}
	s.date, err = compileField(spec, dateText, resultDate)
	if err != nil {
		return nil, fmt.Errorf("spec.dueTimeExpression: %w", err)
	}
	for _, invalid := range s.date.listInvalidDurations() {
		if invalid.isAlwaysEvaluated { // No object can get a date.
			return nil, errors.New("spec.dueTimeExpression: " + invalid.message)
		}
	}
	s.readsUnextended = s.date != nil && s.date.hasField(unextendedField)
	s.title, err = compileField(spec, spec.TitleExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.titleExpression: %w", err)
	}
	s.description, err = compileField(spec, spec.DescriptionExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.descriptionExpression: %w", err)
	}
	s.assignee, err = compileField(spec, spec.AssigneeExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.assigneeExpression: %w", err)
	}
	s.className, err = compileField(spec, spec.ClassNameExpression, resultText)
	if err != nil {
		return nil, fmt.Errorf("spec.classNameExpression: %w", err)
	}
	if err := checkCertificates(spec, s.date); err != nil {
		return nil, err
	}
	return s, nil
}

// IsSameSpec reports whether two sources have the same spec.
func IsSameSpec(a, b *v1alpha1.WorkItemSource) bool {
	return equality.Semantic.DeepEqual(a.Spec, b.Spec) && itemfields.OmitSameLists(&a.Spec.Template.Spec, &b.Spec.Template.Spec)
}

// hashDateSettings returns a hash of the settings that determine where a source reads its dates.
func hashDateSettings(spec *v1alpha1.WorkItemSourceSpec) string {
	settings := []any{spec.Resource, spec.DueTimeExpression}
	// Items store this hash, and that of a source without spec.certificates must not change. With a nil value in it, an
	// upgrade would rewrite all items.
	if spec.Certificates != nil {
		settings = append(settings, spec.Certificates)
	}
	if spec.Prometheus != nil {
		settings = append(settings, spec.Prometheus.Query)
	}
	return itemfields.HashValue(settings)
}

// hashTextExpressions omits an unset classNameExpression, because items store the hash, and an upgrade must not rewrite them.
func hashTextExpressions(spec *v1alpha1.WorkItemSourceSpec) string {
	texts := []string{spec.TitleExpression, spec.DescriptionExpression, spec.AssigneeExpression}
	if spec.ClassNameExpression != "" {
		texts = append(texts, spec.ClassNameExpression)
	}
	return itemfields.HashValue(texts)
}

// compileSelector compiles a selector of the spec. One that is not set selects everything.
func compileSelector(selector *v1alpha1.Selector) (labels.Selector, error) {
	if selector == nil {
		return labels.Everything(), nil
	}
	return metav1.LabelSelectorAsSelector(selector.Unbounded())
}

// compileField compiles an expression of the spec. It returns nil for one that is not set.
func compileField(spec *v1alpha1.WorkItemSourceSpec, text string, want resultType) (*expression, error) {
	if text == "" {
		return nil, nil
	}
	e, err := compileExpression(spec, text, want)
	if err != nil {
		return nil, err
	}
	if err := checkKeptFields(spec, e); err != nil {
		return nil, err
	}
	return e, nil
}

// Object is the input of the rules: an unstructured object and its namespace, which are read-only.
type Object struct {
	// Content is the object; nil if it was deleted.
	Content map[string]any
	// Namespace is the object's Namespace, or the object itself if it is a Namespace. It is empty for other
	// cluster-scoped objects.
	Namespace map[string]any
	// Name, UID and Labels come from the object's metadata.
	Name, UID string
	Labels    map[string]string
	// CreationTime is the object's metadata.creationTimestamp.
	CreationTime time.Time
	// NamespaceLabels are the labels of Namespace.
	NamespaceLabels map[string]string
	// Series is nil unless the object comes from Prometheus. Expressions then read one of its samples instead of Content.
	Series *Series

	// item and otherSources are the variables that SetItems sets.
	item         map[string]any
	otherSources []string
	// now is the time of the reconcile, and openItem is nil if no item is open. SetItems sets them too.
	now      time.Time
	openItem *v1alpha1.WorkItem
	// latestItem is the item of the variable item. ownItems and otherItems are the arguments of SetItems.
	latestItem           *v1alpha1.WorkItem
	ownItems, otherItems []*v1alpha1.WorkItem
	// finishedElsewhere has the finished ones among the arguments of SetFormerItems.
	finishedElsewhere []*v1alpha1.WorkItem
	// hasFinishedItem is set if a user has completed or cancelled one of the items.
	hasFinishedItem bool
}

// Selects reports whether an object matches the source's selector and namespaceSelector.
func (s *Source) Selects(o *Object) bool {
	if s.series != nil {
		return true // The query selects. The namespaceSelector only limits where the items go.
	}
	return s.objects.Matches(labels.Set(o.Labels)) && s.namespaces.Matches(labels.Set(o.NamespaceLabels))
}
