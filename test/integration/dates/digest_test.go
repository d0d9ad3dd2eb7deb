// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// dueOn returns the due time of the schedule "review" on a day of January 2021. It is in the past, so a manager sends
// the item at once.
func dueOn(day int) time.Time { return time.Date(2021, 1, day, 9, 0, 0, 0, time.UTC) }

func nameOn(day int) string { return recurrence.ItemName("review", "", dueOn(day)) }

// steppedPlanner reconciles the daily schedule "review" only when the test calls it, at a time that the test chooses.
type steppedPlanner struct {
	env    *framework.Env
	client client.Client
	// allowed is the value of --digest-namespaces.
	allowed []string
	events  *events.FakeRecorder
}

// newSteppedPlanner creates a digest schedule that notifies the provider "chat", and is first due at dueOn(1).
func newSteppedPlanner(env *framework.Env, changes ...func(*v1alpha1.WorkItemScheduleSpec)) *steppedPlanner {
	env.T.Helper()
	s := newSchedule(env, "review", "0 9 * * *", withDigest)
	for _, change := range changes {
		change(&s.Spec)
	}
	createStartedSchedule(env, s, dueOn(1).Add(-time.Hour))
	return &steppedPlanner{env: env, client: env.Client, events: events.NewFakeRecorder(100)}
}

func withDigest(spec *v1alpha1.WorkItemScheduleSpec) {
	spec.Digest, spec.Template.Spec.Title, spec.Template.Spec.Notify = &v1alpha1.Digest{}, "Deadlines", wrappers.Targets([]string{"chat"})
}

// createStartedSchedule creates a schedule that has been in effect since start.
func createStartedSchedule(env *framework.Env, s *v1alpha1.WorkItemSchedule, start time.Time) {
	env.T.Helper()
	env.Create(s)
	framework.ChangeStatus(env, s, s.Name, func(s *v1alpha1.WorkItemSchedule) {
		s.Status = v1alpha1.WorkItemScheduleStatus{
			ObservedGeneration: 1, ObservedSchedule: s.Spec.Schedule + " UTC", StartTime: apiutil.Timestamp(start),
		}
	})
}

// reconcileAt runs one reconcile of a newly started planner, and returns the schedule's conditions.
func (p *steppedPlanner) reconcileAt(now time.Time) []metav1.Condition {
	p.env.T.Helper()
	r := schedule.New(schedule.Options{
		Client: p.client, API: p.client, Clock: clocktesting.NewFakeClock(now), Events: kube.Recorder{Events: p.events}, DigestNamespaces: p.allowed,
		Providers: sharing.New(p.client, nil, nil),
	})
	key, s := client.ObjectKey{Namespace: p.env.Namespace, Name: "review"}, &v1alpha1.WorkItemSchedule{}
	if _, err := r.Reconcile(p.env.T.Context(), ctrl.Request{NamespacedName: key}); err != nil {
		p.env.T.Fatal(err)
	}
	if err := p.env.Client.Get(p.env.T.Context(), key, s); client.IgnoreNotFound(err) != nil {
		p.env.T.Fatal(err)
	}
	return s.Status.Conditions
}

// expectStalled reconciles, and checks the Stalled condition and its Event.
func (p *steppedPlanner) expectStalled(now time.Time, reason, text string) {
	p.env.T.Helper()
	stalled := meta.FindStatusCondition(p.reconcileAt(now), v1alpha1.ConditionStalled)
	if stalled == nil || stalled.Reason != reason || !strings.Contains(stalled.Message, text) {
		p.env.T.Fatalf("Stalled is %+v, want %s with %q", stalled, reason, text)
	}
	p.expectWarning(reason)
}

func (p *steppedPlanner) expectWarning(reason string) {
	p.env.T.Helper()
	for len(p.events.Events) > 0 {
		if strings.HasPrefix(<-p.events.Events, "Warning "+reason) {
			return
		}
	}
	p.env.T.Errorf("there is no Warning Event %s", reason)
}

func (p *steppedPlanner) expectReady(now time.Time) {
	p.env.T.Helper()
	if conditions := p.reconcileAt(now); !meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionReady) {
		p.env.T.Fatalf("the schedule is not ready: %+v", conditions)
	}
}

// awaitState reconciles until an item has a state, because a running manager's status write may conflict with the patch.
func (p *steppedPlanner) awaitState(now time.Time, name string, want v1alpha1.WorkItemState) {
	p.env.T.Helper()
	p.env.Eventually(name+" is "+string(want), framework.Soon, func() error {
		p.reconcileAt(now)
		if state := p.env.GetItem(name).Spec.State; state != want {
			return fmt.Errorf("its state is %s", state)
		}
		return nil
	})
}

