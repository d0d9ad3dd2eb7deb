// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createClass creates a class that is named after the test's namespace, notifies the provider chat and reminds a year ahead.
func createClass(env *framework.Env) *v1alpha1.WorkItemClass {
	env.T.Helper()
	class := &v1alpha1.WorkItemClass{Name: env.Namespace, Spec: v1alpha1.WorkItemClassSpec{
		Notify: wrappers.Targets([]string{"chat"}), Reminders: []v1alpha1.Reminder{{Before: "1y"}},
	}}
	env.Await("creating the class", env.Client.Create(env.T.Context(), class))
	env.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := env.Client.Delete(ctx, class); client.IgnoreNotFound(err) != nil {
			env.T.Error("deleting the class:", err)
		}
	})
	return class
}

func annotateNamespace(env *framework.Env, key, value string) {
	env.T.Helper()
	framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) {
		metav1.SetMetaDataAnnotation(&ns.ObjectMeta, key, value)
	})
}

func withoutNotify(s *v1alpha1.WorkItemScheduleSpec) { s.Template.Spec.Notify = nil }

// isReadyWith reports whether conditions show a Ready object that is Degraded for a reason, or not at all if that is empty.
func isReadyWith(conditions []metav1.Condition, reason string) bool {
	got := ""
	if degraded := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded); degraded != nil {
		got = degraded.Reason
	}
	return got == reason && meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionReady)
}

func TestSchedule_FollowsTheClassOfItsNamespace(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	awaitProblem := func(reason string) {
		t.Helper()
		awaitSchedule(env, "review", "it has the problem "+reason, func(st *v1alpha1.WorkItemScheduleStatus) bool {
			return isReadyWith(st.Conditions, reason)
		})
		env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, "review", reason)
		for _, args := range [][]string{{"schedule", "list"}, {"list", "--scheduled"}} {
			streams, _, stdout, stderr := genericiooptions.NewTestIOStreams()
			code := cli.Run(t.Context(), append(args, "--kubeconfig", env.Kubeconfig(), "--cache-dir", t.TempDir(), "-n", env.Namespace), streams)
			if code != 0 || !strings.Contains(stdout.String(), reason) {
				t.Errorf("%v exits with %d and prints\n%s%s\nwant %s", args, code, stdout, stderr, reason)
			}
		}
	}
	env.Create(newSchedule(env, "review", yearlyAhead(), withoutNotify))
	env.StartManager(framework.Run(options.Schedule), asPlanner(env))
	awaitProblem(v1alpha1.ReasonNobodyToNotify)
	annotateNamespace(env, v1alpha1.AnnotationClass, env.Namespace)
	awaitProblem(v1alpha1.ReasonClassNotFound)

	class := createClass(env)
	item := awaitItems(env, "the item exists in time for the reminder", 1, nil)[0]
	if item.Spec.Notify != nil || item.Spec.Reminders != nil || item.Spec.ClassName != "" {
		t.Errorf("got the spec %+v, want none of the class's values in it", item.Spec)
	}
	awaitSchedule(env, "review", "the provider of the class is missing", lacksProvider)
	chat := env.Provider("chat", nil)
	awaitSchedule(env, "review", "it has no problem", func(st *v1alpha1.WorkItemScheduleStatus) bool {
		return hasItsProviders(st) && isReadyWith(st.Conditions, "")
	})
	env.StartManager()
	env.AwaitCalls(chat, 1)

	env.Await("deleting the class", env.Client.Delete(t.Context(), class))
	awaitProblem(v1alpha1.ReasonClassNotFound)
	awaitItems(env, "the item remains", 1, func(it *v1alpha1.WorkItem) bool { return it.UID == item.UID })
}

func TestSchedule_KeepsItsClassUntilItCanReadClasses(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("chat", nil)
	class := createClass(env)
	env.Create(newSchedule(env, "review", yearlyAhead(), withoutNotify, func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Template.Spec.ClassName = class.Name
	}))
	first := env.StartManager(framework.Run(options.Schedule))
	awaitSchedule(env, "review", "it has an item", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.OpenItems == 1 })
	first.Stop()

	framework.Change(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) { withEntries("billing")(&s.Spec) })
	env.StartManager(framework.Run(options.Schedule), framework.OnWire(func(w *wire.Wire) {
		w.Inject(func(r *wire.Request) bool { return r.Resource == "workitemclasses" }, 0, wire.FailWith(http.StatusInternalServerError))
	}))
	s := awaitSchedule(env, "review", "the entry has an item", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.OpenItems == 2 })
	if s.Status.Inherited == nil || !isReadyWith(s.Status.Conditions, "") {
		t.Errorf("got the status %+v, want the inherited values and no problem", s.Status)
	}
	awaitItems(env, "the items name the class", 2, func(item *v1alpha1.WorkItem) bool { return item.Spec.ClassName == class.Name })
}

func TestSchedule_EmptyListsReachItsItems(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(newSchedule(env, "review", yearlyAhead(), withoutNotify, func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "1y"}}
		s.Template.Spec.Escalations = []v1alpha1.EscalationStep{}
	}))
	env.StartManager(framework.Run(options.Schedule), asPlanner(env))
	item := awaitItems(env, "only the escalations are empty", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.Notify == nil && item.Spec.Escalations != nil
	})[0]

	framework.Change(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{}
		s.Spec.Template.Spec.Escalations = nil
	})
	awaitSchedule(env, "review", "the item is outdated", func(st *v1alpha1.WorkItemScheduleStatus) bool {
		return isReadyWith(st.Conditions, "") && meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionItemsOutdated)
	})
	env.ChangeItem(item.Name, func(item *v1alpha1.WorkItem) { item.Annotations[v1alpha1.AnnotationReapplyTemplate] = "true" })
	awaitItems(env, "only notify is empty", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.Notify != nil && item.Spec.Escalations == nil
	})
}

