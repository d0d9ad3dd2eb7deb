// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const fullDay = 24 * time.Hour

// longOutage is the item "report", whose provider has the default retry policy and a receiver that is down.
type longOutage struct {
	*framework.Env
	manager  *framework.Manager
	receiver *deliverytest.Endpoint
}

func beginLongOutage(t *testing.T, status int) longOutage {
	t.Helper()
	env := framework.New(t)
	useDefaults := func(p *v1alpha1.NotificationProvider) { p.Spec.Retry = v1alpha1.RetryPolicy{} }
	// A retry waits for the claim of an ambiguous attempt, so with this duration only a skip makes it due.
	receiver := env.Provider("ops", deliverytest.AlwaysStatus(status), useDefaults, wrappers.LeaseDuration(time.Hour))
	o := longOutage{Env: env, manager: env.StartManager(), receiver: receiver}
	env.Item("report", wrappers.Notify("ops"))
	env.OutboxOf("report", "ops")
	o.awaitAttempts()
	return o
}

// awaitAttempts waits until each outbox has finished, or has a retry that is not due yet.
func (o longOutage) awaitAttempts() {
	o.T.Helper()
	for _, listed := range o.Outboxes() {
		o.EventuallyOutbox(listed.Name, "no attempt is due", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
			return apiutil.IsFinished(&ob.Status) || apiutil.TimeOf(ob.Status.NextAttemptTime).After(o.Clock.Now())
		})
		o.manager.AwaitClaimObserved(listed.Name)
	}
}

// pass skips n intervals, and lets the due attempts end after each.
func (o longOutage) pass(n int, interval time.Duration) {
	o.T.Helper()
	for range n {
		o.Skip(interval)
		o.awaitAttempts()
	}
}

// changeItem changes the item, and waits for its phase.
func (o longOutage) changeItem(change wrappers.ItemChange, phase v1alpha1.WorkItemPhase) {
	o.T.Helper()
	o.ChangeItem("report", change)
	o.EventuallyItem("report", "it is "+string(phase), framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation && it.Status.Phase == phase
	})
	o.manager.AwaitCached(&v1alpha1.WorkItem{}, "report")
}

// listAccepted returns the transitions of the requests that the receiver has accepted.
func (o longOutage) listAccepted() []string {
	var accepted []string
	transitions := listTransitions(o.receiver)
	for i, call := range o.receiver.Calls() {
		if call.Status == http.StatusOK {
			accepted = append(accepted, transitions[i])
		}
	}
	return accepted
}

func TestWeekLongOutageIsReportedAndLosesNothing(t *testing.T) {
	t.Parallel()
	o := beginLongOutage(t, http.StatusServiceUnavailable)
	for day := range 7 {
		o.pass(1, fullDay)
		// The timers of the WorkItem controller do not follow the clock.
		o.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Labels = map[string]string{"example.com/day": strconv.Itoa(day)} })
	}

	ob := o.OutboxOf("report", "ops")
	if ob.Status.Phase != v1alpha1.OutboxPending {
		t.Fatalf("the outbox is %s after a week, want Pending", ob.Status.Phase)
	}
	o.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "StillFailing")
	o.EventuallyItem("report", "it is Degraded", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionDegraded).Reason == v1alpha1.ReasonNotDelivered
	})
	o.EventuallyEvent(v1alpha1.KindWorkItem, "report", v1alpha1.ConditionDegraded)
	o.manager.EventuallyUnnotified("the series of WorkItemProviderFails exists", func(stats metrics.UndeliveredStats) bool {
		_, exists := stats.Oldest[metrics.WaitingLabels{Namespace: o.Namespace, Provider: "ops", Reason: string(outbox.ObstacleAttemptFailed)}]
		return exists
	})

	o.receiver.SetScript(ok)
	o.pass(2, fullDay)
	o.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, o.receiver, 9, 1)
	wantIdenticalRequests(t, o.receiver.Calls())
}

func TestWeekLongOutageDeliversNothingObsolete(t *testing.T) {
	t.Parallel()
	nextMonth := wrappers.DueTime(time.Now().Add(30 * fullDay))
	for name, tc := range map[string]struct {
		change wrappers.ItemChange
		phase  v1alpha1.WorkItemPhase
	}{
		"completed":   {func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }, v1alpha1.PhaseCompleted},
		"cancelled":   {func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCancelled }, v1alpha1.PhaseCancelled},
		"snoozed":     {func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = nextMonth }, v1alpha1.PhaseOpen},
		"rescheduled": {func(it *v1alpha1.WorkItem) { it.Spec.DueTime = nextMonth }, v1alpha1.PhaseOpen},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := beginLongOutage(t, http.StatusServiceUnavailable)
			name := o.OutboxOf("report", "ops").Name
			o.changeItem(tc.change, tc.phase)
			o.pass(6, fullDay)
			o.receiver.SetScript(ok)
			o.pass(1, fullDay)
			if phase := o.GetOutbox(name).Status.Phase; phase != v1alpha1.OutboxSuperseded {
				t.Errorf("the outbox is %s, want Superseded", phase)
			}
			if got := o.listAccepted(); len(got) != 0 {
				t.Errorf("the receiver got %v, want nothing", got)
			}
		})
	}
}

func TestServerErrorsAreRetriedDailyAndDelayNoEscalation(t *testing.T) {
	t.Parallel()
	o := beginLongOutage(t, http.StatusInternalServerError)
	o.pass(5, 5*time.Hour)
	o.pass(4, 5*time.Hour)
	wantCalls(t, o.receiver, 6, 0)

	o.receiver.SetScript(ok)
	o.ChangeItem("report", wrappers.Escalate(time.Minute, "ops"))
	o.AwaitIntent("report", "ops", v1alpha1.TransitionEscalated, v1alpha1.NotificationSent)
	// That success brings the daily retry forward.
	o.AwaitIntent("report", "ops", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	if got, want := o.listAccepted(), []string{"Escalated-1", "Overdue"}; !slices.Equal(got, want) {
		t.Errorf("the receiver got %v, want %v", got, want)
	}
}
