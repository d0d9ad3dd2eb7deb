// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	kubeSystem = metav1.NamespaceSystem
	withPage   = "answers.enabled=true,answers.url=https://workitems.example.com"
	// linkAcknowledgement is a change that only the answer page may make.
	linkAcknowledgement = `{"spec":{"acknowledgement":{"by":"link:ops","occurrence":1}}}`
)

// TestInstallationLeavesNeighborsAlone installs the operator in every supported way, runs its Deployments with their
// ServiceAccounts and has them deliver an item in kube-system. Other accounts in the operator's namespace must neither
// lose nor gain anything, even if they are cluster administrators, as GitOps and backup tools are.
func TestInstallationLeavesNeighborsAlone(t *testing.T) {
	skipIfShort(t)
	file, err := os.ReadFile(root + "/dist/install.yaml")
	if err != nil {
		t.Fatal(err)
	}
	const shared = "\ncomponents: [CONFIG/existing-namespace, CONFIG/answers]"
	for name, install := range map[string]func(*installation){
		"file":               func(i *installation) { i.apply(string(file)) },
		"default overlay":    overlay("resources: [CONFIG/default]\ncomponents: [CONFIG/answers]"),
		"namespaced overlay": overlay("resources: [CONFIG/namespaced]"),
		"renamed split overlay in a shared namespace": overlay("namespace: platform\nnamePrefix: acme-\nresources: [CONFIG/split]" + shared),
		"overlay in kube-system":                      overlay("namespace: kube-system\nresources: [CONFIG/default]" + shared),
		"chart in a shared namespace": func(i *installation) {
			i.helm("workitem-operator", chartDir, "platform", "crds.enabled=false,"+withPage)
			i.neighbors = append(i.neighbors, "workitem-operator-redis", "workitem-operator-answers-proxy")
		},
		"chart with custom accounts in kube-system": func(i *installation) {
			i.helm(release, chartDir, kubeSystem, "crds.enabled=false,split=true,fullnameOverride=deadlines,"+withPage)
		},
		"subchart": func(i *installation) {
			i.helm("infra", createParentChart(i.T), "platform", "overdue.crds.enabled=false")
		},
		"chart beside a release for another namespace": func(i *installation) {
			i.helm("other", chartDir, "default", "crds.enabled=false,userRoles.enabled=false,watchNamespaces={default},"+withPage)
			i.helm(release, chartDir, "platform", "crds.enabled=false,watchNamespaces={kube-system},"+withPage)
		},
	} {
		t.Run(name, func(t *testing.T) {
			i := &installation{Env: framework.NewPlane(t).New(t), neighbors: []string{"cert-manager", "survey-answers"}}
			i.Namespace = kubeSystem
			i.Create(&corev1.Namespace{Name: "platform"})
			install(i)
			i.awaitPolicies()
			i.startManagers()
			i.Provider("ops", deliverytest.Sequence())
			i.Item("due", wrappers.Notify("ops"))
			item := i.AwaitReported("due", v1alpha1.NotificationSent, 1)
			for _, account := range i.neighbors {
				i.checkNeighbor(account, item)
			}
			i.checkPlannerAndPage(item)
		})
	}
}

// installation is an API server with the operator installed. The test's objects are in kube-system.
type installation struct {
	*framework.Env

	// deployments are those of the last installation, by component.
	deployments map[string]appsv1.Deployment
	// managerNamespace is the namespace of the Deployments.
	managerNamespace string
	// neighbors are other ServiceAccounts in that namespace.
	neighbors []string
}

func overlay(kustomization string) func(*installation) {
	return func(i *installation) {
		i.apply(strings.ReplaceAll(buildOverlay(i.T, kustomization), "team-a", kubeSystem))
	}
}

func (i *installation) apply(manifests string) {
	i.T.Helper()
	// The test framework has created the CRDs with another field manager.
	if out, err := i.Kubectl(manifests, "apply", "--server-side", "--force-conflicts", "-f", "-"); err != nil {
		i.T.Fatalf("applying the manifests: %v\n%s", err, out)
	}
	i.findDeployments(metav1.NamespaceAll)
}

func (i *installation) helm(name, chart, namespace, values string) {
	i.T.Helper()
	if _, err := helm(i.T, "install", name, chart, "--namespace", namespace, "--kubeconfig", i.Kubeconfig(), "--set", values); err != nil {
		i.T.Fatal(err)
	}
	i.findDeployments(namespace)
}

func (i *installation) findDeployments(namespace string) {
	i.T.Helper()
	var list appsv1.DeploymentList
	if err := i.Client.List(i.T.Context(), &list, client.InNamespace(namespace)); err != nil {
		i.T.Fatal(err)
	}
	i.deployments = map[string]appsv1.Deployment{}
	for _, d := range list.Items {
		i.deployments[d.Labels["app.kubernetes.io/component"]], i.managerNamespace = d, d.Namespace
	}
}

// asAdministrator returns a client for an account in the operator's namespace that RBAC does not restrict, so any denial
// comes from admission.
func (i *installation) asAdministrator(account string) client.Client {
	return i.As("system:serviceaccount:"+i.managerNamespace+":"+account, "system:masters")
}

func (i *installation) accountOf(component string) string {
	return i.deployments[component].Spec.Template.Spec.ServiceAccountName
}

