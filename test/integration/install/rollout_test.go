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

// The planner has no leader election, and two versions of it can move an item back and forth.
func TestRolloutStopsThePlannerBeforeItStartsAnother(t *testing.T) {
	for name, manifests := range buildAllInstallations(t) {
		for _, d := range decodeAll[appsv1.Deployment](t, manifests, "Deployment") {
			wantSurge, wantUnavailable := 1, 0
			if o := parseFlags(t, d.Spec.Template.Spec.Containers[0].Args); o.Runs(options.Schedule) {
				wantSurge, wantUnavailable = 0, 1
			}
			got := d.Spec.Strategy.RollingUpdate
			if got.MaxSurge.IntValue() != wantSurge || got.MaxUnavailable.IntValue() != wantUnavailable {
				t.Errorf("%s, %s: got %v, want maxSurge %d and maxUnavailable %d", name, d.Name, got, wantSurge, wantUnavailable)
			}
		}
	}
}
