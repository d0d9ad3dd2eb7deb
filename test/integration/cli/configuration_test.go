// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func newReadyConditions(status metav1.ConditionStatus, reason, message string) []metav1.Condition {
	return []metav1.Condition{{
		Type: v1alpha1.ConditionReady, Status: status, Reason: reason, Message: message, ObservedGeneration: 1, LastTransitionTime: metav1.Now(),
	}}
}

func TestProviderList(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("archive", nil, wrappers.Suspended)
	for name, conditions := range map[string][]metav1.Condition{
		"chat":  newReadyConditions(metav1.ConditionTrue, v1alpha1.ReasonReconciled, "the provider is ready to send notifications"),
		"pager": newReadyConditions(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, `Secret "pager" not found`),
	} {
		term.Provider(name, nil)
		framework.ChangeStatus(term.Env, &v1alpha1.NotificationProvider{}, name, func(p *v1alpha1.NotificationProvider) {
			p.Status.Conditions, p.Status.Guarantee = conditions, v1alpha1.GuaranteeAtLeastOnce
		})
	}
	term.record("kubectl workitem provider list")
	term.checkGolden("provider-list")
	term.expect("kubectl workitem provider list -o wide", cmdutil.ExitOK, `Secret "pager" not found`)

	term.ChangeProvider("chat", wrappers.HoldAmbiguous)
	term.expect("kubectl workitem provider list -o wide", cmdutil.ExitOK, "has not reconciled the current spec")
}

func TestSourceList(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	s := &v1alpha1.WorkItemSource{Name: "certificates", Labels: map[string]string{"team": "sre"}}
	s.Spec.Resource = v1alpha1.SourceResource{Group: "cert-manager.io", Resource: "certificates"}
	s.Spec.DueTimeExpression, s.Spec.Template.Spec.Title = "object.status.notAfter", "Renew the certificate"
	term.Create(s)
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := term.Client.Delete(ctx, s); err != nil {
			t.Error(err)
		}
	})
	s.Status = v1alpha1.WorkItemSourceStatus{
		Objects: 5, Undated: 1, OpenItems: 4, Conditions: newReadyConditions(metav1.ConditionTrue, v1alpha1.ReasonReconciled, "up to date"),
	}
	if err := term.Client.Status().Update(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	term.record("kubectl workitem source list -l team=sre")
	term.record("kubectl workitem source list -l team=unknown")
	term.checkGolden("source-list")
	if output, _ := term.run("kubectl workitem source list -A -l team=sre"); !strings.HasPrefix(output, "NAME ") {
		t.Errorf("want no namespace column, got:\n%s", output)
	}
}

func createOperatorDeployment(term *terminal, name, image string) {
	term.T.Helper()
	labels := map[string]string{"app.kubernetes.io/name": "workitem-operator"}
	d := &appsv1.Deployment{Name: name, Namespace: term.Namespace, Labels: labels}
	d.Spec.Selector, d.Spec.Template.Labels = &metav1.LabelSelector{MatchLabels: labels}, labels
	d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:v9"}, {Name: "manager", Image: image}}
	term.Create(d)
	term.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := term.Client.Delete(ctx, d); err != nil {
			term.T.Error(err)
		}
	})
}

func TestVersion(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	const unknown = "Warning: the operator's version is unknown: "
	term.expect("kubectl workitem version", cmdutil.ExitOK, "Client: ", unknown+"the cluster has no Deployment")
	term.expect("kubectl workitem version --kubeconfig missing", cmdutil.ExitOK, "Client: ", unknown+"reading the kubeconfig")
	client, code := term.run("kubectl workitem version --client --kubeconfig missing")
	if code != cmdutil.ExitOK || strings.Count(client, "\n") != 1 {
		t.Fatalf("--client exits with %d:\n%s", code, client)
	}
	term.placeholders["Client: v0.1.0 (commit COMMIT, GO-VERSION, PLATFORM)"] = strings.TrimSpace(client)

	digest := "@sha256:" + strings.Repeat("0", 64)
	createOperatorDeployment(term, "workitem-operator", "registry.example:5000/manager:v0.1.0")
	createOperatorDeployment(term, "workitem-operator-planner", "registry.example/manager:v0.1.0"+digest)
	term.record("kubectl workitem version")
	term.checkGolden("version")

	createOperatorDeployment(term, "pinned", "registry.example:5000/manager"+digest)
	term.Token("reader")
	term.Allow("reader", rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"list"}})
	term.login(term.Account(term.Namespace, "reader"))
	term.expect("kubectl workitem version", cmdutil.ExitOK, unknown, "lack permission to list deployments")
	term.expect("kubectl workitem version -n "+term.Namespace, cmdutil.ExitOK, "Operator: registry.example:5000/manager"+digest)
	term.expect("kubectl workitem version -o json -n "+term.Namespace, cmdutil.ExitOK, `"goVersion": "go`, `"version": "v0.1.0"`)
}
