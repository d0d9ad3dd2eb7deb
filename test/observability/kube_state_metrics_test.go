// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// startKubeStateMetrics starts a real kube-state-metrics with the shipped configuration and the RBAC that it requires. It
// returns the metrics address.
func startKubeStateMetrics(env *framework.Env) (address string) {
	env.T.Helper()
	binary := requireBinary(env.T, "kube-state-metrics")
	name := "kube-state-metrics-" + env.Namespace // Parallel tests share the cluster's roles.
	read := []string{"list", "watch"}
	env.Create(&corev1.ServiceAccount{Namespace: env.Namespace, Name: name})
	env.Create(&rbacv1.ClusterRole{Name: name, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{v1alpha1.GroupVersion.Group}, Resources: []string{"workitems"}, Verbs: read},
		{APIGroups: []string{"apiextensions.k8s.io"}, Resources: []string{"customresourcedefinitions"}, Verbs: read},
	}})
	env.BindClusterWide(name, name)
	kubeconfig := filepath.Join(env.T.TempDir(), "kubeconfig")
	env.WriteKubeconfig(kubeconfig, env.Account(env.Namespace, name))

	address = env.FreeAddress()
	args := []string{"--kubeconfig=" + kubeconfig, "--custom-resource-state-only", "--custom-resource-state-config-file=" +
		filepath.Join(moduleRoot(env.T), "config", "kube-state-metrics", "items.yaml")}
	for prefix, listen := range map[string]string{"": address, "telemetry-": env.FreeAddress()} {
		host, port, err := net.SplitHostPort(listen)
		if err != nil {
			env.T.Fatal(err)
		}
		args = append(args, "--"+prefix+"host="+host, "--"+prefix+"port="+port)
	}
	startServer(env.T, binary, args...)
	return address
}

func TestKubeStateMetricsShowsSingleItems(t *testing.T) {
	t.Parallel()
	requireBinary(t, "kube-state-metrics")
	env := framework.New(t)
	env.StartProcess()
	env.Provider("ops", deliverytest.Sequence())
	due, later := wrappers.Due(time.Unix(1.6e9, 0)), wrappers.DueTime(time.Unix(5e9, 0))
	env.Item("late", due, wrappers.Notify("ops"), func(item *v1alpha1.WorkItem) {
		item.Spec.Assignee, item.Spec.Priority = "ada", v1alpha1.PriorityHigh
	})
	env.Item("snoozed", due, func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = later })
	env.Item("undated", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	env.Item("done", due, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	env.Item("dropped", due, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	want := []string{
		`condition{done,reason="Completed",type="Finished"} 1`,
		`condition{done,reason="Completed",type="Overdue"} 0`,
		`condition{done,reason="NobodyToNotify",type="Notified"} 0`,
		`condition{done,reason="Reconciled",type="Ready"} 1`,
		`condition{dropped,reason="Cancelled",type="Finished"} 1`,
		`condition{dropped,reason="Cancelled",type="Overdue"} 0`,
		`condition{dropped,reason="NobodyToNotify",type="Notified"} 0`,
		`condition{dropped,reason="Reconciled",type="Ready"} 1`,
		`condition{late,reason="AllSent",type="Notified"} 1`,
		`condition{late,reason="DuePassed",type="Overdue"} 1`,
		`condition{late,reason="Reconciled",type="Ready"} 1`,
		`condition{snoozed,reason="NobodyToNotify",type="Notified"} 0`,
		`condition{snoozed,reason="NotDue",type="Overdue"} 0`,
		`condition{snoozed,reason="Reconciled",type="Ready"} 1`,
		`condition{undated,reason="NoDueTime",type="Overdue"} 0`,
		`condition{undated,reason="NobodyToNotify",type="Notified"} 0`,
		`condition{undated,reason="Reconciled",type="Ready"} 1`,
		`due_timestamp_seconds{done} 1.6e+09`,
		`due_timestamp_seconds{dropped} 1.6e+09`,
		`due_timestamp_seconds{late} 1.6e+09`,
		`due_timestamp_seconds{snoozed} 1.6e+09`,
		`info{assignee="ada",late,priority="High"} 1`,
		`info{done,priority="Normal"} 1`,
		`info{dropped,priority="Normal"} 1`,
		`info{snoozed,priority="Normal"} 1`,
		`info{undated,priority="Normal"} 1`,
		`observed_due_timestamp_seconds{done} 1.6e+09`,
		`observed_due_timestamp_seconds{dropped} 1.6e+09`,
		`observed_due_timestamp_seconds{late} 1.6e+09`,
		`observed_due_timestamp_seconds{snoozed} 1.6e+09`,
		`phase{done,phase="Completed"} 1`,
		`phase{dropped,phase="Cancelled"} 1`,
		`phase{late,phase="Overdue"} 1`,
		`phase{snoozed,phase="Open"} 1`,
		`phase{undated,phase="Open"} 1`,
		`snoozed_until_timestamp_seconds{snoozed} 5e+09`,
	}

	address := startKubeStateMetrics(env)
	// Every series has these labels. They are replaced with the item's name for the comparison.
	common := regexp.MustCompile(`customresource_group="workitem.dev",customresource_kind="WorkItem",customresource_version="v1alpha1",name="([a-z]+)",namespace="` +
		env.Namespace + `"`)
	env.Eventually("kube-state-metrics shows the items", framework.Soon, func() error {
		lines, err := scrape(env, address)
		if err != nil {
			return err
		}
		var got []string
		for _, line := range lines {
			series := strings.TrimPrefix(common.ReplaceAllString(line, "$1"), "workitem_item_")
			elsewhere, otherPhase := !common.MatchString(line), strings.HasPrefix(series, "phase") && strings.HasSuffix(series, " 0")
			if !elsewhere && !otherPhase {
				got = append(got, series)
			}
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			return fmt.Errorf("got series:\n%s", strings.Join(got, "\n"))
		}
		return nil
	})
}
