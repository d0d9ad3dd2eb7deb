// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAcknowledgementViaLinkExpiresAndCanBeReleased(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receivers := createProviders(env, "ops", "boss")
	env.StartManager()
	env.Item("approve", wrappers.Notify("ops"), wrappers.Escalate(time.Hour, "boss"))
	v := newVisitor(t, env, env.AwaitReported("approve", v1alpha1.NotificationSent, 1))
	v.clock.Step(30 * time.Second)

	v.press("have", http.StatusOK, "Acknowledged.")
	ack := env.EventuallyItem("approve", "is acknowledged", framework.Soon, intent.IsAcknowledged).Spec.Acknowledgement
	if ack.Until == nil || ack.Until.Sub(ack.Time.Time) != day {
		t.Fatalf("the acknowledgement from %s lasts until %s, want 24 hours", ack.Time, ack.Until)
	}
	env.ChangeItem("approve", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After.Duration = time.Second })

	v.press("release", http.StatusOK, "Acknowledgement released.")
	if until := env.GetItem("approve").Spec.Acknowledgement.Until; until.After(time.Now()) {
		t.Errorf("the acknowledgement lasts until %s, which is in the future for the controller", until)
	}
	env.AwaitCalls(receivers["boss"], 1)
}

func TestLinkCannotReleaseAUsersAcknowledgement(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createProviders(env, "ops")
	env.StartManager()
	env.Item("approve", wrappers.Notify("ops"))
	v := newVisitor(t, env, env.AwaitReported("approve", v1alpha1.NotificationSent, 1))
	env.ChangeItem("approve", func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	})
	env.EventuallyItem("approve", "the acknowledgement has an end", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.AcknowledgedUntil() != nil
	})

	page := v.request(nil, http.StatusOK, "until <time")
	if strings.Contains(page, `value="release"`) {
		t.Error("the page offers to release the acknowledgement")
	}
	v.request(fillForm(page, "release"), http.StatusConflict, "Your action was not saved")
	if ack := env.GetItem("approve").Spec.Acknowledgement; ack.By != "ada" || ack.Until != nil {
		t.Errorf("the acknowledgement changed to %+v", ack)
	}
}

func TestItemCanBeAcknowledgedAgainAfterAReassignment(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createProviders(env, "ops")
	env.StartManager()
	env.Item("approve", wrappers.Notify("ops"), func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "ada" })
	v := newVisitor(t, env, env.AwaitReported("approve", v1alpha1.NotificationSent, 1))
	v.press("have", http.StatusOK, "Acknowledged.")
	env.EventuallyItem("approve", "is acknowledged", framework.Soon, intent.IsAcknowledged)
	env.ChangeItem("approve", func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "bob" })
	env.EventuallyItem("approve", "is unacknowledged", framework.Soon, func(it *v1alpha1.WorkItem) bool { return !intent.IsAcknowledged(it) })

	v.clock.Step(time.Second)
	v.request(nil, http.StatusOK, "Pauses escalation for 24 hours")
	v.press("have", http.StatusOK, "Acknowledged.")
	item := env.EventuallyItem("approve", "is acknowledged again", framework.Soon, intent.IsAcknowledged)

	v.press("release", http.StatusOK, "Acknowledgement released.")
	env.EventuallyItem("approve", "has sent a repeat for the release", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
			isNew := item.Status.Notification(in.OutboxName) == nil
			return isNew && in.Cause == v1alpha1.RepeatAcknowledgementEnded && in.Phase == v1alpha1.NotificationSent
		})
	})
}