// expectStates checks the states of all items in the namespace, in the order of their names.
func expectStates(env *framework.Env, want ...string) {
	env.T.Helper()
	var states []string
	for _, item := range env.Items() {
		states = append(states, string(deadline.Wanted(&item)))
	}
	if !slices.Equal(states, want) {
		env.T.Fatalf("the items %v are %q, want %q", itemNames(env), states, want)
	}
}

func createTask(env *framework.Env, name, title, assignee string, due time.Time) {
	env.T.Helper()
	env.Item(name, wrappers.Due(due), func(item *v1alpha1.WorkItem) { item.Spec.Title, item.Spec.Assignee = title, assignee })
}

func TestDigest_IsSentAndCompleted(t *testing.T) {
	t.Parallel()
	env, other := framework.New(t), framework.New(t)
	chat := env.Provider("chat", deliverytest.AlwaysStatus(http.StatusOK))
	due := time.Now().UTC().Add(-time.Hour).Truncate(time.Minute)
	createTask(other, "renew", "Renew the certificate", "Ada", due)
	createTask(env, "unselected", "Unselected", "", due)
	createStartedSchedule(env, newSchedule(env, "review", due.Format("4 15 * * *"), withDigest, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Digest.NamespaceSelector = selectTestNamespace(other)
	}), due.Add(-time.Hour))
	m := env.StartManager(framework.Run("workitem", "dispatcher", "schedule"), framework.WithDigestNamespaces(env.Namespace))

	awaitSchedule(env, "review", "the digest is created", hasCreatedItems)
	item := env.EventuallyItem(recurrence.ItemName("review", "", due), "is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseCompleted
	})
	if !apiutil.IsDigest(item) || item.Spec.Title != "Deadlines: 1 overdue, 0 due within 30 days" {
		t.Errorf("the digest is %+v %+v", item.Labels, item.Spec)
	}
	body := string(env.AwaitCalls(chat, 1)[0].Body)
	if !strings.Contains(body, "Renew the certificate ("+other.Namespace+"/renew, due ") || !strings.Contains(body, ", Ada)") {
		t.Errorf("the message is %s", body)
	}
	if lines := m.ErrorLog(); len(lines) > 0 {
		t.Error(lines)
	}
}

func TestDigest_ListsOnlyItsOwnNamespaceUnlessAllowed(t *testing.T) {
	t.Parallel()
	env, other := framework.New(t), framework.New(t)
	createTask(env, "task", "Ours", "", dueOn(1))
	createTask(other, "task", "Theirs", "", dueOn(1))
	p := newSteppedPlanner(env)
	p.allowed = []string{other.Namespace}
	p.expectReady(dueOn(1))
	if text := env.GetItem(nameOn(1)).Spec.Description; !strings.Contains(text, "Ours") || strings.Contains(text, "Theirs") {
		t.Errorf("without a selector, the digest is %q", text)
	}

	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Digest.NamespaceSelector = selectTestNamespace(other) })
	p.expectStalled(dueOn(1), v1alpha1.ReasonDigestNotAllowed, "add "+env.Namespace+" to the planner's --digest-namespaces")
	p.reconcileAt(dueOn(2))
	expectStates(env, "Active", "Active")

	p.allowed = []string{env.Namespace}
	p.expectReady(dueOn(2).Add(time.Hour))
	if text := env.GetItem(nameOn(2)).Spec.Description; strings.Contains(text, "Ours") || !strings.Contains(text, "Theirs") {
		t.Errorf("once the selector is allowed, the digest is %q", text)
	}
}

// slowNamespaces is a client whose lists of Namespaces time out.
type slowNamespaces struct{ client.Client }

func (c slowNamespaces) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if list.GetObjectKind().GroupVersionKind().Kind == "NamespaceList" {
		return context.DeadlineExceeded
	}
	return c.Client.List(ctx, list, options...)
}

func TestDigest_IsNotCreatedFromAnIncompleteList(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Digest.NamespaceSelector = selectTestNamespace(env) })
	env.Allow("planner", rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"*"}, Verbs: []string{"*"}})
	p.allowed, p.client = []string{env.Namespace}, env.As("system:serviceaccount:"+env.Namespace+":planner")
	p.expectStalled(dueOn(1), v1alpha1.ReasonItemRefused, "requires the planner to list Namespaces")
	expectStates(env)

	p.client = slowNamespaces{env.Client}
	p.expectStalled(dueOn(1).Add(time.Minute), v1alpha1.ReasonItemRefused, "deadline exceeded")

	p.client = env.Client
	p.expectReady(dueOn(1).Add(2 * time.Minute))
	expectStates(env, "Active")
}

