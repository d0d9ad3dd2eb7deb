// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// checkProviders returns the capabilities of the named providers. It also returns a message for each one that items in the
// namespace cannot use, because the missing notifications could otherwise go unnoticed.
func checkProviders(
	ctx context.Context, f *cmdutil.Factory, c client.Client, namespace string, names []string,
) (providers lifecycle.Providers, missing, messages []string) {
	usable := map[string]*v1alpha1.NotificationProvider{}
	readable := listProvidersByNamespace(ctx, f, c, namespace, names)
	for _, name := range names {
		key := apiutil.ProviderKey(namespace, name)
		candidates, isReadable := readable[key.Namespace]
		if !isReadable {
			continue
		}
		var problem string
		at := slices.IndexFunc(candidates, func(p v1alpha1.NotificationProvider) bool { return p.Name == key.Name })
		switch {
		case at < 0:
			problem = "does not exist; " + suggestProvider(ctx, c, namespace, name, candidates)
		case !canUseProvider(ctx, c, namespace, &candidates[at]):
			problem = "is not shared with namespace " + namespace + "; its spec.sharedWith must match the labels of the namespace"
		default:
			usable[name] = &candidates[at]
			continue
		}
		missing = append(missing, name)
		messages = append(messages, "notification provider "+name+" "+problem)
	}
	providers = lifecycle.NewProviders(names, func(name string) *v1alpha1.NotificationProvider { return usable[name] })
	return providers, missing, messages
}

// listProvidersByNamespace lists the providers in each namespace that the names refer to, and omits those that it cannot read.
func listProvidersByNamespace(
	ctx context.Context, f *cmdutil.Factory, c client.Client, namespace string, names []string,
) map[string][]v1alpha1.NotificationProvider {
	var owners []string
	for _, name := range names {
		owners = append(owners, apiutil.ProviderKey(namespace, name).Namespace)
	}
	slices.Sort(owners)
	readable := map[string][]v1alpha1.NotificationProvider{}
	for _, owner := range slices.Compact(owners) {
		list := &v1alpha1.NotificationProviderList{}
		err := c.List(ctx, list, client.InNamespace(owner))
		if owner != namespace && apierrors.IsForbidden(err) {
			continue // Using a shared provider needs no access to its namespace.
		}
		if err != nil {
			f.Warn("could not check the provider names", err)
			continue
		}
		readable[owner] = list.Items
	}
	return readable
}

// suggestProvider returns the remedy for a reference that matches none of the candidates.
func suggestProvider(ctx context.Context, c client.Client, namespace, reference string, candidates []v1alpha1.NotificationProvider) string {
	name := apiutil.ProviderKey(namespace, reference).Name
	prefix := strings.TrimSuffix(reference, name) // It is "" or "NAMESPACE/".
	if prefix == "" {
		if namesakes := inspect.ListSharedNamesakes(ctx, c, namespace, name); len(namesakes) > 0 {
			return "did you mean " + strings.Join(namesakes, " or ") + "?"
		}
	}
	var names []string
	for i := range candidates {
		names = append(names, candidates[i].Name)
	}
	if similar := snapshot.FindSimilar(name, names); similar != "" {
		return "did you mean " + prefix + similar + "?"
	}
	if prefix != "" {
		return "check the namespace and the name"
	}
	return `create it with "kubectl workitem provider create"`
}

// canUseProvider reports whether items in a namespace can use a provider. If the user cannot read the labels of the namespace,
// any shared provider counts as usable.
func canUseProvider(ctx context.Context, c client.Client, namespace string, p *v1alpha1.NotificationProvider) bool {
	if p.Namespace == namespace {
		return true
	}
	ns := &corev1.Namespace{}
	if err := c.Get(ctx, client.ObjectKey{Name: namespace}, ns); err != nil {
		return p.Spec.SharedWith != nil
	}
	return apiutil.IsSharedWith(p, ns.Labels)
}
