// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// guideItem is the item that guides/kubectl.md creates, with the date guideDueDate.
const (
	guideItem    = "renew-license"
	guideDueDate = "2026-01-01"
)

// guideReader follows guides/kubectl.md with the role workitem-editor.
type guideReader struct {
	*shell

	page string
}

func newGuideReader(env *framework.Env) *guideReader {
	env.T.Helper()
	// The page's future dates must stay in the future, and a snooze within ten years.
	pauseEnd := time.Now().AddDate(5, 0, 0).Format(time.DateOnly)
	page := strings.NewReplacer("2035-01-15", pauseEnd, "2035-", "2090-").Replace(readPage(env.T, "guides/kubectl.md"))
	if framework.IsKubernetesBefore(env.T, framework.Config(), "1.31") {
		page = strings.ReplaceAll(page, " --field-selector status.phase=Overdue", "")
		page = strings.ReplaceAll(page, "--field-selector status.phase=DeadLettered,spec.providerName=team-chat", "--all")
	}
	user := newShell(env)
	user.run(`kubectl create rolebinding ada --clusterrole=workitem-editor --user=ada
		kubectl config set "users.$(kubectl config view -o 'jsonpath={.users[0].name}').act-as" ada`)
	return &guideReader{shell: user, page: page}
}

// expect follows a section, and waits until the item has the phase and no problem.
func (r *guideReader) expect(heading string, phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
	r.T.Helper()
	r.follow(r.page, heading)
	item := r.awaitPhase(phase)
	if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); c != nil {
		r.T.Errorf("%s: got the problem %+v, want none", heading, c)
	}
	return item
}

func (r *guideReader) awaitPhase(phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
	r.T.Helper()
	return r.EventuallyItem(guideItem, "is "+string(phase), framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.ObservedGeneration == item.Generation && item.Status.Phase == phase
	})
}

func (r *guideReader) acknowledge(phase v1alpha1.WorkItemPhase) {
	r.T.Helper()
	if item := r.expect("Acknowledge", phase); !intent.IsAcknowledged(item) {
		r.T.Errorf("%+v does not apply, want an acknowledged item that is %s", item.Spec.Acknowledgement, phase)
	}
}

// complete follows the section Complete with another date.
func (r *guideReader) complete(due string, phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
	r.T.Helper()
	edited := guideReader{shell: r.shell, page: strings.ReplaceAll(r.page, guideDueDate, due)}
	return edited.expect("Complete", phase)
}

// commit applies the guide's manifest with another date.
func (r *guideReader) commit(due string, phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
	r.T.Helper()
	r.follow(strings.ReplaceAll(r.page, guideDueDate, due), "Create an item")
	return r.awaitPhase(phase)
}

// startGuide returns a reader whose provider accepts every notification.
func startGuide(t *testing.T) *guideReader {
	t.Helper()
	env := newEnvWithWarnings(t)
	startInstalledManager(env)
	env.Provider("team-chat", deliverytest.Sequence())
	return newGuideReader(env)
}

func TestGettingStartedAndEverydayTasksWorkAsPasted(t *testing.T) {
	t.Parallel()
	newEnvWithWarnings(t)
	env := framework.New(t) // The tables must not list the objects that probed the policies.
	startInstalledManager(env)
	slack := env.Endpoint("slack", deliverytest.None, func(deliverytest.Call) deliverytest.Response { return deliverytest.Response{Body: "ok"} })
	page, _, _ := strings.Cut(readPage(t, "getting-started.md"), "## Install the kubectl plugin")
	page = strings.ReplaceAll(page, "https://hooks.slack.com/services/YOUR/WEBHOOK/URL", slack.URL())
	user := newShell(env)
	for _, heading := range []string{
		"Create a provider", "Create a work item", "Inspect the outbox and its Lease", "Break and repair the provider", "Complete the item",
	} {
		user.follow(page, heading)
	}
	const want = "Completed: Renew the ingress certificate"
	if last := env.AwaitCalls(slack, 3)[2]; !strings.Contains(string(last.Body), want) {
		t.Errorf("got the last message %s, want %q in it", last.Body, want)
	}

	reader := newGuideReader(env)
	reader.expect("Create an item", v1alpha1.PhaseOverdue)
	reader.expect("Find items and problems", v1alpha1.PhaseOverdue)
	reader.acknowledge(v1alpha1.PhaseOverdue)
	reader.expect("Snooze", v1alpha1.PhaseOpen)
	if item := reader.expect("Complete", v1alpha1.PhaseCompleted); item.Status.History.Deadlines.Current.By == "" {
		t.Error("the record of the completion names no user")
	}
	if item := reader.expect("Set the next due time", v1alpha1.PhaseOpen); item.Spec.SnoozedUntil != nil {
		t.Error("the snooze of the completed deadline silences the next one")
	}
	if item := reader.expect("Cancel", v1alpha1.PhaseCancelled); item.Status.History.Deadlines.Current.By == "" {
		t.Error("the record of the cancellation names no user")
	}
	reader.expect("Wait for an item", v1alpha1.PhaseCancelled)
	reader.expect("Reopen", v1alpha1.PhaseOpen)
	if item := reader.expect("Reassign", v1alpha1.PhaseOpen); item.Spec.Assignee != "bob" {
		t.Errorf("got the assignee %q, want bob", item.Spec.Assignee)
	}
}

