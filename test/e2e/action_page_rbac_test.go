// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// serviceAccountClient returns a client that authenticates as the ServiceAccount.
func (w *world) serviceAccountClient(namespace, account string) client.Client {
	w.T.Helper()
	token, err := cluster.kube.CoreV1().ServiceAccounts(namespace).CreateToken(w.T.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	if err != nil {
		w.T.Fatal(err)
	}
	cfg := rest.AnonymousClientConfig(cluster.config)
	cfg.BearerToken = token.Status.Token
	return w.ClientFor(cfg)
}

// pagePermissions are the answer page's expected permissions: get and patch individual items, and authorize metrics requests.
var pagePermissions = []string{
	"create subjectaccessreviews.authorization.k8s.io", "create tokenreviews.authentication.k8s.io",
	"get workitems.workitem.dev", "list endpointslices.discovery.k8s.io [kubernetes]", "patch workitems.workitem.dev",
	"watch endpointslices.discovery.k8s.io [kubernetes]",
}

// checkPageRBAC checks that the page's ServiceAccount has exactly pagePermissions, both in its own namespace and in another.
func (w *world) checkPageRBAC() {
	w.T.Helper()
	page, unprivileged := w.serviceAccountClient(system, actionPageName), w.serviceAccountClient(w.Namespace, "default")
	for _, namespace := range []string{system, w.Namespace} {
		permissions, defaults := w.listPermissions(page, namespace), w.listPermissions(unprivileged, namespace)
		maps.DeleteFunc(permissions, func(permission string, _ bool) bool { return defaults[permission] })
		if got, want := slices.Sorted(maps.Keys(permissions)), pagePermissions; !slices.Equal(got, want) {
			w.T.Errorf("namespace %s: the page has permissions %q, want %q", namespace, got, want)
		}
		meta := metav1.ObjectMeta{Namespace: namespace, Name: "probe"}
		for _, obj := range []client.Object{
			&corev1.Secret{ObjectMeta: meta}, &corev1.Pod{ObjectMeta: meta}, &coordinationv1.Lease{ObjectMeta: meta},
			&v1alpha1.NotificationProvider{ObjectMeta: meta}, &v1alpha1.NotificationOutbox{ObjectMeta: meta},
		} {
			for verb, err := range map[string]error{
				"read":   page.Get(w.T.Context(), client.ObjectKeyFromObject(obj), obj),
				"create": page.Create(w.T.Context(), obj),
				"change": page.Patch(w.T.Context(), obj, client.RawPatch(types.MergePatchType, []byte(`{}`))),
				"delete": page.Delete(w.T.Context(), obj),
			} {
				if !apierrors.IsForbidden(err) {
					w.T.Errorf("namespace %s: %s %T: got %v, want Forbidden", namespace, verb, obj, err)
				}
			}
		}
		w.checkPageAdmissionPolicy(page, meta)
	}
}

// checkPageAdmissionPolicy checks that patches other than actions are denied, which RBAC cannot enforce.
func (w *world) checkPageAdmissionPolicy(page client.Client, meta metav1.ObjectMeta) {
	w.T.Helper()
	item := w.NewItem(meta.Name)
	item.ObjectMeta = meta
	w.Create(item)
	w.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := w.Client.Delete(ctx, item); client.IgnoreNotFound(err) != nil {
			w.T.Error(err)
		}
	})
	for change, wantErr := range map[string]string{
		`{"spec":{"title":"Another"}}`:                                        "requires the workitem-editor role",
		`{"spec":{"dueTime":"2099-01-01T09:00:00Z"}}`:                         "requires the workitem-editor role",
		`{"spec":{"notify":[{"providerName":"ops"}]}}`:                        "requires the workitem-editor role",
		`{"metadata":{"annotations":{"team":"sre"}}}`:                         "requires the workitem-editor role",
		`{"spec":{"state":"Cancelled"}}`:                                      "the by field must start with link:",
		`{"spec":{"acknowledgement":{"by":"ada","occurrence":1}}}`:            "the by field must start with link:",
		`{"spec":{"acknowledgement":{"by":"link:ops","occurrence":1}}}`:       "",
		`{"spec":{"state":"Completed","completion":{"by":"ada","note":"x"}}}`: "the by field must start with link:",
	} {
		err := page.Patch(w.T.Context(), item.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(change)), client.DryRunAll)
		if wantErr == "" && err != nil || wantErr != "" && (err == nil || !strings.Contains(err.Error(), wantErr)) {
			w.T.Errorf("namespace %s: patch %s: got error %v, want %q", meta.Namespace, change, err, wantErr)
		}
	}
}

// listPermissions returns the client's permissions in a namespace.
func (w *world) listPermissions(subject client.Client, namespace string) map[string]bool {
	w.T.Helper()
	review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := subject.Create(w.T.Context(), review); err != nil || review.Status.Incomplete {
		w.T.Fatalf("listing permissions in %s: %v %s", namespace, err, review.Status.EvaluationError)
	}
	out := map[string]bool{}
	for _, rule := range review.Status.ResourceRules {
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, verb := range rule.Verbs {
					permission := strings.TrimSuffix(verb+" "+resource+"."+group, ".")
					if len(rule.ResourceNames) > 0 {
						permission += fmt.Sprint(" ", rule.ResourceNames)
					}
					out[permission] = true
				}
			}
		}
	}
	return out
}

// checkPageNetworkPolicy checks that the NetworkPolicy allows exactly the ports that the page's pods serve. Enforcement depends
// on the cluster's network plugin and is not tested.
func (w *world) checkPageNetworkPolicy() {
	w.T.Helper()
	var policies networkingv1.NetworkPolicyList
	var pods corev1.PodList
	if err := w.Client.List(w.T.Context(), &policies, client.InNamespace(system)); err != nil {
		w.T.Fatal(err)
	}
	if err := w.Client.List(w.T.Context(), &pods, client.InNamespace(system), client.MatchingLabels{"app.kubernetes.io/component": "answers"}); err != nil || len(pods.Items) == 0 {
		w.T.Fatalf("the page has %d pods: %v", len(pods.Items), err)
	}
	for i := range pods.Items {
		var open, served []string
		for j := range policies.Items {
			spec := &policies.Items[j].Spec
			selector, err := metav1.LabelSelectorAsSelector(&spec.PodSelector)
			if err != nil {
				w.T.Fatal(err)
			}
			if !selector.Matches(labels.Set(pods.Items[i].Labels)) {
				continue
			}
			for _, rule := range spec.Ingress {
				for _, port := range rule.Ports {
					open = append(open, port.Port.String())
				}
			}
		}
		for _, port := range pods.Items[i].Spec.Containers[0].Ports {
			served = append(served, port.Name)
		}
		slices.Sort(open)
		slices.Sort(served)
		if !slices.Equal(open, served) {
			w.T.Errorf("%s serves ports %q, but the policies allow %q", pods.Items[i].Name, served, open)
		}
	}
}
