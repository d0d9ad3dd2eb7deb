// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	testclock "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// noon is the start time of each test. Schedules are due at 09:00.
var noon = time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)

// fixture is a schedule in a namespace whose API server rejects some items.
type fixture struct {
	*testing.T
	client client.Client
	clock  *testclock.FakeClock
	// accepts reports whether the API server admits a new item, given the existing ones.
	accepts func(name string, others []string) bool
	// quota is the largest number of items, and overQuota counts the creations that it has rejected.
	quota, overQuota int
}

// newFixture creates a daily schedule whose last recorded due time was yesterday.
func newFixture(t *testing.T, change func(*v1alpha1.WorkItemSchedule)) *fixture {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops", Generation: 1}
	s.Spec.Schedule, s.Spec.Template.Spec.Title = "0 9 * * *", "Review who has access"
	s.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{}
	s.Status = v1alpha1.WorkItemScheduleStatus{
		ObservedGeneration: 1, ObservedSchedule: "0 9 * * * UTC",
		StartTime: &metav1.Time{Time: noon.AddDate(-1, 0, 0)}, LastDueTime: &metav1.Time{Time: noon.AddDate(0, 0, -1).Add(-3 * time.Hour)},
	}
	change(s)
	l := &fixture{T: t, clock: testclock.NewFakeClock(noon), quota: math.MaxInt}
	l.client = fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(s, &v1alpha1.WorkItem{}).WithObjects(s).
		WithInterceptorFuncs(interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			resource := v1alpha1.GroupVersion.WithResource("workitems").GroupResource()
			others := l.listItemNames(ctx)
			if !l.accepts(obj.GetName(), others) {
				return apierrors.NewForbidden(resource, obj.GetName(), errors.New("denied by a webhook"))
			}
			if len(others) >= l.quota {
				l.overQuota++
				return apierrors.NewForbidden(resource, obj.GetName(), errors.New("exceeded quota"))
			}
			return c.Create(ctx, obj, opts...)
		}}).Build()
	return l
}

// setQuota admits any item, but at most n at a time.
func (l *fixture) setQuota(n int) {
	l.quota = n
	l.accepts = func(string, []string) bool { return true }
}

// reconcile advances the clock by two minutes and runs a new Reconciler once, as after a restart.
func (l *fixture) reconcile() {
	l.Helper()
	l.clock.Step(2 * time.Minute)
	r := schedule.New(schedule.Options{
		Client: l.client, API: l.client, Clock: l.clock,
		Events: kube.Recorder{Events: events.NewFakeRecorder(100)},
	})
	if _, err := r.Reconcile(l.Context(), ctrl.Request{Namespace: "ops", Name: "review"}); err != nil {
		l.Fatal(err)
	}
}

// listItemNames returns the sorted names of all items.
func (l *fixture) listItemNames(ctx context.Context) []string {
	l.Helper()
	var list v1alpha1.WorkItemList
	if err := l.client.List(ctx, &list); err != nil {
		l.Fatal(err)
	}
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	slices.Sort(names)
	return names
}

func (l *fixture) schedule() *v1alpha1.WorkItemSchedule {
	l.Helper()
	s := &v1alpha1.WorkItemSchedule{}
	if err := l.client.Get(l.Context(), client.ObjectKey{Namespace: "ops", Name: "review"}, s); err != nil {
		l.Fatal(err)
	}
	return s
}

func (l *fixture) status() *v1alpha1.WorkItemScheduleStatus {
	l.Helper()
	return &l.schedule().Status
}

// deleteItem deletes an item as a user would.
func (l *fixture) deleteItem(name string) {
	l.Helper()
	if err := l.client.Delete(l.Context(), &v1alpha1.WorkItem{Name: name, Namespace: "ops"}); err != nil {
		l.Fatal(err)
	}
}

func (l *fixture) expectItems(what string, names ...string) {
	l.Helper()
	if got := l.listItemNames(l.Context()); !slices.Equal(got, names) {
		l.Fatalf("%s: got items %v, want %v", what, got, names)
	}
}

// A rejected create must not block the deletion of the expired items that fill the quota.
func TestExpiredItemsAreDeletedWhenQuotaIsFull(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) { s.Spec.KeepFinished = "1w" })
	l.setQuota(1)
	s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops"}
	old := recurrence.NewItem(s, v1alpha1.ScheduledFor{}, noon.AddDate(0, 0, -30).Add(-3*time.Hour))
	old.Spec.State = v1alpha1.StateCompleted
	old.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseCompleted, TransitionTime: &metav1.Time{Time: noon.AddDate(0, 0, -20)}}
	if err := l.client.Create(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	l.expectItems("before", "review-20270130t0900")
	l.reconcile()
	l.expectItems("new item rejected, expired item deleted")
	l.reconcile()
	l.expectItems("quota freed", "review-20270301t0900")
}