func TestSourceFollowsTheClassAndTheZoneOfANamespace(t *testing.T) {
	env := framework.New(t)
	t.Cleanup(func() { deleteSourceItems(env) })
	env.Provider("chat", nil)
	annotateNamespace(env, v1alpha1.AnnotationTimeZone, "Asia/Tokyo")
	manager := env.StartManager()
	env.StartManager(framework.Run(options.Source), framework.WatchAllNamespaces)
	src := createSource(env, "days", func(s *v1alpha1.WorkItemSourceSpec) {
		configMapSpec(s)
		s.DueAt = "09:00"
		s.Template.Spec = v1alpha1.WorkItemTemplateSpec{AllDay: true}
	})
	awaitProblem := func(reason string, text string) {
		t.Helper()
		awaitSource(env, src.Name, "has the problem "+reason, func(s *v1alpha1.WorkItemSource) bool {
			return isReadyWith(s.Status.Conditions, reason) && strings.Contains(findCondition(s, v1alpha1.ConditionDegraded).Message, text)
		})
	}
	awaitItemMetric := func(reason string) {
		t.Helper()
		env.Eventually("the metric counts the item as "+reason, framework.Soon, func() error {
			counts := workitem.NewUndeliveredCollector(manager.Client(), clock.RealClock{}).ReadStats().Degraded
			if counts[metrics.DegradedLabels{Namespace: env.Namespace, Reason: reason}] != 1 {
				return fmt.Errorf("got %v", counts)
			}
			return nil
		})
	}
	awaitProblem(v1alpha1.ReasonNobodyToNotify, "spec.template.spec")
	env.Eventually("the source has an Event", framework.Soon, func() error {
		var events eventsv1.EventList
		warning := client.MatchingFields{"regarding.name": src.Name, "reason": v1alpha1.ReasonNobodyToNotify}
		if err := env.Client.List(t.Context(), &events, warning); err != nil || len(events.Items) == 0 {
			return cmp.Or(err, errors.New("it has none"))
		}
		return nil
	})
	createConfigMap(env, "license", "2090-03-01")
	awaitProblem(v1alpha1.ReasonNobodyToNotify, env.Namespace)
	awaitItemMetric(v1alpha1.ReasonNobodyToNotify)
	annotateNamespace(env, v1alpha1.AnnotationClass, env.Namespace)
	awaitProblem(v1alpha1.ReasonClassNotFound, v1alpha1.AnnotationClass)
	awaitItemMetric(v1alpha1.ReasonClassNotFound)
	createClass(env)
	awaitProblem("", "")

	tokyo, _ := v1alpha1.LoadZone("Asia/Tokyo")
	// The generation counts the source's writes, so it would show a move that is caused by the inherited zone.
	awaitDay := func(month time.Month, generation int64) {
		t.Helper()
		due := metav1.Date(2090, month, 1, 9, 0, 0, 0, tokyo)
		awaitItems(env, "the item is due at 09:00 in Tokyo", 1, func(item *v1alpha1.WorkItem) bool {
			isDue := item.Spec.InheritsZone() && deadline.ManifestDueTime(item).Equal(&due)
			return isDue && len(item.Settings().Notify) == 1 && item.Generation == generation
		})
	}
	awaitDay(time.March, 1)
	annotateLicense(env, "owner", "ada")
	awaitDay(time.March, 2)
	annotateLicense(env, "expires", "2090-06-01")
	awaitDay(time.June, 3)
}

func TestReplicaThatCannotWatchClassesRevertsNoEdit(t *testing.T) {
	env := framework.New(t)
	env.Provider("chat", nil)
	class := createClass(env)
	env.StartManager()
	env.Item("report", wrappers.DueIn(1000*24*time.Hour), func(it *v1alpha1.WorkItem) { it.Spec.ClassName = class.Name })
	env.EventuallyItem("report", "has its class", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Inherited != nil })
	var failedWatches *wire.Injection
	stale := env.StartManager(framework.OnWire(func(w *wire.Wire) {
		failedWatches = w.Inject(wire.Is("watch", "workitemclasses"), 0, wire.FailWith(http.StatusInternalServerError))
	}))
	env.Await("a failed watch", failedWatches.WaitHits(env.Within(framework.Soon), 1))
	failedLists := stale.Wire.Inject(wire.Is("list", "workitemclasses"), 0, wire.FailWith(http.StatusInternalServerError))
	env.Await("a failed list", failedLists.WaitHits(env.Within(framework.Soon), 1))

	class.Spec.RepeatEvery = "3d"
	env.Await("editing the class", env.Client.Update(t.Context(), class))
	env.EventuallyItem("report", "has the edit", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Settings().RepeatEvery == "3d" })
	env.Consistently("the stale replica leaves the item alone", time.Second, func() error {
		if writes := stale.Wire.Requests(wire.Is("update", "workitems/status")); len(writes) > 0 {
			return fmt.Errorf("it has made %d writes", len(writes))
		}
		return nil
	})
}
