// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Without the guide's step, the older manager would never notify the renewed item, and would notify the rescheduled one at once.
func TestRollbackStepKeepsRenewedDueTimes(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("jq"); err != nil {
		prerequisite.SkipOrFailf(t, "the test needs jq: run make test-tools")
	}
	guide, err := os.ReadFile("../../docs/operations/upgrade.md")
	if err != nil {
		t.Fatal(err)
	}
	step := regexp.MustCompile("```sh\n([^`]*rescheduledDueTime[^`]*)```").FindSubmatch(guide)
	if step == nil {
		t.Fatal("the guide has no command that copies rescheduledDueTime")
	}
	binary := buildManager(t, thirdRelease)
	env := framework.NewPlane(t).New(t) // The command changes all namespaces.
	receiver := env.Provider("ops", nil)
	current, next := env.StartManager(), wrappers.DueTime(time.Now().Add(time.Hour))
	actions := map[string]func(*v1alpha1.WorkItem){
		"renewed":     func(item *v1alpha1.WorkItem) { lifecycle.Action{Time: time.Now()}.Renew(item, next) },
		"rescheduled": func(item *v1alpha1.WorkItem) { lifecycle.Action{Time: time.Now()}.Reschedule(item, next) },
	}
	for name, act := range actions {
		env.Item(name, wrappers.Notify("ops"))
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
		env.ChangeItem(name, act)
		env.EventuallyItem(name, "is rescheduled", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.RescheduledDueTime != nil })
	}

	cmd := exec.CommandContext(t.Context(), "sh", "-ec", string(step[1]))
	cmd.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig(),
		"PATH="+filepath.Dir(framework.KubectlPath())+string(os.PathListSeparator)+os.Getenv("PATH"))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	current.Stop()
	env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})

	for name := range actions {
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.Title = "Seen by the older manager" })
		item := env.EventuallyItem(name, "is reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return it.Status.ObservedGeneration == it.Generation
		})
		if item.Status.Phase != v1alpha1.PhaseOpen || !item.Spec.DueTime.Equal(next) || item.Status.Occurrence != 1 {
			t.Errorf("%s is %s in occurrence %d, and due at %s", name, item.Status.Phase, item.Status.Occurrence, item.Spec.DueTime)
		}
	}
	if got := len(receiver.Calls()); got != len(actions) {
		t.Errorf("got %d notifications, want only the %d from before the rollback", got, len(actions))
	}
}
