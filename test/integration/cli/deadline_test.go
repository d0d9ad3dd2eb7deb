// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitObserved waits until the controller has reconciled an item's spec.
func (term *terminal) awaitObserved(name string) *v1alpha1.WorkItem {
	term.T.Helper()
	return term.EventuallyItem(name, "reconciled", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.ObservedGeneration == item.Generation
	})
}

// notifyAndMove creates an item, waits for its overdue notification and moves it to next year. It returns the commands
// in that notification and the new due time.
func (term *terminal) notifyAndMove(name string, annotations map[string]string) (actions []message.Action, next string) {
	term.T.Helper()
	term.Provider("hook", nil)
	term.StartManager()
	term.Item(name, wrappers.Notify("hook"))
	item := term.AwaitReported(name, v1alpha1.NotificationSent, 1)
	due := wrappers.DueTime(time.Now().AddDate(1, 0, 0))
	term.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.DueTime, item.Annotations = due, annotations })
	term.awaitObserved(name)
	return message.NewEvent(item, &item.Status.Notifications[0]).Notice().Actions, due.UTC().Format(time.RFC3339)
}

func TestCommandsFromAMessageLeaveTheNextDeadlineActive(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	actions, next := term.notifyAndMove("renew", nil)
	for _, action := range actions {
		term.expect(action.Command, 0, next)
	}
	item := term.awaitObserved("renew")
	if item.Status.Phase != v1alpha1.PhaseOpen || item.Spec.Acknowledgement != nil || item.Spec.SnoozedUntil != nil {
		t.Errorf("the next deadline is silenced: %+v", item)
	}
	if done := item.Spec.Completion; done == nil || !done.DueTime.Equal(item.Status.OverdueTime) {
		t.Errorf("the completion is %+v, want one for %s", done, item.Status.OverdueTime)
	}
	term.expect(actions[len(actions)-1].Command+" --wait", 1, "is still active")
	term.expect("kubectl workitem complete renew", 0, "Warning: ", next, "reopen renew", "workitem.workitem.dev/renew completed\n")
}

func TestBareAckLeavesTheNextDateOfASourceItemActive(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	_, next := term.notifyAndMove("renew", map[string]string{v1alpha1.AnnotationPreviousDate: "2020-01-01"})
	term.expect("kubectl workitem ack renew", 0, "renew unchanged", "--due "+next)
	term.expect("kubectl workitem snooze renew --for 100w", 0, "renew unchanged", "--due "+next)
	term.expect("kubectl workitem ack renew --due "+next, 0, "renew acknowledged until "+next)
	if !intent.IsAcknowledged(term.awaitObserved("renew")) {
		t.Error("naming the new date did not acknowledge it")
	}
}

func TestAcknowledgementExpiresByDefault(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	term.Item("renew")
	term.awaitObserved("renew")
	term.expect("kubectl workitem ack renew", 0, "workitem.workitem.dev/renew acknowledged until ")
	if output, _ := term.run("kubectl workitem list -o wide"); !regexp.MustCompile(`ACK EXPIRES .*\n.* in 2[34]h `).MatchString(output) {
		t.Errorf("list does not show that the acknowledgement expires in a day:\n%s", output)
	}
}
