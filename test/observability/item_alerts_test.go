// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/docs"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const day = 24 * time.Hour

// TestItemAlertRules covers the cases that need control of the time or of single scrapes.
func TestItemAlertRules(t *testing.T) {
	t.Parallel()
	promtool := requireBinary(t, "promtool")
	rules := writeYAML(t, t.TempDir(), "rules.yaml", loadRulesFrom(t, "item-alerts"))
	cases, err := os.ReadFile("testdata/item-alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(filepath.Dir(rules), "tests.yaml")
	if err := os.WriteFile(file, cases, 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		t.Errorf("promtool test rules: %v\n%s", err, out)
	}
}

func TestAlertmanagerHasAnAlertWhileAnItemIsOverdue(t *testing.T) {
	t.Parallel()
	env, am := startItemAlerts(t)
	env.Provider("chat", deliverytest.Sequence())
	env.Provider("manager", deliverytest.Sequence())
	env.Item("audit", wrappers.DueIn(-day), wrappers.Notify("chat"))
	backup := env.Item("backup", wrappers.DueIn(-day))
	env.Item("contract", wrappers.DueIn(-day))
	all := []string{"audit WorkItemOverdue to team", "backup WorkItemOverdue to team", "contract WorkItemOverdue to team"}
	am.awaitAlerts(all...)

	env.ChangeItem("audit", wrappers.Escalate(time.Hour, "manager"))
	env.AwaitIntent("audit", "manager", v1alpha1.TransitionEscalated, v1alpha1.NotificationSent)
	am.kill()
	am.start()
	am.awaitAlerts(all...)

	// The end of this alert also shows that Prometheus has scraped the escalated item.
	env.Await("deleting an item", env.Client.Delete(t.Context(), backup))
	am.awaitAlerts("audit WorkItemOverdue to team", "contract WorkItemOverdue to team")

	env.ChangeItem("audit", wrappers.Complete(deadline.Author{}))
	am.awaitAlerts("contract WorkItemOverdue to team")
}

func TestItemAlertsFollowTheDeadline(t *testing.T) {
	t.Parallel()
	env, am := startItemAlerts(t)
	env.Item("cancelled", wrappers.DueIn(day))
	env.Item("late", func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = nil
		item.Spec.DueDate = "2020-01-01"
	})
	env.Item("moved", wrappers.DueIn(30*day))
	env.Item("renewed", wrappers.DueIn(day))
	env.Item("soon", wrappers.DueIn(day))
	env.Item("undated", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	env.Item("digest", wrappers.DueIn(-day), wrappers.Digest, wrappers.Notify("missing"))
	env.EventuallyItem("digest", "is overdue", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseOverdue
	})
	am.awaitAlerts("cancelled WorkItemDueSoon to team", "late WorkItemOverdue to team",
		"renewed WorkItemDueSoon to team", "soon WorkItemDueSoon to team")

	now := time.Now()
	env.ChangeItem("cancelled", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	env.ChangeItem("moved", func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, wrappers.DueTime(now.Add(day)), now) })
	env.ChangeItem("renewed", func(item *v1alpha1.WorkItem) {
		deadline.Renew(item, wrappers.DueTime(now.Add(365*day)), deadline.Author{})
	})
	env.ChangeItem("late", snoozeFor(time.Hour))
	env.ChangeItem("soon", snoozeFor(time.Hour))
	am.awaitAlerts("moved WorkItemDueSoon to team")

	env.ChangeItem("late", snoozeFor(time.Second))
	env.ChangeItem("soon", snoozeFor(time.Second))
	env.ChangeItem("moved", wrappers.DueIn(time.Second))
	am.awaitAlerts("late WorkItemOverdue to team", "moved WorkItemOverdue to team", "soon WorkItemDueSoon to team")
}

func TestItemAlertsAreRoutedAsTheGuideShows(t *testing.T) {
	t.Parallel()
	env, am := startItemAlerts(t)
	env.Item("audit", wrappers.DueIn(-day), func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" })
	am.awaitAlerts("audit WorkItemOverdue to ada")

	env.ChangeItem("audit", func(item *v1alpha1.WorkItem) { item.Spec.Priority = v1alpha1.PriorityCritical })
	am.awaitAlerts("audit WorkItemOverdue to pager")

	env.ChangeItem("audit", func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", UID: item.UID, Occurrence: item.Status.Occurrence}
	})
	am.awaitAlerts("audit WorkItemOverdue to muted")

	env.ChangeItem("audit", func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement.Until = wrappers.DueTime(time.Now().Add(time.Second))
	})
	am.awaitAlerts("audit WorkItemOverdue to pager")
}

