// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bufio"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// shell runs kubectl in one namespace.
type shell struct {
	namespace, kubeconfig string
}

// newShell creates a namespace with an item, a provider and a dead-lettered outbox, each named after its resource.
func newShell(t *testing.T, namespace string) shell {
	t.Helper()
	s := shell{namespace: namespace, kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	if err := plane.WriteKubeconfig(s.kubeconfig); err != nil {
		t.Fatal(err)
	}
	s.run(t, "", "create", "namespace", namespace)
	for _, k := range []kind{workItem, provider, outbox} {
		manifest := k.withPatch(t, fmt.Sprintf("metadata: {generateName: null, name: %s}", k.plural))
		s.run(t, string(encode(t, manifest)), "create", "-f", "-")
	}
	s.run(t, "", "patch", "nob", outbox.plural, "--subresource=status", "--type=merge", `--patch={"status":{"phase":"DeadLettered"}}`)
	return s
}

func (s shell) command(ctx context.Context, args ...string) *exec.Cmd {
	args = append([]string{"--kubeconfig", s.kubeconfig, "--namespace", s.namespace}, args...)
	return exec.CommandContext(ctx, plane.KubectlPath(), args...)
}

// run returns the output of kubectl, and fails the test if the command fails.
func (s shell) run(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	cmd := s.command(t.Context(), args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("kubectl %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return string(out)
}

// getNames runs kubectl get and returns the results as resource/name.
func (s shell) getNames(t *testing.T, args ...string) string {
	t.Helper()
	out := s.run(t, "", append([]string{"get", "-o", "name"}, args...)...)
	return strings.ReplaceAll(strings.Join(strings.Fields(out), " "), ".workitem.dev/", "/")
}

const (
	oneItem     = "workitem/workitems"
	oneProvider = "notificationprovider/notificationproviders"
	oneOutbox   = "notificationoutbox/notificationoutboxes"
)

// TestPluralNameSelectsOnlyWorkItems checks that "workitems" behaves like any plural name. A category with that name
// would make kubectl reject the command or also select providers and outboxes.
func TestPluralNameSelectsOnlyWorkItems(t *testing.T) {
	t.Parallel()
	s := newShell(t, "plural")
	if got := s.getNames(t, "workitems", "workitems"); got != oneItem {
		t.Errorf("get by name returned %q, want %q", got, oneItem)
	}
	if got := s.readFirstWatchLine(t); !strings.HasPrefix(got, "workitems ") {
		t.Errorf("a watch begins with %q", got)
	}
	want := strings.Join([]string{oneOutbox, oneProvider, oneItem}, " ")
	if got := s.getNames(t, "workitem-objects"); got != want {
		t.Errorf("the category has %q, want %q", got, want)
	}
	s.run(t, "", "delete", "workitems", "--all")
	want = strings.Join([]string{oneOutbox, oneProvider}, " ")
	if got := s.getNames(t, "workitem-objects"); got != want {
		t.Errorf("after deleting all items got %q, want %q", got, want)
	}
}

// readFirstWatchLine returns the first line that kubectl get -w prints after the header.
func (s shell) readFirstWatchLine(t *testing.T) string {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), 3*time.Minute)
	defer stop()
	cmd := s.command(ctx, "get", "workitems", "--watch")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	var stderr strings.Builder
	cmd.Stderr = &stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	found := lines.Scan() // Skip the header.
	found = found && lines.Scan()
	stop()
	_ = cmd.Wait() // The error only reports the cancellation.
	if !found {
		t.Fatalf("kubectl get workitems --watch shows no item: %s", &stderr)
	}
	return lines.Text()
}

func TestOutboxesSupportFieldSelectors(t *testing.T) {
	t.Parallel()
	if framework.IsKubernetesBefore(t, plane.Config(), "1.31") {
		t.Skip("field selectors for custom resources need Kubernetes 1.31")
	}
	s := newShell(t, "phases")
	for selector, want := range map[string]string{
		"status.phase=DeadLettered":     oneOutbox,
		"status.phase=Sent":             "",
		"spec.providerName=ops-webhook": oneOutbox,
	} {
		if got := s.getNames(t, "nob", "--field-selector", selector); got != want {
			t.Errorf("with %s got %q, want %q", selector, got, want)
		}
	}
	if all := s.run(t, "", "get", "nob", "-A", "--field-selector", "status.phase=DeadLettered"); !strings.Contains(all, s.namespace) {
		t.Errorf("get -A does not list the outbox:\n%s", all)
	}
}

// TestCategoryExcludesClusterScopedKinds checks that deleting the category in a namespace leaves WorkItemSources
// intact.
func TestCategoryExcludesClusterScopedKinds(t *testing.T) {
	_, name := workSource.mustCreate(t, encode(t, workSource.withPatch(t, "")))
	s := newShell(t, "category")
	s.run(t, "", "delete", "workitem-objects", "--all")
	if got := s.getNames(t, "workitem-objects"); got != "" {
		t.Errorf("objects remain: %q", got)
	}
	if got, want := s.getNames(t, "wisrc", name), "workitemsource/"+name; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
