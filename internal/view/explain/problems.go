// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// ListProblems returns one word for each thing that prevents an item's notifications or is probably a mistake, most urgent
// first. It needs only the item, and omits the results of notifications, which diagnosis.Notified summarizes.
func ListProblems(item *v1alpha1.WorkItem, now time.Time) []string {
	var problems []string
	e := explainer{&snapshot.Snapshot{Item: item, Now: now}}
	if e.isNoLongerWatched() {
		problems = append(problems, string(NotWatched))
	}
	conditions := item.Status.Conditions
	if ready := meta.FindStatusCondition(conditions, v1alpha1.ConditionReady); ready != nil && ready.Status == metav1.ConditionFalse {
		problems = append(problems, ready.Reason)
	}
	// Ready reports a missing provider only while a notification waits for it.
	isProviderMissing := meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionProviderMissing)
	if isProviderMissing && !slices.Contains(problems, v1alpha1.ReasonProviderNotFound) {
		problems = append(problems, v1alpha1.ReasonProviderNotFound)
	}
	for _, conditionType := range []string{v1alpha1.ConditionIncidentUnresolved, v1alpha1.ConditionDeletionResolveMissing} {
		if meta.IsStatusConditionTrue(conditions, conditionType) {
			problems = append(problems, conditionType)
		}
	}
	for _, warning := range lifecycle.ListWarnings(item) {
		problems = append(problems, warning.Name)
	}
	return problems
}

// isNoLongerWatched reports whether the operator has reconciled the item before, and is now late.
func (e explainer) isNoLongerWatched() bool {
	wasReconciled := e.Item.Status.ObservedGeneration > 0 // The API server sets -1 for a new item.
	if !wasReconciled || e.Item.DeletionTimestamp != nil {
		return false
	}
	if !e.needsReconciliation(lifecycle.Evaluate(e.Item, nil, e.Now)) {
		return false
	}
	return e.Now.Sub(e.unreconciledSince()) >= reconcileGracePeriod
}
