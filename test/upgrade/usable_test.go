// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// checkStateIsUsable continues the work that another version began: its imports, renewals, tickets, Slack messages
// and withdrawn items. The notifications that it left pending must have been sent.
func checkStateIsUsable(env *framework.Env, services *services, runPlugin plugin) {
	env.T.Helper()
	checkImportChangesNothing(env, runPlugin)
	checkRenewalsContinue(env, runPlugin)
	checkTicketsAndMessagesAreUpdated(env, services, runPlugin)
	checkWithdrawnItemsReturn(env)
}

func checkImportChangesNothing(env *framework.Env, runPlugin plugin) {
	env.T.Helper()
	listImported := func() map[string]v1alpha1.WorkItemSpec {
		specs := map[string]v1alpha1.WorkItemSpec{}
		for _, item := range env.Items() {
			if item.Labels[v1alpha1.LabelImport] != "" {
				// A row with a plain day gains these; see TestImportedDaysBecomeWholeDaysWithoutNotifying.
				item.Spec.AllDay = false
				item.Spec.TimeZone = ""
				specs[item.Name] = item.Spec
			}
		}
		return specs
	}
	before := listImported()
	importFiles(runPlugin)
	if diff := cmp.Diff(before, listImported()); diff != "" {
		env.T.Errorf("importing the same files again changed the items (-before +after):\n%s", diff)
	}

	importContracts(runPlugin, "contracts-earlier.csv")
	env.EventuallyItem("imported-removed", "Open, because its row has returned", framework.Soon, isInPhase(v1alpha1.PhaseOpen))
}

// checkColumnsAreRemembered imports changed cells without the flags that recordRememberedColumns passed.
func checkColumnsAreRemembered(env *framework.Env, runPlugin plugin) {
	env.T.Helper()
	importPermits(runPlugin, "permits.csv")
	want := []v1alpha1.Reminder{{Before: "90d"}}
	if diff := cmp.Diff(want, env.GetItem("permit-parking").Spec.Reminders); diff != "" {
		env.T.Errorf("the reminders do not follow the column Notice (-want +got):\n%s", diff)
	}
	if state := env.GetItem("permit-signage").Spec.State; state != v1alpha1.StateCompleted {
		env.T.Errorf("permit-signage is %s, want the column Stage to complete it", state)
	}
}

func checkRenewalsContinue(env *framework.Env, runPlugin plugin) {
	env.T.Helper()
	awaitDueYear := func(name string, year int) {
		env.EventuallyItem(name, "has its next due time", framework.Soon, func(item *v1alpha1.WorkItem) bool {
			due := item.Status.RescheduledDueTime
			return due != nil && due.UTC().Year() == year
		})
	}
	due := env.GetItem("renewed-by-interval").Status.RescheduledDueTime.UTC()
	runPlugin("complete", "renewed-by-interval", "--due="+due.Format(time.RFC3339))
	awaitDueYear("renewed-by-interval", due.Year()+1)

	runPlugin("reschedule", "rescheduled-overridden", "--to=2090-06-15")
	awaitDueYear("rescheduled-overridden", 2090)

	runPlugin("reopen", "renewed")
	env.EventuallyItem("renewed", "Overdue, because the renewal was undone", framework.Soon, isInPhase(v1alpha1.PhaseOverdue))

	env.ChangeItem("rescheduled", moveDueTime(time.Second))
	env.EventuallyItem("rescheduled", "Overdue, because spec.dueTime applies again", framework.Soon, isInPhase(v1alpha1.PhaseOverdue))
}

func checkTicketsAndMessagesAreUpdated(env *framework.Env, services *services, runPlugin plugin) {
	env.T.Helper()
	completed := []string{"tracked-open", "tracked-acknowledged", "tracked-pending"}
	for _, name := range completed {
		runPlugin("complete", name)
	}
	for _, name := range completed {
		env.AwaitIntent(name, ticketProvider, v1alpha1.TransitionCleared, v1alpha1.NotificationSent)
		env.AwaitIntent(name, editingProvider, v1alpha1.TransitionCleared, v1alpha1.NotificationSent)
	}
	state := services.readState()
	for _, name := range append(completed, "tracked-closing") {
		checkShownAsCompleted(env.T, state, name)
	}
}

