// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDigestIsReportedIfUndeliveredAndEndsSilently(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartManager()
	hook := env.Provider("hook", deliverytest.AlwaysStatus(200), func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
	env.Provider("rejecting", deliverytest.AlwaysStatus(413))
	env.Item("weekly", wrappers.DueIn(-time.Minute), wrappers.Notify("hook", "rejecting"), func(item *v1alpha1.WorkItem) {
		wrappers.Digest(item)
	})
	if body := string(env.AwaitCalls(hook, 1)[0].Body); !strings.Contains(body, `"digest":true`) {
		t.Errorf("the event has no marker: %s", body)
	}
	m.EventuallyUnnotified("the dead-lettered digest is counted", func(stats metrics.UndeliveredStats) bool {
		return stats.Items[metrics.UndeliveredLabels{Namespace: env.Namespace, Priority: "Normal", Reason: "DeadLettered"}] == 1
	})

	env.ChangeItem("weekly", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	item := env.EventuallyItem("weekly", "it is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseCompleted
	})
	if len(item.Status.Notifications) != 2 {
		t.Errorf("got a follow-up: %+v", item.Status.Notifications)
	}
	for _, event := range env.Events() {
		if event.Reason == string(v1alpha1.TransitionOverdue) {
			t.Errorf("got the Event %q", event.Note)
		}
	}
}
