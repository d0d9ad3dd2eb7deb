// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// maxNamedNamespaces limits how many namespaces a warning names.
const maxNamedNamespaces = 5

// listDigestWork returns the work that a digest in a namespace chooses from, as far as the user may list it.
func listDigestWork(
	ctx context.Context, f *cmdutil.Factory, c client.Client, own string, q *digest.Query,
) (work digest.Work, err error) {
	if q.NamespaceSelector == nil {
		err = addWork(ctx, f, c, &work, q, own, []string{own})
		return work, err
	}
	var namespaces []string
	err = lister.ForEach(ctx, c, &corev1.NamespaceList{}, func(ns *corev1.Namespace) {
		namespaces = append(namespaces, ns.Name)
	}, client.MatchingLabelsSelector{Selector: q.NamespaceSelector})
	if apierrors.IsForbidden(err) {
		f.Notef("the preview evaluates digest.namespaceSelector with your permissions; the operator uses its own to send the digest")
	}
	if err != nil {
		return work, err
	}
	err = addWork(ctx, f, c, &work, q, metav1.NamespaceAll, namespaces)
	if apierrors.IsForbidden(err) {
		err = addPermittedWork(ctx, f, c, &work, q, namespaces)
	}
	return work, err
}

// addPermittedWork lists each namespace separately, and warns about those that the user may not list.
func addPermittedWork(
	ctx context.Context, f *cmdutil.Factory, c client.Client, work *digest.Work, q *digest.Query, namespaces []string,
) error {
	var denied []string
	for _, namespace := range namespaces {
		err := addWork(ctx, f, c, work, q, namespace, namespaces)
		if apierrors.IsForbidden(err) {
			denied = append(denied, namespace)
			continue
		}
		if err != nil {
			return err
		}
	}
	if len(denied) > 0 {
		names := strings.Join(denied[:min(len(denied), maxNamedNamespaces)], ", ")
		if len(denied) > maxNamedNamespaces {
			names += ", …"
		}
		f.Warn("the preview and its counts are incomplete",
			fmt.Errorf("you lack permission to list work items in %d of %d selected namespaces: %s", len(denied), len(namespaces), names))
	}
	return nil
}

// addWork lists the items and schedules of a scope, and adds the work of those in the selected namespaces.
func addWork(
	ctx context.Context, f *cmdutil.Factory, c client.Client, work *digest.Work, q *digest.Query, scope string, selected []string,
) error {
	schedules, schedulesErr := resource.ListSchedules(ctx, c, scope)
	items, err := resource.ListItems(ctx, c, client.InNamespace(scope), client.MatchingLabelsSelector{Selector: q.Selector})
	if err != nil {
		return err
	}
	f.Warn("the preview lacks the items that schedules will create", schedulesErr)
	existing := recurrence.ItemIndex{}
	for i := range items {
		existing.Add(&items[i])
		if slices.Contains(selected, items[i].Namespace) {
			work.Items = append(work.Items, items[i])
		}
	}
	schedules = slices.DeleteFunc(schedules, func(s v1alpha1.WorkItemSchedule) bool {
		return !slices.Contains(selected, s.Namespace)
	})
	recurrence.AddScheduledWork(work, q, schedules, existing, f.Clock.Now())
	return nil
}
