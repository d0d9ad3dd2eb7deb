// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// itemSelector selects active items. An empty field selects all.
type itemSelector struct {
	labels, assignee             string
	isOverdueOnly, allNamespaces bool
}

// listActiveNames returns the names of the selected items by namespace. It reports an empty result to the user.
func listActiveNames(ctx context.Context, f *cmdutil.Factory, s itemSelector) (map[string][]string, error) {
	selector, err := labels.Parse(s.labels)
	if err != nil {
		return nil, cmdutil.UsageErrorf("invalid label selector: %w", err)
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	where := "namespace " + namespace
	if s.allNamespaces {
		namespace = metav1.NamespaceAll
		where = "any namespace"
	}
	names := map[string][]string{}
	addIfSelected := func(item *v1alpha1.WorkItem) {
		if s.assignee != "" && !apiutil.IsSameAssignee(item.Spec.Assignee, s.assignee) {
			return
		}
		entry := itemquery.NewEntry(item, f.Clock.Now())
		if s.isOverdueOnly && displayPhase(entry) != v1alpha1.PhaseOverdue {
			return
		}
		if deadline.Of(item).IsActive() {
			names[item.Namespace] = append(names[item.Namespace], item.Name)
		}
	}
	err = lister.ForEach(ctx, c, &v1alpha1.WorkItemList{}, addIfSelected,
		client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector})
	if err != nil {
		return nil, err
	}
	if len(names) > 0 {
		return names, nil
	}
	switch {
	case s.isOverdueOnly:
		fmt.Fprintf(f.MessageWriter(), "No overdue items in %s.\n", where)
	case s.assignee != "":
		fmt.Fprintf(f.MessageWriter(), "No active items are assigned to %q in %s.\n", s.assignee, where)
	default:
		fmt.Fprintf(f.MessageWriter(), "No active items match the selector in %s.\n", where)
	}
	return names, nil
}
