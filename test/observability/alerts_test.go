// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// rule is an alerting or recording rule.
type rule struct {
	Alert         string            `json:"alert,omitempty"`
	Record        string            `json:"record,omitempty"`
	Expr          string            `json:"expr"`
	For           string            `json:"for,omitempty"`
	KeepFiringFor string            `json:"keep_firing_for,omitempty"`
	Labels        map[string]string `json:"labels,omitempty"`
	Annotations   map[string]string `json:"annotations,omitempty"`
}

// groups is a Prometheus rule file. Each shipped file has one group.
type groups struct {
	Groups []group `json:"groups"`
}

type group struct {
	Name  string `json:"name"`
	Rules []rule `json:"rules"`
}

// requireBinary returns the path of a binary built by make test-observability. It skips the test unless this is a full run.
func requireBinary(t *testing.T, name string) string {
	t.Helper()
	if !framework.IsFullRun() {
		t.Skip("make test-observability runs this test")
	}
	path := filepath.Join(moduleRoot(t), "bin", name)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("binary not found; run make test-observability to build it: %v", err)
	}
	return path
}

func moduleRoot(t *testing.T) string {
	t.Helper()
	dir, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// loadRules returns the alerting rules for the operator.
func loadRules(t *testing.T) groups {
	t.Helper()
	return loadRulesFrom(t, "prometheus")
}

// loadRulesFrom returns the rules of a directory in config.
func loadRulesFrom(t *testing.T, dir string) groups {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(moduleRoot(t), "config", dir, "rules.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var resource struct {
		APIVersion string         `json:"apiVersion"`
		Kind       string         `json:"kind"`
		Metadata   map[string]any `json:"metadata"`
		Spec       groups         `json:"spec"`
	}
	if err := yaml.UnmarshalStrict(raw, &resource); err != nil {
		t.Fatal(err)
	}
	return resource.Spec
}

// writeYAML writes value to a YAML file and returns its path.
func writeYAML(t *testing.T, dir, name string, value any) string {
	t.Helper()
	raw, err := yaml.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func controllerSeries(controller, pod string) string {
	return fmt.Sprintf("workitem_controller_info{controller=%q,pod=%q}", controller, pod)
}

// healthy holds one hour of metrics from two healthy replicas, a planner and a board.
var healthy = map[string]string{
	`up{pod="a"}`: "1x120",
	`workitem_controller_info{controller="workitem",pod="a"}`:   "1x120",
	`workitem_controller_info{controller="workitem",pod="b"}`:   "1x120",
	`workitem_controller_info{controller="dispatcher",pod="a"}`: "1x120",
	`workitem_controller_info{controller="dispatcher",pod="b"}`: "1x120",
	`workitem_controller_info{controller="schedule",pod="p"}`:   "1x120",
	`workitem_controller_info{controller="source",pod="p"}`:     "1x120",
	`workitem_controller_info{controller="board",pod="t"}`:      "1x120",
	leaderSeries("a"):                      "1x120",
	leaderSeries("b"):                      "0x120",
	`workitem_missing_rights{pod="a"}`:     "0x120",
	waitSeries("hook", "Pending"):          "2x120",
	waitSeries("slow", "AttemptFailed"):    "0 10 20 0 10 20 0x114",
	waitSeries("night", "QuietHours"):      "0+30x120",
	waitSeries("off", "ProviderSuspended"): "0+30x120",
	`workitem_items_untold{namespace="ops",reason="Pending",priority="High",pod="a"}`: "3x120",
}

// secondInstallation returns the metrics of a second installation scraped by the same Prometheus, with change applied.
func secondInstallation(change map[string]string) map[string]string {
	const labels = `job="workitem-operator",namespace="second",pod="c"`
	all := map[string]string{
		`up{` + labels + `}`: "1x120",
		`workitem_controller_info{controller="workitem",` + labels + `}`:                      "1x120",
		`workitem_controller_info{controller="dispatcher",` + labels + `}`:                    "1x120",
		`workitem_controller_info{controller="schedule",` + labels + `}`:                      "1x120",
		`leader_election_master_status{name="workitem-operator.workitem.dev",` + labels + `}`: "1x120",
	}
	for metric, values := range change {
		if strings.Contains(metric, "job=") {
			all[metric] = values
			continue
		}
		name, own, _ := strings.Cut(strings.TrimSuffix(metric, "}"), "{")
		all[name+"{"+strings.TrimPrefix(own+","+labels, ",")+"}"] = values
	}
	return all
}

// withoutFirstManager removes the managers in healthy from a change, as if Prometheus had never scraped them.
func withoutFirstManager(change map[string]string) map[string]string {
	for _, pod := range []string{"a", "b"} {
		change[leaderSeries(pod)] = ""
		for _, controller := range []string{"workitem", "dispatcher"} {
			change[controllerSeries(controller, pod)] = ""
		}
	}
	return change
}

// stoppedManager returns the metrics of an installation whose manager stops after a minute. up is its scrape target.
func stoppedManager(namespace, up string) map[string]string {
	labels := fmt.Sprintf(`job="workitem-operator",namespace=%q,pod="d"}`, namespace)
	return map[string]string{
		`up{` + labels: up,
		`workitem_controller_info{controller="workitem",` + labels:   "1 1 stale",
		`workitem_controller_info{controller="dispatcher",` + labels: "1 1 stale",
	}
}

func merge(a, b map[string]string) map[string]string {
	maps.Copy(a, b)
	return a
}

func degradedSeries(reason string) string {
	return fmt.Sprintf("workitem_items_degraded{namespace=%q,reason=%q,pod=%q}", "ops", reason, "a")
}

func leaderSeries(pod string) string {
	return fmt.Sprintf("leader_election_master_status{name=%q,pod=%q}", "workitem-operator.workitem.dev", pod)
}

func waitSeries(provider, reason string) string {
	return fmt.Sprintf("workitem_notification_oldest_wait_seconds{namespace=%q,provider=%q,reason=%q,pod=%q}", "ops", provider, reason, "a")
}

func notReadySeries(namespace, pod string) string {
	return fmt.Sprintf("workitem_provider_not_ready{namespace=%q,provider=%q,reason=%q,pod=%q}", namespace, "pager", "SecretNotFound", pod)
}

func outboxSeries(phase string) string {
	return fmt.Sprintf("workitem_outboxes{namespace=%q,provider=%q,phase=%q,pod=%q}", "ops", "pager", phase, "a")
}

func signInSeries(outcome, pod string) string {
	return fmt.Sprintf("workitem_board_sign_ins_total{outcome=%q,pod=%q}", outcome, pod)
}

func unresolvedSeries(reason, pod string) string {
	return fmt.Sprintf("workitem_incidents_unresolved{namespace=%q,provider=%q,reason=%q,pod=%q}", "ops", "pager", reason, pod)
}

func unnotifiedSeries(priority, reason, pod string) string {
	return fmt.Sprintf("workitem_items_untold{namespace=%q,reason=%q,priority=%q,pod=%q}", "ops", reason, priority, pod)
}

// TestAlerts uses promtool to evaluate every alert against an hour of metrics with a fault that starts at time zero.
func TestAlerts(t *testing.T) {
	t.Parallel()
	promtool := requireBinary(t, "promtool")
	const deployed = `kube_deployment_spec_replicas{job="kube-state-metrics",namespace="second",deployment="workitem-operator"}`
	const ops, second, critical = `namespace="ops", `, `job="workitem-operator", namespace="second", `, `severity="critical"`
	const pagerNotReady = `WorkItemProviderNotReady", ` + ops + `provider="pager", reason="SecretNotFound", severity="warning"`
	cases := map[string]struct {
		// change overrides or adds to the healthy metrics. An empty value removes the series.
		change map[string]string
		// firing lists the alerts, with their labels, that are expected to fire after 30 minutes.
		firing []string
	}{
		"healthy": {},
		"notifications stay pending": {
			change: map[string]string{waitSeries("hook", "Pending"): "0+30x120"},
			firing: []string{`WorkItemNotificationsWait` + `", ` + ops + `provider="hook", ` + critical},
		},
		"due notifications are not recorded, with alternating reasons": {
			change: map[string]string{waitSeries("hook", "NotRecorded"): "40 _ 50 _ 60 _ 70x114", waitSeries("hook", "OutboxRefused"): "_ 40 _ 50 _ 60 _x114"},
			firing: []string{`WorkItemNotificationsWait` + `", ` + ops + `provider="hook", ` + critical},
		},
		"a failing provider has a backlog": {
			change: map[string]string{waitSeries("hook", "AttemptFailed"): "0+30x120", waitSeries("hook", "Pending"): "0+30x120"},
			firing: []string{`WorkItemProviderFails` + `", ` + ops + `provider="hook", ` + critical},
		},
		"a provider is not ready, and nothing is due": {
			change: map[string]string{notReadySeries("ops", "a"): "1x120", notReadySeries("ops", "b"): "1x120"},
			firing: []string{pagerNotReady},
		},
		"a new provider has waited ten minutes for its Secret": {change: map[string]string{notReadySeries("ops", "a"): "_x40 1x80"}},
		"notifications wait for a provider that is not ready": {
			change: map[string]string{
				notReadySeries("ops", "a"): "1x120", waitSeries("pager", "ProviderNotReady"): "0+30x120", degradedSeries("SecretNotFound"): "1x120",
			},
			firing: []string{`WorkItemProviderFails", ` + ops + `provider="pager", ` + critical},
		},
		"notifications wait for a shared provider, whose namesake is not ready either": {
			change: map[string]string{
				notReadySeries("platform", "a"): "1x120", notReadySeries("ops", "a"): "1x120",
				waitSeries("platform/pager", "ProviderNotReady"): "0+30x120",
				`workitem_notification_oldest_wait_seconds{namespace="shop",provider="platform/pager",reason="ProviderNotReady",pod="a"}`: "0+30x120",
			},
			firing: []string{
				`WorkItemProviderFails", ` + ops + `provider="platform/pager", ` + critical,
				`WorkItemProviderFails", namespace="shop", provider="platform/pager", ` + critical,
				pagerNotReady,
			},
		},
		"a provider that is not ready has dead-lettered an overdue notification": {
			change: map[string]string{
				notReadySeries("ops", "a"): "1x120", outboxSeries("DeadLettered"): "1x120", unnotifiedSeries("Low", "DeadLettered", "a"): "1x120",
			},
			firing: []string{`WorkItemNotificationsGivenUp", ` + ops + `reason="DeadLettered", ` + critical},
		},
		"a provider that is not ready has dead-lettered a reminder": {
			change: map[string]string{
				notReadySeries("ops", "a"): "1x120", outboxSeries("DeadLettered"): "1x120", degradedSeries("DeadLettered"): "1x120",
			},
			firing: []string{`WorkItemDegraded", ` + ops + `reason="DeadLettered", severity="warning"`},
		},
		"a provider that is not ready has dead-lettered the notification of a finished item": {
			change: map[string]string{notReadySeries("ops", "a"): "1x120", outboxSeries("DeadLettered"): "1x120"},
			firing: []string{pagerNotReady},
		},
		"a provider that is not ready has a held notification": {
			change: map[string]string{notReadySeries("ops", "a"): "1x120", outboxSeries("Held"): "1x120"},
			firing: []string{`WorkItemNotificationsHeld", ` + ops + `provider="pager", severity="warning"`},
		},
		"a provider that is not ready cannot resolve an incident": {
			change: map[string]string{notReadySeries("ops", "a"): "1x120", unresolvedSeries("ProviderNotReady", "a"): "1x120"},
			firing: []string{`WorkItemIncidentsUnresolved", ` + ops + `provider="pager", severity="warning"`},
		},
		"an item waits for a suspended provider": {change: map[string]string{degradedSeries("NotDelivered"): "1x120"}},
		"an item waits for a failing provider": {
			change: map[string]string{waitSeries("hook", "AttemptFailed"): "0+30x120", degradedSeries("NotDelivered"): "1x120"},
			firing: []string{`WorkItemProviderFails", ` + ops + `provider="hook", ` + critical},
		},
		"a rate limit causes a short delay": {change: map[string]string{waitSeries("teams", "RateLimited"): "900x120"}},
		"a rate limit causes a long delay": {
			change: map[string]string{waitSeries("teams", "RateLimited"): "0+30x120"},
			firing: []string{`WorkItemNotificationsRateLimited", ` + ops + `provider="teams", severity="warning"`},
		},
		"a provider is missing": {
			change: map[string]string{waitSeries("ghost", "ProviderNotFound"): "0+30x120", degradedSeries("ProviderNotFound"): "1x120"},
			firing: []string{`WorkItemProviderMissing` + `", ` + ops + `provider="ghost", ` + critical},
		},
		"held notifications need manual action": {
			change: map[string]string{unnotifiedSeries("Low", "Held", "a"): "1x120", unnotifiedSeries("High", "Held", "a"): "1x120", unnotifiedSeries("Low", "Held", "b"): "1x120"},
			firing: []string{`WorkItemNotificationsGivenUp` + `", ` + ops + `reason="Held", ` + critical},
		},
		"a provider fails intermittently": {
			change: map[string]string{
				waitSeries("hook", "Pending"):       "60+30x120",
				waitSeries("hook", "AttemptFailed"): "60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60 _ _ 60 _ stale 60",
			},
			firing: []string{`WorkItemProviderFails` + `", ` + ops + `provider="hook", ` + critical},
		},
		"a resolve is held": {
			change: map[string]string{
				`workitem_outboxes{namespace="ops",provider="pager",phase="Held",pod="a"}`: "1x120",
				unresolvedSeries("Held", "a"): "1x120", unresolvedSeries("Held", "b"): "1x120",
			},
			firing: []string{`WorkItemIncidentsUnresolved", ` + ops + `provider="pager", severity="warning"`},
		},
		"a dead-lettered resolve is replayed and retried": {
			change: map[string]string{unresolvedSeries("DeadLettered", "a"): "1x57 stale", unresolvedSeries("Retrying", "a"): "_x58 1x60"},
			firing: []string{`WorkItemIncidentsUnresolved", ` + ops + `provider="pager", severity="warning"`},
		},
		"a resolve waits for a suspended provider": {change: map[string]string{unresolvedSeries("ProviderSuspended", "a"): "1x120"}},
		"a reminder is dead-lettered": {
			change: map[string]string{degradedSeries("DeadLettered"): "1x120"},
			firing: []string{`WorkItemDegraded", ` + ops + `reason="DeadLettered", severity="warning"`},
		},
		"a namespace is deleted with an open ticket": {
			change: map[string]string{`workitem_deletion_resolves_lost_total{pod="a"}`: "0x10 1x110"},
			firing: []string{`WorkItemIncidentsLost", severity="warning"`},
		},
		"an item notifies no one": {
			change: map[string]string{degradedSeries("NobodyToNotify"): "1x120"},
			firing: []string{`WorkItemDegraded", ` + ops + `reason="NobodyToNotify", severity="warning"`},
		},
		"the class of an item is missing": {
			change: map[string]string{degradedSeries("ClassNotFound"): "1x120"},
			firing: []string{`WorkItemDegraded", ` + ops + `reason="ClassNotFound", severity="warning"`},
		},
		"a ticket stays open": {
			change: map[string]string{degradedSeries("IncidentUnresolved"): "1x120"},
			firing: []string{`WorkItemDegraded", ` + ops + `reason="IncidentUnresolved", severity="warning"`},
		},
		"a suspended resolve degrades its item": {
			change: map[string]string{degradedSeries("IncidentUnresolved"): "1x120", unresolvedSeries("ProviderSuspended", "a"): "1x120"},
		},
		"a dead-lettered reminder is replayed": {change: map[string]string{degradedSeries("DeadLettered"): "1x40 stale"}},
		"an item was not renewed":              {change: map[string]string{degradedSeries("NotRenewed"): "1x120"}},
		"an overdue notification is dead-lettered": {
			change: map[string]string{degradedSeries("DeadLettered"): "1x120", unnotifiedSeries("Low", "DeadLettered", "a"): "1x120"},
			firing: []string{`WorkItemNotificationsGivenUp", ` + ops + `reason="DeadLettered", ` + critical},
		},
		"a reminder is held": {
			change: map[string]string{`workitem_outboxes{namespace="ops",provider="pager",phase="Held",pod="a"}`: "1x120"},
			firing: []string{`WorkItemNotificationsHeld` + `", ` + ops + `provider="pager", severity="warning"`},
		},
		"one replica is down": {
			change: map[string]string{`workitem_controller_info{controller="workitem",pod="b"}`: "", `workitem_controller_info{controller="dispatcher",pod="b"}`: "", leaderSeries("b"): ""},
		},
		"the dispatchers are down": {
			change: map[string]string{`workitem_controller_info{controller="dispatcher",pod="a"}`: "1 1 stale", `workitem_controller_info{controller="dispatcher",pod="b"}`: "1 1 stale"},
			firing: []string{`WorkItemOperatorAbsent", controller="dispatcher", ` + critical},
		},
		"the operator was never scraped": {
			change: withoutFirstManager(map[string]string{}),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + critical},
		},
		"the dispatcher was never scraped": {
			change: map[string]string{`workitem_controller_info{controller="dispatcher",pod="a"}`: "", `workitem_controller_info{controller="dispatcher",pod="b"}`: ""},
			firing: []string{`WorkItemOperatorAbsent", controller="dispatcher", ` + critical},
		},
		"the only installation is down": {
			change: withoutFirstManager(stoppedManager("second", "1 1 0x118")),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + second + critical},
		},
		"the only installation was scaled down": {
			change: withoutFirstManager(stoppedManager("second", "1 1 stale")),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + second + critical},
		},
		"the dispatcher of the only installation is down": {
			change: withoutFirstManager(secondInstallation(map[string]string{`workitem_controller_info{controller="dispatcher"}`: "1 1 stale"})),
			firing: []string{`WorkItemOperatorAbsent", controller="dispatcher", ` + second + critical},
		},
		"both installations are down": {
			change: withoutFirstManager(merge(stoppedManager("second", "1 1 0x118"), stoppedManager("third", "1 1 0x118"))),
			firing: []string{
				`WorkItemOperatorAbsent", controller="workitem", ` + second + critical,
				`WorkItemOperatorAbsent", controller="workitem", job="workitem-operator", namespace="third", ` + critical,
			},
		},
		"one installation is down, and the other was removed": {
			change: withoutFirstManager(merge(stoppedManager("second", "1 1 0x118"), stoppedManager("third", "1 1 stale"))),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + second + critical},
		},
		"two healthy installations": {change: secondInstallation(nil)},
		"one of two installations is down": {
			change: secondInstallation(map[string]string{
				"up": "1 1 0x118", `workitem_controller_info{controller="workitem"}`: "1 1 stale", `workitem_controller_info{controller="dispatcher"}`: "1 1 stale",
				`leader_election_master_status{name="workitem-operator.workitem.dev"}`: "1 1 stale",
			}),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + second + critical},
		},
		"one of two installations was scaled down": {
			change: secondInstallation(map[string]string{
				"up": "1 1 stale", `workitem_controller_info{controller="workitem"}`: "1 1 stale", `workitem_controller_info{controller="dispatcher"}`: "1 1 stale",
				`workitem_controller_info{controller="schedule"}`: "", `leader_election_master_status{name="workitem-operator.workitem.dev"}`: "1 1 stale",
				deployed: "0x120",
			}),
			firing: []string{`WorkItemOperatorAbsent", controller="workitem", ` + second + critical},
		},
		"one of two installations was removed": {
			change: secondInstallation(map[string]string{
				"up": "1 1 stale", `workitem_controller_info{controller="workitem"}`: "1 1 stale", `workitem_controller_info{controller="dispatcher"}`: "1 1 stale",
				`workitem_controller_info{controller="schedule"}`: "1 1 stale", `leader_election_master_status{name="workitem-operator.workitem.dev"}`: "1 1 stale",
				deployed: "2 2 stale",
			}),
		},
		"the planner of one of two installations is down": {
			change: secondInstallation(map[string]string{`workitem_controller_info{controller="schedule"}`: "1 1 stale"}),
			firing: []string{`WorkItemPlannerAbsent", controller="schedule", ` + second + `severity="warning"`},
		},
		"no leader in one of two installations": {
			change: secondInstallation(map[string]string{`leader_election_master_status{name="workitem-operator.workitem.dev"}`: "0x120"}),
			firing: []string{`WorkItemLeaderMissing", name="workitem-operator.workitem.dev", ` + second + critical},
		},
		"no leader": {
			change: map[string]string{leaderSeries("a"): "0x120"},
			firing: []string{`WorkItemLeaderMissing", name="workitem-operator.workitem.dev", ` + critical},
		},
		"the planner is down": {
			change: map[string]string{`workitem_controller_info{controller="schedule",pod="p"}`: "1 1 stale", `workitem_controller_info{controller="source",pod="p"}`: "1 1 stale"},
			firing: []string{`WorkItemPlannerAbsent", controller="schedule", severity="warning"`},
		},
		"the planner is down after its pod was replaced": {
			change: map[string]string{
				controllerSeries("schedule", "p"): "1 1 stale", controllerSeries("source", "p"): "1 1 stale",
				controllerSeries("schedule", "r"): "_ _ 1 1 stale", controllerSeries("source", "r"): "_ _ 1 1 stale",
			},
			firing: []string{`WorkItemPlannerAbsent", controller="schedule", severity="warning"`},
		},
		"the planner's pod was replaced": {
			change: map[string]string{
				controllerSeries("schedule", "p"): "1 1 stale", controllerSeries("source", "p"): "1 1 stale",
				controllerSeries("schedule", "r"): "_ _ 1x118", controllerSeries("source", "r"): "_ _ 1x118",
			},
		},
		"only the source controller is down": {
			change: map[string]string{controllerSeries("source", "p"): "1 1 stale"},
			firing: []string{`WorkItemPlannerAbsent", controller="source", severity="warning"`},
		},
		"a planner without schedules is down": {
			change: map[string]string{controllerSeries("schedule", "p"): "", controllerSeries("source", "p"): "1 1 stale"},
			firing: []string{`WorkItemPlannerAbsent", controller="source", severity="warning"`},
		},
		"the source controller is down, and a separate schedule controller keeps restarting": {
			change: map[string]string{
				controllerSeries("source", "p"):   "1 1 stale",
				controllerSeries("schedule", "p"): "",
				controllerSeries("schedule", "r"): "1x20 stale 1x20 stale 1x70",
			},
			firing: []string{`WorkItemPlannerAbsent", controller="source", severity="warning"`},
		},
		"the planners of two installations are down": {
			change: merge(
				map[string]string{controllerSeries("schedule", "p"): "", controllerSeries("source", "p"): "1 1 stale"},
				secondInstallation(map[string]string{
					`workitem_controller_info{controller="schedule"}`: "1 1 stale", `workitem_controller_info{controller="source"}`: "1 1 stale",
				}),
			),
			firing: []string{
				`WorkItemPlannerAbsent", controller="source", severity="warning"`,
				`WorkItemPlannerAbsent", controller="schedule", ` + second + `severity="warning"`,
			},
		},
		"both replicas of the answer page and of the board are down": {
			change: map[string]string{
				controllerSeries("answers", "q"): "1 1 stale", controllerSeries("answers", "r"): "1 1 stale",
				controllerSeries("board", "t"): "1 1 stale", controllerSeries("board", "u"): "1 1 stale",
			},
			firing: []string{`WorkItemAnswersAbsent", controller="answers", severity="warning"`, `WorkItemBoardAbsent", controller="board", severity="warning"`},
		},
		"the answer page is down": {
			change: map[string]string{`workitem_controller_info{controller="answers",pod="q"}`: "1 1 stale"},
			firing: []string{`WorkItemAnswersAbsent", controller="answers", severity="warning"`},
		},
		"the board is down": {
			change: map[string]string{`workitem_controller_info{controller="board",pod="t"}`: "1 1 stale"},
			firing: []string{`WorkItemBoardAbsent", controller="board", severity="warning"`},
		},
		"the board was never installed": {change: map[string]string{`workitem_controller_info{controller="board",pod="t"}`: ""}},
		"one board has a stale cache, and another relists": {
			change: map[string]string{
				`workitem_board_cache_stale{kind="WorkItem",pod="t"}`: "1x120",
				`workitem_board_cache_stale{kind="WorkItem",pod="u"}`: "0x57 1x3 0x50",
			},
			firing: []string{`WorkItemBoardStale", kind="WorkItem", pod="t", severity="warning"`},
		},
		"three sign-ins fail": {
			change: map[string]string{
				signInSeries("unavailable", "t"): "0x10 2x110", signInSeries("rejected", "u"): "0x10 1x110", signInSeries("succeeded", "t"): "7x120",
			},
			firing: []string{`WorkItemBoardSignInFails", severity="warning"`},
		},
		"two sign-ins fail, and many expire": {
			change: map[string]string{signInSeries("unavailable", "t"): "0x10 2x110", signInSeries("expired", "t"): "0+1x120"},
		},
		"one user is rejected while another signs in": {
			change: map[string]string{signInSeries("rejected", "t"): "0+1x120", signInSeries("succeeded", "u"): "0x10 1x110"},
		},
		"the planner was never installed": {
			change: map[string]string{`workitem_controller_info{controller="schedule",pod="p"}`: "", `workitem_controller_info{controller="source",pod="p"}`: ""},
		},
		"a schedule is invalid": {
			change: map[string]string{`workitem_planner_not_ready{kind="WorkItemSchedule",namespace="ops",reason="ScheduleInvalid",pod="p"}`: "1x120"},
			firing: []string{`WorkItemPlannerStuck", kind="WorkItemSchedule", ` + ops + `reason="ScheduleInvalid", severity="warning"`},
		},
		"the items of a source would notify no one": {
			change: map[string]string{`workitem_planner_not_ready{kind="WorkItemSource",reason="NobodyToNotify",pod="p"}`: "1x120"},
			firing: []string{`WorkItemPlannerStuck", kind="WorkItemSource", reason="NobodyToNotify", severity="warning"`},
		},
		"a source reads many objects after each restart": {
			change: map[string]string{`workitem_planner_not_ready{kind="WorkItemSource",reason="ReadingObjects",pod="p"}`: "1x20 stale 1x20 stale 1x20"},
		},
		"objects of a source fail": {
			change: map[string]string{`workitem_source_failed_objects{source="licenses",pod="p"}`: "2x120", `workitem_source_failed_objects{source="healthy",pod="p"}`: "0x120"},
			firing: []string{`WorkItemSourceObjectsFailed", source="licenses", severity="warning"`},
		},
		"a worker is stuck": {
			change: map[string]string{
				`workqueue_longest_running_processor_seconds{controller="workitemschedule",pod="p"}`:    "0+30x120",
				`workqueue_longest_running_processor_seconds{controller="workitem",pod="a"}`:            "30x120",
				`workqueue_longest_running_processor_seconds{controller="helm",pod="another-operator"}`: "0+30x120",
			},
			firing: []string{`WorkItemWorkerStuck", controller="workitemschedule", pod="p", ` + critical},
		},
		"a cache has grown": {
			change: map[string]string{
				`go_gc_heap_live_bytes{pod="a"}`: "300x120", `go_gc_gomemlimit_bytes{pod="a"}`: "460x120",
				`go_gc_heap_live_bytes{pod="b"}`: "200x50 400x5 200x60", `go_gc_gomemlimit_bytes{pod="b"}`: "460x120",
				`go_gc_heap_live_bytes{pod="another-operator"}`: "450x120", `go_gc_gomemlimit_bytes{pod="another-operator"}`: "460x120",
			},
			firing: []string{`WorkItemMemoryHigh", pod="a", severity="warning"`},
		},
		"a CRD is outdated": {
			change: map[string]string{
				`workitem_crd_missing_fields{crd="workitems.workitem.dev",pod="a"}`:       "2x120",
				`workitem_crd_missing_fields{crd="workitemsources.workitem.dev",pod="a"}`: "0x120",
			},
			firing: []string{`WorkItemCRDOutdated", crd="workitems.workitem.dev", severity="warning"`},
		},
		"one replica cannot watch, and another fails briefly": {
			change: map[string]string{
				`workitem_failing_watches{kind="WorkItem",pod="a"}`: "1x120",
				`workitem_failing_watches{kind="Lease",pod="a"}`:    "1x120",
				`workitem_failing_watches{kind="WorkItem",pod="b"}`: "0x57 1x3 0x50",
			},
			firing: []string{`WorkItemWatchFails", pod="a", severity="critical"`},
		},
		"a permission is missing": {
			change: map[string]string{`workitem_missing_rights{namespace="ops",pod="a"}`: "2x120"},
			firing: []string{`WorkItemRightsMissing", namespace="ops", severity="warning"`},
		},
	}
	covered := map[string]bool{}
	var tests []map[string]any
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		c := cases[name]
		metrics := maps.Clone(healthy)
		maps.Copy(metrics, c.change)
		var series []map[string]string
		for metric, values := range metrics {
			if values != "" {
				series = append(series, map[string]string{"series": metric, "values": values})
			}
		}
		var wantSamples []map[string]any
		for _, labels := range c.firing {
			wantSamples = append(wantSamples, map[string]any{"labels": `ALERTS{alertstate="firing", alertname="` + labels + "}", "value": 1})
			covered[labels[:strings.IndexByte(labels, '"')]] = true
		}
		const firing = `ALERTS{alertstate="firing"}`
		tests = append(tests, map[string]any{
			"name": name, "interval": "30s", "input_series": series,
			"promql_expr_test": []map[string]any{
				{"expr": firing, "eval_time": "30s"},
				{"expr": firing, "eval_time": "30m", "exp_samples": wantSamples},
			},
		})
	}
	for _, r := range loadRules(t).Groups[0].Rules {
		if !covered[r.Alert] {
			t.Errorf("no test case fires %s", r.Alert)
		}
	}
	dir := t.TempDir()
	rules := writeYAML(t, dir, "rules.yaml", loadRules(t))
	file := writeYAML(t, dir, "tests.yaml", map[string]any{"rule_files": []string{rules}, "evaluation_interval": "30s", "tests": tests})
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool test rules: %v\n%s", err, out)
	}
}

// TestEveryAlertHasASectionInTheRunbook checks each alert's runbook_url.
func TestEveryAlertHasASectionInTheRunbook(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile(filepath.Join(moduleRoot(t), "docs", "runbook.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range slices.Concat(loadRules(t).Groups[0].Rules, loadRulesFrom(t, "item-alerts").Groups[0].Rules) {
		if r.Record != "" {
			continue
		}
		const pages = "https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#"
		if want := pages + strings.ToLower(r.Alert); r.Annotations["runbook_url"] != want {
			t.Errorf("%s links to %s, want %s", r.Alert, r.Annotations["runbook_url"], want)
		}
		if !strings.Contains(string(page), "\n### "+r.Alert+"\n") {
			t.Errorf("the runbook has no section %s", r.Alert)
		}
	}
}
