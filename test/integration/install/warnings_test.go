// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// warningRecorder collects the warnings of the policy workitem-operator-warnings.
type warningRecorder []string

func (r *warningRecorder) HandleWarningHeader(_ int, _, text string) {
	if strings.Contains(text, "workitem-operator-warnings") {
		*r = append(*r, text)
	}
}

// application is a server-side apply of a spec. By default, a Flux administrator applies a WorkItem.
type application struct{ kind, user, manager, spec string }

// years lets a case write its times as years.
var years = strings.NewReplacer(
	"@2020", `"2020-01-01T09:00:00Z"`, "@2021", `"2021-01-01T09:00:00Z"`, "@2022", `"2022-01-01T09:00:00Z"`,
	"@2090", `"2090-01-01T09:00:00Z"`, "@2091", `"2091-01-01T09:00:00Z"`, "@2092", `"2092-01-01T09:00:00Z"`)

// send returns the warnings of the request.
func (a application) send(env *framework.Env, name string, options ...client.ApplyOption) []string {
	env.T.Helper()
	if a.kind == "" {
		a.kind = v1alpha1.KindWorkItem
		a.spec = "title: Renew, " + a.spec
	}
	manifest := fmt.Sprintf("{apiVersion: workitem.dev/v1alpha1, kind: %s, metadata: {name: %s, namespace: %s}, spec: {%s}}",
		a.kind, name, env.Namespace, years.Replace(a.spec))
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), obj); err != nil {
		env.T.Fatal(err)
	}
	var warnings warningRecorder
	config := rest.CopyConfig(framework.Config())
	config.WarningHandler = &warnings
	config.Impersonate = rest.ImpersonationConfig{UserName: cmp.Or(a.user, "flux"), Groups: []string{masters}}
	options = append(options, client.FieldOwner(cmp.Or(a.manager, "kustomize-controller")))
	if err := env.ClientFor(config).Apply(env.T.Context(), client.ApplyConfigurationFromUnstructured(obj), options...); err != nil {
		env.T.Fatalf("applying %s: %v", manifest, err)
	}
	return warnings
}

const reminderWithoutProvider = "dueTime: @2090, notify: [], reminders: [{before: 7d}]"

func newEnvWithWarnings(t *testing.T) *framework.Env {
	t.Helper()
	env := newEnvWithPolicies(t)
	env.Eventually("the policy warns", framework.Soon, func() error {
		probe := application{spec: reminderWithoutProvider}
		if len(probe.send(env, "probe", client.DryRunAll)) == 0 {
			return errors.New("no warning")
		}
		return nil
	})
	return env
}

// checkWarning expects one warning that contains want, or none if want is empty.
func checkWarning(t *testing.T, name string, got []string, want string) {
	t.Helper()
	if want == "" && len(got) > 0 {
		t.Errorf("%s: got %q, want no warning", name, got)
	}
	if want != "" && (len(got) != 1 || !strings.Contains(got[0], want)) {
		t.Errorf("%s: got %q, want one warning with %q", name, got, want)
	}
}

func TestCreationWarnsAboutSettingsWithoutAProvider(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const (
		notify   = "notify: [{providerName: ops}]"
		escalate = "escalations: [{after: 1h, " + notify + "}]"
		remind   = "dueTime: @2090, reminders: [{before: 7d}]"
		source   = "resource: {resource: configmaps}, dueTimeExpression: 'null'"
		template = "template: {spec: {title: Renew, notify: [], reminders: [{before: 7d}]}}"
		reminder = "new has no provider for the reminder 7d; add one to spec.notify"
	)
	for name, tt := range map[string]struct {
		application
		want string
	}{
		"a reminder":           {application{spec: reminderWithoutProvider}, reminder},
		"empty lists":          {application{spec: "dueTime: @2090, notify: [], reminders: [{before: 7d, notify: []}]"}, reminder},
		"one of two reminders": {application{spec: "dueTime: @2090, reminders: [{before: 9d, " + notify + "}, {before: 7d}]"}, reminder},
		"only an escalation":   {application{spec: remind + ", repeatEvery: 1d, " + escalate}, reminder},
		"a repeat":             {application{spec: "dueTime: @2090, notify: [], repeatEvery: 1d"}, "no provider for repeatEvery"},
		"both":                 {application{spec: reminderWithoutProvider + ", repeatEvery: 1d"}, "7d and repeatEvery"},
		"a source":             {application{kind: "WorkItemSource", spec: source + ", " + template}, "spec.template.spec.notify"},
		"a schedule": {
			application{kind: "WorkItemSchedule", spec: "schedule: '0 9 1 * *', timeZone: UTC, " + template}, "spec.template.spec.notify",
		},

		"a provider":       {application{spec: remind + ", repeatEvery: 1d, " + notify}, ""},
		"a class":          {application{spec: remind + ", className: team, " + escalate}, ""},
		"a default class":  {application{spec: remind + ", repeatEvery: 1d"}, ""},
		"no notifications": {application{spec: "dueTime: @2090"}, ""},
		"no template":      {application{kind: "WorkItemSource", spec: source}, ""},
		"undated":          {application{spec: "notify: [], reminders: [{before: 7d}], repeatEvery: 1d"}, ""},
		"finished":         {application{spec: reminderWithoutProvider + ", state: Completed"}, ""},
		"the planner":      {application{spec: reminderWithoutProvider, user: operatorUser + "-planner"}, ""},
		"an import":        {application{spec: reminderWithoutProvider, manager: "workitem-import"}, ""},
		"the plugin":       {application{spec: reminderWithoutProvider, manager: "kubectl-workitem"}, ""},
	} {
		checkWarning(t, name, tt.send(env, "new", client.DryRunAll), tt.want)
	}
}

func TestUpdateWarnsOnlyAboutWhatItSilences(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const (
		noProvider = "has no provider"
		snooze     = "snoozedUntil: @2091"
	)
	for i, tt := range []struct{ name, common, before, after, want string }{
		{"next year after a bare completion", "state: Completed", "dueTime: @2020", "dueTime: @2090", ""},
		{"next year after a cancellation", "state: Cancelled", "dueTime: @2020", "dueTime: @2090", ""},
		{"into a snooze", snooze, "dueTime: @2092", "dueTime: @2090", ""},

		{
			"the provider is removed", "dueTime: @2090, reminders: [{before: 7d}], escalations: [{after: 1h, notify: [{providerName: boss}]}]",
			"notify: [{providerName: ops}]", "", noProvider,
		},
		{"the first date", "notify: [], repeatEvery: 1d", "", "dueTime: @2090", noProvider},
		{"an unrelated edit", reminderWithoutProvider, "", "assignee: ada", ""},
		{"a user snoozes", reminderWithoutProvider, "", snooze, ""},
		{"a user completes", reminderWithoutProvider, "", "state: Completed", ""},
		{"a user reopens", reminderWithoutProvider, "state: Completed", "", ""},
	} {
		name := "item-" + strconv.Itoa(i)
		application{spec: tt.common + ", " + tt.before}.send(env, name)
		update := application{spec: tt.common + ", " + tt.after}
		checkWarning(t, tt.name, update.send(env, name), tt.want)
		checkWarning(t, tt.name+", applied again", update.send(env, name), "")
	}
}
