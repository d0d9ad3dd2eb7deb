// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestInstallByFile follows docs/operations/install.md: it installs the unmodified manifest, applies an overlay and the samples, and
// uninstalls.
func TestInstallByFile(t *testing.T) {
	resetInstallation(t)
	env, began := framework.In(t, cluster.config), time.Now()
	before := listAllObjects(env)
	apply(t, readInstallManifest(t))
	awaitRollout(t, 2)
	checkPolicyTypes(env)

	deployManager(t, 2)
	r := result{scenario: "install from manifest, samples, uninstall", items: 3}
	checkSamples(env, &r)

	kubectl(t, "", "delete", "-f", "dist/install.yaml", "-l", "app.kubernetes.io/name=workitem-operator")
	checkLeftovers(env, before, "Namespace /"+system, "ServiceAccount "+system+"/default", "ConfigMap "+system+"/kube-root-ca.crt",
		"Lease "+system+"/"+manager+".workitem.dev",
		"ValidatingAdmissionPolicy /"+manager+"-protection", "ValidatingAdmissionPolicyBinding /"+manager+"-protection")
	r.took = time.Since(began)
	results.add(r)
}

// TestInstallByChart installs the Helm chart, applies the samples, uses an action link, and uninstalls.
func TestInstallByChart(t *testing.T) {
	resetInstallation(t)
	env, began := framework.In(t, cluster.config), time.Now()
	kubectl(t, "", "create", "namespace", system)
	kubectl(t, "", "label", "namespace", system, "pod-security.kubernetes.io/enforce=restricted")
	createLinkKeys(t)
	before := listAllObjects(env)
	helm := func(args ...string) {
		t.Helper()
		if _, err := runCommand(t.Context(), "", os.Getenv("HELM"), append(args, "--namespace", system)...); err != nil {
			t.Fatal(err)
		}
	}
	helm("install", "workitem", "dist/chart", "--take-ownership", "--set", "image.tag=dev,allowProviderCidrs={"+receiverAddress(t)+"/32}",
		"--set", "answers.enabled=true,answers.url=https://workitems.example.com", "--wait")
	awaitRollout(t, 2)
	r := result{scenario: "install from chart, samples, answer link, uninstall", items: 3}
	checkSamples(env, &r)
	w := &world{Env: env}
	w.createProvider(0, withActionLinks)
	w.checkAcknowledgeByLink()
	helm("uninstall", "workitem", "--wait")
	// The chart owns neither the namespace nor the Lease that the manager created in it.
	checkLeftovers(env, before, "Lease "+system+"/"+manager+".workitem.dev")
	r.took = time.Since(began)
	results.add(r)
}

// resetInstallation removes any existing installation and starts the receiver, which all tests share.
func resetInstallation(t *testing.T) {
	t.Helper()
	receiverAddress(t)
	kubectl(t, "", "delete", "--ignore-not-found", "-f", "dist/install.yaml", "-l", "app.kubernetes.io/name=workitem-operator")
	kubectl(t, "", "label", "crds,namespaces", "-l", "workitem.dev/protected", "workitem.dev/protected-")
	kubectl(t, "", "delete", "--ignore-not-found", "namespace", system)
}

// checkSamples applies the samples with a real receiver and a past due time, as a user would. It expects the documented
// notifications: one for the first item, three for the second, and none for the completed one.
func checkSamples(env *framework.Env, r *result) {
	env.T.Helper()
	kubectl(env.T, "", "--namespace", env.Namespace, "apply", "-k", "config/samples")
	for name, dialect := range map[string]deliverytest.Dialect{"ops-webhook": deliverytest.IETF, "pager": deliverytest.None} {
		endpoint := openEndpoint(env, env.Namespace+"-"+name, dialect, 0)
		env.ChangeProvider(name, func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = endpoint.url() })
		defer func() {
			got := endpoint.ledger()
			r.calls += len(got.Calls)
			for _, n := range got.Effects {
				r.effects += n
			}
			if want := map[string]int{"ops-webhook": 3, "pager": 1}[name]; len(got.Calls) != want {
				env.T.Errorf("%s received %d requests, want %d", name, len(got.Calls), want)
			}
		}()
	}
	for name, notifications := range map[string]int{"renew-ingress-certificate": 1, "rotate-database-password": 3} {
		env.ChangeItem(name, func(item *v1alpha1.WorkItem) {
			item.Spec.DueDate = ""
			item.Spec.DueTime = wrappers.DueTime(time.Now().Add(-25 * time.Hour))
		})
		env.AwaitReported(name, v1alpha1.NotificationSent, notifications)
	}
}

