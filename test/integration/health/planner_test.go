// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"strings"
	"testing"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// plannerCase is a schedule or source with the Ready reason and the kstatus status that its spec leads to.
type plannerCase struct{ reason, status, spec string }

// runPlannerCases checks the health of each object before the planner starts, and after it has reported the reason.
func runPlannerCases(t *testing.T, kind string, cases []plannerCase, opts ...framework.ManagerOption) {
	t.Helper()
	env := framework.New(t)
	for _, c := range cases {
		name := strings.ToLower(c.reason)
		flux.Kustomization{Client: env.Client, TargetNamespace: env.Namespace}.Sync(t,
			fmt.Sprintf("apiVersion: workitem.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}", kind, name, c.spec))
		obj := getUnstructured(env, kind, name)
		t.Cleanup(func() { // Sources are cluster-scoped.
			ctx, stop := framework.CleanupContext()
			defer stop()
			if err := env.Client.Delete(ctx, obj); err != nil {
				t.Error(err)
			}
		})
		checkHealth(env, kind, name, unobserved)
	}
	env.StartManager(opts...)
	for _, c := range cases {
		name, want := strings.ToLower(c.reason), c.status
		env.Eventually(name+" is reported", framework.Soon, func() error {
			obj, err := status.GetObjectWithConditions(getUnstructured(env, kind, name).Object)
			if err != nil {
				return err
			}
			for _, condition := range obj.Status.Conditions {
				if condition.Type == v1alpha1.ConditionReady && condition.Reason == c.reason {
					return nil
				}
			}
			return fmt.Errorf("the conditions are %+v", obj.Status.Conditions)
		})
		if want != "Current" {
			want += " " + c.reason
		}
		checkHealth(env, kind, name, want)
	}
}

func TestHealth_OfAWorkItemSchedule(t *testing.T) {
	t.Parallel()
	const yearly = `schedule: "@yearly", template: {spec: {title: Review}}`
	runPlannerCases(t, v1alpha1.KindWorkItemSchedule, []plannerCase{
		{v1alpha1.ReasonReconciled, "Current", yearly},
		{v1alpha1.ReasonSuspended, "Current", yearly + ", suspend: true"},
		{v1alpha1.ReasonScheduleInvalid, "Failed", `schedule: "0 9 31 2 *", template: {spec: {title: Review}}`},
		{v1alpha1.ReasonNobodyToNotify, "Failed", yearly + ", digest: {}"},
		{v1alpha1.ReasonDigestNotAllowed, "Failed", yearly + ", digest: {namespaceSelector: {}}"},
		{v1alpha1.ReasonItemRefused, "Failed", `schedule: "@daily", template: {spec: {title: Review, reminders: [{before: 1d}]}}`},
	}, framework.Run(options.Schedule), framework.OnWire(func(w *wire.Wire) {
		w.Inject(wire.Is("create", "workitems"), 0, wire.FailWith(403))
	}))
}

func TestHealth_OfAWorkItemSource(t *testing.T) {
	t.Parallel()
	source := func(resource, expression string) string {
		return fmt.Sprintf("resource: {%s}, dueTimeExpression: %q, selector: {matchLabels: {example.com/dated: x}}, template: {spec: {title: Renew}}",
			resource, expression)
	}
	const configMaps, date = "version: v1, resource: configmaps", "object.data.date"
	runPlannerCases(t, v1alpha1.KindWorkItemSource, []plannerCase{
		{v1alpha1.ReasonReconciled, "Current", source(configMaps, date)},
		{v1alpha1.ReasonSuspended, "Current", source(configMaps, date) + ", suspend: true"},
		{v1alpha1.ReasonExpressionInvalid, "Failed", source(configMaps, "1 +")},
		{v1alpha1.ReasonSecretDataNotAllowed, "Failed", source("version: v1, resource: secrets", "certificateExpiry(object.data['tls.crt'])") + ", certificates: {}"},
		{v1alpha1.ReasonKindNotInstalled, "InProgress", source("group: example.com, version: v1, resource: licenses", date)},
		{v1alpha1.ReasonResourceNotServed, "Failed", source("group: batch, version: v1beta1, resource: cronjobs", date)},
	}, framework.Run(options.Source), framework.WatchAllNamespaces)
}
