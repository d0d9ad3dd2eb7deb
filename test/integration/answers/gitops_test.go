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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// manifest is an item as a team keeps it in Git. It contains no user action.
type manifest struct {
	name, title string
	due         time.Time
}

// yaml renders the manifest.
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

// tools deploys with Flux's library and with kubectl, and sends the requests of Helm. Each handles both the first
// deployment and later ones.
var tools = map[string]func(env *framework.Env, m manifest){
	"flux":            deployWithFlux,
	"argocd-client":   kubectlApply("--field-manager=argocd-controller"),
	"argocd-server":   kubectlApply("--server-side", "--force-conflicts", "--field-manager=argocd-controller"),
	"kubectl":         kubectlApply(),
	"kubectl-server":  kubectlApply("--server-side"),
	"helm":            deployWithHelm,
	"helm-serverside": kubectlApply("--server-side", "--force-conflicts", "--field-manager=helm"),
}

// kubectlApply deploys with kubectl apply. Argo CD uses kubectl's code to apply.
func kubectlApply(flags ...string) func(*framework.Env, manifest) {
	return func(env *framework.Env, m manifest) {
		env.T.Helper()
		if out, err := env.Kubectl(m.yaml(env), append([]string{"apply", "-f", "-"}, flags...)...); err != nil {
			env.T.Fatalf("kubectl apply %s: %v: %s", strings.Join(flags, " "), err, out)
		}
	}
}

func deployWithFlux(env *framework.Env, m manifest) {
	env.T.Helper()
	flux.Kustomization{Client: env.Client}.Sync(env.T, m.yaml(env))
}

// deployWithHelm deploys a custom resource like Helm 3: with a merge patch of the difference between the last release's
// manifest and this one, regardless of the live object.
func deployWithHelm(env *framework.Env, m manifest) {
	env.T.Helper()
	item := &v1alpha1.WorkItem{}
	item.Namespace, item.Name = env.Namespace, m.name
	if err := env.Client.Get(env.T.Context(), client.ObjectKeyFromObject(item), item); err != nil {
		if out, err := env.Kubectl(m.yaml(env), "create", "-f", "-", "--field-manager=helm"); err != nil {
			env.T.Fatalf("installing: %v: %s", err, out)
		}
		return
	}
	patchSpec(env, m.name, "helm", map[string]any{"title": m.title})
}

// patchSpec applies a merge patch to an item's spec as the given field manager.
func patchSpec(env *framework.Env, name, manager string, spec map[string]any) {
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

// plugin is the field manager that writes users' actions.
const plugin = "workitem-cli"

// actionCase is a user's action on an item and the state that must persist afterwards.
type actionCase struct {
	name  string
	patch func(due time.Time) map[string]any
	// isIntact reports whether the action is still in effect.
	isIntact func(*v1alpha1.WorkItem) bool
	// calls is the expected total number of requests per provider.
	calls map[string]int
}

var actionCases = []actionCase{
	{
		name: "completed",
		patch: func(due time.Time) map[string]any {
			return map[string]any{"state": "Completed", "completion": map[string]any{
				"by": "ada", "time": time.Now().UTC().Format(time.RFC3339), "note": "Serial 4711", "dueTime": due.UTC().Format(time.RFC3339),
			}}
		},
		isIntact: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseCompleted && it.Spec.Completion != nil && it.Spec.Completion.Note == "Serial 4711"
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "snoozed",
		patch: func(time.Time) map[string]any {
			return map[string]any{"snoozedUntil": time.Now().Add(time.Hour).UTC().Format(time.RFC3339)}
		},
		isIntact: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOpen && it.Spec.SnoozedUntil != nil
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "acknowledged",
		patch: func(time.Time) map[string]any {
			return map[string]any{"acknowledgement": map[string]any{"by": "ada", "occurrence": 1, "phase": "Overdue", "note": "Waiting for the CA"}}
		},
		isIntact: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOverdue && it.Spec.Acknowledgement != nil && it.Spec.Acknowledgement.Note == "Waiting for the CA"
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "reassigned",
		patch: func(time.Time) map[string]any {
			return map[string]any{"assignee": "ben"}
		},
		isIntact: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOverdue && it.Spec.Assignee == "ben"
		},
		calls: map[string]int{"a": 1},
	},
	{
		name: "renewed",
		patch: func(due time.Time) map[string]any {
			item := wrappers.MakeWorkItem("renewed", "").Due(due).Obj()
			deadline.Renew(item, wrappers.DueTime(due.AddDate(1, 0, 0)), deadline.Author{By: "ada", Time: time.Now()})
			return map[string]any{"state": item.Spec.State, "completion": item.Spec.Completion, "rescheduled": item.Spec.Rescheduled}
		},
		isIntact: func(it *v1alpha1.WorkItem) bool {
			return it.Status.Phase == v1alpha1.PhaseOpen && it.Status.RescheduledDueTime != nil
		},
		calls: map[string]int{"a": 1},
	},
}

