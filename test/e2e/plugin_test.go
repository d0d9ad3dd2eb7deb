// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// TestPluginThroughTheAPIServer triggers processing with the kubectl plugin, which reaches the manager through the API server
// and authenticates with a ServiceAccount token. It then checks an item's timeline.
func TestPluginThroughTheAPIServer(t *testing.T) {
	w := newWorld(t, 2, 0)
	for _, account := range []string{"outsider", "importer"} {
		w.Create(&corev1.ServiceAccount{Namespace: w.Namespace, Name: account})
	}
	w.GrantTrigger("importer")
	w.createItems(3, w.began)
	process := func(account string) (string, error) {
		return runCommand(t.Context(), "", os.Getenv("PLUGIN"), "process", "--namespace", w.Namespace, "--service-account", account, "--wait=30s")
	}
	if out, err := process("importer"); err != nil || !strings.Contains(out, "Work items processed") {
		t.Errorf("authorized account: got %q, %v", out, err)
	}
	if out, err := process("outsider"); err == nil {
		t.Errorf("unauthorized account: got %q, want an error", out)
	}
	w.finish("kubectl workitem process, authorized and unauthorized")
	timeline, err := runCommand(t.Context(), "", os.Getenv("PLUGIN"), "timeline", "--namespace", w.Namespace, w.items[0])
	for _, fact := range []string{"Overdue", "Intent", "Claimed", "Accepted", "Sent"} {
		if err != nil || !strings.Contains(timeline, fact) {
			t.Errorf("the timeline does not show %s: %v\n%s", fact, err, timeline)
		}
	}
}