// checkShownAsCompleted fails the test unless an item has a single ticket and a single message, and both show that it
// is completed.
func checkShownAsCompleted(t *testing.T, state receiverState, title string) {
	t.Helper()
	issues := slices.DeleteFunc(slices.Clone(state.Issues), func(i issue) bool { return !strings.Contains(i.Title, title) })
	if len(issues) != 1 || issues[0].State != "closed" {
		t.Errorf("the tickets of %s are %+v, want one that is closed", title, issues)
	}
	posts := slices.DeleteFunc(slices.Clone(state.Posts), func(p channels.Post) bool { return !strings.Contains(p.Notification, title) })
	if len(posts) != 1 || !strings.Contains(posts[0].Notification, "Completed") {
		t.Errorf("the Slack messages of %s are %+v, want one that shows the completion", title, posts)
	}
}

// checkWithdrawnItemsReturn gives objects their dates back. Their items must reopen with what users did to them.
func checkWithdrawnItemsReturn(env *framework.Env) {
	env.T.Helper()
	restoreDate := func(object string, phase v1alpha1.WorkItemPhase) *v1alpha1.WorkItem {
		withdrawn := env.GetItem(awaitPlannedItem(env, object))
		annotateConfigMap(env, object, "expires", withdrawn.Spec.DueTime.Format(time.RFC3339))
		item := env.EventuallyItem(withdrawn.Name, string(phase), framework.Soon, isInPhase(phase))
		if item.UID != withdrawn.UID {
			env.T.Errorf("%s was created again, want it to be reopened", item.Name)
		}
		return item
	}
	acknowledged := restoreDate("cm-withdrawn-acknowledged", v1alpha1.PhaseOverdue)
	if !isAcknowledged(acknowledged) {
		env.T.Errorf("%s has the conditions %+v, want it to be acknowledged", acknowledged.Name, acknowledged.Status.Conditions)
	}
	edited := restoreDate("cm-withdrawn-edited", v1alpha1.PhaseOpen)
	if edited.Spec.Title != editedTitle {
		env.T.Errorf("%s has the title %q, want %q", edited.Name, edited.Spec.Title, editedTitle)
	}
}

// checkCommentsContinue checks that each deadline keeps the ticket from recordComments, and that no comment is lost or repeated.
func checkCommentsContinue(env *framework.Env, services *services, runPlugin plugin) {
	env.T.Helper()
	tt := ticketTest{Env: env, services: services}
	tt.wantTickets("commented-closing", "closed completed")
	env.ChangeItem("commented-snoozed", endSnooze)
	tt.wantTickets("commented-snoozed", "open snoozed overdue")
	runPlugin("reopen", "commented-completed")
	tt.wantTickets("commented-completed", "open completed overdue")
	due := env.GetItem("commented-renewed").Status.RescheduledDueTime
	runPlugin("complete", "commented-renewed", "--due="+due.Format(time.RFC3339))
	tt.wantTickets("commented-renewed", "closed completed", "closed completed")
}

// checkBoardItemsAreEditable checks that the board still takes the items that it added for its own. That depends on their
// field managers.
func checkBoardItemsAreEditable(env *framework.Env) {
	env.T.Helper()
	for _, item := range env.Items() {
		if wasAddedOnBoard(item) && boarditem.FindOrigin(&item) != boarditem.FromBoard {
			env.T.Errorf("%s has the origin %v, want the board", item.Name, boarditem.FindOrigin(&item))
		}
	}
}

func checkUnseenActionIsRecordedOnce(env *framework.Env) {
	env.T.Helper()
	item := env.EventuallyItem(unseenItem, "reconciled", framework.Soon, isReconciled)
	actions := item.Status.History.Actions
	if len(actions) != 1 || actions[0].Type != v1alpha1.ActionAssigned {
		env.T.Errorf("%s has the actions %+v, want one assignment", unseenItem, actions)
	}
}

// checkActionsKeepTheirDates returns items to the dates that recordMovedActions and recordDueDates have acted on.
func checkActionsKeepTheirDates(env *framework.Env, runPlugin plugin) {
	env.T.Helper()
	env.ChangeItem("lapsed-completion", moveDueTime(-60*day))
	env.EventuallyItem("lapsed-completion", "Completed, because its date has returned", framework.Soon, isInPhase(v1alpha1.PhaseCompleted))

	runPlugin("reopen", "date-renewed")
	env.EventuallyItem("date-renewed", "Overdue, because the renewal was undone", framework.Soon, isInPhase(v1alpha1.PhaseOverdue))
}

// checkPeriodsAreNotImportedAgain repeats the import of recordSpelledPeriods, which must keep the user's edit.
func checkPeriodsAreNotImportedAgain(env *framework.Env, runPlugin plugin) {
	env.T.Helper()
	before := env.GetItem("lease-office")
	importLeases(runPlugin)
	if diff := cmp.Diff(before, env.GetItem("lease-office")); diff != "" {
		env.T.Errorf("importing the same periods again changed the item (-before +after):\n%s", diff)
	}
}
