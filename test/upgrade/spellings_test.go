// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// releasedNotify is how the releases spell onEnd: Notify.
const releasedNotify v1alpha1.EndPolicy = "Tell"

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

func TestRollbackStepListsTheValuesToRewrite(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("jq"); err != nil {
		prerequisite.SkipOrFailf(t, "jq is missing; run make test-tools")
	}
	env := newFixtureEnv(t)
	const notify, webhook = "notify: [{providerName: a}]", "type: Webhook, webhook: {url: 'https://example.com'}"
	for _, obj := range []*unstructured.Unstructured{
		parseObject(t, v1alpha1.KindWorkItem, "new", "title: A, reminders: [{before: 168h0m0s}], renewal: {every: 1w2d}, "+
			"escalations: [{after: 1h, "+notify+"}, {after: 1d, "+notify+"}]"),
		parseObject(t, v1alpha1.KindWorkItem, "old", "title: A, reminders: [{before: 1mo}, {before: 1d12h}], renewal: {every: 90d}, "+
			"repeatEvery: 1w, escalations: [{after: 1.5h, "+notify+"}]"),
		parseObject(t, v1alpha1.KindWorkItemSchedule, "new", "schedule: '@yearly', keepFinished: 1y, template: {spec: {title: A, repeatEvery: 1.5h}}"),
		parseObject(t, v1alpha1.KindWorkItem, "with-days", "title: A, dueDate: 2027-03-01, completion: {dueDate: 2027-03-01}, "+
			"rescheduled: {dueDate: 2028-03-01, replacesDate: 2027-03-01}"),
		parseObject(t, v1alpha1.KindWorkItemSchedule, "old", "template: {spec: {title: A}}, "+
			"recurrence: {every: 2w, start: '2027-03-01T09:00', exclude: [2027-05-17, SAT-SUN]}"),
		parseObject(t, v1alpha1.KindWorkItemSchedule, "with-days", "template: {spec: {title: A}}, "+
			"recurrence: {every: 2w, start: 2027-03-01, exclude: ['2027-05-17T00:00:00Z']}"),
		parseObject(t, v1alpha1.KindNotificationProvider, "new", webhook+", onEnd: Notify, ttlAfterFinished: 4w"),
		parseObject(t, v1alpha1.KindNotificationProvider, "old", webhook+", onEnd: Tell"),
	} {
		env.Create(obj)
	}
	want := `WorkItem released new escalations.1.after: 1d
WorkItem released new reminders.0.before: 168h0m0s
WorkItem released new renewal.every: 1w2d
WorkItem released with-days completion.dueDate: 2027-03-01
WorkItem released with-days dueDate: 2027-03-01
WorkItem released with-days rescheduled.dueDate: 2028-03-01
WorkItem released with-days rescheduled.replacesDate: 2027-03-01
WorkItemSchedule released new keepFinished: 1y
WorkItemSchedule released new template.spec.repeatEvery: 1.5h
WorkItemSchedule released with-days recurrence.exclude.0: 2027-05-17T00:00:00Z
WorkItemSchedule released with-days recurrence.start: 2027-03-01
NotificationProvider released new onEnd: Notify
NotificationProvider released new ttlAfterFinished: 4w
`
	if diff := cmp.Diff(want, runChangelogStep(env, "New spellings.")); diff != "" {
		t.Errorf("the listed values differ (-want +got):\n%s", diff)
	}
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
