// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// CheckRetention adds a warning if a schedule may have deleted items of the period. The schedule's age proves nothing, because a
// restore resets it.
func (r *Report) CheckRetention(s *v1alpha1.WorkItemSchedule) {
	keep, err := datetime.ParseLeadTime(s.Spec.KeepFinished)
	if err != nil || !recurrence.HasSelectedWork(s, r.options.Selector) {
		return
	}
	cutoff := r.ExportTime.Add(-keep.Longest())
	if !r.From.Before(cutoff) {
		return
	}
	warning := fmt.Sprintf("Items of the schedule %s/%s that were finished before %s may be missing, because "+
		"keepFinished is %s; increase it, or export more often.",
		s.Namespace, s.Name, r.formatTime(cutoff, minuteLayout), s.Spec.KeepFinished)
	r.Warnings = append(r.Warnings, warning)
}

// CheckSourceRetention adds a warning if a source may have deleted missed deadlines of the period.
func (r *Report) CheckSourceRetention(s *v1alpha1.WorkItemSource) {
	keep := datesource.RecordRetention(&s.Spec)
	cutoff := r.ExportTime.Add(-keep)
	if !r.From.Before(cutoff) {
		return
	}
	if keep >= datesource.DefaultKeepWithdrawn && s.CreationTimestamp.After(cutoff) {
		return // Otherwise every export without a period would warn about every new source.
	}
	itemLabels := labels.Merge(s.Spec.Template.Metadata.ObjectMeta().Labels, labels.Set{v1alpha1.LabelSource: s.Name})
	if !r.options.Selector.Matches(itemLabels) {
		return
	}
	warning := fmt.Sprintf("Missed deadlines that the source %s withdrew before %s may be missing; "+
		"increase its keepWithdrawn, or export more often.", s.Name, r.formatTime(cutoff, minuteLayout))
	r.Warnings = append(r.Warnings, warning)
}
