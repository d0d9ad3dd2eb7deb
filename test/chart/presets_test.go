// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"bytes"
	"context"
	"os/exec"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// TestUpgradeWithSourcePresets upgrades an installation after the aggregation controller has taken
// ownership of the rules of the planner's ClusterRole.
func TestUpgradeWithSourcePresets(t *testing.T) {
	controllerManager, err := controlplane.ControllerManager(t.Context(), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	for _, method := range []string{"kubectl", "helm"} {
		for _, from := range []string{framework.PreviousRelease, "current"} {
			t.Run(method+" from "+from, func(t *testing.T) {
				installed := root
				if from != "current" {
					installed = framework.CheckOut(t, from)
				}
				c := newCluster(t)
				c.startAggregationController(t, controllerManager)
				for _, source := range []string{installed, root, root} {
					if method == "helm" {
						c.helm(t, "upgrade", "--install", release, source+"/dist/chart", "--create-namespace")
					} else {
						c.kubectl(t, "apply", "--server-side", "-f", source+"/dist/install.yaml")
					}
					c.eventually(t, "kubectl to discover the CRD", func(context.Context) bool {
						//nolint:contextcheck // run uses the context of the test.
						_, err := run(t, c.kubectlPath, "get", "workitemsources", "--kubeconfig", c.kubeconfig, "--cache-dir", t.TempDir())
						return err == nil
					})
					c.kubectl(t, "apply", "-k", source+"/config/sources")
					c.awaitPlannerPermissions(t)
				}
			})
		}
	}
}

func (c *cluster) kubectl(t *testing.T, args ...string) {
	t.Helper()
	if _, err := run(t, c.kubectlPath, append(args, "--kubeconfig", c.kubeconfig, "--cache-dir", t.TempDir())...); err != nil {
		t.Fatal(err)
	}
}

// startAggregationController runs kube-controller-manager until the test ends.
func (c *cluster) startAggregationController(t *testing.T, binary string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), binary,
		"--kubeconfig="+c.kubeconfig, "--controllers=clusterrole-aggregation", "--leader-elect=false", "--secure-port=0")
	var log bytes.Buffer
	cmd.Stderr = &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Wait() // Cancelling the test's context killed it.
		if t.Failed() {
			t.Logf("kube-controller-manager:\n%s", &log)
		}
	})
}

// awaitPlannerPermissions waits until the planner may list and watch the resource of every source.
func (c *cluster) awaitPlannerPermissions(t *testing.T) {
	t.Helper()
	var sources v1alpha1.WorkItemSourceList
	if err := c.client.List(t.Context(), &sources); err != nil || len(sources.Items) == 0 {
		t.Fatal("found no sources:", err)
	}
	for _, source := range sources.Items {
		resource := source.Spec.Resource
		for _, verb := range []string{"list", "watch"} {
			c.eventually(t, "the permission to "+verb+" "+resource.Resource, func(ctx context.Context) bool {
				review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
					User:               "system:serviceaccount:" + namespace + ":workitem-operator-planner",
					ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: verb, Group: resource.Group, Resource: resource.Resource},
				}}
				return c.client.Create(ctx, review) == nil && review.Status.Allowed
			})
		}
	}
}
