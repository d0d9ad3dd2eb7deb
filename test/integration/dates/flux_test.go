// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"strings"
	"testing"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// The test has its own API server, because other tests install the CRDs of the presets. The provider is missing too.
func TestPresetsAreReadyForFluxWithoutTheirCRDs(t *testing.T) {
	env := framework.NewPlane(t).New(t)
	startSources(env)
	manifests, err := env.Kubectl("", "kustomize", repository+"/config/sources")
	if err != nil {
		t.Fatal(err, manifests)
	}
	kustomization := flux.Kustomization{Client: env.Client}
	if err := kustomization.Wait(t, kustomization.Sync(t, manifests)); err != nil {
		t.Fatal("the presets are not healthy:", err)
	}
	awaitReason(env, "short-certificates", v1alpha1.ReasonKindNotInstalled)

	installCertificateCRD(env, certManager)
	createCertificate(env, certManager, "web", day(-1))
	awaitItems(env, "the waiting preset creates an item", 1, nil)
	awaitReason(env, "short-certificates", v1alpha1.ReasonReconciled)

	kustomization.Sync(t, strings.NewReplacer("resource: rollouts\n", "resource: rolouts\n", "group: tekton.dev", "group: tecton.dev").Replace(manifests))
	for _, name := range []string{"rollouts", "approvals"} {
		awaitSource(env, name, "reports the typo", func(s *v1alpha1.WorkItemSource) bool {
			ready := findCondition(s, v1alpha1.ConditionReady)
			return ready.ObservedGeneration == s.Generation && ready.Reason == v1alpha1.ReasonKindNotInstalled &&
				strings.Contains(ready.Message, v1alpha1.AnnotationOptionalResource)
		})
		source := decode(env, "{apiVersion: workitem.dev/v1alpha1, kind: WorkItemSource}")
		if err := env.Client.Get(t.Context(), client.ObjectKey{Name: name}, source); err != nil {
			t.Fatal(err)
		}
		if health := kustomization.Health(t, source); health != status.InProgressStatus {
			t.Errorf("the mistyped source %s is %s", name, health)
		}
	}
}
