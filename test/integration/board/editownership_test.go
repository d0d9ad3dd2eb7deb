// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// runScript runs commands as the cluster administrator, in a directory with the given files.
func (s *site) runScript(script string, files map[string]string) {
	s.T.Helper()
	cmd := exec.CommandContext(s.T.Context(), "bash", "-euo", "pipefail", "-c", script)
	cmd.Dir = s.T.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte(content), 0o600); err != nil {
			s.T.Fatal(err)
		}
	}
	searchPath := filepath.Dir(framework.KubectlPath()) + ":" + filepath.Dir(s.plugin) + ":" + os.Getenv("PATH")
	cmd.Env = append(os.Environ(), "KUBECONFIG="+s.Kubeconfig(), "KUBECACHEDIR="+cmd.Dir, "PATH="+searchPath)
	if out, err := cmd.CombinedOutput(); err != nil {
		s.T.Fatalf("%s: %v\n%s", script, err, out)
	}
}

// readCommands returns the first shell block below a heading of the manual.
func readCommands(t *testing.T, page, heading string) string {
	t.Helper()
	text, err := os.ReadFile(root + "/docs/" + page)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "# "+heading+"\n")
	_, block, _ := strings.Cut(section, "```sh\n")
	script, _, ok := strings.Cut(block, "```")
	if !ok {
		t.Fatalf("%s has no commands below %q", page, heading)
	}
	return script
}

func TestGitTakesOverAnAddedItem(t *testing.T) {
	if _, err := exec.LookPath("jq"); err != nil {
		prerequisite.SkipOrFailf(t, "jq is missing")
	}
	s := newEditingSite(t)
	editor := s.startAsEditor()
	applyOnServer := func(manifest string) {
		s.runKubectl(manifest, "apply", "--server-side", "--field-manager=helm", "-f", "-")
	}
	for tool, test := range map[string]struct {
		sync        func(manifest string)
		removesMark bool
	}{
		"Flux": {removesMark: true, sync: func(manifest string) { flux.Kustomization{Client: s.Client}.Sync(t, manifest) }},
		"transfer": {removesMark: true, sync: func(manifest string) {
			checkout, err := filepath.Abs(root)
			s.Await("finding the repository", err)
			command := readCommands(t, "guides/moving-to-git.md", "Transferring field ownership")
			s.runScript(fmt.Sprintf("%q/%s", checkout, command), map[string]string{"manifests.yaml": manifest})
			applyOnServer(manifest)
		}},
		"no transfer": {sync: applyOnServer},
		"client-side": {sync: func(manifest string) { s.runKubectl(manifest, "apply", "-f", "-") }},
	} {
		name := s.previewDeadline(editor).confirm()
		form := editor.openForm(s.editURL(name))
		form.submit("description", "Edited", "date", formatDayIn(200), "owner", s.email("editor")).want(http.StatusOK, changesSaved)
		before := s.GetItem(name)
		test.sync(fmt.Sprintf("apiVersion: workitem.dev/v1alpha1\nkind: WorkItem\nmetadata: {name: %s, namespace: %s}\n"+
			"spec: {title: Lease, dueDate: %q, timeZone: %q}", name, s.Namespace, before.Spec.DueDate, before.Spec.TimeZone))

		item := s.GetItem(name)
		if !deadline.CurrentDueTime(item).Equal(deadline.CurrentDueTime(before)) || item.Spec.Assignee != s.email("editor") {
			t.Errorf("%s: got %+v, want the edited date and owner", tool, item.Spec)
		}
		hasLeftovers := item.Labels[boarditem.Label] != "" || item.Spec.Description != "" || len(item.Spec.Notify) > 0
		if test.removesMark && hasLeftovers {
			t.Errorf("%s: got %v and %+v, want only the manifest's definitions", tool, item.Labels, item.Spec)
		}
		form.submit("title", "Typed").want(http.StatusForbidden, "Git", "Typed")
		s.expectDenial(tool, s.tryPatch(s.asBoard(), name, retitle))
		if tool == "no transfer" {
			s.expectDenial("erasing the managed fields", s.tryPatch(s.asBoard(), name, `{"metadata":{"managedFields":[{}]}}`))
		}
		if err := s.tryPatch(s.asBoard(), name, `{"spec":{"state":"Cancelled"}}`); err != nil {
			t.Errorf("%s: a user action is denied: %v", tool, err)
		}
	}
}

func TestAddedItemIsEditableAfterARestore(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	name := s.previewDeadline(editor).confirm()
	s.Create(s.NewProvider("mail"))
	backup := map[string]string{}
	for file, object := range map[string]string{"providers.yaml": "notificationprovider/mail", "items.yaml": "workitem/" + name} {
		backup[file] = s.runKubectl("", "get", object, "-n", s.Namespace, "-o", "yaml", "--show-managed-fields")
		s.runKubectl("", "delete", object, "-n", s.Namespace)
	}
	s.runScript(readCommands(t, "operations/backup-and-restore.md", "Restore with kubectl"), backup)

	replica := "http://" + s.FreeAddress() // The first one may still have the deleted item in its cache.
	s.startReplica(replica)
	editor.openForm(strings.Replace(s.editURL(name), s.url, replica, 1)).submit("title", "Restored").want(http.StatusOK, changesSaved, "Restored")
}

func TestImportLeavesAnAddedItemUnlessItAdoptsIt(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	name := s.previewDeadline(editor).confirm()
	command := "kubectl workitem import contracts.csv --yes -n " + s.Namespace
	s.runScript(command+" --cancel-missing", map[string]string{"contracts.csv": "name,title,due\nother,Other,2099-01-01\n"})
	s.expectUnchanged(name)

	s.runScript(command+" --adopt", map[string]string{"contracts.csv": "name,title,due\nother,Other,2099-01-01\n" + name + ",Lease,2099-01-01\n"})
	if item := s.GetItem(name); item.Labels[boarditem.Label] != "" || !deadline.Of(item).IsActive() {
		t.Errorf("got the labels %v and the state %s, want an active item without the board's label", item.Labels, item.Spec.State)
	}
	editor.openForm(s.editURL(name)).want(http.StatusForbidden, "spreadsheet “contracts”")
	s.expectDenial("an adopted item", s.tryPatch(s.asBoard(), name, retitle))
}
