// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func (st *sourceState) readsSeries() bool { return st.source.Spec.Prometheus != nil }

// listSeriesItemsElsewhere returns the items of a series in other namespaces. The series is still in the namespaces of current, and
// has left those of former.
func (s *objectSync) listSeriesItemsElsewhere(ctx context.Context) (current, former []*v1alpha1.WorkItem, err error) {
	items, err := s.listItems(ctx, s.state.source.Name+"/"+s.object.Name)
	for _, item := range slices.DeleteFunc(items, isBeingDeleted) {
		if item.Namespace == s.namespace {
			continue
		}
		if s.state.findObject(item.Namespace, s.object.Name) != nil {
			current = append(current, item)
		} else {
			former = append(former, item)
		}
	}
	return current, former, err
}

// listFormerSeriesItems is listFormerItems for a series. It also enqueues them, because each waits for its replacement here.
func (s *objectSync) listFormerSeriesItems(ctx context.Context) ([]*v1alpha1.WorkItem, error) {
	if s.object.Series == nil {
		return nil, nil
	}
	_, former, err := s.listSeriesItemsElsewhere(ctx)
	for _, item := range former {
		kube.EnqueueLowestPriority(s.queue, newObjectRequest(s.state.source.Name, item.Namespace, s.object.Name))
	}
	return former, err
}

func (s *objectSync) planMissingSeries(ctx context.Context) (datesource.Steps, error) {
	relocated, _, err := s.listSeriesItemsElsewhere(ctx)
	if err != nil {
		return datesource.Steps{}, err
	}
	steps, isAwaited := s.state.rules.PlanMissingSeries(s.object.Name, s.items, relocated, s.Clock.Now())
	s.result.isMissing = isAwaited
	return steps, nil
}

// warnAboutSeries is warnAboutObject for a series. That is no Kubernetes object, so its open items get the Event.
func (s *objectSync) warnAboutSeries(req ctrl.Request) {
	source := s.state.source
	open := slices.DeleteFunc(slices.Clone(s.items), func(item *v1alpha1.WorkItem) bool { return !deadline.Of(item).IsActive() })
	hasProblem := s.result.err != nil || s.result.isMissing
	if !hasProblem || len(open) == 0 {
		s.warnings.forgetRequest(req.NamespacedName)
		return
	}
	reason := v1alpha1.ConditionSeriesMissing
	message := "The query no longer returns this item's series, so the item keeps its date; repair the probe, or cancel the item"
	if s.result.err != nil {
		reason = reasonItemFailed
		message = "WorkItemSource " + source.Name + " has a problem with this item's series: " + s.result.err.Error()
	}
	isDue, recheck := s.warnings.shouldEmit(req.NamespacedName, message, s.Clock.Now())
	s.requeueAfter = apiutil.Sooner(s.requeueAfter, recheck)
	if !isDue {
		return
	}
	for _, item := range open {
		s.Events.Eventf(item, source, corev1.EventTypeWarning, reason, actionReconcile, "%s", message)
	}
}
