// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// maxNamed is how many objects or namespaces a condition names.
const maxNamed = 3

// summary aggregates the results of a source's objects. Its lists are sorted, so that all replicas write the
// same messages.
type summary struct {
	objects, withItem, undated, openItems int32
	// pending is the number of objects that have not been reconciled yet.
	pending int
	// failed has "namespace/name: error" entries and outdated "namespace/name" entries.
	failed, outdated []string
	// missingSeries has a "namespace/name" entry for each series that has an open item, but that the query no longer returns.
	missingSeries []string
	// hidden has a "namespace/name: description" entry for each object with a hidden expiry.
	hidden []string
	// overLimit lists the objects that exceed their namespace's limit, and retryable lists those that now fit.
	overLimit, retryable []types.NamespacedName
	// twin is an example of a source with the same spec that has the items of some objects.
	twin string
	// missingField is an example of why an object has no date.
	missingField string
	// missingNamespaces lists the entries of spec.certificates.namespaces that do not exist.
	missingNamespaces []string
	// replaced has the objects that contain each replaced certificate, because a bundle is often copied to every namespace.
	replaced map[string]sets.Set[string]
	// namespaces are those in which an item has the template's class, and classProblem is the result of findClassProblem for them.
	namespaces   sets.Set[string]
	classProblem itemfields.Problem
}

func (st *sourceState) summarizeResults(items []v1alpha1.WorkItem) summary {
	st.mu.Lock()
	defer st.mu.Unlock()
	s := summary{pending: len(st.pending), replaced: map[string]sets.Set[string]{}, namespaces: sets.New[string]()}
	for request, result := range st.results {
		s.addResult(request, result)
	}
	for _, fd := range st.objects {
		if fd.namespace != "" && st.namespaces.getObject("", fd.namespace) == nil {
			s.missingNamespaces = append(s.missingNamespaces, fd.namespace)
		}
	}
	slices.Sort(s.failed)
	slices.Sort(s.outdated)
	slices.Sort(s.hidden)
	slices.Sort(s.missingSeries)
	slices.SortFunc(s.overLimit, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })

	used := map[string]int32{}
	for i := range items {
		if deadline.Of(&items[i]).IsActive() {
			s.openItems++
			used[items[i].Namespace]++
		}
	}
	for _, request := range s.overLimit {
		used[request.Namespace]++
		if used[request.Namespace] <= st.source.Spec.LimitPerNamespace {
			s.retryable = append(s.retryable, request)
		}
	}
	return s
}

func (s *summary) addResult(request types.NamespacedName, result objectResult) {
	if result.isMissing {
		s.missingSeries = append(s.missingSeries, formatObject(request))
		return
	}
	s.objects++
	if result.hasItem {
		s.withItem++
	}
	if result.hasItem && !result.hasOwnClass {
		s.namespaces.Insert(request.Namespace)
	}
	if result.noDate != nil {
		s.undated++
	}
	if errors.Is(result.noDate, datesource.ErrMissingField) {
		s.missingField = max(s.missingField, result.noDate.Error()) // The example must not depend on the order of the results.
	}
	s.twin = max(s.twin, result.twin)
	for _, certificate := range result.replaced {
		if s.replaced[certificate] == nil {
			s.replaced[certificate] = sets.New[string]()
		}
		s.replaced[certificate].Insert(formatObject(request))
	}
	if result.hidden != "" {
		s.hidden = append(s.hidden, formatObject(request)+": "+result.hidden)
	}
	if result.isOutdated {
		s.outdated = append(s.outdated, formatObject(request))
	}
	if errors.Is(result.err, errLimitReached) {
		s.overLimit = append(s.overLimit, request)
	} else if result.err != nil {
		s.failed = append(s.failed, formatObject(request)+": "+result.err.Error())
	}
}

func formatObject(request types.NamespacedName) string {
	_, object, _ := strings.Cut(request.Name, "/")
	return strings.TrimPrefix(request.Namespace+"/"+object, "/")
}

func (s *summary) countFailures() int32 {
	return int32(len(s.failed) + len(s.overLimit)) //nolint:gosec // No cluster has that many objects.
}

