// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"cmp"
	"strconv"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// encodePatch returns the JSON of a merge patch, whose times can be written as years.
func encodePatch(t *testing.T, text string) client.Patch {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte(years.Replace(text)))
	if err != nil {
		t.Fatal(err)
	}
	return client.RawPatch(types.MergePatchType, encoded)
}

func TestCompletionWarnsOnlyAboutADueTimeThatTheItemNeverHad(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	const (
		plain      = "dueTime: @2021"
		move       = "{dueTime: @2090, replaces: @2021, time: @2021}"
		moved      = plain + ", rescheduled: " + move
		completion = "state: Completed, completion: {dueTime: @2021, time: @2021}"
		renewed    = moved + ", " + completion
		observed   = "history: {startTime: @2020, observed: {dueTime: @2020}}"
		recorded   = "history: {startTime: @2020, observed: {dueTime: @2021}, actions: [{type: Assigned, recordedTime: @2020}, " +
			"{type: Rescheduled, recordedTime: @2020}, {type: Rescheduled, recordedTime: @2020, dueTime: @2020}]}"
		day        = "dueDate: '2021-03-14T00:00:00Z', timeZone: America/Adak"
		renewedDay = day + ", rescheduled: {dueDate: '2090-03-14', replacesDate: '2021-03-14'}"
		dueIn2021  = "that is due at 2021-01-01T09:00:00Z"
		dueIn2090  = "that is due at 2090-01-01T09:00:00Z"
	)
	// Unless a case names a field manager, it has the one of the guide and the plugin.
	for i, tt := range []struct{ name, spec, status, patch, manager, want string }{
		{name: "an earlier date", spec: plain, patch: "completion: {dueTime: @2020}", want: dueIn2021},
		{name: "next year", spec: plain, status: recorded, patch: "completion: {dueTime: @2022}", want: dueIn2021},
		{name: "an empty history", spec: plain, status: "history: {startTime: @2020}", patch: "completion: {dueTime: @2022}", want: dueIn2021},
		{name: "next year, with a time", spec: plain, patch: "completion: {dueTime: @2022, time: @2021}", want: dueIn2021},
		{name: "a second typo", spec: plain + ", completion: {dueTime: @2020}", patch: "completion: {dueTime: @2022}", want: dueIn2021},
		{name: "with the next date", spec: plain, patch: "dueTime: @2090, completion: {dueTime: @2020}", want: dueIn2021},
		{
			name: "a missing offset", spec: "dueTime: '2021-01-01T09:00:00-05:00'", patch: "completion: {dueTime: @2021}",
			want: "that is due at 2021-01-01T09:00:00-05:00",
		},
		{name: "rescheduled", spec: moved, status: "rescheduledDueTime: @2090", patch: "completion: {dueTime: @2091}", want: dueIn2090},
		{name: "renewed just now", spec: renewed, status: recorded, patch: "completion: {dueTime: @2091}", want: dueIn2090},
		{name: "an inherited time", spec: renewed, patch: "completion: {dueTime: @2022}", want: dueIn2090},
		{
			name: "a renewal ignores the manifest", spec: "dueTime: @2020, rescheduled: " + move + ", " + completion,
			patch: "completion: {dueTime: @2091}", want: dueIn2090,
		},
		{
			name: "the manifest drops a move", spec: "dueTime: @2022, rescheduled: " + move, status: "rescheduledDueTime: @2090",
			patch: "completion: {dueTime: @2091}", want: "that is due at 2022-01-01T09:00:00Z",
		},
		{name: "a move stays dropped", spec: moved, status: "overriddenReschedule: " + move, patch: "completion: {dueTime: @2091}", want: dueIn2021},
		{name: "only a user's date", spec: "rescheduled: {dueTime: @2090}", patch: "completion: {dueTime: @2091}", want: dueIn2090},
		{name: "another day", spec: day, patch: "completion: {dueDate: '2021-03-13'}", want: "due on 2021-03-14, set spec.completion.dueDate"},
		{name: "the eve in UTC", spec: day, patch: "completion: {dueTime: '2021-03-14T09:00:00Z'}", want: "due on 2021-03-14"},
		{name: "a renewed day", spec: renewedDay, patch: "completion: {dueDate: '2091-03-14'}", want: "due on 2090-03-14"},

		{name: "the day", spec: day, patch: "completion: {dueDate: '2021-03-14'}"},
		{name: "the time of the day", spec: day, patch: "completion: {dueTime: '2021-03-14T18:00:00Z'}"},
		{name: "the day of a time", spec: "dueTime: '2021-01-01T17:00:00Z'", patch: "completion: {dueDate: '2021-01-01'}"},
		{name: "the renewed day", spec: renewedDay, patch: "completion: {dueDate: '2090-03-14'}"},
		{name: "the due time", spec: plain, patch: "completion: {dueTime: @2021}"},
		{name: "another offset", spec: plain, patch: "completion: {dueTime: '2021-01-01T04:00:00-05:00'}"},
		{name: "only a note", spec: plain, patch: "completion: {note: done}"},
		{name: "no date", spec: "priority: Low", patch: "completion: {dueTime: @2021}"},
		{name: "the renewed date", spec: renewed, patch: "completion: {dueTime: @2090}"},
		{name: "the date before a move", spec: moved, patch: "completion: {dueTime: @2021}"},
		{name: "a date in the history", spec: plain, status: recorded, patch: "completion: {dueTime: @2020}"},
		{name: "a move that the operator has not seen", spec: plain, status: observed, patch: "completion: {dueTime: @2020}"},
		{name: "an edit after a typo", spec: plain + ", completion: {dueTime: @2020}", patch: "assignee: ada"},
		{name: "reopened", spec: plain + ", " + completion, patch: "completion: null"},
		{name: "the plugin, with an earlier date", spec: renewed, patch: "completion: {dueTime: @2022, time: @2022}"},
		{name: "a page", spec: plain, patch: "completion: {dueTime: @2020}", manager: "workitem-answers"},
		{name: "an import", spec: plain, patch: "completion: {dueTime: @2020}", manager: "workitem-import"},
		{name: "a backup over a new item", spec: "dueTime: @2090", patch: "completion: {dueTime: @2021, time: @2021}", manager: "velero"},
		{name: "Git completes and renews", spec: plain, patch: "dueTime: @2090, completion: {dueTime: @2021}", manager: "argocd-controller"},
		{name: "Git corrects and completes", spec: plain, patch: "dueTime: @2022, completion: {dueTime: @2022}", manager: "argocd-controller"},
	} {
		name := "item-" + strconv.Itoa(i)
		checkWarning(t, tt.name+", created", application{spec: tt.spec}.send(env, name), "")
		item := env.GetItem(name)
		if tt.status != "" {
			if err := env.As(operatorUser).Status().Patch(t.Context(), item, encodePatch(t, "status: {"+tt.status+"}")); err != nil {
				t.Fatalf("%s: %v", tt.name, err)
			}
		}
		var warnings warningRecorder
		config := rest.CopyConfig(framework.Config())
		config.WarningHandler = &warnings
		patch := encodePatch(t, "spec: {state: Completed, "+tt.patch+"}")
		if err := env.ClientFor(config).Patch(t.Context(), item, patch, client.FieldOwner(cmp.Or(tt.manager, "workitem-cli"))); err != nil {
			t.Fatalf("%s: %v", tt.name, err)
		}
		checkWarning(t, tt.name, warnings, tt.want)
	}
}

