// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

func TestPlannerExportsAlertMetrics(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(&corev1.ConfigMap{Name: "license", Namespace: env.Namespace, Data: map[string]string{"expires": "soon"}})
	env.Create(&v1alpha1.WorkItemSource{Name: env.Namespace, Spec: v1alpha1.WorkItemSourceSpec{
		Resource: v1alpha1.SourceResource{Resource: "configmaps"}, DueTimeExpression: "object.data.expires",
		NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{corev1.LabelMetadataName: v1alpha1.LabelValue(env.Namespace)}},
	}})
	env.Item("orphan", func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{v1alpha1.LabelSource: "deleted"} })
	env.Create(&v1alpha1.WorkItemSchedule{Name: "overview", Namespace: env.Namespace, Spec: v1alpha1.WorkItemScheduleSpec{
		Schedule: "@weekly", Digest: &v1alpha1.Digest{NamespaceSelector: &v1alpha1.Selector{}},
		Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Title: "Deadlines"}},
	}})
	env.Create(&v1alpha1.WorkItemSchedule{Name: "silent", Namespace: env.Namespace, Spec: v1alpha1.WorkItemScheduleSpec{
		Schedule: "@yearly", Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Title: "Review"}},
	}})
	address := env.FreeAddress()
	env.StartProcessWith(launch.Options{Controllers: 2, Flags: []string{"--metrics-bind-address=" + address, "--controllers=schedule,source", "--watch-namespaces="}})
	env.Eventually("the series exist", framework.Soon, func() error {
		lines, err := scrape(env, address)
		if err != nil {
			return err
		}
		for _, want := range []string{
			fmt.Sprintf("workitem_source_failed_objects{source=%q} 1", env.Namespace),
			fmt.Sprintf(`workitem_planner_not_ready{kind="WorkItemSchedule",namespace=%q,reason="DigestNotAllowed"} 1`, env.Namespace),
			fmt.Sprintf(`workitem_planner_not_ready{kind="WorkItemSchedule",namespace=%q,reason="NobodyToNotify"} 1`, env.Namespace),
			fmt.Sprintf(`workitem_source_degraded{reason="ObjectsFailed",source=%q} 1`, env.Namespace),
			`workitem_source_orphaned_items{source="deleted"} 1`,
			`workqueue_longest_running_processor_seconds{controller="workitemschedule"`,
		} {
			if !slices.ContainsFunc(lines, func(line string) bool { return strings.HasPrefix(line, want) }) {
				return fmt.Errorf("%s is missing", want)
			}
		}
		return nil
	})
}