// describeProblems returns the message of each problem condition that is True, by condition type.
func (s *summary) describeProblems(src *v1alpha1.WorkItemSource) map[string]string {
	problems := map[string]string{}
	if len(s.failed) > 0 {
		problems[v1alpha1.ConditionObjectsFailed] = s.describeFailures()
	}
	if len(s.overLimit) > 0 {
		problems[v1alpha1.ConditionLimitReached] = s.describeLimit(src.Spec.LimitPerNamespace)
	}
	if len(s.outdated) > 0 {
		problems[v1alpha1.ConditionItemsOutdated] = fmt.Sprintf(
			"%d of %d open items have values from an earlier template or expression, including those for %s. "+
				"They are updated when their dates change; to update them now, run: kubectl annotate workitems -A -l %s=%s %s=true",
			len(s.outdated), s.openItems, joinExamples(s.outdated, ", "),
			v1alpha1.LabelSource, src.Name, v1alpha1.AnnotationReapplyTemplate)
	}
	if len(s.missingNamespaces) > 0 {
		problems[v1alpha1.ConditionNamespacesNotFound] = s.describeMissingNamespaces()
	}
	if len(s.replaced) > 0 {
		problems[v1alpha1.ConditionCertificatesReplaced] = s.describeReplaced()
	}
	if len(s.hidden) > 0 {
		problems[v1alpha1.ConditionExpiryHidden] = s.describeHidden()
	}
	if len(s.missingSeries) > 0 {
		problems[v1alpha1.ConditionSeriesMissing] = fmt.Sprintf(
			"the query no longer returns %d series, including %s. Their items keep their dates and still notify. Repair the probes, or "+
				"cancel the items if you have removed a probe or changed identityLabels; each has an Event %s",
			len(s.missingSeries), joinExamples(s.missingSeries, ", "), v1alpha1.ConditionSeriesMissing)
	}
	if s.twin != "" {
		problems[v1alpha1.ConditionDuplicate] = "WorkItemSource " + s.twin + " has the same spec, so no second item is created for " +
			"its objects; delete one of the sources, and the other adopts its items, or change one if both need items"
	}
	return problems
}

const hiddenRemedy = "Remove the expired certificate, or use certificateExpiries in spec.dueTimeExpression to get an item for each"

func (s *summary) describeHidden() string {
	return fmt.Sprintf("%d of %d objects have an expiry without an item: %s. %s",
		len(s.hidden), s.objects, joinExamples(s.hidden, "; "), hiddenRemedy)
}

// describeReplaced lists all replaced certificates, up to the length limit of a message, because nothing else shows them.
func (s *summary) describeReplaced() string {
	var entries []string
	for _, certificate := range slices.Sorted(maps.Keys(s.replaced)) {
		objects := sets.List(s.replaced[certificate])
		entry := certificate + " in " + joinExamples(objects, ", ")
		if len(objects) > maxNamed {
			entry += fmt.Sprintf(" and %d more", len(objects)-maxNamed)
		}
		entries = append(entries, entry)
	}
	return fmt.Sprintf("some certificates have no open item because their object has a later one with the same subject. "+
		"If one is still in use, copy it to an object of its own. Treated as replaced (%d): %s", len(entries), strings.Join(entries, "; "))
}

func (s *summary) describeMissingNamespaces() string {
	return "spec.certificates.namespaces lists namespaces that do not exist: " + strings.Join(s.missingNamespaces, ", ") +
		"; fix the names or create the namespaces"
}

func (s *summary) describeFailures() string {
	return fmt.Sprintf("%d of %d objects: %s", len(s.failed), s.objects, joinExamples(s.failed, "; "))
}

func (s *summary) describeLimit(limit int32) string {
	waiting := map[string]int{}
	for _, request := range s.overLimit {
		waiting[request.Namespace]++
	}
	var named []string
	for _, namespace := range slices.Sorted(maps.Keys(waiting)) {
		named = append(named, fmt.Sprintf("%s (%d dates without an item)", namespace, waiting[namespace]))
	}
	return fmt.Sprintf("%d namespaces have reached the limit of %d open items: %s; complete some items or increase spec.limitPerNamespace",
		len(waiting), limit, joinExamples(named, ", "))
}

func joinExamples(all []string, separator string) string {
	return strings.Join(all[:min(len(all), maxNamed)], separator)
}
