// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// fillQuota stands in for the quota controller, and returns when the API server rejects new items.
func fillQuota(env *framework.Env) {
	env.T.Helper()
	limit := corev1.ResourceList{"count/workitems.workitem.dev": resource.MustParse("2")}
	quota := &corev1.ResourceQuota{
		Namespace: env.Namespace, Name: "workitems",
		Spec: corev1.ResourceQuotaSpec{Hard: limit},
	}
	env.Create(quota)
	quota.Status = corev1.ResourceQuotaStatus{Hard: limit, Used: limit}
	env.Await("filling the quota", env.Client.Status().Update(env.T.Context(), quota))
	env.Eventually("the quota applies", framework.Soon, func() error {
		probe := &v1alpha1.WorkItem{
			Namespace: env.Namespace, Name: "probe",
			Spec: v1alpha1.WorkItemSpec{Title: "Probe"},
		}
		if err := env.Client.Create(env.T.Context(), probe, client.DryRunAll); !apierrors.IsForbidden(err) {
			return errors.Join(errors.New("a new item is not forbidden"), err)
		}
		return nil
	})
}

func TestFullQuotaNamesTheCommandThatDeletesWithdrawnItems(t *testing.T) {
	env := framework.New(t)
	env.Provider("pager", nil)
	createConfigMap(env, "dismissed", formatDay(-2))
	env.StartManager()
	planner := startSources(env)
	late := createSource(env, "late", configMapSpec)
	dismissed := awaitItems(env, "the first object has an item", 1, nil)[0]
	env.ChangeItem(dismissed.Name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	createConfigMap(env, "license", formatDay(-2))
	awaitItems(env, "the second object has an item", 2, nil)
	annotateLicense(env, "expires", "")
	cancelled := awaitItems(env, "both items are cancelled", 2, isCancelled)
	for _, item := range cancelled {
		planner.AwaitCached(&v1alpha1.WorkItem{}, item.Name) // It counts the withdrawn items from its cache.
	}
	fillQuota(env)

	certificate, key := pemtest.NewCertificate(t, "shop", day(5))
	applyTLSSecret(env, "web", certificate, key, nil)
	blocked := createSource(env, "tls", tlsSecretSpec(env.Namespace))
	note := env.EventuallyEvent("Secret", "web", "WorkItemFailed").Note
	_, command, hasCommand := strings.Cut(note, "run: ")
	if !hasCommand || !strings.Contains(note, "withdrawn items of the source "+late.Name+" (1)") {
		t.Fatalf("got %q, want the withdrawn items and a command", note)
	}
	awaitSource(env, blocked.Name, "counts the failure for the alert, and shows the command", func(s *v1alpha1.WorkItemSource) bool {
		return s.Status.Failed == 1 && strings.HasSuffix(findCondition(s, v1alpha1.ConditionDegraded).Message, command)
	})

	shell := exec.CommandContext(t.Context(), "sh", "-c", command)
	searchPath := filepath.Dir(framework.KubectlPath()) + ":" + os.Getenv("PATH")
	shell.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig(), "KUBECACHEDIR="+t.TempDir(), "PATH="+searchPath)
	if out, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
	awaitItems(env, "only the user's cancellation is left", 1, func(item *v1alpha1.WorkItem) bool { return item.UID == dismissed.UID })
}
