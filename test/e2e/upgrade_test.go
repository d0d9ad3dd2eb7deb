// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestUpgrade upgrades from the previous release and rolls back as described in docs/operations/upgrade.md, with items and notifications in
// every phase.
func TestUpgrade(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	content, err := os.ReadFile(filepath.Join(cluster.root, "bin", "e2e-previous-source", "dist", "install.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, 2, 50*time.Millisecond)
	deployPrevious := func() {
		t.Helper()
		// Skip the CRDs, because older schemas would prune newer fields.
		apply(t, renderOverlay(t, string(content), "previous", 2), "--force-conflicts", "-l", "app.kubernetes.io/name=workitem-operator")
		awaitRollout(t, 2)
	}
	deployPrevious()
	existing := framework.In(t, cluster.config)
	before := createAllPhases(existing)
	stop := w.startLoad(5)
	w.endpoint.await(10)
	deployManager(t, 2)
	awaitPhases(existing, before)
	deployPrevious()
	awaitPhases(existing, before)
	stop()
	w.finish("upgrade from the previous release and roll back, under 5 items/s")
}

// TestUpgradeIncludingCRDs upgrades a full installation of the previous release, including its CRDs. Stored objects must keep
// their state, and no notification may be sent again.
func TestUpgradeIncludingCRDs(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	content, err := os.ReadFile(filepath.Join(cluster.root, "bin", "e2e-previous-source", "dist", "install.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	resetInstallation(t)
	kubectl(t, "", "delete", "--ignore-not-found", "-f", "dist/crds.yaml")
	apply(t, renderOverlay(t, string(content), "previous", 2))
	awaitRollout(t, 2)
	env := framework.In(t, cluster.config)
	before := createAllPhases(env)
	attemptsBefore := countAttempts(env)
	deployManager(t, 2)
	env.Item("new", wrappers.Notify("accepting"))
	env.AwaitReported("new", v1alpha1.NotificationSent, 1)
	before["new"] = "Overdue Sent"
	awaitPhases(env, before)
	for name, n := range countAttempts(env) {
		if was, known := attemptsBefore[name]; known && n != was {
			t.Errorf("notification %s had %d attempts before the upgrade and has %d now", name, was, n)
		} else if !known && !strings.HasPrefix(name, "new-") {
			t.Errorf("notification %s was created by the upgrade", name)
		}
	}
}

// countAttempts returns the number of delivery attempts per outbox.
func countAttempts(env *framework.Env) map[string]int32 {
	env.T.Helper()
	out := map[string]int32{}
	for _, ob := range env.Outboxes() {
		out[ob.Name] = ob.Status.Attempts
	}
	return out
}

// createAllPhases creates items and notifications in every phase and returns their phases by item name.
func createAllPhases(env *framework.Env) map[string]string {
	env.T.Helper()
	accepting := openEndpoint(env, env.Namespace+"-accepting", deliverytest.None, 0)
	silent := openEndpoint(env, env.Namespace+"-silent", deliverytest.None, 0)
	silent.hold()
	for name, p := range map[string]struct {
		url     string
		options []wrappers.ProviderChange
	}{
		"accepting": {url: accepting.url()},
		"silent":    {url: silent.url(), options: []wrappers.ProviderChange{wrappers.Timeout(time.Second), wrappers.HoldAmbiguous}},
		// The admin port responds with 405, which is not retryable.
		"rejecting": {url: "http://receiver." + receivers + ".svc:81/healthz"},
		"suspended": {url: accepting.url(), options: []wrappers.ProviderChange{wrappers.Suspended}},
	} {
		provider := env.NewProvider(name, p.options...)
		provider.Spec.Webhook.URL = p.url
		env.Create(provider)
	}
	for name, provider := range map[string]string{
		"sent": "accepting", "held": "silent", "dead": "rejecting", "pending": "suspended",
		"completed": "suspended", "cancelled": "suspended", "recorded": "not-there-yet",
	} {
		env.Item(name, wrappers.Notify(provider))
	}
	env.Item("open", wrappers.Notify("accepting"), wrappers.DueIn(time.Hour))
	for name, state := range map[string]v1alpha1.WorkItemState{"completed": v1alpha1.StateCompleted, "cancelled": v1alpha1.StateCancelled} {
		env.OutboxOf(name, "suspended")
		env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = state })
	}
	want := map[string]string{
		"open": "Open", "sent": "Overdue Sent", "held": "Overdue Held", "dead": "Overdue DeadLettered", "pending": "Overdue Pending",
		"completed": "Completed Superseded", "cancelled": "Cancelled Superseded", "recorded": "Overdue Recorded",
	}
	awaitPhases(env, want)
	return want
}

// awaitPhases waits until the items and their notifications are in the wanted phases.
func awaitPhases(env *framework.Env, want map[string]string) {
	env.T.Helper()
	env.Eventually("the phases of items and notifications", framework.Later, func() error {
		outboxes := map[string]*v1alpha1.NotificationOutbox{}
		for _, ob := range env.Outboxes() {
			outboxes[ob.Name] = &ob
		}
		got := map[string]string{}
		for _, item := range env.Items() {
			phase := string(item.Status.Phase)
			for _, in := range item.Status.Notifications {
				if in.Phase == v1alpha1.NotificationRecorded {
					// The item copies Pending only with its next write, such as the one that fills a new field after an upgrade.
					in.Phase = lifecycle.PhaseOf(&in, outboxes[in.OutboxName])
				}
				phase += " " + string(in.Phase)
			}
			got[item.Name] = phase
		}
		if !maps.Equal(got, want) {
			return fmt.Errorf("got %v, want %v", got, want)
		}
		return nil
	})
}