func snoozeFor(d time.Duration) wrappers.ItemChange {
	return func(item *v1alpha1.WorkItem) { deadline.SetSnooze(item, wrappers.DueTime(time.Now().Add(d))) }
}

// startItemAlerts starts a manager, kube-state-metrics, Prometheus with the item alerts, and Alertmanager.
func startItemAlerts(t *testing.T) (*framework.Env, *alertmanager) {
	t.Helper()
	prometheusBinary := requireBinary(t, "prometheus")
	alertmanagerBinary, err := exec.LookPath("prometheus-alertmanager")
	if err != nil {
		prerequisite.SkipOrFailf(t, "%v: run make test-tools", err)
	}
	env := framework.New(t)
	env.StartProcess()
	am := &alertmanager{env: env, binary: alertmanagerBinary, address: env.FreeAddress()}
	am.start()

	rules := loadRulesFrom(t, "item-alerts")
	for i := range rules.Groups[0].Rules {
		rules.Groups[0].Rules[i].KeepFiringFor = "" // TestItemAlertRules checks this delay.
	}
	// Two jobs duplicate every series, as two replicas do. The second one moves the item's namespace to exported_namespace.
	targets := []map[string]any{{
		"targets": []string{startKubeStateMetrics(env)},
		"labels":  map[string]string{"namespace": "monitoring"},
	}}
	dir := t.TempDir()
	config := map[string]any{
		"global":     map[string]any{"scrape_interval": "2s", "evaluation_interval": "1s"},
		"rule_files": []string{writeYAML(t, dir, "rules.yaml", rules)},
		"scrape_configs": []map[string]any{
			{"job_name": "first", "static_configs": targets, "honor_labels": true},
			{"job_name": "second", "static_configs": targets},
		},
		"alerting": map[string]any{"alertmanagers": []map[string]any{{
			"static_configs": []map[string]any{{"targets": []string{am.address}}},
		}}},
	}
	startServer(t, prometheusBinary, "--config.file="+writeYAML(t, dir, "prometheus.yaml", config), "--log.level=warn",
		"--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+env.FreeAddress(), "--rules.alert.resend-delay=5s")
	return env, am
}

// alertmanager is a real Alertmanager with the routes of the guide.
type alertmanager struct {
	env     *framework.Env
	binary  string
	address string
	kill    func()
}

func (a *alertmanager) start() {
	t := a.env.T
	t.Helper()
	dir := t.TempDir()
	a.kill = startServer(t, a.binary, "--config.file="+writeYAML(t, dir, "config.yaml", readRoutingExample(t)),
		"--storage.path="+dir, "--web.listen-address="+a.address, "--cluster.listen-address=", "--log.level=warn")
}

func readRoutingExample(t *testing.T) (config map[string]any) {
	t.Helper()
	pages, err := docs.ReadPages(os.DirFS(moduleRoot(t)))
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range pages["docs/guides/alertmanager.md"].YAML {
		if block.Section != "routing" {
			continue
		}
		if err := yaml.Unmarshal([]byte(block.Text), &config); err != nil {
			t.Fatal(err)
		}
		return config
	}
	t.Fatal("the guide has no example under Routing")
	return nil
}

// awaitAlerts waits until the test's namespace has exactly these alerts. They are sorted, and have the form
// "ITEM ALERT to RECEIVER".
func (a *alertmanager) awaitAlerts(want ...string) {
	a.env.T.Helper()
	a.env.Eventually(fmt.Sprintf("Alertmanager has the alerts %q", want), framework.Later, func() error {
		var alerts []struct {
			Labels    map[string]string
			Receivers []struct{ Name string }
		}
		if err := getJSON(a.env.T, "http://"+a.address+"/api/v2/alerts", &alerts); err != nil {
			return err
		}
		var got []string
		for _, alert := range alerts {
			if alert.Labels["namespace"] != a.env.Namespace {
				continue
			}
			for _, receiver := range alert.Receivers {
				got = append(got, fmt.Sprintf("%s %s to %s", alert.Labels["workitem"], alert.Labels["alertname"], receiver.Name))
			}
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			return fmt.Errorf("got %q", got)
		}
		return nil
	})
}
