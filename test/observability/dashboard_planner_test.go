// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"os/exec"
	"testing"
)

// The titles of the panels that have data only while a schedule or a source fails.
const (
	notReadyPanel      = "Schedules and sources not ready"
	failedObjectsPanel = "Objects that sources cannot track"
)

func TestDashboardShowsStoppedOptionalControllers(t *testing.T) {
	t.Parallel()
	checkPanel(t, "Replicas", map[string]string{
		`workitem_controller_info{controller="workitem",pod="old"}`:   "1 stale",
		`workitem_controller_info{controller="workitem",pod="new"}`:   "1x60",
		`workitem_controller_info{controller="dispatcher",pod="new"}`: "1x60",
		`workitem_controller_info{controller="schedule",pod="p"}`:     "1 stale",
		`workitem_controller_info{controller="source",pod="p"}`:       "1 stale",
		`workitem_controller_info{controller="answers",pod="q"}`:      "1 stale",
	}, map[string]int{
		`{controller="workitem"}`:   1,
		`{controller="dispatcher"}`: 1,
		`{controller="schedule"}`:   0,
		`{controller="source"}`:     0,
		`{controller="answers"}`:    0,
	})
}

// Sources are cluster-scoped, so the namespace variable must not hide them. Two planners run during a rollout.
func TestDashboardShowsFailingSchedulesAndSources(t *testing.T) {
	t.Parallel()
	checkPanel(t, notReadyPanel, map[string]string{
		`workitem_planner_not_ready{kind="WorkItemSource",reason="ItemRefused",pod="a"}`:                "2x60",
		`workitem_planner_not_ready{kind="WorkItemSource",reason="ItemRefused",pod="b"}`:                "2x60",
		`workitem_planner_not_ready{kind="WorkItemSchedule",reason="ScheduleInvalid",namespace="ops"}`:  "1x60",
		`workitem_planner_not_ready{kind="WorkItemSchedule",reason="ScheduleInvalid",namespace="shop"}`: "5x60",
	}, map[string]int{
		`{kind="WorkItemSource",reason="ItemRefused"}`:       2,
		`{kind="WorkItemSchedule",reason="ScheduleInvalid"}`: 1,
	})
	checkPanel(t, failedObjectsPanel, map[string]string{
		`workitem_source_failed_objects{source="licenses",pod="a"}`: "3x60",
		`workitem_source_failed_objects{source="licenses",pod="b"}`: "3x60",
		`workitem_source_failed_objects{source="healthy",pod="a"}`:  "0x60",
	}, map[string]int{`{source="licenses"}`: 3})
}

// checkPanel evaluates a panel for the namespace ops after an hour of series with one sample per minute.
func checkPanel(t *testing.T, title string, series map[string]string, want map[string]int) {
	t.Helper()
	promtool := requireBinary(t, "promtool")
	var input, samples, checks []map[string]any
	for name, values := range series {
		input = append(input, map[string]any{"series": name, "values": values})
	}
	for labels, value := range want {
		samples = append(samples, map[string]any{"labels": labels, "value": value})
	}
	for _, graph := range loadDashboard(t, "ops", "2m").Panels {
		if graph.Title == title {
			checks = append(checks, map[string]any{"expr": graph.Targets[0].Expr, "eval_time": "1h", "exp_samples": samples})
		}
	}
	if len(checks) != 1 {
		t.Fatalf("got %d panels with the title %q, want 1", len(checks), title)
	}
	file := writeYAML(t, t.TempDir(), "tests.yaml", map[string]any{
		"tests": []map[string]any{{"interval": "1m", "input_series": input, "promql_expr_test": checks}},
	})
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool test rules: %v\n%s", err, out)
	}
}
