// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/fluxcd/pkg/apis/kustomize"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/docs"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// manifestErrors are the reasons that a commit causes and fixes. No other reason may block a rollout.
var manifestErrors = []string{
	v1alpha1.ReasonSpecInvalid, v1alpha1.ReasonExpressionInvalid, v1alpha1.ReasonScheduleInvalid, v1alpha1.ReasonNobodyToNotify,
	v1alpha1.ReasonDigestNotAllowed, v1alpha1.ReasonSecretDataNotAllowed, v1alpha1.ReasonDateFieldMissing, v1alpha1.ReasonNothingSelected,
}

// readDocumentedChecks returns the healthCheckExprs of the GitOps guide.
var readDocumentedChecks = sync.OnceValues(func() ([]kustomize.CustomHealthCheck, error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return nil, err
	}
	pages, err := docs.ReadPages(os.DirFS(root + "/docs/guides"))
	if err != nil {
		return nil, err
	}
	for _, block := range pages["gitops.md"].YAML {
		if block.Section == "flux-health-checks" {
			var kustomization struct {
				Spec struct {
					Wait             bool                          `json:"wait"`
					HealthCheckExprs []kustomize.CustomHealthCheck `json:"healthCheckExprs"`
				} `json:"spec"`
			}
			err := yaml.UnmarshalStrict([]byte(block.Text), &kustomization)
			return kustomization.Spec.HealthCheckExprs, err
		}
	}
	return nil, errors.New("the GitOps guide has no Flux health checks")
})

func newDocumentedKustomization(env *framework.Env) flux.Kustomization {
	env.T.Helper()
	checks, err := readDocumentedChecks()
	if err != nil {
		env.T.Fatal(err)
	}
	return flux.Kustomization{Client: env.Client, TargetNamespace: env.Namespace, HealthCheckExprs: checks}
}

// checkFluxHealth checks the result of the documented expressions for an object with the given kstatus health.
func checkFluxHealth(env *framework.Env, obj *unstructured.Unstructured, health string) {
	env.T.Helper()
	want := status.CurrentStatus
	switch _, reason, _ := strings.Cut(health, " "); {
	case obj.GetKind() == v1alpha1.KindNotificationOutbox:
		return // Flux checks only what it applies.
	case health == unobserved:
		want = status.InProgressStatus
	case slices.Contains(manifestErrors, reason):
		want = status.FailedStatus
	}
	if got := newDocumentedKustomization(env).Health(env.T, obj); got != want {
		env.T.Errorf("Flux reports %s as %s, want %s", obj.GetName(), got, want)
	}
}

func TestFlux_FailedDeliveriesDoNotBlockARollout(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Endpoint("ops", deliverytest.None, deliverytest.AlwaysStatus(404))
	env.StartManager()
	manifests := fmt.Sprintf(`apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: ops}
spec: {type: Webhook, webhook: {url: %q}}
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: report}
spec: {title: Report, dueTime: %q, notify: [{providerName: ops}, {providerName: misspelled}]}
`, env.Gateway.URL("/ops"), time.Now().Add(-time.Minute).UTC().Format(time.RFC3339))
	plain := flux.Kustomization{Client: env.Client, TargetNamespace: env.Namespace}
	changes := plain.Sync(t, manifests)
	awaitProviderReason(env, "EndpointNotFound")
	awaitItemReason(env, v1alpha1.ConditionReconciling, v1alpha1.ReasonProviderNotFound)
	if err := plain.Wait(t, changes); err == nil {
		t.Error("the default health checks pass, so the guide needs no expressions")
	}
	documented := newDocumentedKustomization(env)
	if err := documented.Wait(t, documented.Sync(t, manifests)); err != nil {
		t.Error("the rollout is blocked:", err)
	}
	mistake := strings.Replace(manifests, "webhook: {", `webhook: {format: Expression, body: "1 +", `, 1)
	if err := documented.Wait(t, documented.Sync(t, mistake)); err == nil || !strings.Contains(err.Error(), "ops status: 'Failed'") {
		t.Error("want a failed provider after a commit with an invalid expression, got", err)
	}
}
