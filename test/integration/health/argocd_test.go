// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func findArgoPatch(t *testing.T) string {
	t.Helper()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(root, "config", "argocd", "argocd-cm.yaml")
}

// runArgoCheck runs the shipped health check of an object's kind.
func runArgoCheck(t *testing.T, obj *unstructured.Unstructured) (health, message string) {
	t.Helper()
	raw, err := os.ReadFile(findArgoPatch(t))
	if err != nil {
		t.Fatal(err)
	}
	var config corev1.ConfigMap
	if err := yaml.UnmarshalStrict(raw, &config); err != nil {
		t.Fatal(err)
	}
	// Without useOpenLibs, Argo CD opens only these libraries and a part of os. In particular, string is missing.
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	for _, open := range []lua.LGFunction{lua.OpenPackage, lua.OpenBase, lua.OpenTable} {
		state.Push(state.NewFunction(open))
		state.Call(0, 0)
	}
	state.SetGlobal("obj", convertToLua(state, obj.Object))
	if err := state.DoString(config.Data["resource.customizations.health."+v1alpha1.GroupName+"_"+obj.GetKind()]); err != nil {
		t.Fatal("running the health check:", err)
	}
	result, ok := state.Get(-1).(*lua.LTable)
	if !ok {
		t.Fatalf("the health check of %s returns no table", obj.GetKind())
	}
	return lua.LVAsString(result.RawGetString("status")), lua.LVAsString(result.RawGetString("message"))
}

func convertToLua(state *lua.LState, value any) lua.LValue {
	table := state.NewTable()
	switch v := value.(type) {
	case string:
		return lua.LString(v)
	case bool:
		return lua.LBool(v)
	case int64:
		return lua.LNumber(v)
	case []any:
		for _, element := range v {
			table.Append(convertToLua(state, element))
		}
	case map[string]any:
		for key, field := range v {
			table.RawSetString(key, convertToLua(state, field))
		}
	default:
		return lua.LNil
	}
	return table
}

// checkArgoHealth checks that Argo CD agrees with the given kstatus health, and that it explains a problem.
func checkArgoHealth(t *testing.T, obj *unstructured.Unstructured, health string) {
	t.Helper()
	kstatus, _, _ := strings.Cut(health, " ")
	want := map[string]string{"Current": "Healthy", "InProgress": "Progressing", "Failed": "Degraded"}[kstatus]
	if isSuspended, _, _ := unstructured.NestedBool(obj.Object, "spec", "suspend"); isSuspended && want == "Healthy" {
		want = "Suspended"
	}
	if got, message := runArgoCheck(t, obj); got != want || (got != "Healthy" && message == "") {
		t.Errorf("Argo CD reports %s as %s with the message %q, want %s", obj.GetName(), got, message, want)
	}
}

func TestArgoCD_PatchKeepsOtherSettings(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	config := &corev1.ConfigMap{Data: map[string]string{"url": "https://argocd.example.com"}}
	config.Namespace, config.Name = env.Namespace, "argocd-cm"
	env.Create(config)
	out, err := env.Kubectl("", "-n", env.Namespace, "patch", "configmap", "argocd-cm", "--patch-file", findArgoPatch(t), "-o", "yaml")
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if !strings.Contains(out, "argocd.example.com") || strings.Count(out, `"Degraded"`) != 5 {
		t.Errorf("want the earlier setting and a script for each kind, got\n%s", out)
	}
}
