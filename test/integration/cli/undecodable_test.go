// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// relaxCRD removes all validation from a CRD. store creates an object named "undecodable" with spec, and restore undoes the change.
func (term *terminal) relaxCRD(kind string, spec any) (store, restore func()) {
	term.T.Helper()
	mapping, err := term.Client.RESTMapper().RESTMapping(v1alpha1.GroupVersion.WithKind(kind).GroupKind())
	if err != nil {
		term.T.Fatal(err)
	}
	var original map[string]any
	term.EditCRD(mapping.Resource.Resource, func(version map[string]any) {
		original = runtime.DeepCopyJSON(version)
		version["schema"] = map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}}
		delete(version, "selectableFields")
	})
	newObject := func(name string) client.Object {
		obj := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		obj.SetGroupVersionKind(mapping.GroupVersionKind)
		obj.SetNamespace(term.Namespace)
		obj.SetName(name)
		return obj
	}
	probe := func() error { return term.Client.Create(term.T.Context(), newObject("probe"), client.DryRunAll) }
	term.Eventually("the CRD admits the "+kind, framework.Soon, probe)
	store = func() { term.Create(newObject("undecodable")) }
	restore = func() {
		term.EditCRD(mapping.Resource.Resource, func(version map[string]any) { maps.Copy(version, original) })
		term.Eventually("the CRD rejects the "+kind, framework.Soon, func() error {
			if probe() == nil {
				return fmt.Errorf("the %s is still admitted", kind)
			}
			return nil
		})
	}
	return store, restore
}

func TestUndecodableObjectIsNamedUntilItIsRepaired(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	term := openWithConfig(t, plane.New(t), plane.Plane.Config())
	other := plane.New(t)
	receiver := other.Provider("hook", nil)
	// A change of the CRD ends its watches, so it comes first.
	store, restore := term.relaxCRD(v1alpha1.KindWorkItem, map[string]any{
		"title":       "Undecodable",
		"escalations": []any{map[string]any{"after": "1day", "notify": []any{map[string]any{"providerName": "hook"}}}},
	})
	term.Item("first")
	running := term.StartProcess("--watch-namespaces=")
	board := term.startBoard()
	watch := term.command("exec kubectl workitem list --watch -o name 2>&1")
	stdout, err := watch.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := watch.Start(); err != nil {
		t.Fatal(err)
	}
	defer context.AfterFunc(term.Within(framework.Later), func() { _ = watch.Process.Kill() })()
	watched := bufio.NewReader(stdout)
	if _, err := watched.ReadString('\n'); err != nil {
		t.Fatal(err)
	}

	store()
	message := "cannot decode WorkItem " + term.Namespace + "/undecodable: invalid duration"
	term.Eventually("the running manager names the item", framework.Later, running.HasLogged(message))
	term.awaitPage(board, "decode WorkItem "+term.Namespace+"/undecodable")
	rest, _ := io.ReadAll(watched)
	if err := watch.Wait(); watch.ProcessState.ExitCode() != 1 || !strings.Contains(string(rest), message) {
		t.Errorf("the watch ended with %v, want exit code 1 and %q:\n%s", err, message, rest)
	}
	restore()
	for _, command := range []string{"list", "list -A", "export", "board", "explain undecodable", "complete undecodable"} {
		term.expect("kubectl workitem "+command, 1, message)
	}

	// With several namespaces, the manager has another decoder. These items move the undecodable one to the second page.
	for i := range 100 {
		term.Create(wrappers.MakeWorkItem(fmt.Sprint("item-", i), term.Namespace).Obj())
	}
	starting, err := term.LaunchProcess(launch.Options{
		Name: "starting", Flags: []string{"--watch-namespaces=" + other.Namespace + "," + term.Namespace},
	})
	if err != nil {
		t.Fatal(err)
	}
	term.Eventually("the starting manager names the item", framework.Later, starting.HasLogged(message))
	starting.Kill()

	other.Item("overdue", wrappers.Notify("hook"))
	term.expect("KUBE_EDITOR='sed -i.old s/1day$/1d/' kubectl edit WorkItem undecodable", 0) // The runbook's repair.
	term.expect("kubectl workitem list undecodable", 0, "undecodable")
	other.AwaitCalls(receiver, 1)
}

func TestUndecodableObjectOfEveryKindIsNamed(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	term := openWithConfig(t, plane.New(t), plane.Plane.Config())
	term.Item("healthy", wrappers.Notify("undecodable"))
	manager := term.StartProcess("--watch-namespaces=", "--controllers=workitem,dispatcher,schedule,source")
	for _, tc := range []struct {
		kind, name string
		spec       map[string]any
		commands   []string
	}{
		{v1alpha1.KindNotificationProvider, term.Namespace + "/undecodable", map[string]any{"timeout": "1day"}, []string{"provider list", "provider test undecodable"}},
		{v1alpha1.KindNotificationOutbox, term.Namespace + "/undecodable", map[string]any{"providerName": true}, []string{"outbox list"}},
		{v1alpha1.KindWorkItemSchedule, term.Namespace + "/undecodable", map[string]any{"suspend": "yes"}, []string{"schedule list", "list --scheduled"}},
		{v1alpha1.KindWorkItemSource, "undecodable", map[string]any{"dueTimeExpression": true}, []string{"source list"}},
	} {
		store, restore := term.relaxCRD(tc.kind, tc.spec)
		store()
		restore()
		message := "cannot decode " + tc.kind + " " + tc.name + ": "
		for _, command := range tc.commands {
			term.expect("kubectl workitem "+command, 1, message)
		}
		term.Eventually("the manager names the "+tc.kind, framework.Later, manager.HasLogged(message))
		term.expect("kubectl delete "+tc.kind+" undecodable", 0)
		term.expect("kubectl workitem "+tc.commands[0], 0)
	}
}