func TestFullQuotaEndsTheCreations(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}, {Name: "shop"}, {Name: "web"}}
		s.Spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "3d"}}
	})
	l.setQuota(1)
	l.reconcile()
	ready := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionReady)
	if l.overQuota != 1 || !strings.Contains(ready.Message, "exceeded quota") {
		t.Errorf("got %d rejections and %+v, want one that is reported", l.overQuota, ready)
	}
	l.setQuota(100)
	l.reconcile()
	if got := l.listItemNames(t.Context()); len(got) != 12 {
		t.Errorf("got %v, want three items for each of four days", got)
	}
}

// One entry is rejected until a user deletes another entry's item to free quota. That item must not be recreated.
func TestItemDeletedToFreeQuotaIsNotRecreated(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}, {Name: "shop"}}
	})
	l.setQuota(1)
	l.reconcile()
	l.expectItems("quota allows one item", "review-billing-20270301t0900")
	if started := l.status().StartedDueTimes; len(started) != 1 || !slices.Equal(started[0].Missing, []v1alpha1.EntryName{"shop"}) {
		t.Errorf("the status has %+v", started)
	}
	l.deleteItem("review-billing-20270301t0900")
	l.reconcile()
	l.expectItems("second item created", "review-shop-20270301t0900")
	if st := l.status(); len(st.StartedDueTimes) > 0 || !st.LastDueTime.Time.Equal(noon.Add(-3*time.Hour)) {
		t.Errorf("the status is %+v", st)
	}
}

// While one item is being rejected, items of later due times are still created only once, even if the schedule is
// suspended and resumed.
func TestRejectedItemDoesNotRecreateLaterItems(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "2d"}}
	})
	l.accepts = func(name string, _ []string) bool { return name != "review-20270301t0900" }
	l.reconcile()
	l.expectItems("other items created", "review-20270302t0900", "review-20270303t0900")
	l.deleteItem("review-20270302t0900")
	l.reconcile()
	l.expectItems("one was deleted", "review-20270303t0900")
	for _, suspend := range []bool{true, false} {
		s := l.schedule()
		s.Spec.Suspend = suspend
		s.Generation++
		if err := l.client.Update(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		l.reconcile()
		l.expectItems("deleted item not recreated", "review-20270303t0900")
	}
	if st := l.status(); len(st.StartedDueTimes) > 0 || st.StartTime == nil || !st.LastDueTime.After(noon) {
		t.Errorf("the status is %+v", st)
	}
}

func TestUpcomingDueTimeIncludesExistingItems(t *testing.T) {
	t.Parallel()
	january, april := time.Date(2028, 1, 1, 9, 0, 0, 0, time.UTC), time.Date(2028, 4, 1, 9, 0, 0, 0, time.UTC)
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Schedule, s.Spec.Template.Spec.Reminders = "0 9 1 1,4,7,10 *", []v1alpha1.Reminder{{Before: "2w"}}
	})
	l.setQuota(10)
	for _, step := range []struct{ now, want time.Time }{{january.AddDate(0, 0, -7), january}, {january, april}} {
		l.clock.SetTime(step.now)
		l.reconcile()
		if st := l.status(); !st.UpcomingDueTime.Equal(&metav1.Time{Time: step.want}) || !st.NextDueTime.Time.Equal(april) {
			t.Errorf("at %s: upcoming %v and next %v, want %s and %s", step.now, st.UpcomingDueTime, st.NextDueTime, step.want, april)
		}
	}
}

func TestSchedulesWithTheSameItemNameBothGetItems(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) { s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}} })
	l.setQuota(10)
	other := &v1alpha1.WorkItemSchedule{Name: "review-billing", Namespace: "ops"}
	if err := l.client.Create(t.Context(), recurrence.NewItem(other, v1alpha1.ScheduledFor{}, noon.Add(-3*time.Hour))); err != nil {
		t.Fatal(err)
	}
	const usual, fallback = "review-billing-20270301t0900", "review-billing-c97ace4c-20270301t0900"
	before := l.status()
	l.reconcile()
	l.expectItems("both schedules have an item", usual, fallback)
	s := l.schedule()
	if s.Status.OpenItems != 1 || !s.Status.LastDueTime.Time.Equal(noon.Add(-3*time.Hour)) {
		t.Errorf("the status is %+v", s.Status)
	}

	s.Status = *before // As after a crash before the status write.
	if err := l.client.Status().Update(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	l.deleteItem(usual)
	l.reconcile()
	l.expectItems("no second item once the name is free", fallback)
}
