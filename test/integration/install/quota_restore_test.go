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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// documentedBlock is the first block of a kind below a heading of docs/install.md.
func readDocumentedBlock(t *testing.T, heading, language string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), "docs", "install.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(text), "\n"+heading+"\n")
	_, after, _ = strings.Cut(after, "```"+language+"\n")
	block, _, found := strings.Cut(after, "```")
	if !found {
		t.Fatalf("docs/install.md has no %s below %s", language, heading)
	}
	return block
}

// TestAQuotaAdmitsThePods creates three pods, as an upgrade does, under a quota on
// everything that a pod can use, with the patch and the numbers of docs/install.md.
func TestResourceQuotaAdmitsThePods(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	quota := corev1.ResourceList{
		corev1.ResourceLimitsCPU: quantity.MustParse("3"), corev1.ResourceLimitsMemory: quantity.MustParse("1536Mi"),
		corev1.ResourceRequestsCPU: quantity.MustParse("300m"), corev1.ResourceRequestsMemory: quantity.MustParse("384Mi"),
		corev1.ResourcePods: quantity.MustParse("3"),
	}
	limited := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "limited"}, Spec: corev1.ResourceQuotaSpec{Hard: quota}}
	env.Create(limited)
	// Here is no controller that would fill in the status, which admission counts on.
	limited.Status = corev1.ResourceQuotaStatus{Hard: quota, Used: corev1.ResourceList{}}
	for name := range quota {
		limited.Status.Used[name] = quantity.MustParse("0")
	}
	if err := env.Client.Status().Update(t.Context(), limited); err != nil {
		t.Fatal(err)
	}
	const base = "resources: [../workitem-operator/config/default]\n"
	env.Create(&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "workitem-operator"}})
	pod := func(manifests string, options ...client.CreateOption) error {
		template := decodeAll[appsv1.Deployment](t, manifests, "Deployment")[0].Spec.Template
		return env.Client.Create(t.Context(), &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, GenerateName: "manager-"}, Spec: template.Spec,
		}, options...)
	}
	released := buildOverlay(t, base, nil)
	env.Eventually("the quota asks for a limit of CPU", framework.Soon, func() error {
		if err := pod(released, client.DryRunAll); !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "limits.cpu") {
			return fmt.Errorf("a pod without one is answered %w", err)
		}
		return nil
	})
	patched := buildOverlay(t, base+readDocumentedBlock(t, "### A namespace with a quota", "yaml"), nil)
	for range 3 {
		if err := pod(patched); err != nil {
			t.Error("a pod is refused:", err)
		}
	}
}

// TestRestoreDoesNotRepeatNotifications does what docs/install.md says about backups: an item
// that comes back as a new one is not told to those who heard of the old one.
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
	restored := &v1alpha1.WorkItem{ObjectMeta: metav1.ObjectMeta{Namespace: old.Namespace, Name: old.Name}, Spec: old.Spec}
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
	markSent := `{"metadata":{"annotations":{"workitem.dev/decision":"MarkSent","workitem.dev/decision-reason":"told before","workitem.dev/decision-by":"anna"}}}`
	if err := patch(env.GetOutbox(waiting), markSent)(t.Context(), env.As("anna", masters)); err != nil {
		t.Fatal(err)
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	suspend(false)

	env.Item("later", wrappers.Notify("ops"))
	env.AwaitReported("later", v1alpha1.NotificationSent, 1)
	if calls := env.AwaitCalls(ops, 2); len(calls) != 2 {
		t.Errorf("there were %d calls, want one for the old item and one for the later one", len(calls))
	}
}
