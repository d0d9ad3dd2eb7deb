// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestPluginThroughTheAPIServer asks for a pass with the kubectl plugin, which reaches the
// manager through the API server and shows it a ServiceAccount's token, and then for what
// happened to an item.
func TestPluginThroughTheAPIServer(t *testing.T) {
	w := newWorld(t, 2, 0)
	for _, account := range []string{"outsider", "importer"} {
		w.Create(&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: account}})
	}
	w.GrantTrigger("importer")
	w.createItems(3, w.began)
	process := func(account string) (string, error) {
		return runCommand(t.Context(), "", os.Getenv("PLUGIN"), "process", "--namespace", w.Namespace, "--service-account", account, "--wait=30s")
	}
	if out, err := process("importer"); err != nil || !strings.Contains(out, "Work items processed") {
		t.Errorf("who may is answered %q, %v", out, err)
	}
	if out, err := process("outsider"); err == nil {
		t.Errorf("who may not is answered %q", out)
	}
	w.finish("kubectl workitem process, as who may and as who may not")
	timeline, err := runCommand(t.Context(), "", os.Getenv("PLUGIN"), "timeline", "--namespace", w.Namespace, w.items[0])
	for _, fact := range []string{"Overdue", "Intent", "Claimed", "Accepted", "Sent"} {
		if err != nil || !strings.Contains(timeline, fact) {
			t.Errorf("the timeline does not tell %s: %v\n%s", fact, err, timeline)
		}
	}
}
