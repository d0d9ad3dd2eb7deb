// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	_ "time/tzdata" // The tests need no time zones of the machine.

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/source"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// These tests run sequentially: sources are cluster-scoped, so each manager would reconcile those of all running
// tests.

const certManager = "cert-manager.io"

// startSources starts a manager that runs only the source controller.
func startSources(env *framework.Env, opts ...framework.ManagerOption) *framework.Manager {
	env.T.Helper()
	return startSourcesLater(env, 0, opts...)
}

// startSourcesLater is startSources with a clock that is ahead by offset.
func startSourcesLater(env *framework.Env, offset time.Duration, opts ...framework.ManagerOption) *framework.Manager {
	env.T.Helper()
	env.T.Cleanup(func() { deleteSourceItems(env) })
	return env.StartCustomManager(func(mgr ctrl.Manager, _ string) error {
		recorder := kube.NewRecorder(mgr.GetEventRecorder("workitem-source"))
		return source.New(source.Options{
			Client: mgr.GetClient(), API: undecodable.Reader{Reader: mgr.GetAPIReader()}, Clock: framework.OffsetClock{Offset: offset},
			Events: recorder, CanReadTLSSecrets: true,
		}).SetupWithManager(env.T.Context(), mgr)
	}, append(opts, framework.WatchAllNamespaces)...)
}

// deleteSourceItems keeps the next test's manager from emitting Warnings about the orphans of this one.
func deleteSourceItems(env *framework.Env) {
	if env.T.Failed() {
		return // The failure report shows them.
	}
	ctx, stop := framework.CleanupContext()
	defer stop()
	var items v1alpha1.WorkItemList
	err := env.Client.List(ctx, &items, client.HasLabels{v1alpha1.LabelSource})
	for i := range items.Items {
		err = errors.Join(err, client.IgnoreNotFound(env.Client.Delete(ctx, &items.Items[i])))
	}
	if err != nil {
		env.T.Error("deleting the items of sources:", err)
	}
}

// createSource creates a source for the Certificates in the test's namespace. It is deleted when the test ends.
func createSource(env *framework.Env, name string, change func(*v1alpha1.WorkItemSourceSpec)) *v1alpha1.WorkItemSource {
	env.T.Helper()
	src := &v1alpha1.WorkItemSource{Name: uniqueName(env, name)}
	src.Spec = v1alpha1.WorkItemSourceSpec{
		Resource:          v1alpha1.SourceResource{Group: certManager, Version: "v1", Resource: "certificates"},
		NamespaceSelector: selectTestNamespace(env), DueTimeExpression: "object.status.notAfter",
		TitleExpression: "'Certificate ' + object.metadata.name + ' expires'",
		Template:        v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Assignee: "sre", Priority: v1alpha1.PriorityHigh}},
	}
	if change != nil {
		change(&src.Spec)
	}
	if err := env.Client.Create(env.T.Context(), src); err != nil {
		env.T.Fatal("creating a source:", err)
	}
	env.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := env.Client.Delete(ctx, src); client.IgnoreNotFound(err) != nil {
			env.T.Error("deleting a source:", err)
		}
	})
	return src
}

// awaitSource waits until a source satisfies isDone.
func awaitSource(env *framework.Env, name, what string, isDone func(*v1alpha1.WorkItemSource) bool) *v1alpha1.WorkItemSource {
	env.T.Helper()
	src := &v1alpha1.WorkItemSource{}
	env.Eventually("the source "+what, framework.Soon, func() error {
		if err := env.Client.Get(env.T.Context(), client.ObjectKey{Name: name}, src); err != nil {
			return err
		}
		if !isDone(src) {
			return fmt.Errorf("its status is %+v", src.Status)
		}
		return nil
	})
	return src
}

func findCondition(src *v1alpha1.WorkItemSource, kind string) metav1.Condition {
	if c := meta.FindStatusCondition(src.Status.Conditions, kind); c != nil {
		return *c
	}
	return metav1.Condition{}
}

func isReady(src *v1alpha1.WorkItemSource) bool {
	return findCondition(src, v1alpha1.ConditionReady).Status == metav1.ConditionTrue
}

