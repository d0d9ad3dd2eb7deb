// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
	"github.com/workitem-operator/workitem-operator/controllers/provider"
	"github.com/workitem-operator/workitem-operator/controllers/source"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// addMetrics registers the manager's metrics. A planner does not report on pending notifications, because it has no
// permission to read outboxes.
func addMetrics(mgr ctrl.Manager, o options.Options) error {
	if err := metrics.Register(crmetrics.Registry); err != nil {
		return fmt.Errorf("registering metrics: %w", err)
	}
	metrics.SetControllers(o.Controllers)
	collectors := []prometheus.Collector{controllers.NewPlannerCollector(mgr.GetClient(), o)}
	if o.Runs(options.WorkItem) || o.Runs(options.Dispatcher) {
		collectors = append(collectors, dispatcher.NewOutboxCollector(mgr.GetClient()), workitem.NewUndeliveredCollector(mgr.GetCache(), clock.RealClock{}))
	}
	if o.Runs(options.Dispatcher) {
		collectors = append(collectors, provider.NewCollector(mgr.GetClient()))
	}
	if o.Runs(options.Source) {
		collectors = append(collectors, source.NewCollector(mgr.GetClient()))
	}
	for _, collector := range collectors {
		if err := crmetrics.Registry.Register(collector); err != nil {
			return fmt.Errorf("registering a metrics collector: %w", err)
		}
	}
	return nil
}
