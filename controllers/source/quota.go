// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// quotaHint returns the suffix for the error of a rejected item. If a ResourceQuota is full, it names the source with the most
// withdrawn items in the namespace, which is often not the source that has failed. Otherwise it is empty.
func (s *objectSync) quotaHint(ctx context.Context, rejection error) string {
	if !kube.IsQuotaExceeded(rejection) {
		return ""
	}
	var items v1alpha1.WorkItemList
	fromSources := client.HasLabels{v1alpha1.LabelSource}
	if err := s.Client.List(ctx, &items, client.InNamespace(s.namespace), fromSources, client.UnsafeDisableDeepCopy); err != nil {
		return ""
	}
	counts := map[string]int{}
	for i := range items.Items {
		item := &items.Items[i]
		if item.Status.Phase == v1alpha1.PhaseCancelled && item.Annotations[v1alpha1.AnnotationWithdrawnDate] != "" {
			counts[item.Labels[v1alpha1.LabelSource]]++
		}
	}
	if len(counts) == 0 {
		return ""
	}
	sources := slices.Sorted(maps.Keys(counts))
	largest := slices.MaxFunc(sources, func(a, b string) int { return cmp.Compare(counts[a], counts[b]) })
	return fmt.Sprintf("; the quota includes the withdrawn items of the source %s (%d). Raise it or shorten that source's "+
		"spec.keepWithdrawn. To delete these items now, also from reports, run: %s",
		largest, counts[largest], deleteWithdrawnCommand(s.namespace, largest))
}

// deleteWithdrawnCommand spares the items that a user has cancelled, because the source would create them again and notify.
func deleteWithdrawnCommand(namespace, source string) string {
	annotation := strings.ReplaceAll(v1alpha1.AnnotationWithdrawnDate, ".", `\.`)
	list := fmt.Sprintf("kubectl -n %s get workitems -l %s=%s --field-selector status.phase=Cancelled "+
		"-o jsonpath='{.items[?(@.metadata.annotations.%s)].metadata.name}'", namespace, v1alpha1.LabelSource, source, annotation)
	return fmt.Sprintf("kubectl -n %s delete workitems $(%s)", namespace, list)
}