// checkPolicyTypes checks that the admission policies' expressions have no type-checking warnings.
func checkPolicyTypes(env *framework.Env) {
	env.T.Helper()
	env.Eventually("the admission policies are type-checked", framework.Later, func() error {
		var policies admissionregistrationv1.ValidatingAdmissionPolicyList
		if err := env.Client.List(env.T.Context(), &policies); err != nil {
			return err
		}
		policies.Items = slices.DeleteFunc(policies.Items, func(p admissionregistrationv1.ValidatingAdmissionPolicy) bool {
			return !strings.HasPrefix(p.Name, manager+"-")
		})
		if len(policies.Items) == 0 {
			return errors.New("no policies found")
		}
		for i := range policies.Items {
			p := &policies.Items[i]
			if p.Status.ObservedGeneration != p.Generation || p.Status.TypeChecking == nil {
				return fmt.Errorf("%s was not checked yet", p.Name)
			}
			for _, warning := range p.Status.TypeChecking.ExpressionWarnings {
				env.T.Errorf("%s, %s: %s", p.Name, warning.FieldRef, warning.Warning)
			}
		}
		return nil
	})
}

// listAllObjects returns the names of all objects in the cluster, except Events and metrics.
func listAllObjects(env *framework.Env) map[string]bool {
	env.T.Helper()
	lists, err := discovery.ServerPreferredResources(cluster.kube.Discovery())
	if err != nil {
		env.T.Fatal(err)
	}
	out := map[string]bool{}
	for _, list := range lists {
		for i := range list.APIResources {
			r := &list.APIResources[i]
			if !slices.Contains(r.Verbs, "list") || r.Kind == "Event" || strings.HasPrefix(list.GroupVersion, "metrics.k8s.io/") {
				continue
			}
			objects := &metav1.PartialObjectMetadataList{}
			objects.APIVersion, objects.Kind = list.GroupVersion, r.Kind+"List"
			if err := env.Client.List(env.T.Context(), objects); err != nil {
				env.T.Fatalf("listing %s: %v", r.Name, err)
			}
			for j := range objects.Items {
				out[r.Kind+" "+objects.Items[j].Namespace+"/"+objects.Items[j].Name] = true
			}
		}
	}
	return out
}

// checkLeftovers waits until every object that is not in before has been deleted. The documented exceptions are the CRDs, the
// objects in the samples' namespace, and allowed.
func checkLeftovers(env *framework.Env, before map[string]bool, allowed ...string) {
	env.T.Helper()
	documented := append(allowed,
		"APIService /v1alpha1.workitem.dev", "CustomResourceDefinition /notificationoutboxes.workitem.dev",
		"CustomResourceDefinition /notificationproviders.workitem.dev", "CustomResourceDefinition /workitems.workitem.dev",
		"CustomResourceDefinition /workitemschedules.workitem.dev", "CustomResourceDefinition /workitemsources.workitem.dev",
		"CustomResourceDefinition /workitemclasses.workitem.dev")
	env.Eventually("the installed objects are deleted", framework.Later, func() error {
		var left []string
		now := listAllObjects(env)
		for name := range now {
			if !before[name] && !slices.Contains(documented, name) && !strings.Contains(name, " "+env.Namespace+"/") {
				left = append(left, name)
			}
		}
		if len(left) > 0 {
			return fmt.Errorf("objects remain: %q", left)
		}
		for _, name := range documented {
			if !now[name] {
				env.T.Fatalf("%s was deleted, want it kept", name)
			}
		}
		return nil
	})
}
