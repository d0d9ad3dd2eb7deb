// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

var (
	createItem     = wire.Is("create", "workitems")
	commitSchedule = wire.Is("update", "workitemschedules/status")
)

// offsetClock runs at the speed of the real clock with an adjustable offset.
type offsetClock struct {
	clock.RealClock
	offset atomic.Int64
}

// Now implements clock.Clock.
func (c *offsetClock) Now() time.Time { return c.RealClock.Now().Add(time.Duration(c.offset.Load())) }

// Since implements clock.Clock.
func (c *offsetClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// set moves the clock to a time.
func (c *offsetClock) set(to time.Time) { c.offset.Add(int64(to.Sub(c.Now()))) }

// newClockBeforeFullMinute returns a clock that reaches a full minute in a few seconds.
func newClockBeforeFullMinute() *offsetClock {
	c := &offsetClock{}
	c.set(time.Now().Truncate(time.Minute).Add(2*time.Minute - 4*time.Second))
	return c
}

// startPlanner starts a manager that runs only the schedule controller.
func startPlanner(env *framework.Env, clk clock.WithTicker, opts ...framework.ManagerOption) *framework.Manager {
	env.T.Helper()
	return env.StartCustomManager(func(mgr ctrl.Manager, _ string) error {
		recorder := kube.NewRecorder(mgr.GetEventRecorder("workitem-planner"))
		namespaces := sharing.NewNamespaces(metadata.NewForConfigOrDie(mgr.GetConfig()))
		if err := mgr.Add(namespaces); err != nil {
			return err
		}
		return schedule.New(schedule.Options{
			Client: mgr.GetClient(), API: mgr.GetAPIReader(), Clock: clk, Events: recorder, Providers: sharing.New(mgr.GetClient(), namespaces, nil),
		}).SetupWithManager(env.T.Context(), mgr)
	}, opts...)
}

// newSchedule returns a minimal valid schedule that is silent on purpose.
func newSchedule(env *framework.Env, name, when string, change ...func(*v1alpha1.WorkItemScheduleSpec)) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{Name: name, Namespace: env.Namespace}
	s.Spec.Schedule = when
	s.Spec.Template.Spec.Title = "Review who has access"
	s.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{}
	for _, c := range change {
		c(&s.Spec)
	}
	return s
}

func withEntries(names ...string) func(*v1alpha1.WorkItemScheduleSpec) {
	return func(spec *v1alpha1.WorkItemScheduleSpec) {
		for _, name := range names {
			spec.Each = append(spec.Each, v1alpha1.ScheduledFor{Name: name, Assignee: name + "@example.com"})
		}
	}
}

// withOneDayReminder causes items to be created a day before they are due, which for a daily schedule is immediately.
func withOneDayReminder(spec *v1alpha1.WorkItemScheduleSpec) {
	spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
}

// awaitSchedule waits until the status of a schedule satisfies isDone.
func awaitSchedule(env *framework.Env, name, what string, isDone func(*v1alpha1.WorkItemScheduleStatus) bool) *v1alpha1.WorkItemSchedule {
	env.T.Helper()
	s := &v1alpha1.WorkItemSchedule{}
	env.Eventually(what, framework.Soon, func() error {
		if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, s); err != nil {
			return err
		}
		if !isDone(&s.Status) {
			return fmt.Errorf("the status is %+v", s.Status)
		}
		return nil
	})
	return s
}

// hasCreatedItems reports whether the schedule has created the items of a due time.
func hasCreatedItems(st *v1alpha1.WorkItemScheduleStatus) bool { return st.LastDueTime != nil }

func hasReason(kind, reason string) func(*v1alpha1.WorkItemScheduleStatus) bool {
	return func(st *v1alpha1.WorkItemScheduleStatus) bool {
		c := meta.FindStatusCondition(st.Conditions, kind)
		return c != nil && c.Reason == reason
	}
}

// editReviewSchedule changes the spec of the schedule "review".
func editReviewSchedule(env *framework.Env, change func(*v1alpha1.WorkItemScheduleSpec)) {
	env.T.Helper()
	framework.Change(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) { change(&s.Spec) })
}

func itemNames(env *framework.Env) []string {
	env.T.Helper()
	var names []string
	for _, item := range env.Items() {
		names = append(names, item.Name)
	}
	slices.Sort(names)
	return names
}

func TestSchedule_TimerCreatesTheItemOnTime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	clk := newClockBeforeFullMinute()
	env.Create(newSchedule(env, "review", "* * * * *"))
	m := startPlanner(env, clk)
	awaitSchedule(env, "review", "the schedule is reconciled", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.NextDueTime != nil })
	s := awaitSchedule(env, "review", "the item is created", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.LastDueTime != nil && st.OpenItems > 0 })
	item := env.GetItem("review-" + s.Status.LastDueTime.UTC().Format("20060102t1504"))
	if !item.Spec.DueTime.Time.Equal(s.Status.LastDueTime.Time) || item.Labels[v1alpha1.LabelSchedule] != "review" || len(item.OwnerReferences) > 0 {
		t.Errorf("the item is %+v %+v", item.ObjectMeta, item.Spec)
	}
	env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, "review", "ItemsMade")
	if lines := m.ErrorLog(); len(lines) > 0 {
		t.Error(lines)
	}
}

func TestSchedule_TwoReplicasCreateEachItemOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	barrier := wire.NewBarrier(2)
	both := framework.OnWire(func(w *wire.Wire) { w.Inject(createItem, 1, wire.HoldAtBarrier(barrier)) })
	clk := &offsetClock{}
	a, b := startPlanner(env, clk, both), startPlanner(env, clk, both)
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder, withEntries("billing", "shop", "web")))
	awaitSchedule(env, "review", "the items are created", func(st *v1alpha1.WorkItemScheduleStatus) bool { return hasCreatedItems(st) && st.OpenItems == 3 })
	if names := itemNames(env); len(names) != 3 || !barrier.Passed() {
		t.Errorf("got items %v", names)
	}
	for _, m := range []*framework.Manager{a, b} {
		if lines := m.ErrorLog(); len(lines) > 0 {
			t.Errorf("%s: %v", m.Name, lines)
		}
	}
}

func TestSchedule_CrashBeforeStatusWriteLosesNoItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	clk := &offsetClock{}
	first := startPlanner(env, clk)
	crash := first.CrashBefore(commitSchedule)
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder, withEntries("billing", "shop")))
	env.Await("the crash", crash.WaitHits(env.Within(framework.Soon), 1))
	created := itemNames(env)
	clk.set(time.Now().Add(24 * time.Hour)) // The first due time has passed, and the next is within its lead time.
	startPlanner(env, clk)
	s := awaitSchedule(env, "review", "the items are created", hasCreatedItems)
	if names := itemNames(env); len(created) != 2 || len(names) != 4 || !slices.Contains(names, created[0]) {
		t.Errorf("got items %v before the crash and %v after it", created, names)
	}
	if c := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes); c != nil {
		t.Errorf("unexpected MissedTimes condition: %+v", c)
	}
}

func TestSchedule_LostCreateResponseCausesNoDuplicate(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := startPlanner(env, &offsetClock{})
	lost := m.Wire.Inject(createItem, 1, wire.DropResponse())
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder))
	awaitSchedule(env, "review", "the item is created", func(st *v1alpha1.WorkItemScheduleStatus) bool { return hasCreatedItems(st) && st.OpenItems == 1 })
	if names := itemNames(env); len(names) != 1 || lost.Hits() != 1 {
		t.Errorf("got items %v", names)
	}
}

func TestSchedule_DeletedItemIsNotRecreated(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	first := startPlanner(env, &offsetClock{})
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder))
	awaitSchedule(env, "review", "the item is created", hasCreatedItems)
	item := env.Items()[0]
	if err := env.Client.Delete(t.Context(), &item); err != nil {
		t.Fatal(err)
	}
	awaitSchedule(env, "review", "the deletion is observed", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.OpenItems == 0 })
	first.Stop()
	second := startPlanner(env, &offsetClock{})
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Description = "The list is in the wiki." })
	awaitSchedule(env, "review", "the change is observed", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.ObservedGeneration == 2 })
	if creates := second.Wire.Requests(createItem); len(creates) > 0 || len(env.Items()) > 0 {
		t.Errorf("the item was recreated: %v", creates)
	}
}

func TestSchedule_RejectedItemDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := startPlanner(env, &offsetClock{})
	rejection := m.Wire.Inject(createItem.And(wire.BodyHas("review-billing")), 0, wire.FailWith(403))
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder, withEntries("billing", "shop")))
	s := awaitSchedule(env, "review", "the rejection is reported", hasReason(v1alpha1.ConditionStalled, v1alpha1.ReasonItemRefused))
	if names := itemNames(env); len(names) != 1 || !strings.HasPrefix(names[0], "review-shop-") || s.Status.LastDueTime != nil {
		t.Errorf("got items %v and status %+v", names, s.Status)
	}
	env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, "review", v1alpha1.ReasonItemRefused)
	rejection.Remove()
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Description = "Corrected." })
	s = awaitSchedule(env, "review", "the item is created", hasCreatedItems)
	if names := itemNames(env); len(names) != 2 || meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionStalled) != nil {
		t.Errorf("got items %v and status %+v", names, s.Status)
	}
}

func TestSchedule_ItemWithTheSameNameIsNotAdopted(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	s := newSchedule(env, "review", "0 9 * * *", withOneDayReminder)
	s.CreationTimestamp = metav1.Time{Time: time.Now()}
	due, err := recurrence.UpcomingDueTime(s, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	env.Item(recurrence.ItemName("review", "", due))
	startPlanner(env, &offsetClock{})
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder))
	s = awaitSchedule(env, "review", "the name conflict is reported", hasReason(v1alpha1.ConditionReady, v1alpha1.ReasonItemRefused))
	if c := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady); !strings.Contains(c.Message, "without the label workitem.dev/schedule=review") || s.Status.OpenItems != 0 {
		t.Errorf("%+v", s.Status)
	}
}

