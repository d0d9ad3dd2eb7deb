// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// overtaking is an Alertmanager behind a gateway that can reject Cleared notifications.
type overtaking struct {
	env *framework.Env
	am  *server
	// clearedStatus is the gateway's response to a Cleared, or 0 if it forwards them.
	clearedStatus atomic.Int32
}

// startOvertaking applies the sample, with its text replaced.
func startOvertaking(t *testing.T, replacements ...string) *overtaking {
	t.Helper()
	o := &overtaking{am: startAlertmanager(t), env: framework.New(t)}
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if status := o.clearedStatus.Load(); status != 0 && strings.Contains(req.Header.Get("Webhook-Id"), ":Cleared-") {
			w.WriteHeader(int(status))
			return
		}
		body, _ := io.ReadAll(req.Body) // Alertmanager rejects a partial one.
		status, _, err := o.am.request(req.Context(), req.Method, req.URL.Path, "", string(body))
		if err != nil {
			status = http.StatusBadGateway
		}
		w.WriteHeader(status)
	}))
	t.Cleanup(gateway.Close)
	applySample(o.env, "alertmanager", gateway.URL, replacements...)
	o.env.ChangeProvider("alertmanager", shortenWaits)
	o.env.StartManager()
	return o
}

// failCleared makes a change, and returns the name of its Cleared after the first failure.
func (o *overtaking) failCleared(status int32, change wrappers.ItemChange) string {
	o.env.T.Helper()
	o.clearedStatus.Store(status)
	o.env.ChangeItem(itemName, change)
	var name string
	o.env.Eventually("the Cleared has failed", framework.Soon, func() error {
		for _, ob := range o.env.Outboxes() {
			if ob.Spec.Transition == v1alpha1.TransitionCleared && len(ob.Status.History) > 0 {
				name = ob.Name
				return nil
			}
		}
		return fmt.Errorf("no Cleared has got %d", status)
	})
	return name
}

// overtake makes a change that causes an Overdue, which is sent while the Cleared has been failing for long.
func (o *overtaking) overtake(cleared string, change wrappers.ItemChange) {
	o.env.T.Helper()
	framework.ChangeStatus(o.env, &v1alpha1.NotificationOutbox{}, cleared, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.RetryStartTime.Time = ob.Status.RetryStartTime.Add(-3 * time.Minute)
	})
	advance(o.env, change, v1alpha1.TransitionOverdue)
}

func (o *overtaking) awaitPhase(outbox string, phase v1alpha1.OutboxPhase) {
	o.env.T.Helper()
	o.env.EventuallyOutbox(outbox, "is "+string(phase), framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		o.env.ShortenAmbiguousWaits()
		return ob.Status.Phase == phase
	})
}

// wantOverdueAlerts checks the occurrence labels of the overdue alerts that fire.
func (o *overtaking) wantOverdueAlerts(t *testing.T, want ...string) {
	t.Helper()
	var all []alert
	o.am.call(t, http.MethodGet, "/api/v2/alerts", "", &all)
	var got []string
	for _, a := range all {
		if a.Labels["alertname"] == "WorkItemOverdue" {
			got = append(got, a.Labels["occurrence"])
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the active alerts are %+v, want the occurrences %q to be overdue", all, want)
	}
}

func reopen(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateActive }

func TestLateClearedOfAnEarlierOccurrenceLeavesTheAlertFiring(t *testing.T) {
	t.Parallel()
	const occurrence = "string(event.data.occurrence)"
	for name, tc := range map[string]struct{ label, want string }{
		"one alert per item":       {label: "'any'", want: "any"},
		"one alert per occurrence": {label: occurrence, want: "2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := startOvertaking(t, occurrence, tc.label)
			o.env.Item(itemName, wrappers.Notify("alertmanager"))
			awaitSent(o.env, itemName, v1alpha1.TransitionOverdue)
			cleared := o.failCleared(http.StatusInternalServerError, complete)
			o.overtake(cleared, reopen)

			o.clearedStatus.Store(0)
			o.awaitPhase(cleared, v1alpha1.OutboxSent)
			awaitSent(o.env, itemName, v1alpha1.TransitionRepeated)
			o.wantOverdueAlerts(t, tc.want)

			advance(o.env, complete, v1alpha1.TransitionCleared)
			o.wantOverdueAlerts(t)
		})
	}
}

func TestLateClearedOfAReminderLeavesTheAlertFiring(t *testing.T) {
	t.Parallel()
	o := startOvertaking(t)
	o.env.Item(itemName, remindAndEscalate("alertmanager"))
	awaitSent(o.env, itemName, v1alpha1.TransitionReminder)
	cleared := o.failCleared(http.StatusInternalServerError, wrappers.DueIn(24*time.Hour))
	o.overtake(cleared, makeOverdue)

	o.awaitPhase(cleared, v1alpha1.OutboxSuperseded)
	o.clearedStatus.Store(0)
	o.wantOverdueAlerts(t, "1")

	advance(o.env, complete, v1alpha1.TransitionCleared)
	o.wantOverdueAlerts(t)
}

func TestReplayedClearedLeavesTheAlertFiring(t *testing.T) {
	t.Parallel()
	o := startOvertaking(t, "string(event.data.occurrence)", "'any'")
	o.env.Item(itemName, wrappers.Notify("alertmanager"))
	awaitSent(o.env, itemName, v1alpha1.TransitionOverdue)
	cleared := o.failCleared(http.StatusBadRequest, complete)
	o.awaitPhase(cleared, v1alpha1.OutboxDeadLettered)
	o.env.AwaitIntent(itemName, "alertmanager", v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	advance(o.env, reopen, v1alpha1.TransitionOverdue)

	o.clearedStatus.Store(0)
	o.env.Decide(cleared, v1alpha1.DecisionReplay, "the gateway is fixed", "ada")
	o.awaitPhase(cleared, v1alpha1.OutboxSent)
	awaitSent(o.env, itemName, v1alpha1.TransitionRepeated)
	o.wantOverdueAlerts(t, "any")
}
