// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// mergeTemplates finds the items that have values from an earlier template, and updates those that a user has annotated.
func (p *reconciliation) mergeTemplates(ctx context.Context) error {
	for name, item := range p.items {
		isOutdated, err := p.mergeTemplate(ctx, item)
		if err != nil {
			return fmt.Errorf("merging the template into WorkItem %s: %w", name, err)
		}
		if isOutdated {
			p.outdated = append(p.outdated, name)
		}
	}
	return nil
}

func (p *reconciliation) mergeTemplate(ctx context.Context, cached *v1alpha1.WorkItem) (isOutdated bool, err error) {
	// Every change that a merge makes also changes an annotation: the request or the record.
	merged, isOutdated := recurrence.MergeTemplate(p.schedule, cached)
	if maps.Equal(merged.Annotations, cached.Annotations) {
		return isOutdated, nil
	}
	isOutdatedUntilWritten := isOutdated || !reflect.DeepEqual(merged.Spec, cached.Spec) // An empty list differs from an absent one.
	if p.isBackingOff(cached) {
		return isOutdatedUntilWritten, nil
	}
	// The cache drops managedFields and most annotations, which show what a user has edited.
	live := &v1alpha1.WorkItem{}
	if err := p.API.Get(ctx, client.ObjectKeyFromObject(cached), live); err != nil {
		return false, kube.IgnoreObjectNotFound(err)
	}
	if !recurrence.BelongsToSchedule(p.schedule, live) {
		return false, nil
	}
	p.items[live.Name] = live
	merged, isOutdated = recurrence.MergeTemplate(p.schedule, live)
	if maps.Equal(merged.Annotations, live.Annotations) {
		return isOutdated, nil
	}
	isWritten, err := p.patchItem(ctx, merged, "be updated")
	if !isWritten {
		return isOutdatedUntilWritten, err
	}
	return isOutdated, nil
}

// describeOutdatedItems returns the message of ItemsOutdated. There must be an outdated item.
func (p *reconciliation) describeOutdatedItems() string {
	return fmt.Sprintf("%s values from an earlier template, including %s. "+
		"To update the fields that no user has edited, run: kubectl annotate workitems -n %s -l %s=%s %s=true",
		apiutil.Pluralize(len(p.outdated), "open item has", "open items have"), slices.Min(p.outdated),
		p.schedule.Namespace, v1alpha1.LabelSchedule, recurrence.LabelValue(p.schedule.Name), v1alpha1.AnnotationReapplyTemplate)
}

// warnAboutOutdatedItems emits an Event when ItemsOutdated appears. Its message changes with each item that is completed,
// which is no new problem.
func (p *reconciliation) warnAboutOutdatedItems(before, after *v1alpha1.WorkItemSchedule) {
	current := meta.FindStatusCondition(after.Status.Conditions, v1alpha1.ConditionItemsOutdated)
	if current != nil && !meta.IsStatusConditionTrue(before.Status.Conditions, v1alpha1.ConditionItemsOutdated) {
		p.Events.Eventf(after, nil, corev1.EventTypeWarning, current.Reason, actionFollow, "%s", current.Message)
	}
}