func TestDigest_ListsItemsThatTheCacheLacks(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	clk := &offsetClock{}
	clk.set(dueOn(1).Add(-time.Hour))
	newSteppedPlanner(env)
	m := startPlanner(env, clk)
	awaitSchedule(env, "review", "the schedule is reconciled", hasReason(v1alpha1.ConditionReady, v1alpha1.ReasonReconciled))
	defer m.Wire.Freeze("workitems")()
	createTask(env, "task", "Recent", "", dueOn(1))
	clk.set(dueOn(1))
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.KeepFinished = "1w" }) // Triggers a reconcile.
	awaitSchedule(env, "review", "the digest is created", hasCreatedItems)
	if text := env.GetItem(nameOn(1)).Spec.Description; !strings.Contains(text, "Recent") {
		t.Errorf("the digest is %q", text)
	}
}

func TestDigest_OfAnyItemsPassesAdmission(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	for i := range 45 {
		createTask(env, fmt.Sprint("task-", i), strings.Repeat("a\r\n😀", 64), strings.Repeat("я", 253), dueOn(1))
	}
	newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Template.Spec.Title, spec.Template.Spec.Description = strings.Repeat("я", 256), strings.Repeat("x", 4096)
	}).expectReady(dueOn(1))
	if spec := env.GetItem(nameOn(1)).Spec; !strings.Contains(spec.Title, "45 overdue") || !strings.Contains(spec.Description, " more.") {
		t.Errorf("the digest is %+v", spec)
	}
}

func TestDigest_StaysOpenUntilItIsSent(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.KeepFinished = "1d" })
	env.StartManager()
	p.expectReady(dueOn(1))
	env.AwaitReported(nameOn(1), v1alpha1.NotificationRecorded, 1) // The provider is missing.
	p.expectStalled(dueOn(1), v1alpha1.ReasonDigestNotSent, nameOn(1))
	expectStates(env, "Active")

	now := time.Now().UTC()
	quiet := wrappers.Quiet(now.Add(-time.Hour).Format("15:04"), now.Add(time.Hour).Format("15:04"))
	chat := env.Provider("chat", deliverytest.AlwaysStatus(http.StatusOK), quiet)
	env.EventuallyOutbox(env.OutboxOf(nameOn(1), "chat").Name, "waits", framework.Soon, framework.HasReason(v1alpha1.ReasonQuietHours))
	env.EventuallyItem(nameOn(1), "is ready", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionReady)
	})
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = true })
	p.expectReady(dueOn(2))
	expectStates(env, "Active")

	env.ChangeProvider("chat", func(provider *v1alpha1.NotificationProvider) { provider.Spec.Quiet = nil })
	env.AwaitReported(nameOn(1), v1alpha1.NotificationSent, 1)
	p.awaitState(dueOn(2), nameOn(1), v1alpha1.StateCompleted)
	if body := string(chat.Calls()[0].Body); !strings.Contains(body, "No items are overdue or due within 30 days") {
		t.Errorf("the empty digest is %s", body)
	}

	item := env.EventuallyItem(nameOn(1), "is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseCompleted
	})
	p.expectReady(item.Status.TransitionTime.Add(24 * time.Hour))
	expectStates(env)
}

func TestDigest_FailureIsReportedUntilTheNextDigest(t *testing.T) {
	t.Parallel()
	for phase, status := range map[v1alpha1.NotificationPhase]int{
		v1alpha1.NotificationDeadLettered: http.StatusUnprocessableEntity, v1alpha1.NotificationHeld: http.StatusInternalServerError,
	} {
		t.Run(string(phase), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			env.Provider("chat", deliverytest.AlwaysStatus(status), wrappers.HoldAmbiguous)
			p := newSteppedPlanner(env)
			env.StartManager()
			p.expectReady(dueOn(1))
			env.AwaitReported(nameOn(1), phase, 1)
			p.expectStalled(dueOn(1), v1alpha1.ReasonDigestNotSent, nameOn(1))
			expectStates(env, "Active")

			p.awaitState(dueOn(2), nameOn(1), v1alpha1.StateCancelled)
			p.expectWarning("DigestReplaced")
		})
	}
}

