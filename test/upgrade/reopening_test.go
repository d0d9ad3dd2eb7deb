// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The previous release sees a reopened item as finished or snoozed, so its dispatcher supersedes the item's message.
func TestSilencedItemsReopenBesideTheReleasedDispatcher(t *testing.T) {
	t.Parallel()
	binary := framework.BuildRelease(t, framework.PreviousRelease, "manager")
	env := framework.NewPlane(t).New(t) // The steps before a rollback change all namespaces.
	start := func(name, binary, controllers string, count int) *framework.Process {
		return env.StartProcessWith(launch.Options{
			Name: name, Binary: binary, Proxy: env.Proxy(name), Controllers: count, Flags: []string{"--controllers=" + controllers},
		})
	}
	owner := env.Provider("owner", deliverytest.AlwaysStatus(http.StatusOK))
	boss := env.Provider("boss", deliverytest.AlwaysStatus(http.StatusOK))
	start("released-dispatcher", binary, options.Dispatcher, 2)
	released := start("released", binary, options.WorkItem, 1)
	silenceItems(env)
	env.Await("stopping the release", released.Stop())

	reopened := []string{"completed", "cancelled", "snoozed"}
	current := start("current", "", options.WorkItem, 1)
	for _, name := range reopened {
		env.EventuallyOutbox(env.OutboxOf(name, "owner").Name, "is superseded", framework.Soon, framework.InPhase(v1alpha1.OutboxSuperseded))
	}
	dispatcher := start("current-dispatcher", "", options.Dispatcher, 2)
	for _, name := range reopened {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	editAndAwait(env, "long-ago", func(item *v1alpha1.WorkItem) { item.Spec.Description = "Edited after the upgrade" })
	if item := env.GetItem("long-ago"); item.Status.Phase != v1alpha1.PhaseCancelled || problemOf(item) != v1alpha1.ReasonMovedWhileFinished {
		t.Errorf("an item that was due 40 days ago is %s with the problem %q, want it to stay cancelled", item.Status.Phase, problemOf(item))
	}
	if len(boss.Calls()) > 0 {
		t.Error("a step has fired at once, want it to count from the reopening")
	}

	runChangelogStep(env, "Lapsed actions.")
	for _, name := range reopened {
		env.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
	}
	env.Await("stopping this version", errors.Join(current.Stop(), dispatcher.Stop()))
	start("rolled-back", binary, options.WorkItem, 1)
	for _, name := range reopened {
		editAndAwait(env, name, func(item *v1alpha1.WorkItem) { item.Spec.Description = "Edited after the rollback" })
		if st := env.GetItem(name).Status; st.Phase != v1alpha1.PhaseOverdue || st.Occurrence != 1 {
			t.Errorf("after the rollback, %s is %s in occurrence %d, want it to stay in the first", name, st.Phase, st.Occurrence)
		}
	}
	if got := len(owner.Calls()); got != len(reopened) {
		t.Errorf("the owner got %d messages, want one for each of %v", got, reopened)
	}
}

// silenceItems takes an action on items, and then gives them a due time that has passed.
func silenceItems(env *framework.Env) {
	env.T.Helper()
	create := func(name string, former time.Duration, action wrappers.ItemChange, next time.Duration, problem string) {
		env.Item(name, wrappers.DueIn(former), wrappers.Notify("owner"), wrappers.Escalate(time.Hour, "boss"), action)
		env.EventuallyItem(name, "reconciled", framework.Soon, isReconciled)
		env.ChangeItem(name, wrappers.DueIn(next))
		env.EventuallyItem(name, "is silenced", framework.Soon, func(item *v1alpha1.WorkItem) bool { return problemOf(item) == problem })
	}
	complete := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	cancel := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }
	snooze := func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(20 * day)) }
	create("completed", -365*day, complete, -10*day, v1alpha1.ReasonMovedWhileFinished)
	create("cancelled", -365*day, cancel, -29*day, v1alpha1.ReasonMovedWhileFinished)
	create("long-ago", -365*day, cancel, -40*day, v1alpha1.ReasonMovedWhileFinished)
	create("snoozed", 30*day, snooze, -day, v1alpha1.ReasonMovedWhileSnoozed)
}

// runChangelogStep runs the commands of the step with a title, and returns their output.
func runChangelogStep(env *framework.Env, title string) string {
	env.T.Helper()
	changelog, err := os.ReadFile("../../CHANGELOG.md")
	env.Await("reading the changelog", err)
	step := regexp.MustCompile(`(?s)\*\*` + regexp.QuoteMeta(title) + "\\*\\*.*?```sh\n(.*?)```").FindSubmatch(changelog)
	if step == nil {
		env.T.Fatalf("the changelog has no commands for %q", title)
	}
	cmd := exec.CommandContext(env.T.Context(), "bash", "-euo", "pipefail", "-c", string(step[1]))
	searchPath := filepath.Dir(framework.KubectlPath()) + ":" + os.Getenv("PATH")
	cmd.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig(), "KUBECACHEDIR="+env.T.TempDir(), "PATH="+searchPath)
	out, err := cmd.CombinedOutput()
	if err != nil {
		env.T.Fatalf("%s: %v\n%s", title, err, out)
	}
	return string(out)
}

// The changelog announces one more message for each time that the previous release leads again.
func TestItemsReopenAgainAfterTheReleaseHasLed(t *testing.T) {
	t.Parallel()
	binary := framework.BuildRelease(t, framework.PreviousRelease, "manager")
	env := framework.New(t)
	start := func(name, binary, controllers string, count int) *framework.Process {
		return env.StartProcessWith(launch.Options{
			Name: name, Binary: binary, Proxy: env.Proxy(name), Controllers: count, Flags: []string{"--controllers=" + controllers},
		})
	}
	owner := env.Provider("owner", deliverytest.AlwaysStatus(http.StatusOK))
	boss := env.Provider("boss", deliverytest.AlwaysStatus(http.StatusOK))
	start("dispatcher", "", options.Dispatcher, 2)
	reopened := []string{"completed", "cancelled", "snoozed"}
	for term := range int32(2) {
		released := start(fmt.Sprint("released-", term), binary, options.WorkItem, 1)
		if term == 0 {
			silenceItems(env)
		}
		for _, name := range reopened {
			env.EventuallyItem(name, "is silenced", framework.Soon, func(item *v1alpha1.WorkItem) bool {
				return item.Status.Phase != v1alpha1.PhaseOverdue
			})
		}
		env.Await("stopping the release", released.Stop())
		current := start(fmt.Sprint("current-", term), "", options.WorkItem, 1)
		for _, name := range reopened {
			env.EventuallyItem(name, "has notified", framework.Soon, func(item *v1alpha1.WorkItem) bool {
				return item.Status.Phase == v1alpha1.PhaseOverdue && item.Status.Occurrence == term+1 && !hasPendingNotification(item)
			})
		}
		env.Await("stopping this version", current.Stop())
	}
	if got, want := len(owner.Calls()), 2*len(reopened); got != want || len(boss.Calls()) > 0 {
		t.Errorf("the owner got %d messages and the boss %d, want %d and none", got, len(boss.Calls()), want)
	}
}
