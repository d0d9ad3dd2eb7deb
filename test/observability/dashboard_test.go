// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// panel is a panel of the dashboard.
type panel struct {
	Title       string   `json:"title"`
	Description string   `json:"description"`
	Type        string   `json:"type"`
	Targets     []target `json:"targets"`
	FieldConfig struct {
		Defaults struct {
			Thresholds struct {
				Steps []threshold `json:"steps"`
			} `json:"thresholds"`
		} `json:"defaults"`
	} `json:"fieldConfig"`
}

// threshold sets the color from a value upward. The first one has no value, and also applies if there is no data.
type threshold struct {
	Color string  `json:"color"`
	Value float64 `json:"value"`
}

// target is one query of a panel.
type target struct {
	Expr         string `json:"expr"`
	LegendFormat string `json:"legendFormat"`
	IsInstant    bool   `json:"instant"`
	IsRange      bool   `json:"range"`
}

type grafanaDashboard struct {
	Panels     []panel `json:"panels"`
	Templating struct {
		List []struct {
			Name  string `json:"name"`
			Query any    `json:"query"`
		} `json:"list"`
	} `json:"templating"`
}

// loadDashboard reads the Grafana dashboard and substitutes its variables.
func loadDashboard(t *testing.T, namespace, interval string) grafanaDashboard {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(moduleRoot(t), "config", "grafana", "dashboard.json"))
	if err != nil {
		t.Fatal(err)
	}
	length, err := time.ParseDuration(interval)
	if err != nil {
		t.Fatal(err)
	}
	variables := strings.NewReplacer("$namespace", namespace, "$__rate_interval_ms", fmt.Sprint(length.Milliseconds()), "$__rate_interval", interval)
	var board grafanaDashboard
	if err := json.Unmarshal([]byte(variables.Replace(string(raw))), &board); err != nil {
		t.Fatal(err)
	}
	return board
}

// A counter starts at 1 with a provider's first delivery, which rate() alone does not see. A namespace whose
// provider is missing has no outboxes.
func TestDashboardShowsFirstDeliveriesAndAllNamespaces(t *testing.T) {
	t.Parallel()
	promtool, board := requireBinary(t, "promtool"), loadDashboard(t, ".*", "2m")
	var checks []map[string]any
	expect := func(expr, at, labels string, value float64) {
		checks = append(checks, map[string]any{"expr": expr, "eval_time": at, "exp_samples": []map[string]any{{"labels": labels, "value": value}}})
	}
	for _, graph := range board.Panels {
		for _, query := range graph.Targets {
			switch {
			case strings.Contains(query.Expr, "attempts_total"):
				expect(query.Expr, "6m", `{outcome="Accepted"}`, 0.5)
				expect(query.Expr, "9m", `{outcome="Accepted"}`, 0)
				expect(query.Expr, "21m", `{outcome="Accepted"}`, 0) // After a gap in the scrapes.
			case strings.Contains(query.Expr, "seconds_bucket"):
				expect("ceil("+query.Expr+")", "6m", `{namespace="ops"}`, 1)
			}
		}
	}
	for _, variable := range board.Templating.List {
		if query, ok := variable.Query.(map[string]any); ok && variable.Name == "namespace" {
			selector := strings.TrimSuffix(strings.TrimPrefix(fmt.Sprint(query["query"]), "label_values("), ", namespace)")
			expect("group by (namespace) ("+selector+")", "1m", `{namespace="shop"}`, 1)
		}
	}
	if len(checks) != 5 {
		t.Fatalf("got %d checks, want 5", len(checks))
	}
	const oneDelivery = "_x10 1x10 stale _x18 1x10"
	file := writeYAML(t, t.TempDir(), "tests.yaml", map[string]any{"tests": []map[string]any{{
		"interval": "30s", "promql_expr_test": checks, "input_series": []map[string]string{
			{"series": `workitem_notification_attempts_total{namespace="ops",outcome="Accepted"}`, "values": oneDelivery},
			{"series": `workitem_due_to_accepted_seconds_bucket{namespace="ops",le="1"}`, "values": oneDelivery},
			{"series": `workitem_due_to_accepted_seconds_bucket{namespace="ops",le="+Inf"}`, "values": oneDelivery},
			{"series": `workitem_items_untold{namespace="shop",reason="ProviderNotFound"}`, "values": "1x50"},
		},
	}}})
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool test rules: %v\n%s", err, out)
	}
}

