// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// listActiveNames returns the names of the active items in the namespace that match a label selector and, if
// isOverdueOnly is set, are overdue. It reports an empty result to the user.
func listActiveNames(ctx context.Context, f *cmdutil.Factory, labelSelector string, isOverdueOnly bool) ([]string, error) {
	selector, err := labels.Parse(labelSelector)
	if err != nil {
		return nil, cmdutil.UsageErrorf("invalid label selector: %w", err)
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	var names []string
	err = resource.ForEach(ctx, c, &v1alpha1.WorkItemList{}, func(item *v1alpha1.WorkItem) {
		if hasPhase := !isOverdueOnly || displayPhase(item) == v1alpha1.PhaseOverdue; hasPhase && lifecycle.IsActive(item) {
			names = append(names, item.Name)
		}
	}, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector})
	switch {
	case err != nil || len(names) > 0:
	case isOverdueOnly:
		fmt.Fprintf(f.MessageWriter(), "No overdue items in namespace %s.\n", namespace)
	default:
		fmt.Fprintf(f.MessageWriter(), "No active items match the selector in namespace %s.\n", namespace)
	}
	return names, err
}