// countNotifications counts an item's notifications for a provider, and fails the test if one is not Sent.
func countNotifications(env *framework.Env, provider string, item *v1alpha1.WorkItem) int {
	n := 0
	for _, in := range item.Status.Notifications {
		if in.ProviderName == provider {
			n++
			if in.Phase != v1alpha1.NotificationSent {
				env.T.Errorf("%s has an unsent notification for %s: %+v", provider, item.Name, in)
			}
		}
	}
	return n
}

// awaitReconciled waits until the operator has observed the item's current generation.
func awaitReconciled(env *framework.Env, name string) *v1alpha1.WorkItem {
	env.T.Helper()
	return env.EventuallyItem(name, "reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
}

func testTools(t *testing.T, a actionCase) {
	t.Helper()
	t.Parallel()
	env := framework.New(t)
	endpoints := createProviders(env, "a")
	env.StartManager()
	due := time.Now().Add(-time.Minute).Truncate(time.Second)
	for tool, deploy := range tools {
		deploy(env, manifest{name: tool, title: "Renew", due: due})
	}
	for tool := range tools {
		env.AwaitReported(tool, v1alpha1.NotificationSent, 1)
		patchSpec(env, tool, plugin, a.patch(due))
	}
	for tool, deploy := range tools {
		env.AwaitReported(tool, v1alpha1.NotificationSent, len(a.calls))
		deploy(env, manifest{name: tool, title: "Renew", due: due})
		deploy(env, manifest{name: tool, title: "Renew soon", due: due})
	}
	for tool := range tools {
		item := awaitReconciled(env, tool)
		if item.Spec.Title != "Renew soon" {
			t.Errorf("%s did not deploy: %s", tool, item.Spec.Title)
		}
		if !a.isIntact(item) {
			t.Errorf("%s undid the action: %s, %+v", tool, item.Status.Phase, item.Spec)
		}
		for provider, want := range a.calls {
			if got := countNotifications(env, provider, item); got != want {
				t.Errorf("%s: %s was notified %d times of the item, want %d", tool, provider, got, want)
			}
		}
	}
	for provider, want := range a.calls {
		if got := len(endpoints[provider].Calls()); got != want*len(tools) {
			t.Errorf("%s got %d requests for %d items", provider, got, len(tools))
		}
	}
}

func TestASnoozeOutlivesEveryDeployment(t *testing.T)           { testTools(t, actionCases[1]) }
func TestACompletionOutlivesEveryDeployment(t *testing.T)       { testTools(t, actionCases[0]) }
func TestAnAcknowledgementOutlivesEveryDeployment(t *testing.T) { testTools(t, actionCases[2]) }
func TestANewAssigneeOutlivesEveryDeployment(t *testing.T)      { testTools(t, actionCases[3]) }
func TestARenewalOutlivesEveryDeployment(t *testing.T)          { testTools(t, actionCases[4]) }

// The deployment methods that the docs warn about must really undo an action.
func TestDeploymentMethodsThatUndoAnAction(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := manifest{title: "Renew", due: time.Now().Add(time.Hour)}
	ways := map[string]struct {
		first, again func(*framework.Env, manifest)
		manager      string
	}{
		"kubectl-edit-under-flux": {deployWithFlux, deployWithFlux, "kubectl-edit"},
		"replace": {kubectlApply(), func(env *framework.Env, m manifest) {
			if out, err := env.Kubectl(m.yaml(env), "replace", "-f", "-"); err != nil {
				env.T.Fatalf("%v: %s", err, out)
			}
		}, plugin},
	}
	for name, way := range ways {
		m.name = name
		way.first(env, m)
		patchSpec(env, name, way.manager, map[string]any{"state": "Completed"})
		way.again(env, m)
		if state := env.GetItem(name).Spec.State; state != v1alpha1.StateActive {
			t.Errorf("%s keeps the state %s: correct docs/guides/gitops.md", name, state)
		}
	}
}