func TestSchedule_InvalidScheduleIsReported(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	startPlanner(env, &offsetClock{})
	env.Create(newSchedule(env, "never", "0 9 31 2 *"))
	env.Create(newSchedule(env, "midnight", "0 24 * * *"))
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder))
	for name, wantMessage := range map[string]string{"never": "never matches", "midnight": "24"} {
		s := awaitSchedule(env, name, "the error is reported", hasReason(v1alpha1.ConditionStalled, v1alpha1.ReasonScheduleInvalid))
		if c := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady); c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, wantMessage) {
			t.Errorf("%s: %+v", name, c)
		}
	}
	awaitSchedule(env, "review", "a valid schedule is unaffected", hasCreatedItems)
}

func TestSchedule_SuspendAndResume(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	clk := &offsetClock{}
	startPlanner(env, clk)
	env.Create(newSchedule(env, "review", "0 9 * * *", func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = true }))
	awaitSchedule(env, "review", "it is suspended", hasReason(v1alpha1.ConditionReady, v1alpha1.ReasonSuspended))
	clk.set(time.Now().Add(72 * time.Hour))
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = false })
	s := awaitSchedule(env, "review", "it is resumed", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.NextDueTime != nil })
	if !s.Status.NextDueTime.After(clk.Now()) || len(env.Items()) > 0 {
		t.Errorf("the next due time is %s, and the items are %v", s.Status.NextDueTime, itemNames(env))
	}
}

func TestSchedule_FinishedItemsAreDeletedAfterRetention(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	clk := &offsetClock{}
	env.StartManager(framework.Run(options.WorkItem))
	startPlanner(env, clk)
	env.Create(newSchedule(env, "review", "0 9 * * *", withOneDayReminder, withEntries("billing", "shop"), func(spec *v1alpha1.WorkItemScheduleSpec) { spec.KeepFinished = "2w" }))
	awaitSchedule(env, "review", "the items are created", hasCreatedItems)
	names := itemNames(env)
	env.ChangeItem(names[0], func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	env.EventuallyItem(names[0], "it is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == v1alpha1.PhaseCompleted })
	awaitSchedule(env, "review", "one is open", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.OpenItems == 1 })
	if got := itemNames(env); len(got) != 2 {
		t.Fatalf("got items %v", got)
	}
	clk.set(time.Now().Add(15 * 24 * time.Hour))
	editReviewSchedule(env, func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Description = "Look again." })
	env.Eventually("the completed item is deleted", framework.Soon, func() error {
		if slices.Contains(itemNames(env), names[0]) {
			return fmt.Errorf("%s still exists", names[0])
		}
		return nil
	})
	if !slices.Contains(itemNames(env), names[1]) {
		t.Error("the open item was also deleted")
	}
}

// TestSchedule_TwoYearsWithDSTAndDowntime follows a schedule whose due times fall into the daylight saving
// transitions, with the operator down for one month.
func TestSchedule_TwoYearsWithDSTAndDowntime(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	env.Create(newSchedule(env, "review", "30 2 * * 0", func(spec *v1alpha1.WorkItemScheduleSpec) { spec.TimeZone = "Europe/Berlin" }))
	clk := &offsetClock{}
	recorder := kube.Recorder{Events: events.NewFakeRecorder(1000)}
	r := schedule.New(schedule.Options{Client: env.Client, API: env.Client, Clock: clk, Events: recorder, Providers: sharing.New(env.Client, nil, nil)})
	key := client.ObjectKey{Namespace: env.Namespace, Name: "review"}
	start := time.Now()
	missed, reconciles := "", 0
	s := &v1alpha1.WorkItemSchedule{}
	for clk.Now().Before(start.AddDate(2, 0, 0)) {
		if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key}); err != nil {
			t.Fatal(err)
		}
		if err := env.Client.Get(t.Context(), key, s); err != nil {
			t.Fatal(err)
		}
		if c := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes); c != nil {
			missed = c.Message
		}
		next := s.Status.NextDueTime.Time
		reconciles++
		if reconciles == 20 {
			next = next.AddDate(0, 0, 29) // Spans five Sundays, inclusive.
		}
		clk.set(next)
	}
	if strings.Count(missed, "Z") != 4 {
		t.Errorf("want four missed due times, got: %s", missed)
	}
	if meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionMissedTimes) != nil {
		t.Error("MissedTimes remains although later items were created on time")
	}
	at := map[string]int{}
	days := map[string]bool{}
	for _, item := range env.Items() {
		due := item.Spec.DueTime.In(berlin)
		at[due.Format("Monday 15:04")]++
		days[due.Format(time.DateOnly)] = true
	}
	sundays := 0
	for day := start; day.Before(clk.Now().Add(-time.Hour)); day = day.AddDate(0, 0, 1) {
		if day.In(berlin).Weekday() == time.Sunday {
			sundays++
		}
	}
	if len(days) != at["Sunday 02:30"]+at["Sunday 03:00"] || at["Sunday 03:00"] != 2 || max(len(days)+4-sundays, sundays-len(days)-4) > 1 {
		t.Errorf("%d Sundays have items, of %d: %v", len(days), sundays, at)
	}
	t.Logf("%d reconciles created %d items; %s", reconciles, len(days), missed)
}