// awaitItems waits until there are exactly n items and all of them satisfy isDone, which may be nil.
func awaitItems(env *framework.Env, what string, n int, isDone func(*v1alpha1.WorkItem) bool) []v1alpha1.WorkItem {
	env.T.Helper()
	var items []v1alpha1.WorkItem
	env.Eventually(what, framework.Soon, func() error {
		items = env.Items()
		if len(items) != n {
			return fmt.Errorf("got %d items", len(items))
		}
		for i := range items {
			if isDone != nil && !isDone(&items[i]) {
				return fmt.Errorf("%s has the spec %+v", items[i].Name, items[i].Spec)
			}
		}
		return nil
	})
	return items
}

func isDueAt(at time.Time) func(*v1alpha1.WorkItem) bool {
	return func(item *v1alpha1.WorkItem) bool {
		return deadline.ManifestDueTime(item).Equal(&metav1.Time{Time: at})
	}
}

// today is fixed, so that tests pass across midnight.
var today = time.Now().UTC().Truncate(24 * time.Hour)

func day(n int) time.Time {
	return today.AddDate(0, 0, n).Add(15 * time.Hour)
}

// A renewal reschedules the open item and preserves user changes. A completed item is kept, and the next date gets a
// new item.
func TestRenewalReschedulesTheItem(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	web := createCertificate(env, certManager, "web", day(10))
	startSources(env)
	src := createSource(env, "certificates", func(s *v1alpha1.WorkItemSourceSpec) { s.DueAt, s.TimeZone = "09:00", "Europe/Berlin" })
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	nine := func(n int) time.Time {
		d := day(n)
		return time.Date(d.Year(), d.Month(), d.Day(), 9, 0, 0, 0, berlin)
	}
	first := awaitItems(env, "the date has an item", 1, isDueAt(nine(10)))[0]
	if first.Spec.Title != "Certificate web expires" || first.Spec.Assignee != "sre" || first.Spec.Priority != v1alpha1.PriorityHigh ||
		len(first.OwnerReferences) > 0 || first.Labels[v1alpha1.LabelObjectUID] != string(web.GetUID()) || first.Labels[v1alpha1.LabelSource] != src.Name {
		t.Errorf("the item is %+v", first)
	}
	awaitSource(env, src.Name, "is ready", func(s *v1alpha1.WorkItemSource) bool {
		return isReady(s) && s.Status.Objects == 1 && s.Status.OpenItems == 1 && s.Status.Undated == 0
	})

	env.ChangeItem(first.Name, func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" })
	renewCertificate(env, web, day(100))
	moved := awaitItems(env, "the item is rescheduled", 1, isDueAt(nine(100)))[0]
	if moved.UID != first.UID || moved.Spec.Assignee != "ada" {
		t.Errorf("the item is %+v", moved)
	}

	// A completion applies to the date that users were notified about. The new date gets its own item.
	env.ChangeItem(first.Name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	done := func(item *v1alpha1.WorkItem) bool {
		return item.Name == first.Name && item.Spec.State == v1alpha1.StateCompleted &&
			strings.HasPrefix(item.Annotations[v1alpha1.AnnotationObjectDate], day(10).Format(time.DateOnly))
	}
	awaitItems(env, "the completed item is kept, and the next date has an item", 2, func(item *v1alpha1.WorkItem) bool {
		return done(item) || isDueAt(nine(100))(item) && item.Spec.State == v1alpha1.StateActive
	})
	renewCertificate(env, web, day(190))
	awaitItems(env, "only the open item is rescheduled", 2, func(item *v1alpha1.WorkItem) bool {
		return done(item) || isDueAt(nine(190))(item) && item.Spec.State == v1alpha1.StateActive
	})

	// The object returns to a date that is already completed.
	renewCertificate(env, web, day(10))
	awaitItems(env, "the completed item reopens, and the other is withdrawn", 2, func(item *v1alpha1.WorkItem) bool {
		if item.Name == first.Name {
			return item.Spec.State == v1alpha1.StateActive && isDueAt(nine(10))(item)
		}
		return item.Spec.State == v1alpha1.StateCancelled
	})
}

// An item is kept while its Cleared notification needs a manual decision, because deleting the item would also delete
// the outbox to replay.
func TestItemIsKeptWhileResolvingItsIncidentIsRejected(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	var repaired atomic.Bool
	pager := env.Provider("pager", func(call deliverytest.Call) deliverytest.Response {
		if !repaired.Load() && strings.Contains(string(call.Body), "dev.workitem.cleared.v1") {
			return deliverytest.Response{Status: http.StatusBadRequest}
		}
		return deliverytest.Response{Status: http.StatusOK}
	}, func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
	web, mail := createCertificate(env, certManager, "web", day(-1)), createCertificate(env, certManager, "mail", day(-1))
	env.StartManager()
	m := startSources(env)
	src := createSource(env, "certificates", func(s *v1alpha1.WorkItemSourceSpec) {
		s.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "pager"}}
	})
	env.AwaitCalls(pager, 2)
	items := itemNames(env)
	for _, object := range []client.Object{web, mail} {
		if err := env.Client.Delete(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	awaitItems(env, "the deletions are noticed", 2, hasDeletedObject)
	m.Stop()
	m = startSourcesLater(env, 401*oneDay)
	env.AwaitCalls(pager, 4)
	for _, name := range items {
		env.EventuallyItem(name, "the Cleared notification is dead-lettered", framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
				return in.Transition == v1alpha1.TransitionCleared && in.Phase == v1alpha1.NotificationDeadLettered
			})
		})
		m.AwaitCached(&v1alpha1.WorkItem{}, name)
	}
	framework.Change(env, &v1alpha1.WorkItemSource{}, src.Name, func(s *v1alpha1.WorkItemSource) { s.Spec.LimitPerNamespace = 7 })
	awaitSource(env, src.Name, "has reconciled all items", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.ObservedGeneration == 2 })

	env.Decide(env.OutboxOf(items[0], "pager").Name, v1alpha1.DecisionAbandon, "closed by hand", "ada")
	awaitItems(env, "the item with the abandoned notification is deleted", 1, func(item *v1alpha1.WorkItem) bool { return item.Name == items[1] })
	repaired.Store(true)
	env.Decide(env.OutboxOf(items[1], "pager").Name, v1alpha1.DecisionReplay, "the receiver is repaired", "ada")
	env.AwaitCalls(pager, 5)
	awaitItems(env, "the other item is deleted after the replay", 0, nil)
}