// awaitPolicies waits until each policy that the test relies on denies a request. They take effect independently.
func (i *installation) awaitPolicies() {
	i.T.Helper()
	operator := i.asAdministrator(cmp.Or(i.accountOf("manager"), i.accountOf("dispatcher")))
	admin, item := i.As("root", "system:masters"), i.Item("probe", wrappers.DueIn(time.Hour))
	ob := i.newOutbox(item, "probe")
	if err := operator.Create(i.T.Context(), ob); err != nil {
		i.T.Fatal(err)
	}
	i.Eventually("the policies are enforced", framework.Soon, func() error {
		ctx := i.T.Context()
		return errors.Join(
			wantDenied("leases", operator.Create(ctx, newLease(kubeSystem, "kube-scheduler"), client.DryRunAll)),
			wantDenied("records", admin.Status().Patch(ctx, ob.DeepCopy(), mergePatch(`{"status":{"phase":"Sent"}}`), client.DryRunAll)),
			wantDenied("decisions", dryRunPatch(ctx, admin, ob, `{"metadata":{"finalizers":["example.com/a"]}}`)),
			wantDenied("completions", dryRunPatch(ctx, admin, item, linkAcknowledgement)),
		)
	})
	if err := admin.Delete(i.T.Context(), ob); err != nil {
		i.T.Fatal(err)
	}
}

// startManagers runs the Deployments that deliver notifications, with the flags that select their work.
func (i *installation) startManagers() {
	i.T.Helper()
	for component, d := range i.deployments {
		if component == "planner" || component == "answers" {
			continue
		}
		proxy := i.Proxy(component)
		if err := proxy.SetTarget(i.Account(i.managerNamespace, i.accountOf(component))); err != nil {
			i.T.Fatal(err)
		}
		flags := slices.DeleteFunc(d.Spec.Template.Spec.Containers[0].Args, func(arg string) bool {
			name, _, _ := strings.Cut(arg, "=")
			return !slices.Contains([]string{"--controllers", "--watch-namespaces", "--leader-elect"}, name)
		})
		flags = append([]string{"--watch-namespaces=", "--leader-election-namespace=" + i.managerNamespace}, flags...)
		i.StartProcessWith(launch.Options{Name: component, Proxy: proxy, Flags: flags, Controllers: 1})
	}
}

func (i *installation) checkNeighbor(account string, item *v1alpha1.WorkItem) {
	i.T.Helper()
	ctx, neighbor, ob := i.T.Context(), i.asAdministrator(account), i.OutboxOf(item.Name, "ops")
	own := newLease(i.managerNamespace, account)
	err := errors.Join(
		neighbor.Create(ctx, own),
		neighbor.Patch(ctx, own, mergePatch(`{"spec":{"holderIdentity":"renewed"}}`)),
		neighbor.Create(ctx, newLease(kubeSystem, account+"-election")),
		wantDenied("records", neighbor.Status().Patch(ctx, item.DeepCopy(), mergePatch(`{"status":{"phase":"Completed"}}`), client.DryRunAll)),
		wantDenied("records", neighbor.Create(ctx, i.newOutbox(item, "forged"), client.DryRunAll)),
		wantDenied("decisions", dryRunPatch(ctx, neighbor, ob, `{"metadata":{"ownerReferences":null}}`)),
		wantDenied("completions", dryRunPatch(ctx, neighbor, item, linkAcknowledgement)),
		dryRunPatch(ctx, neighbor, item, `{"spec":{"title":"Edited"}}`),
	)
	if err != nil {
		i.T.Errorf("the neighbor %s:\n%v", account, err)
	}
}

// checkPlannerAndPage checks that the policies recognize the accounts of the components that the test does not run.
func (i *installation) checkPlannerAndPage(item *v1alpha1.WorkItem) {
	i.T.Helper()
	ctx := i.T.Context()
	if account := i.accountOf("planner"); account != "" {
		// The records policy treats all statuses alike.
		err := i.asAdministrator(account).Status().Patch(ctx, item.DeepCopy(), mergePatch(`{"status":{"phase":"Completed"}}`), client.DryRunAll)
		if err != nil {
			i.T.Error("the planner:", err)
		}
	}
	if account := i.accountOf("answers"); account != "" {
		if err := dryRunPatch(ctx, i.As("system:serviceaccount:"+i.managerNamespace+":"+account), item, linkAcknowledgement); err != nil {
			i.T.Error("the answer page:", err)
		}
	}
}

func (i *installation) newOutbox(item *v1alpha1.WorkItem, provider string) *v1alpha1.NotificationOutbox {
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: provider,
	}, time.Now())
	return wrappers.Desired(item, &in, i.NewProvider(provider))
}

func wantDenied(policy string, err error) error {
	if err == nil || !strings.Contains(err.Error(), "-"+policy+"' with binding") {
		return fmt.Errorf("want a denial by the policy %s, got: %w", policy, err)
	}
	return nil
}

func dryRunPatch(ctx context.Context, c client.Client, obj client.Object, change string) error {
	return c.Patch(ctx, obj.DeepCopyObject().(client.Object), mergePatch(change), client.DryRunAll)
}

func mergePatch(change string) client.Patch {
	return client.RawPatch(types.MergePatchType, []byte(change))
}

func newLease(namespace, name string) *coordinationv1.Lease {
	return &coordinationv1.Lease{Namespace: namespace, Name: name}
}
