// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSchedule_OutdatedItemIsReportedAndRepaired(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*v1alpha1.WorkItem){
		"current item":               func(*v1alpha1.WorkItem) {},
		"item of an earlier release": func(item *v1alpha1.WorkItem) { delete(item.Annotations, v1alpha1.AnnotationLastApplied) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			kubectl := func(args ...string) {
				t.Helper()
				if out, err := env.Kubectl("", args...); err != nil {
					t.Fatalf("kubectl %v: %v: %s", args, err, out)
				}
			}
			receiver := env.Provider("new", nil)
			s := newSchedule(env, "review", "@yearly", withEntries("billing"))
			s.Spec.Suspend = true // The test's item stays the only one.
			s.Spec.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "old"}}
			item := recurrence.NewItem(s, s.Spec.Each[0], time.Now().Add(-time.Hour))
			prepare(item)
			env.Create(item)
			kubectl("-n", env.Namespace, "patch", "workitem", item.Name, "--type=merge",
				"-p", `{"metadata": {"annotations": {"note": "edited"}}, "spec": {"title": "edited"}}`)
			s.Spec.Template.Spec.Notify[0].ProviderName = "new"
			s.Spec.Template.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"note": "template", "team": "sre"}
			env.Create(s)
			env.StartManager()
			startPlanner(env, clock.RealClock{})

			isOutdated := hasReason(v1alpha1.ConditionItemsOutdated, v1alpha1.ConditionItemsOutdated)
			s = awaitSchedule(env, s.Name, "the item is outdated", isOutdated)
			env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, s.Name, v1alpha1.ConditionItemsOutdated)
			if got := env.GetItem(item.Name).Spec.Notify[0].ProviderName; got != "old" {
				t.Errorf("the provider is %s before the repair, want old", got)
			}

			message := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionItemsOutdated).Message
			_, repair, _ := strings.Cut(message, "run: kubectl ")
			kubectl(strings.Fields(repair)...)
			env.AwaitCalls(receiver, 1)
			// A new generation makes the planner judge the item from its cache, which omits most annotations.
			s = framework.Change(env, s, s.Name, func(s *v1alpha1.WorkItemSchedule) { s.Spec.KeepFinished = "1w" })
			awaitSchedule(env, s.Name, "no item is outdated", func(st *v1alpha1.WorkItemScheduleStatus) bool {
				return st.ObservedGeneration == s.Generation && !isOutdated(st)
			})
			item = env.GetItem(item.Name)
			if item.Spec.Title != "edited" || item.Annotations["note"] != "edited" {
				t.Errorf("got the title %q and the annotations %v, want the user's edits", item.Spec.Title, item.Annotations)
			}
			if item.Annotations["team"] != "sre" || item.Annotations[v1alpha1.AnnotationReapplyTemplate] != "" {
				t.Errorf("got the annotations %v, want the template's and no request", item.Annotations)
			}
		})
	}
}
