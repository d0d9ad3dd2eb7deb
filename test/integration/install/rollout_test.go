// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/workitem-operator/workitem-operator/internal/options"
)

// A Service routes new connections to a terminating pod until every node has seen the change.
// Other pods must not wait, because that only slows a rollout down.
func TestPodsThatServeRequestsWaitBeforeStopping(t *testing.T) {
	for name, manifests := range buildAllInstallations(t) {
		for _, d := range decodeAll[appsv1.Deployment](t, manifests, "Deployment") {
			container := d.Spec.Template.Spec.Containers[0]
			o := parseFlags(t, container.Args)
			serves := o.HasTriggerAPI() || o.Runs(options.Answers)
			waits := container.Lifecycle != nil && container.Lifecycle.PreStop.Sleep.Seconds > 0
			if waits != serves {
				t.Errorf("%s, %s: serves requests: %t, has a preStop sleep: %t", name, d.Name, serves, waits)
			}
		}
	}
}
