// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// lifeAfterReminder is what happens to an item once its reminder has created the issue.
var lifeAfterReminder = []struct {
	change     wrappers.ItemChange
	transition v1alpha1.Transition
}{
	{makeOverdue, v1alpha1.TransitionOverdue}, {escalate, v1alpha1.TransitionEscalated}, {complete, v1alpha1.TransitionCleared},
}

func TestTicketsInGitea(t *testing.T) {
	t.Parallel()
	g := startGitea(t)
	for name, test := range map[string]func(*testing.T, *gitea){
		"a mail for each step":      testMailForEachStep,
		"502 from a proxy":          testBadGateway,
		"outage with a backlog":     testOutageWithBacklog,
		"reports after an outage":   testReportsAfterAnOutage,
		"404 for a new issue":       testNewIssueIsNotFoundAtFirst,
		"renamed repository":        testRenamedRepository,
		"archived repository":       testArchivedRepository,
		"restore at each step":      testRestoreAtEachStep,
		"crash at each request":     testCrashAtEachRequest,
		"renewed certificate":       testRenewedCertificate,
		"next date in the manifest": testNextDateInManifest,
		"undone completion":         testUndoneCompletion,
		"replay of a held reminder": testReplayOfHeldReminder,
		"user text stays text":      testUserTextStaysText,
		"lost access":               testLostAccess,
		"URL from a browser":        testBrowserURL,
		"reassignment":              testReassignment,
		"long extension":            testLongExtension,
		"deleted issue, open work":  testDeletedIssueOfOpenWork,
		"deleted issues":            testDeletedIssues,
		"new URL with a backlog":    testMoveWithBacklog,

		"new repository with the old name":   testNewRepositoryWithTheOldName,
		"previous URL of another repository": testPreviousURLOfAnotherRepository,
		"renamed provider":                   testRenamedProvider,
		"renamed provider, acknowledged":     testRenamedProviderOfAcknowledgedItem,
		"provider of another repository":     testProviderOfAnotherRepository,
		"deleted provider, abandoned issue":  testAbandonedIssueOfDeletedProvider,
		"deleted item, restored":             testDeletedAndRestoredItem,
		"deleted item, no comments":          testDeletedItemWithoutComments,
		"deleted item, renamed provider":     testDeletedItemOfRenamedProvider,
		"deleted item, unrelated issue":      testDeletedItemAndUnrelatedIssue,

		"no comments, one closed issue":            testOneClosedIssue,
		"no comments, restore before each step":    testRestoreBeforeEachStep,
		"no comments, crash after the creation":    testCrashAfterCreation,
		"no comments, next occurrence":             testNextOccurrenceReopens,
		"no comments, lost response to a creation": testLostCreation,
		"no comments, body fails for the closing":  testFailedClosingBody,
		"no comments, new URL and a crash":         testCrashAfterMove,
		"no comments, new URL after a lost update": testMoveAfterLostUpdate,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, g)
		})
	}
}

func testOneClosedIssue(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	r.StartManager(framework.WithActionPage(r.NewActionPage()))
	r.StartManager()
	r.Item(itemName, remindAndEscalate(tracker), func(it *v1alpha1.WorkItem) { it.Spec.Description = "Ask @ada" })
	awaitSent(r.Env, itemName, v1alpha1.TransitionReminder)
	advance(r.Env, makeOverdue, v1alpha1.TransitionOverdue)
	advance(r.Env, escalate, v1alpha1.TransitionEscalated)
	advance(r.Env, acknowledge, v1alpha1.TransitionAcknowledged)
	if got := r.wantIssues("open")[0]; !strings.HasPrefix(got.Title, "Acknowledged by Ada") || !strings.Contains(got.Body, "Escalation 1") {
		t.Errorf("the acknowledged issue is %+v", got)
	}
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	if got := r.wantIssues("closed")[0]; !strings.HasPrefix(got.Title, "Completed") || !strings.Contains(got.Body, "\n    Ask @ada") {
		t.Errorf("the closed issue is %+v", got)
	}
}

