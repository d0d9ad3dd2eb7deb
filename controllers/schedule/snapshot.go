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
	work  digest.Work
	err   error
}

// isDigestDenied reports whether the schedule selects namespaces without being allowed to. The planner can read all
// namespaces, so the selector would show the schedule's author the items of other tenants.
func (p *reconciliation) isDigestDenied() bool {
	spec := p.schedule.Spec.Digest
	selectsNamespaces := spec != nil && spec.NamespaceSelector != nil
	return selectsNamespaces && !slices.Contains(p.DigestNamespaces, p.schedule.Namespace)
}

// loadSnapshot reads the work for the digests, once for all entries.
func (p *reconciliation) loadSnapshot(ctx context.Context) error {
	if p.snapshot == nil {
		s := &snapshot{}
		s.query, s.err = digest.NewQuery(p.schedule)
		if s.err == nil {
			s.work, s.err = p.listMatchingWork(ctx, s.query)
		}
		p.snapshot = s
	}
	return p.snapshot.err
}

// listMatchingWork reads from the API server. A cache may be stale, or empty for a namespace that it could not list, and
// the digest would then report that nothing is due.
func (p *reconciliation) listMatchingWork(ctx context.Context, q *digest.Query) (work digest.Work, err error) {
	ctx, stop := context.WithTimeout(ctx, listTimeout)
	defer stop()
	scope := p.schedule.Namespace
	namespaces := sets.New(p.schedule.Namespace)
	if q.NamespaceSelector != nil {
		namespaces, err = p.listNamespaces(ctx, q.NamespaceSelector)
		if err != nil {
			return work, err
		}
		scope = metav1.NamespaceAll
	}
	// List the schedules before the items. In the other order, an item that is created in between would be in neither list.
	var schedules v1alpha1.WorkItemScheduleList
	if err := p.API.List(ctx, &schedules, client.InNamespace(scope)); err != nil {
		return work, fmt.Errorf("listing WorkItemSchedules for the digest: %w", err)
	}
	schedules.Items = slices.DeleteFunc(schedules.Items, func(s v1alpha1.WorkItemSchedule) bool { return !namespaces.Has(s.Namespace) })
	existing := recurrence.ItemIndex{}
	token := ""
	for {
		var page v1alpha1.WorkItemList
		options := &client.ListOptions{Namespace: scope, LabelSelector: q.Selector, Limit: pageSize, Continue: token}
		if err := p.API.List(ctx, &page, options); err != nil {
			return work, fmt.Errorf("listing WorkItems for the digest: %w", err)
		}
		for i := range page.Items {
			item := &page.Items[i]
			existing.Add(item)
			if namespaces.Has(item.Namespace) && q.Matches(item, p.now) {
				work.Items = append(work.Items, trimForDigest(item))
			}
		}
		token = page.Continue
		if token == "" {
			break
		}
	}
	recurrence.AddScheduledWork(&work, q, schedules.Items, existing, p.now)
	return work, nil
}

// trimForDigest drops the large fields that a digest does not show, because all matching items are in memory at once.
func trimForDigest(item *v1alpha1.WorkItem) v1alpha1.WorkItem {
	trimmed := *item
	trimmed.ManagedFields = nil
	trimmed.Annotations = nil
	trimmed.OwnerReferences = nil
	trimmed.Spec.Description = ""
	trimmed.Spec.Links = nil
	trimmed.Spec.Notify = nil
	trimmed.Spec.Reminders = nil
	trimmed.Spec.Escalations = nil
	trimmed.Status.Notifications = nil
	return trimmed
}

func (p *reconciliation) listNamespaces(ctx context.Context, selector labels.Selector) (sets.Set[string], error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NamespaceList"))
	if err := p.API.List(ctx, &list, client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, fmt.Errorf("digest.namespaceSelector requires the planner to list Namespaces: %w", err)
	}
	names := sets.New[string]()
	for i := range list.Items {
		names.Insert(list.Items[i].Name)
	}
	return names, nil
}
