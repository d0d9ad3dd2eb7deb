// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// gatherReconcileMetrics returns the number of finished and of pending reconciles for each controller in this process.
func gatherReconcileMetrics(env *framework.Env) (done, pending map[string]float64) {
	env.T.Helper()
	families, err := crmetrics.Registry.Gather()
	if err != nil {
		env.T.Fatal("gathering metrics:", err)
	}
	done, pending = map[string]float64{}, map[string]float64{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, label := range m.GetLabel() {
				labels[label.GetName()] = label.GetValue()
			}
			switch family.GetName() {
			case "controller_runtime_reconcile_total":
				done[labels["controller"]] += m.GetCounter().GetValue()
			case "controller_runtime_active_workers", "workqueue_depth":
				pending[labels["controller"]] += m.GetGauge().GetValue()
			}
		}
	}
	return done, pending
}

// awaitIdle waits until the controllers have reconciled every object since the counts in before, and their queues are
// empty. abandoned holds the values that stopped managers left in the shared gauges.
func awaitIdle(env *framework.Env, before, abandoned map[string]float64) {
	env.T.Helper()
	objects := map[string]int{
		"workitem": len(env.Items()), "dispatcher": len(env.Outboxes()),
		"workitemschedule": countObjects(env, &v1alpha1.WorkItemScheduleList{}), "workitemsource": countObjects(env, &v1alpha1.WorkItemSourceList{}),
	}
	env.Eventually("the controllers have reconciled every object", framework.Later, func() error {
		done, pending := gatherReconcileMetrics(env)
		for name, n := range objects {
			if done[name]-before[name] < float64(n) || pending[name] > abandoned[name] {
				return fmt.Errorf("%s has run %v reconciles for %d objects, and %v are pending", name, done[name]-before[name], n, pending[name])
			}
		}
		return nil
	})
}

func countObjects(env *framework.Env, list client.ObjectList, opts ...client.ListOption) int {
	env.T.Helper()
	if err := env.Client.List(env.T.Context(), list, opts...); err != nil {
		env.T.Fatal(err)
	}
	return meta.LenList(list)
}