func TestReplaysWorkWithKubectl(t *testing.T) {
	t.Parallel()
	env := newEnvWithWarnings(t)
	startInstalledManager(env)
	rejection := deliverytest.Response{Status: 422}
	env.Provider("team-chat", deliverytest.Sequence(rejection, deliverytest.Response{}, rejection, deliverytest.Response{}))
	reader := newGuideReader(env)

	reader.follow(reader.page, "Create an item")
	env.AwaitReported(guideItem, v1alpha1.NotificationDeadLettered, 1)
	reader.follow(reader.page, "Find items and problems")
	reader.follow(strings.ReplaceAll(reader.page, "OUTBOX", env.OutboxOf(guideItem, "team-chat").Name), "Replay a notification")
	env.AwaitReported(guideItem, v1alpha1.NotificationSent, 1)

	env.Item("audit", wrappers.Notify("team-chat"))
	env.AwaitReported("audit", v1alpha1.NotificationDeadLettered, 1)
	reader.follow(reader.page, "Replay after an outage")
	env.AwaitReported("audit", v1alpha1.NotificationSent, 1)
}

func TestKubectlAcknowledgesOnlyTheCurrentDeadlineInEveryPhase(t *testing.T) {
	t.Parallel()
	reader := startGuide(t)
	reader.commit("2090-01-10", v1alpha1.PhaseOpen)
	reader.acknowledge(v1alpha1.PhaseOpen)
	if item := reader.commit("2091-01-10", v1alpha1.PhaseOpen); intent.IsAcknowledged(item) {
		t.Error("the acknowledgement silences the reminders of the next deadline")
	}
	reader.acknowledge(v1alpha1.PhaseOpen)

	reader.commit(guideDueDate, v1alpha1.PhaseOverdue)
	reader.acknowledge(v1alpha1.PhaseOverdue)
	reader.expect("Snooze", v1alpha1.PhaseOpen)
	reader.acknowledge(v1alpha1.PhaseOpen)
	reader.expect("Cancel", v1alpha1.PhaseCancelled)
	reader.expect("Reopen", v1alpha1.PhaseOverdue)
	if item := reader.expect("Reassign", v1alpha1.PhaseOverdue); item.Status.Assignee != "bob" {
		t.Errorf("got the assignee %q, want bob", item.Status.Assignee)
	}

	reader.run(`kubectl patch workitem ` + guideItem + ` --type=merge -p 'spec: {dueDate: null}'`)
	reader.awaitPhase(v1alpha1.PhaseOpen)
	reader.acknowledge(v1alpha1.PhaseOpen)
}

func TestKubectlCompletionKeepsADeadlineThatWasCommittedFirst(t *testing.T) {
	t.Parallel()
	for name, due := range map[string]string{"overdue": guideDueDate, "not due yet": "2090-01-10"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reader := startGuide(t)
			reader.follow(strings.ReplaceAll(reader.page, guideDueDate, due), "Create an item")
			reader.commit("2091-01-10", v1alpha1.PhaseOpen)
			reader.complete(due, v1alpha1.PhaseOpen)
		})
	}
}

// The patch must not inherit the name, time or note of the colleague's completion.
func TestKubectlCompletesAfterAColleagueRenewed(t *testing.T) {
	t.Parallel()
	reader := startGuide(t)
	reader.expect("Create an item", v1alpha1.PhaseOverdue)
	next := metav1.Date(2090, time.January, 10, 9, 0, 0, 0, time.UTC)
	reader.Eventually("the colleague renews the item", framework.Soon, func() error {
		item := reader.GetItem(guideItem)
		deadline.Renew(item, &next, deadline.Author{By: "bob", Note: "paid", Time: time.Now()})
		return reader.As("bob", masters).Update(t.Context(), item) // It can conflict with the status of the delivery.
	})
	reader.awaitPhase(v1alpha1.PhaseOpen)

	item := reader.complete(next.Format(time.DateOnly), v1alpha1.PhaseCompleted)
	if c := item.Spec.Completion; c.By != "ada" || c.Note != "" || c.Time != nil {
		t.Errorf("got the completion %+v, want only its due time and the reader's name", c)
	}
}

func TestTheManualHasOnePatchThatCompletes(t *testing.T) {
	t.Parallel()
	completion := regexp.MustCompile(`(?s)kubectl patch workitem \S+ (.*Completed.*?['"])\n`)
	patches := map[string][]string{}
	err := fs.WalkDir(os.DirFS(filepath.Join(root(t), "docs")), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".md" {
			return err
		}
		for _, block := range codeBlock.FindAllString(readPage(t, name), -1) {
			if match := completion.FindStringSubmatch(block); match != nil {
				patches[match[1]] = append(patches[match[1]], name)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(patches) != 1 {
		t.Errorf("got the patches %q, want the same one in all pages", patches)
	}
}
