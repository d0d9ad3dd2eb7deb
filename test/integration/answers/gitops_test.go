// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// manifest is what a team keeps in Git of an item. It has no answer.
type manifest struct {
	name, title string
	due         time.Time
}

// yaml is the manifest as a file.
func (m manifest) yaml(env *framework.Env) string {
	return fmt.Sprintf(`apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: %s, namespace: %s}
spec:
  title: %s
  dueTime: %q
  notify: [{providerName: a}]
`, m.name, env.Namespace, m.title, m.due.UTC().Format(time.RFC3339))
}

// tools are the ways in which a manifest is deployed, each by the requests that the tool
// makes. All of them deploy for the first time, and then again.
var tools = map[string]func(env *framework.Env, m manifest){
	"flux":            flux,
	"argocd-client":   kubectlApply("--field-manager=argocd-controller"),
	"argocd-server":   kubectlApply("--server-side", "--force-conflicts", "--field-manager=argocd-controller"),
	"kubectl":         kubectlApply(),
	"kubectl-server":  kubectlApply("--server-side"),
	"helm":            helm,
	"helm-serverside": kubectlApply("--server-side", "--force-conflicts", "--field-manager=helm"),
}

// kubectlApply deploys as kubectl does. Argo CD applies by kubectl's own code.
func kubectlApply(flags ...string) func(*framework.Env, manifest) {
	return func(env *framework.Env, m manifest) {
		env.T.Helper()
		if out, err := env.Kubectl(m.yaml(env), append([]string{"apply", "-f", "-"}, flags...)...); err != nil {
			env.T.Fatalf("kubectl apply %s: %v: %s", strings.Join(flags, " "), err, out)
		}
	}
}

// flux deploys as Flux's kustomize-controller does: it makes the fields its own that a
// manager has whose name begins with kubectl, and applies the manifest by force.
func flux(env *framework.Env, m manifest) {
	env.T.Helper()
	const manager = "kustomize-controller"
	item := &v1alpha1.WorkItem{}
	err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: m.name}, item)
	if client.IgnoreNotFound(err) != nil {
		env.T.Fatal(err)
	}
	theirs := sets.New[string]()
	for _, entry := range item.ManagedFields {
		if strings.HasPrefix(entry.Manager, "kubectl") {
			theirs.Insert(entry.Manager)
		}
	}
	if len(theirs) > 0 {
		patch, err := csaupgrade.UpgradeManagedFieldsPatch(item, theirs, manager)
		if err == nil && patch != nil {
			err = env.Client.Patch(env.T.Context(), item, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(manager))
		}
		if err != nil {
			env.T.Fatal("taking over kubectl's fields:", err)
		}
	}
	kubectlApply("--server-side", "--force-conflicts", "--field-manager="+manager)(env, m)
}

// helm deploys as Helm 3 does a custom resource: by a merge patch of what changed between the
// manifest of the last release and this one. What is in the cluster does not matter.
func helm(env *framework.Env, m manifest) {
	env.T.Helper()
	item := &v1alpha1.WorkItem{}
	item.Namespace, item.Name = env.Namespace, m.name
	if err := env.Client.Get(env.T.Context(), client.ObjectKeyFromObject(item), item); err != nil {
		if out, err := env.Kubectl(m.yaml(env), "create", "-f", "-", "--field-manager=helm"); err != nil {
			env.T.Fatalf("installing: %v: %s", err, out)
		}
		return
	}
	merge(env, m.name, "helm", map[string]any{"title": m.title})
}

// merge changes fields of an item's spec, under the name of a manager.
func merge(env *framework.Env, name, manager string, spec map[string]any) {
	env.T.Helper()
	patch, err := json.Marshal(map[string]any{"spec": spec})
	if err != nil {
		env.T.Fatal(err)
	}
	item := &v1alpha1.WorkItem{}
	item.Namespace, item.Name = env.Namespace, name
	if err := env.Client.Patch(env.T.Context(), item, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(manager)); err != nil {
		env.T.Fatalf("%s changes %s: %v", manager, name, err)
	}
}

// plugin is the name under which people's answers are written.
const plugin = "workitem-cli"

// answered is an item that somebody has answered, and what must hold of it from then on.
type answered struct {
	name   string
	answer func(due time.Time) map[string]any
	// stands tells whether the answer is still there.
	stands func(*v1alpha1.WorkItem) bool
	// calls is how often each provider may be called in all.
	calls map[string]int
}