// The expression fails for one of 200 objects. All others must still get their items.
func TestFailingObjectDoesNotBlockOthers(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	const n = 200
	for i := range n {
		dnsNames := []string{"a.example.com", "b.example.com"}
		if i == 77 {
			dnsNames = dnsNames[:1]
		}
		createCertificate(env, certManager, fmt.Sprintf("web-%d", i), day(i), dnsNames...)
	}
	createCertificate(env, certManager, "new", time.Time{}, "a", "b")
	startSources(env)
	src := createSource(env, "certificates", func(s *v1alpha1.WorkItemSourceSpec) {
		s.DueTimeExpression = "object.spec.dnsNames[1] == '' ? null : object.status.notAfter"
	})
	awaitItems(env, "all others have an item", n-1, nil)
	src = awaitSource(env, src.Name, "names the object that failed", func(s *v1alpha1.WorkItemSource) bool {
		return isReady(s) && s.Status.Objects == n+1 && s.Status.Undated == 1 && s.Status.OpenItems == n-1
	})
	if c := findCondition(src, v1alpha1.ConditionObjectsFailed); !strings.Contains(c.Message, "1 of 201 objects: "+env.Namespace+"/web-77: dueTimeExpression: line 1, column ") {
		t.Errorf("the condition is %+v", c)
	}
}

