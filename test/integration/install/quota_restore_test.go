// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// readDocumentedBlock returns the first YAML block after a heading of docs/operations/customizing.md.
func readDocumentedBlock(t *testing.T, heading string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), "docs", "operations", "customizing.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(text), "\n"+heading+"\n")
	_, after, _ = strings.Cut(after, "```yaml\n")
	block, _, found := strings.Cut(after, "```")
	if !found {
		t.Fatalf("docs/operations/customizing.md has no YAML below %s", heading)
	}
	return block
}

// TestResourceQuotaAdmitsThePods creates the pods that every Deployment has during a rolling update, under a quota on all
// pod resources. It uses the patch and the numbers from docs/operations/customizing.md.
func TestResourceQuotaAdmitsThePods(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	quota := corev1.ResourceList{
		corev1.ResourceLimitsCPU: quantity.MustParse("4"), corev1.ResourceLimitsMemory: quantity.MustParse("2Gi"),
		corev1.ResourceRequestsCPU: quantity.MustParse("400m"), corev1.ResourceRequestsMemory: quantity.MustParse("512Mi"),
		corev1.ResourcePods: quantity.MustParse("4"),
	}
	limited := &corev1.ResourceQuota{Namespace: env.Namespace, Name: "limited", Spec: corev1.ResourceQuotaSpec{Hard: quota}}
	env.Create(limited)
	// Admission relies on the quota's status, and no controller runs here to set it.
	limited.Status = corev1.ResourceQuotaStatus{Hard: quota, Used: corev1.ResourceList{}}
	for name := range quota {
		limited.Status.Used[name] = quantity.MustParse("0")
	}
	if err := env.Client.Status().Update(t.Context(), limited); err != nil {
		t.Fatal(err)
	}
	const base = "resources: [../workitem-operator/config/default]\n"
	for _, name := range []string{"workitem-operator", "workitem-operator-planner"} {
		env.Create(&corev1.ServiceAccount{Namespace: env.Namespace, Name: name})
	}
	createPod := func(d *appsv1.Deployment, options ...client.CreateOption) error {
		return env.Client.Create(t.Context(), &corev1.Pod{
			Namespace: env.Namespace, GenerateName: "manager-", Spec: d.Spec.Template.Spec,
		}, options...)
	}
	released := decodeAll[appsv1.Deployment](t, buildOverlay(t, base, nil), "Deployment")
	env.Eventually("the quota requires a CPU limit", framework.Soon, func() error {
		if err := createPod(&released[0], client.DryRunAll); !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "limits.cpu") {
			return fmt.Errorf("creating a pod without a limit returned %w", err)
		}
		return nil
	})
	patched := buildOverlay(t, base+readDocumentedBlock(t, "### Resource quotas"), nil)
	deployments := decodeAll[appsv1.Deployment](t, patched, "Deployment")
	for i := range deployments {
		d := &deployments[i]
		for range *d.Spec.Replicas + d.Spec.Strategy.RollingUpdate.MaxSurge.IntVal {
			if err := createPod(d); err != nil {
				t.Errorf("a pod of %s is denied: %v", d.Name, err)
			}
		}
	}
}

// TestRestoreDoesNotRepeatNotifications follows the restore procedure in docs/operations/backup-and-restore.md: an item
// that is restored with a new UID does not notify its providers again.
func TestRestoreDoesNotRepeatNotifications(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	startInstalledManager(env)
	ops := env.Provider("ops", deliverytest.Sequence())
	old := env.Item("report", wrappers.Notify("ops"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if err := env.Client.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}

	suspend := func(yes bool) {
		env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = yes })
	}
	suspend(true)
	restored := &v1alpha1.WorkItem{Namespace: old.Namespace, Name: old.Name, Spec: old.Spec}
	env.Create(restored)
	var waiting string
	env.EventuallyItem("report", "it has a notification", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		if len(it.Status.Notifications) == 1 {
			waiting = it.Status.Notifications[0].OutboxName
		}
		return waiting != ""
	})
	env.Eventually("the outbox", framework.Soon, func() error {
		return env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: waiting}, &v1alpha1.NotificationOutbox{})
	})
	markSent := `{"metadata":{"annotations":{"workitem.dev/decision":"MarkSent","workitem.dev/decision-reason":"already sent","workitem.dev/decision-by":"anna"}}}`
	if err := patch(env.GetOutbox(waiting), markSent)(t.Context(), env.As("anna", masters)); err != nil {
		t.Fatal(err)
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	suspend(false)

	env.Item("later", wrappers.Notify("ops"))
	env.AwaitReported("later", v1alpha1.NotificationSent, 1)
	if calls := env.AwaitCalls(ops, 2); len(calls) != 2 {
		t.Errorf("got %d requests, want one for the old item and one for the later one", len(calls))
	}
}