func TestDigest_WaitsForAProviderThatWasAddedAfterItWasSent(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("chat", deliverytest.AlwaysStatus(http.StatusOK))
	p := newSteppedPlanner(env)
	p.expectReady(dueOn(1))
	m := env.StartManager()
	env.AwaitReported(nameOn(1), v1alpha1.NotificationSent, 1)
	m.Stop()

	gate := wire.NewGate()
	defer gate.Open()
	var patch *wire.Injection
	clk := &offsetClock{}
	clk.set(dueOn(1))
	planner := startPlanner(env, clk, framework.OnWire(func(w *wire.Wire) {
		patch = w.Inject(wire.Is("patch", "workitems"), 1, wire.HoldUntil(gate))
	}))
	env.Await("the planner completes the digest", patch.WaitHits(env.Within(framework.Soon), 1))
	env.ChangeItem(nameOn(1), func(item *v1alpha1.WorkItem) { item.Spec.Notify = wrappers.Targets([]string{"chat", "mail"}) })
	gate.Open()
	env.Await("the patch returns", planner.Wire.WaitFor(env.Within(framework.Soon), 1, wire.Is("patch", "workitems")))
	p.reconcileAt(dueOn(1)) // The status still reports that everything was sent.
	expectStates(env, "Active")
}

func TestDigest_WithoutProvidersIsReported(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Notify = nil })
	env.StartManager()
	p.expectStalled(dueOn(1), v1alpha1.ReasonNobodyToNotify, "spec.template.spec.notify")
	env.EventuallyItem(nameOn(1), "is reconciled", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase != "" })
	p.reconcileAt(dueOn(1))
	expectStates(env, "Active")
}

func TestDigest_LatestOfEachEntryReplacesUnsentOnes(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createTask(env, "task-1", "Renew", "ADA@example.com", dueOn(3))
	createTask(env, "task-2", "Rotate", "bob@example.com", dueOn(3))
	p := newSteppedPlanner(env, withEntries("ada", "bob"))
	p.expectReady(dueOn(1))
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Each = spec.Each[:1] })

	if conditions := p.reconcileAt(dueOn(5)); !meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionMissedTimes) {
		t.Errorf("after an outage, the conditions are %+v", conditions)
	}
	expectStates(env, "Cancelled", "Active", "Active", "Active", "Active") // Two digests of ada, one of bob, and the tasks.
	spec := env.GetItem(recurrence.ItemName("review", "ada", dueOn(5))).Spec
	if spec.Title != "Deadlines (ada@example.com): 1 overdue, 0 due within 30 days" || !strings.Contains(spec.Description, "Renew") {
		t.Errorf("the digest must list one task and no digest: %+v", spec)
	}
}

func TestDigest_TasksAreNeverFinished(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("chat", deliverytest.AlwaysStatus(http.StatusOK))
	p := newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Digest, spec.Template.Metadata.Labels = nil, map[string]v1alpha1.LabelValue{v1alpha1.LabelDigest: "true"}
	})
	p.expectReady(dueOn(1))
	if apiutil.IsDigest(env.GetItem(nameOn(1))) {
		t.Error("the template has set the digest label")
	}
	p.expectReady(dueOn(2))
	env.ChangeItem(nameOn(2), func(item *v1alpha1.WorkItem) { item.Labels[v1alpha1.LabelDigest] = "true" })
	editReviewSchedule(env, withDigest)
	p.expectReady(dueOn(3))
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Digest = nil })
	p.expectReady(dueOn(4))
	expectStates(env, "Active", "Active", "Active", "Active")

	m := env.StartManager()
	if unsent := env.AwaitAllSent(itemNames(env), framework.Soon); len(unsent) > 0 {
		t.Fatal("not sent:", unsent)
	}
	m.Stop()
	p.expectReady(dueOn(4))
	expectStates(env, "Active", "Active", "Completed", "Active")
}

func TestDigest_IsSentAfterItsScheduleIsDeleted(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("chat", deliverytest.AlwaysStatus(http.StatusOK))
	p := newSteppedPlanner(env)
	p.expectReady(dueOn(1))
	if err := env.Client.Delete(t.Context(), newSchedule(env, "review", "")); err != nil {
		t.Fatal(err)
	}
	env.StartManager()
	env.AwaitReported(nameOn(1), v1alpha1.NotificationSent, 1)
	p.reconcileAt(dueOn(2))
	expectStates(env, "Active")
}

func TestDigest_InvalidSelectorIsReported(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Digest.Selector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"a b": "c"}}
	})
	p.expectStalled(dueOn(1), v1alpha1.ReasonScheduleInvalid, "digest.selector")
	expectStates(env)
}