// A source may be created before the CRD that it refers to, and the CRD may be deleted later.
func TestSourceWaitsForItsCRD(t *testing.T) {
	env := framework.New(t)
	const group = "late.example.com"
	startSources(env)
	src := createSource(env, "late", func(s *v1alpha1.WorkItemSourceSpec) { s.Resource.Group = group })
	isWaiting := func(s *v1alpha1.WorkItemSource) bool {
		return strings.HasPrefix(findCondition(s, v1alpha1.ConditionReconciling).Message, "waiting for v1 certificates in "+group+" to be installed")
	}
	awaitSource(env, src.Name, "waits", isWaiting)
	for _, n := range []int{10, 20} {
		crd := installCertificateCRD(env, group)
		createCertificate(env, group, "web", day(n))
		awaitItems(env, "the date has an item", 1, isDueAt(day(n)))
		awaitSource(env, src.Name, "is ready", isReady)
		if err := env.Client.Delete(t.Context(), crd); err != nil {
			t.Fatal(err)
		}
		awaitSource(env, src.Name, "waits again", isWaiting)
		awaitItems(env, "the item waits for a successor", 1, hasDeletedObject)
	}
}

// A source reports the RBAC permission that it lacks, and recovers as soon as it is granted.
func TestMissingPermissionForAKindIsReported(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	createCertificate(env, certManager, "web", day(10))
	m := startSources(env)
	forbidden := m.Wire.Inject(wire.Is("list", "certificates"), math.MaxInt, wire.FailWith(http.StatusForbidden))
	src := createSource(env, "forbidden", nil)
	src = awaitSource(env, src.Name, "reports the missing permission", func(s *v1alpha1.WorkItemSource) bool {
		return findCondition(s, v1alpha1.ConditionReconciling).Reason == v1alpha1.ReasonKindForbidden
	})
	want := `create a ClusterRole with the label workitem.dev/aggregate-to-source: "true" and the rule {apiGroups: ["cert-manager.io"], resources: [certificates], verbs: [list, watch]}`
	if c := findCondition(src, v1alpha1.ConditionReady); !strings.Contains(c.Message, want) {
		t.Errorf("the condition is %+v", c)
	}
	forbidden.Remove()
	awaitItems(env, "the date has an item", 1, isDueAt(day(10)))
	awaitSource(env, src.Name, "is ready", isReady)
}

// A source limits its open items per namespace. Completing one frees a slot.
func TestItemLimitPerNamespace(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	for i := range 5 {
		createCertificate(env, certManager, fmt.Sprintf("web-%d", i), day(i))
	}
	startSources(env)
	src := createSource(env, "crowded", func(s *v1alpha1.WorkItemSourceSpec) { s.LimitPerNamespace = 3 })
	src = awaitSource(env, src.Name, "has reached its limit", func(s *v1alpha1.WorkItemSource) bool {
		return findCondition(s, v1alpha1.ConditionLimitReached).Status == metav1.ConditionTrue && s.Status.OpenItems == 3
	})
	if c := findCondition(src, v1alpha1.ConditionLimitReached); !strings.Contains(c.Message, env.Namespace+" (2 dates without an item)") {
		t.Errorf("the condition is %+v", c)
	}
	done := env.Items()[0].Name
	env.ChangeItem(done, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	awaitItems(env, "another date has an item", 4, nil)
	awaitSource(env, src.Name, "has one date without an item", func(s *v1alpha1.WorkItemSource) bool {
		return strings.Contains(findCondition(s, v1alpha1.ConditionLimitReached).Message, "(1 dates without an item)")
	})
}

// Two different sources for one object create one item each, and a second manager creates no duplicates.
func TestTwoManagersCreateOneItemPerSourceAndObject(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	startSources(env)
	startSources(env)
	a, b := createSource(env, "a", nil), createSource(env, "b", notifyChat)
	for i := range 20 {
		createCertificate(env, certManager, fmt.Sprintf("web-%d", i), day(i))
	}
	for _, src := range []*v1alpha1.WorkItemSource{a, b} {
		awaitSource(env, src.Name, "has its items", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.OpenItems == 20 })
	}
	seen := map[string]bool{}
	for _, item := range env.Items() {
		about := item.Labels[v1alpha1.LabelSource] + " " + item.Annotations[v1alpha1.AnnotationObject]
		if seen[about] {
			t.Errorf("%s has two items", about)
		}
		seen[about] = true
	}
	if len(seen) != 40 {
		t.Errorf("got %d items", len(seen))
	}
}