var answers = []answered{
	{
		name: "completed",
		answer: func(due time.Time) map[string]any {
			return map[string]any{"state": "Completed", "completion": map[string]any{
				"by": "ada", "time": time.Now().UTC().Format(time.RFC3339), "note": "Serial 4711", "dueTime": due.UTC().Format(time.RFC3339),
			}}
		},
		stands: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseCompleted && it.Spec.Completion != nil && it.Spec.Completion.Note == "Serial 4711"
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "snoozed",
		answer: func(time.Time) map[string]any {
			return map[string]any{"snoozedUntil": time.Now().Add(time.Hour).UTC().Format(time.RFC3339)}
		},
		stands: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOpen && it.Spec.SnoozedUntil != nil
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "acknowledged",
		answer: func(time.Time) map[string]any {
			return map[string]any{"acknowledgement": map[string]any{"by": "ada", "occurrence": 1, "phase": "Overdue", "note": "Waiting for the CA"}}
		},
		stands: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOverdue && it.Spec.Acknowledgement != nil && it.Spec.Acknowledgement.Note == "Waiting for the CA"
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "handed-over",
		answer: func(time.Time) map[string]any {
			return map[string]any{"assignee": "ben", "notify": []any{map[string]any{"providerName": "b"}}}
		},
		stands: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOverdue && it.Spec.Assignee == "ben"
		},
		calls: map[string]int{"a": 1, "b": 1},
	},
}

// callsAbout counts the calls of a provider for an item.
func callsAbout(env *framework.Env, provider string, item *v1alpha1.WorkItem) int {
	n := 0
	for _, in := range item.Status.Notifications {
		if in.ProviderName == provider {
			n++
			if in.Phase != v1alpha1.NotificationSent {
				env.T.Errorf("%s hears more of %s: %+v", provider, item.Name, in)
			}
		}
	}
	return n
}

// decided waits until the operator has looked at the item as it is.
func decided(env *framework.Env, name string) *v1alpha1.WorkItem {
	env.T.Helper()
	return env.EventuallyItem(name, "is looked at", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
}

func testTools(t *testing.T, a answered) {
	t.Helper()
	t.Parallel()
	env := framework.New(t)
	endpoints := accepting(env, "a", "b")
	env.StartManager()
	due := time.Now().Add(-time.Minute).Truncate(time.Second)
	for tool, deploy := range tools {
		deploy(env, manifest{name: tool, title: "Renew", due: due})
	}
	for tool := range tools {
		env.AwaitReported(tool, v1alpha1.NotificationSent, 1)
		merge(env, tool, plugin, a.answer(due))
	}
	for tool, deploy := range tools {
		env.AwaitReported(tool, v1alpha1.NotificationSent, len(a.calls))
		deploy(env, manifest{name: tool, title: "Renew", due: due})
		deploy(env, manifest{name: tool, title: "Renew soon", due: due})
	}
	for tool := range tools {
		item := decided(env, tool)
		if item.Spec.Title != "Renew soon" {
			t.Errorf("%s did not deploy: %s", tool, item.Spec.Title)
		}
		if !a.stands(item) {
			t.Errorf("%s undid the answer: %s, %+v", tool, item.Status.Phase, item.Spec)
		}
		for provider, want := range a.calls {
			if got := callsAbout(env, provider, item); got != want {
				t.Errorf("%s: %s was told %d times of the item, want %d", tool, provider, got, want)
			}
		}
	}
	for provider, want := range a.calls {
		if got := len(endpoints[provider].Calls()); got != want*len(tools) {
			t.Errorf("%s was called %d times for %d items", provider, got, len(tools))
		}
	}
}

func TestASnoozeOutlivesEveryDeployment(t *testing.T)     { testTools(t, answers[1]) }
func TestACompletionOutlivesEveryDeployment(t *testing.T) { testTools(t, answers[0]) }
func TestAHandoverOutlivesEveryDeployment(t *testing.T)   { testTools(t, answers[2]) }

// What the docs name as undoing an answer does so: else they would warn of nothing.
func TestDeploymentMethodsThatUndoAnAction(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := manifest{title: "Renew", due: time.Now().Add(time.Hour)}
	ways := map[string]struct {
		first, again func(*framework.Env, manifest)
		manager      string
	}{
		"kubectl-edit-under-flux": {flux, flux, "kubectl-edit"},
		"replace": {kubectlApply(), func(env *framework.Env, m manifest) {
			if out, err := env.Kubectl(m.yaml(env), "replace", "-f", "-"); err != nil {
				env.T.Fatalf("%v: %s", err, out)
			}
		}, plugin},
	}
	for name, way := range ways {
		m.name = name
		way.first(env, m)
		merge(env, name, way.manager, map[string]any{"state": "Completed"})
		way.again(env, m)
		if state := env.GetItem(name).Spec.State; state != v1alpha1.StateActive {
			t.Errorf("%s keeps the state %s: correct docs/gitops.md", name, state)
		}
	}
}
