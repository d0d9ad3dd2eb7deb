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
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
)

// maxNamedNamespaces limits how many namespaces a warning names.
const maxNamedNamespaces = 5

// listDigestItems returns the items that a digest in a namespace chooses from, as far as the user may list them.
func listDigestItems(ctx context.Context, f *cmdutil.Factory, c client.Client, own string, q *digest.Query) ([]v1alpha1.WorkItem, error) {
	if q.NamespaceSelector == nil {
		return listItems(ctx, c, own, q)
	}
	var namespaces []string
	err := resource.ForEach(ctx, c, &corev1.NamespaceList{}, func(ns *corev1.Namespace) {
		namespaces = append(namespaces, ns.Name)
	}, client.MatchingLabelsSelector{Selector: q.NamespaceSelector})
	if apierrors.IsForbidden(err) {
		f.Notef("the preview evaluates digest.namespaceSelector with your permissions; the operator uses its own to send the digest")
	}
	if err != nil {
		return nil, err
	}
	items, err := listItems(ctx, c, metav1.NamespaceAll, q)
	if apierrors.IsForbidden(err) {
		return listPermittedItems(ctx, f, c, namespaces, q)
	}
	return slices.DeleteFunc(items, func(item v1alpha1.WorkItem) bool { return !slices.Contains(namespaces, item.Namespace) }), err
}

// listPermittedItems lists each namespace separately, and warns about those that the user may not list.
func listPermittedItems(
	ctx context.Context, f *cmdutil.Factory, c client.Client, namespaces []string, q *digest.Query,
) ([]v1alpha1.WorkItem, error) {
	var all []v1alpha1.WorkItem
	var denied []string
	for _, namespace := range namespaces {
		items, err := listItems(ctx, c, namespace, q)
		if apierrors.IsForbidden(err) {
			denied = append(denied, namespace)
		} else if err != nil {
			return nil, err
		}
		all = append(all, items...)
	}
	if len(denied) > 0 {
		names := strings.Join(denied[:min(len(denied), maxNamedNamespaces)], ", ")
		if len(denied) > maxNamedNamespaces {
			names += ", …"
		}
		f.Warn("the preview and its counts are incomplete",
			fmt.Errorf("you lack permission to list work items in %d of %d selected namespaces: %s", len(denied), len(namespaces), names))
	}
	return all, nil
}

func listItems(ctx context.Context, c client.Client, namespace string, q *digest.Query) ([]v1alpha1.WorkItem, error) {
	return resource.ListItems(ctx, c, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: q.Selector})
}