// An invalid source is either rejected at admission or reported in its status.
func TestInvalidSourceIsRejectedOrReported(t *testing.T) {
	env := framework.New(t)
	startSources(env)
	for want, change := range map[string]func(*v1alpha1.WorkItemSource){
		"must not be workitem.dev": func(s *v1alpha1.WorkItemSource) { s.Spec.Resource.Group = v1alpha1.GroupName },
		"at most 63 characters":    func(s *v1alpha1.WorkItemSource) { s.Name = strings.Repeat("x", 64) },
	} {
		src := &v1alpha1.WorkItemSource{Name: uniqueName(env, "rejected")}
		src.Spec.Resource = v1alpha1.SourceResource{Group: certManager, Version: "v1", Resource: "certificates"}
		src.Spec.DueTimeExpression, src.Spec.Template.Spec.Title = "object.status.notAfter", "x"
		change(src)
		if err := env.Client.Create(t.Context(), src); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	src := createSource(env, "wrong", func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "Certificate expires" })
	src = awaitSource(env, src.Name, "is stalled", func(s *v1alpha1.WorkItemSource) bool {
		return findCondition(s, v1alpha1.ConditionStalled).Status == metav1.ConditionTrue
	})
	if c := findCondition(src, v1alpha1.ConditionReady); !strings.Contains(c.Message, "spec.titleExpression: line 1, column 13: ") || !strings.Contains(c.Message, "must be quoted") {
		t.Errorf("the condition is %+v", c)
	}
}

// The number of list requests does not depend on the number of objects, even if every object is reconciled again
// before its new item is in the cache.
func TestInitialSyncListsItemsOnce(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	const n = 30
	certificates := make([]*unstructured.Unstructured, n)
	for i := range n {
		certificates[i] = createCertificate(env, certManager, fmt.Sprintf("web-%d", i), day(i))
	}
	m := startSources(env)
	thaw := m.Wire.Freeze("workitems")
	src := createSource(env, "full", nil)
	awaitItems(env, "every certificate has an item", n, nil)

	for _, object := range certificates {
		renewCertificate(env, object, day(100))
	}
	isLiveRead := wire.Match(func(r *wire.Request) bool {
		return wire.AnyRead(r) && r.Resource == "workitems" && r.Namespace == env.Namespace
	})
	env.Await("the controller reads the uncached items", m.Wire.WaitFor(env.Within(framework.Soon), n, isLiveRead))
	thaw()
	awaitItems(env, "every item has the new date", n, isDueAt(day(100)))
	awaitSource(env, src.Name, "is ready", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.OpenItems == n })
	if lists := m.Wire.Requests(isLiveRead.And(wire.Is("list", "workitems"))); len(lists) != 1 {
		t.Errorf("the controller listed the items %d times, want once", len(lists))
	}
}

// An idle source causes no API requests, and a newly started manager writes nothing.
func TestIdleSourceCausesNoAPIRequests(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	for i := range 10 {
		createCertificate(env, certManager, fmt.Sprintf("web-%d", i), day(i))
	}
	m := startSources(env)
	src := createSource(env, "idle", nil)
	awaitSource(env, src.Name, "is ready", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.OpenItems == 10 })
	mark, next := m.Wire.Mark(), startSources(env)
	env.Consistently("the managers are idle", 2*statusInterval, func() error {
		if written := next.Wire.Since(0, wire.AnyWrite); len(written) > 0 {
			return fmt.Errorf("the new manager wrote %s", &written[0])
		}
		if requests := m.Wire.Since(mark, func(r *wire.Request) bool { return !r.Streams }); len(requests) > 0 {
			return fmt.Errorf("the first manager sent %s", &requests[0])
		}
		return nil
	})
}

// statusInterval is the minimum interval between status writes.
const statusInterval = 5 * time.Second