// A rejected reminder is neither overdue nor pending, so no other tile shows it.
func TestDashboardCountsItemsWithAProblem(t *testing.T) {
	t.Parallel()
	const title, manager = "Items with a problem", `workitem_controller_info{controller="workitem"}`
	checkPanel(t, title, map[string]string{manager: "1x60"}, map[string]int{"{}": 0})
	checkPanel(t, title, map[string]string{
		manager:                        "1x60",
		degradedSeries("DeadLettered"): "1x60",
		degradedSeries("NotDelivered"): "2x60",
		`workitem_items_degraded{namespace="ops",reason="DeadLettered",pod="b"}`:  "1x60",
		`workitem_items_degraded{namespace="shop",reason="DeadLettered",pod="a"}`: "5x60",
	}, map[string]int{"{}": 3})
}

// checkDashboard runs every dashboard query and fails the test if one returns no data.
func (p *prometheus) checkDashboard() {
	p.env.T.Helper()
	for _, graph := range loadDashboard(p.env.T, p.env.Namespace, "1m").Panels {
		if graph.Title == notReadyPanel || graph.Title == failedObjectsPanel {
			continue // No planner runs here. TestDashboardShowsFailingSchedulesAndSources covers them.
		}
		if strings.HasPrefix(graph.Title, "Board ") {
			continue // No board runs here. TestDashboardShowsTheBoard covers them.
		}
		for _, query := range graph.Targets {
			if found, err := p.query(query.Expr); err != nil || len(found) == 0 {
				p.env.T.Errorf("panel %q has no data for %s (%v)", graph.Title, query.Expr, err)
			}
		}
	}
}

// With a range query, a stat panel keeps showing the last value of a series that has ended.
func TestDashboardStatsShowOnlyCurrentData(t *testing.T) {
	t.Parallel()
	for _, stat := range listStats(t, ".*") {
		if query := stat.Targets[0]; len(stat.Targets) > 1 || !query.IsInstant || query.IsRange {
			t.Errorf("panel %q needs one instant query", stat.Title)
		}
		if color := stat.FieldConfig.Defaults.Thresholds.Steps[0].Color; color != "red" {
			t.Errorf("panel %q is %s without data", stat.Title, color)
		}
	}
}

func listStats(t *testing.T, namespace string) []panel {
	t.Helper()
	stats := slices.DeleteFunc(loadDashboard(t, namespace, "1m").Panels, func(p panel) bool { return p.Type != "stat" })
	if len(stats) == 0 {
		t.Fatal("the dashboard has no stat panel")
	}
	return stats
}

// awaitStatColor waits until every value of every stat panel has the wanted color.
func (p *prometheus) awaitStatColor(want string) {
	p.env.T.Helper()
	for _, stat := range listStats(p.env.T, p.env.Namespace) {
		p.env.Eventually(fmt.Sprintf("panel %q is %s", stat.Title, want), framework.Later, func() error {
			samples, err := p.query(stat.Targets[0].Expr)
			if err != nil {
				return err
			}
			if len(samples) == 0 {
				samples = []sample{{Value: [2]any{0, "-Inf"}}}
			}
			for _, s := range samples {
				value, err := strconv.ParseFloat(fmt.Sprint(s.Value[1]), 64)
				if err != nil {
					return err
				}
				if got := stat.findColor(value); got != want {
					return fmt.Errorf("%v is %s", s, got)
				}
			}
			return nil
		})
	}
}

func (p panel) findColor(value float64) (color string) {
	for i, step := range p.FieldConfig.Defaults.Thresholds.Steps {
		if i == 0 || value >= step.Value {
			color = step.Color
		}
	}
	return color
}

// The planner has its own Deployment, and keeps running when the manager stops.
func TestDashboardShowsAMissingManagerBesideThePlanner(t *testing.T) {
	t.Parallel()
	promtool := requireBinary(t, "promtool")
	var checks []map[string]any
	for _, stat := range listStats(t, ".*") {
		want := []map[string]any{}
		if stat.Title == "Replicas" {
			for controller, replicas := range map[string]int{"schedule": 1, "workitem": 0, "dispatcher": 0} {
				want = append(want, map[string]any{"labels": `{controller="` + controller + `"}`, "value": replicas})
			}
		}
		checks = append(checks, map[string]any{"expr": stat.Targets[0].Expr, "eval_time": "2m", "exp_samples": want})
	}
	file := writeYAML(t, t.TempDir(), "tests.yaml", map[string]any{"tests": []map[string]any{{
		"interval": "30s", "promql_expr_test": checks, "input_series": []map[string]string{
			{"series": `workitem_controller_info{controller="schedule"}`, "values": "1x5"},
			{"series": `workitem_controller_info{controller="workitem"}`, "values": "1 stale"},
			{"series": `workitem_controller_info{controller="dispatcher"}`, "values": "1 stale"},
		},
	}}})
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool test rules: %v\n%s", err, out)
	}
}
