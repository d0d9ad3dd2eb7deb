// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list

const (
	// pageSize is the number of WorkItems per list request.
	pageSize = 500
	// listTimeout leaves the reconcile enough time to report a list that is too slow.
	listTimeout = kube.ReconcileTimeout * 4 / 5
)

// snapshot holds the items that the digests of one reconcile list, or the error that prevented reading them.
type snapshot struct {
	query *digest.Query
	items []v1alpha1.WorkItem
	err   error
}

// SetDigestNamespaces names the namespaces whose schedules may use spec.digest.namespaceSelector. Call it before the
// manager starts.
func (r *Reconciler) SetDigestNamespaces(namespaces []string) { r.digestNamespaces = namespaces }

// isDigestDenied reports whether the schedule selects namespaces without being allowed to. The planner can read all
// namespaces, so the selector would show the schedule's author the items of other tenants.
func (p *reconciliation) isDigestDenied() bool {
	spec := p.schedule.Spec.Digest
	return spec != nil && spec.NamespaceSelector != nil && !slices.Contains(p.digestNamespaces, p.schedule.Namespace)
}

// fillDigest turns an entry's new item into its digest. All entries share one snapshot.
func (p *reconciliation) fillDigest(ctx context.Context, item *v1alpha1.WorkItem, entry v1alpha1.ScheduledFor) error {
	if p.snapshot == nil {
		s := &snapshot{}
		if s.query, s.err = digest.NewQuery(p.schedule); s.err == nil {
			s.items, s.err = p.listMatchingItems(ctx, s.query)
		}
		p.snapshot = s
	}
	if p.snapshot.err != nil {
		return p.snapshot.err
	}
	recurrence.FillDigest(item, p.snapshot.query.Summarize(entry, p.snapshot.items, p.now), p.now)
	return nil
}

// listMatchingItems reads from the API server. A cache may be stale, or empty for a namespace that it could not list, and
// the digest would then report that nothing is due.
func (p *reconciliation) listMatchingItems(ctx context.Context, q *digest.Query) ([]v1alpha1.WorkItem, error) {
	ctx, stop := context.WithTimeout(ctx, listTimeout)
	defer stop()
	scope, namespaces := p.schedule.Namespace, sets.New(p.schedule.Namespace)
	if q.NamespaceSelector != nil {
		selected, err := p.listNamespaces(ctx, q.NamespaceSelector)
		if err != nil {
			return nil, err
		}
		scope, namespaces = metav1.NamespaceAll, selected
	}
	var items []v1alpha1.WorkItem
	for token := ""; ; {
		var page v1alpha1.WorkItemList
		options := &client.ListOptions{Namespace: scope, LabelSelector: q.Selector, Limit: pageSize, Continue: token}
		if err := p.api.List(ctx, &page, options); err != nil {
			return nil, fmt.Errorf("listing WorkItems for the digest: %w", err)
		}
		for i := range page.Items {
			if item := &page.Items[i]; namespaces.Has(item.Namespace) && q.Matches(item, p.now) {
				items = append(items, trimForDigest(item))
			}
		}
		if token = page.Continue; token == "" {
			return items, nil
		}
	}
}

// trimForDigest drops the large fields that a digest does not show, because all matching items are in memory at once.
func trimForDigest(item *v1alpha1.WorkItem) v1alpha1.WorkItem {
	trimmed := *item
	trimmed.ManagedFields, trimmed.Annotations, trimmed.OwnerReferences = nil, nil, nil
	trimmed.Spec.Description, trimmed.Spec.Links, trimmed.Spec.Notify, trimmed.Spec.Reminders, trimmed.Spec.Escalations = "", nil, nil, nil, nil
	trimmed.Status.Notifications = nil
	return trimmed
}

func (p *reconciliation) listNamespaces(ctx context.Context, selector labels.Selector) (sets.Set[string], error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NamespaceList"))
	if err := p.api.List(ctx, &list, client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, fmt.Errorf("digest.namespaceSelector requires the planner to list Namespaces: %w", err)
	}
	names := sets.New[string]()
	for i := range list.Items {
		names.Insert(list.Items[i].Name)
	}
	return names, nil
}
