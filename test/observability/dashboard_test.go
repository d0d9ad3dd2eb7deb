// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// panel is a panel of the dashboard.
type panel struct {
	Title       string   `json:"title"`
	Description string   `json:"description"`
	Targets     []target `json:"targets"`
}

// target is one query of a panel.
type target struct {
	Expr         string `json:"expr"`
	LegendFormat string `json:"legendFormat"`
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

// checkDashboard runs every dashboard query and fails the test if one returns no data.
func (p *prometheus) checkDashboard() {
	p.env.T.Helper()
	for _, graph := range loadDashboard(p.env.T, p.env.Namespace, "1m").Panels {
		for _, query := range graph.Targets {
			if found, err := p.query(query.Expr); err != nil || len(found) == 0 {
				p.env.T.Errorf("panel %q has no data for %s (%v)", graph.Title, query.Expr, err)
			}
		}
	}
}
