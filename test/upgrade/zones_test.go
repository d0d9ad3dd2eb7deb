// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func parseObject(t *testing.T, kind, name, spec string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{apiVersion: workitem.dev/v1alpha1, kind: "+kind+", spec: {"+spec+"}}"), obj); err != nil {
		t.Fatal(err)
	}
	obj.SetNamespace(namespace)
	obj.SetName(name)
	return obj
}

func TestStoredTemplateWithAnUnknownZoneStillCreatesItems(t *testing.T) {
	t.Parallel()
	env := newFixtureEnv(t)
	stored := parseObject(t, v1alpha1.KindWorkItemSchedule, "review",
		"schedule: '@daily', timeZone: UTC, template: {spec: {title: Review, timeZone: Australia/Sidney, reminders: [{before: 1d}]}}")
	stored.SetUID("5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10")
	stored.SetGeneration(1)
	stored.SetCreationTimestamp(metav1.Now())
	putInEtcd(env, "/registry/workitem.dev/workitemschedules/"+namespace+"/review", stored)
	env.StartManager(framework.Run(options.Schedule))
	env.Eventually("the schedule has an item, and reports the zone", framework.Later, func() error {
		var schedule v1alpha1.WorkItemSchedule
		if err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(stored), &schedule); err != nil {
			return err
		}
		warning := meta.FindStatusCondition(schedule.Status.Conditions, v1alpha1.ConditionMisleading)
		if len(env.Items()) == 0 || warning == nil || !strings.Contains(warning.Message, "Australia/Sidney") {
			return fmt.Errorf("got the status %+v", schedule.Status)
		}
		return nil
	})

	framework.Change(env, &v1alpha1.WorkItemSchedule{}, "review", func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Template.Spec.TimeZone = "Australia/Sydney"
	})
	env.Eventually("the corrected schedule reports nothing", framework.Later, func() error {
		var schedule v1alpha1.WorkItemSchedule
		if err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(stored), &schedule); err != nil {
			return err
		}
		if warning := meta.FindStatusCondition(schedule.Status.Conditions, v1alpha1.ConditionMisleading); warning != nil {
			return fmt.Errorf("got %+v", warning)
		}
		return nil
	})
}