func TestKubectlWarnsAboutAMistypedCompletionInEveryCommand(t *testing.T) {
	t.Parallel()
	reader := startGuide(t)
	reader.expect("Create an item", v1alpha1.PhaseOverdue)
	const (
		typo   = "2027-01-01T09:00:00Z"
		want   = guideItem + " has no record of the due time " + typo + "; to complete the work that is due on " + guideDueDate
		fields = `{"state": "Completed", "completion": {"dueTime": "` + typo + `"}}`
		patch  = "kubectl patch workitem " + guideItem + " --field-manager=workitem-cli "
		// A manifest has no resourceVersion, which would conflict with the manager's next write of the status.
		edited = patch + "--type=merge -p 'spec: " + fields + "' --dry-run=client -o yaml | grep -v '^  resourceVersion:' | "
	)
	for name, command := range map[string]string{
		"JSON patch":        patch + `--type=json -p '[{op: add, path: /spec/completion, value: {dueTime: "` + typo + `"}}]'`,
		"merge patch":       patch + "--type=merge -p 'spec: " + fields + "'",
		"client-side apply": edited + "kubectl apply -f -",
		"server-side apply": edited + "kubectl apply --server-side --force-conflicts -f -",
		"edit":              `KUBE_EDITOR="perl -pi -e 's/^spec:/spec:\n  completion: {dueTime: \"` + typo + `\"}/'" kubectl edit workitem ` + guideItem,
	} {
		if got := reader.run(command + " 2>&1"); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want a warning with %q", name, got, want)
		}
		reader.expect("Reopen", v1alpha1.PhaseOverdue)
	}
}
