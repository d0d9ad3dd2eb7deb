// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

type alert struct {
	Labels, Annotations map[string]string
	EndsAt              time.Time
}

func startAlertmanager(t *testing.T) *server {
	t.Helper()
	am := newServer(t, "prometheus-alertmanager", false)
	am.start("/-/ready", "--config.file="+am.writeFile("config.yml", "{route: {receiver: none}, receivers: [{name: none}]}"),
		"--storage.path="+am.dir, "--web.listen-address="+am.address, "--cluster.listen-address=", "--log.level=warn")
	return am
}

func TestAlertmanagerFiresAndResolvesAlerts(t *testing.T) {
	t.Parallel()
	am, env := startAlertmanager(t), framework.New(t)
	wantAlerts := func(want ...string) map[string]alert {
		t.Helper()
		var all []alert
		am.call(t, http.MethodGet, "/api/v2/alerts", "", &all)
		got, byName := []string{}, map[string]alert{}
		for _, a := range all {
			got, byName[a.Labels["alertname"]] = append(got, a.Labels["alertname"]), a
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Fatalf("the active alerts are %+v, want %v", all, want)
		}
		return byName
	}
	applySample(env, "alertmanager", am.url())
	env.ChangeProvider("alertmanager", func(p *v1alpha1.NotificationProvider) { p.Spec.OnAcknowledge = v1alpha1.AcknowledgeNotify })
	first := env.StartManager(framework.WithClusterName("prod"))

	item := env.Item(itemName, remindAndEscalate("alertmanager"))
	awaitSent(env, itemName, v1alpha1.TransitionReminder)
	if got := wantAlerts("WorkItemDueSoon")["WorkItemDueSoon"]; !got.EndsAt.Equal(item.Spec.DueTime.Time) || got.Labels["cluster"] != "prod" {
		t.Errorf("the reminder is %+v, want it to end at %s", got, item.Spec.DueTime)
	}
	advance(env, makeOverdue, v1alpha1.TransitionOverdue)
	// Neither a restore nor an edit may change the labels.
	first.Stop()
	restore(env)
	env.StartManager(framework.WithClusterName("prod"))
	advance(env, func(it *v1alpha1.WorkItem) {
		escalate(it)
		it.Spec.Priority, it.Spec.Title = v1alpha1.PriorityCritical, "Another title"
	}, v1alpha1.TransitionEscalated)
	advance(env, acknowledge, v1alpha1.TransitionAcknowledged)
	got := wantAlerts("WorkItemDueSoon", "WorkItemOverdue")["WorkItemOverdue"]
	if got.Annotations["priority"] != "Critical" || time.Until(got.EndsAt) < 25*time.Hour {
		t.Errorf("the alert is %+v, want it to be updated and to outlast a daily repeat", got)
	}
	advance(env, complete, v1alpha1.TransitionCleared)
	wantAlerts()

	p := framework.Change(env, &v1alpha1.NotificationProvider{}, "alertmanager", wrappers.Suspended)
	test, err := provider.RenderPayload(p, message.NewTestEvent(p, "provider-test:1", time.Now()))
	env.Await("rendering a test event", err)
	am.call(t, http.MethodPost, "/api/v2/alerts", test.Body, nil)
	if got := wantAlerts("WorkItemTest")["WorkItemTest"]; time.Until(got.EndsAt) > 5*time.Minute {
		t.Errorf("the test alert lasts until %s", got.EndsAt)
	}
}
