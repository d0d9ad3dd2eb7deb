// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSamplesMakeADateAWholeDayInTheirTimeZone(t *testing.T) {
	sydney, err := time.LoadLocation("Australia/Sydney")
	if err != nil {
		t.Fatal(err)
	}
	for file, annotation := range map[string]string{
		"namespace-expiry.yaml":  "example.com/expires",
		"namespace-reviews.yaml": "example.com/review",
	} {
		t.Run(file, func(t *testing.T) {
			env := framework.New(t)
			sample, err := os.ReadFile(repository + "/config/samples/sources/" + file)
			env.Await("reading the sample", err)
			startSources(env)
			name := apply(env, strings.ReplaceAll(string(sample), "platform", env.Namespace))[0]
			editSource(env, name, func(spec *v1alpha1.WorkItemSourceSpec) {
				spec.TimeZone = sydney.String()
				spec.Selector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
					corev1.LabelMetadataName: v1alpha1.LabelValue(env.Namespace),
				}}
			})
			awaitReason(env, name, v1alpha1.ReasonReconciled)
			framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) {
				metav1.SetMetaDataAnnotation(&ns.ObjectMeta, annotation, "2090-03-01")
			})
			// The namespace outlives the test, and the next test's source would give it an item.
			defer framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) {
				delete(ns.Annotations, annotation)
			})
			due := time.Date(2090, 3, 1, 9, 0, 0, 0, sydney)
			calendar := deadline.CalendarOf(&awaitItems(env, "the date has an item", 1, isDueAt(due))[0])

			if shown := calendar.In(due, time.UTC).Format(time.DateOnly); shown != "2090-03-01" {
				t.Errorf("a reader in UTC sees %s, want 2090-03-01", shown)
			}
			if calendar.IsLate(due, due.Add(12*time.Hour)) {
				t.Error("work in the evening of its day is late, want it on time")
			}
		})
	}
}

func TestSampleKeepsTheMissedReviewOfADeletedNamespace(t *testing.T) {
	env := framework.New(t)
	sample, err := os.ReadFile(repository + "/config/samples/sources/namespace-reviews.yaml")
	env.Await("reading the sample", err)
	trial := &corev1.Namespace{
		Name: uniqueName(env, "trial"), Annotations: map[string]string{"example.com/review": formatDay(-3)},
	}
	env.Await("creating a namespace", env.Client.Create(t.Context(), trial))
	env.Provider("team-chat", nil)
	env.StartManager()
	planner := startSources(env)
	name := apply(env, strings.ReplaceAll(string(sample), "platform", env.Namespace))[0]
	countItems := func() int {
		var items v1alpha1.WorkItemList
		env.Await("listing the items", env.Client.List(t.Context(), &items, client.MatchingLabels{v1alpha1.LabelObjectUID: string(trial.UID)}))
		return len(items.Items)
	}
	env.Eventually("the review has an item", framework.Soon, func() error {
		if countItems() == 0 {
			return errors.New("got no item")
		}
		return nil
	})
	awaitItems(env, "the review is overdue", len(env.Items()), func(item *v1alpha1.WorkItem) bool { return item.Status.Occurrence > 0 })

	env.RemoveNamespace(trial.Name)
	// The control plane has no namespace controller, which would do this.
	env.Await("emptying the namespace", env.Client.DeleteAllOf(t.Context(), &v1alpha1.WorkItem{}, client.InNamespace(trial.Name)))
	if countItems() == 0 {
		t.Fatal("the missed review was deleted with its namespace, want it kept")
	}
	awaitItems(env, "the deletion is noticed", 1, hasDeletedObject)
	planner.Stop()
	startSourcesLater(env, 30*oneDay)
	awaitItems(env, "the item is withdrawn", 1, isCancelled)
	awaitResync(env, name)
	awaitItems(env, "the missed deadline is kept", 1, isCancelled)
}