// The backups are taken while a notification is pending, which onAmbiguous: Hold would otherwise hold.
func testRestoreBeforeEachStep(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	m := r.StartManager()
	r.Item(itemName, remindAndEscalate(tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionReminder)
	for _, step := range lifeAfterReminder {
		m.Stop()
		restore(r.Env)
		m = r.StartManager(framework.Run("workitem"))
		r.ChangeItem(itemName, step.change)
		r.AwaitIntent(itemName, tracker, step.transition, v1alpha1.NotificationPending)
		m.Stop()
		restore(r.Env)
		m = r.StartManager()
		awaitSent(r.Env, itemName, step.transition)
	}
	r.wantIssues("closed")
}

func testNextOccurrenceReopens(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	r.StartManager()
	r.Item(itemName, remindAndEscalate(tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionReminder)
	advance(r.Env, wrappers.DueIn(100*time.Hour), v1alpha1.TransitionCleared)
	r.wantIssues("closed")
	advance(r.Env, makeOverdue, v1alpha1.TransitionOverdue)
	r.wantIssues("open")

	// The end of the first occurrence is still pending when the second one begins.
	r.ChangeProvider(tracker, wrappers.Suspended)
	awaitReadyReason(r.Env, tracker, v1alpha1.ReasonSuspended)
	r.ChangeItem(itemName, wrappers.DueIn(100*time.Hour))
	r.EventuallyItem(itemName, "is open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	r.ChangeItem(itemName, wrappers.DueIn(-2*time.Minute))
	r.EventuallyItem(itemName, "is overdue again", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Occurrence == 2 })
	r.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	awaitSent(r.Env, itemName, v1alpha1.TransitionOverdue)
	r.EventuallyItem(itemName, "has nothing left to send", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return !slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
	})
	r.wantIssues("open")
}

func testLostCreation(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		response := forward()
		response.Drop = call.Nth == 1 // The first update is lost too, but needs no decision.
		return response
	})
	r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker), wrappers.Escalate(time.Hour, tracker))
	held := r.AwaitReported(itemName, v1alpha1.NotificationHeld, 1).Status.Notifications[0].OutboxName
	r.ChangeItem(itemName, escalate)
	waiting := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionEscalated, v1alpha1.NotificationPending)
	r.EventuallyOutbox(waiting.OutboxName, "waits", framework.Soon, framework.HasReason(v1alpha1.ReasonWaitingForOrder))
	r.wantIssues("open")

	r.deleteIssue(1)
	r.Decide(held, v1alpha1.DecisionReplay, "deleted the issue", "ada")
	awaitSent(r.Env, itemName, v1alpha1.TransitionEscalated)
	r.EventuallyOutbox(held, "does not overwrite the escalation", framework.Soon, framework.HasReason(v1alpha1.ReasonOutdated))
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
}

// Three rejections in a row would otherwise pause the provider.
func testDeletedIssues(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.StartManager()
	names := []string{"a", "b", "c", "d"}
	for i, name := range names {
		r.Item(name, wrappers.Notify(tracker))
		awaitSent(r.Env, name, v1alpha1.TransitionOverdue)
		r.deleteIssue(i + 1)
	}
	r.Skip(2 * time.Minute) // A new issue that is not found may still appear.
	for _, name := range names {
		r.ChangeItem(name, complete)
		cleared := r.AwaitIntent(name, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
		if ob := r.GetOutbox(cleared.OutboxName); cleared.Reason != outcome.ReasonTicketNotFound || ob.Status.LastAttempt.HTTPStatus != http.StatusNotFound {
			t.Errorf("%s: the outbox has the status %+v", name, ob.Status)
		}
	}
	awaitReadyReason(r.Env, tracker, v1alpha1.ReasonReconciled)
	r.wantIssues()
}

func testDeletedIssueOfOpenWork(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.play(storySteps[0])
	s.deleteIssue(1)
	s.skipToDueTime(time.Minute)
	s.awaitItem("shows the problem", func(it *v1alpha1.WorkItem) bool {
		degraded := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionDegraded)
		return degraded != nil && degraded.Reason == outcome.ReasonTicketNotFound
	})
	awaitReadyReason(s.Env, tracker, v1alpha1.ReasonReconciled)

	// The documented remedy is a brief snooze.
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		deadline.SetSnooze(it, wrappers.DueTime(deadline.CurrentDueTime(it).Add(20*time.Minute)))
	})
	s.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	s.skipToDueTime(30 * time.Minute)
	s.awaitMail("#1 Reminder", "#2 Overdue")
	s.awaitItem("has no problem", func(it *v1alpha1.WorkItem) bool {
		return hasSent(v1alpha1.TransitionOverdue)(it) && !meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionDegraded)
	})
}

// The fallback body has only a title, so the tracker would accept it and leave the issue open.
func testFailedClosingBody(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	r.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) { p.Spec.Ticket.Body = "{'title': event.data.links[0].url}" })
	r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	awaitSent(r.Env, itemName, v1alpha1.TransitionOverdue)
	r.ChangeItem(itemName, complete)
	cleared := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	if attempt := r.GetOutbox(cleared.OutboxName).Status.LastAttempt; !strings.Contains(attempt.Message, "spec.ticket.body") {
		t.Errorf("the attempt is %+v", attempt)
	}
	r.wantIssues("open")
}
