// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// editAndAwait changes an item, and waits until a manager has reconciled that.
func editAndAwait(env *framework.Env, name string, change wrappers.ItemChange) {
	env.T.Helper()
	env.ChangeItem(name, change)
	env.EventuallyItem(name, "is reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.ObservedGeneration == it.Generation })
}

func removeFirstStep(it *v1alpha1.WorkItem) { it.Spec.Escalations = it.Spec.Escalations[1:] }

func acknowledgeAsLead(it *v1alpha1.WorkItem) {
	it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "lead", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
}

// TestEditedItemsAlongsideThePreviousRelease lets one version handle edits, and then starts the other beside it. That
// must notify no one.
func TestEditedItemsAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	released := launch.Options{Name: "released", Binary: buildManager(t, previousRelease)}
	current := launch.Options{Name: "current"}
	for _, order := range [][2]launch.Options{{released, current}, {current, released}} {
		t.Run(order[0].Name+" first", func(t *testing.T) {
			t.Parallel()
			checkEditedItemsNotifyNoOneAgain(t, order[0], order[1], func(*framework.Process) {}, hasCurrentLevel)
		})
	}
}

// The third release handles edits differently: it supersedes a handover, and keeps the level of a removed step.
func TestUpgradeOfEditedItemsNotifiesNoOneAgain(t *testing.T) {
	t.Parallel()
	released := launch.Options{Name: "released", Binary: buildManager(t, thirdRelease)}
	stop := func(first *framework.Process) {
		if err := first.Stop(); err != nil {
			t.Fatal("stopping the release:", err)
		}
	}
	checkEditedItemsNotifyNoOneAgain(t, released, launch.Options{Name: "current"}, stop, func(item *v1alpha1.WorkItem) bool {
		return hasCurrentLevel(item) && !hasPendingNotification(item)
	})
}

// hasCurrentLevel reports whether the escalation level no longer counts the step that createEditedSteps removed.
func hasCurrentLevel(item *v1alpha1.WorkItem) bool {
	return item.Name != "removed" || item.Status.EscalationLevel == 0
}

// checkEditedItemsNotifyNoOneAgain edits items under the first manager, calls prepare, and starts the second one. isUpToDate
// describes every item once that runs.
func checkEditedItemsNotifyNoOneAgain(
	t *testing.T, first, second launch.Options, prepare func(first *framework.Process), isUpToDate func(*v1alpha1.WorkItem) bool,
) {
	t.Helper()
	env := framework.New(t)
	first.Proxy = env.Proxy(first.Name)
	second.Proxy = env.Proxy(second.Name)
	env.Provider("accepting", nil)
	process := env.StartProcessWith(first)
	createEditedSteps(env)
	createAcknowledgedItems(env)
	createMovedReminder(env)
	awaitEditedItems(env, func(*v1alpha1.WorkItem) bool { return true })
	before := env.Items()

	prepare(process)
	env.StartProcessWith(second)
	awaitEditedItems(env, isUpToDate)
	if event := env.EventuallyEvent(v1alpha1.KindWorkItem, "ahead", "EscalationRescheduled"); !strings.Contains(event.Note, "mail") {
		t.Errorf("the Event does not name the provider: %s", event.Note)
	}
	checkOnlyItemsAreRewritten(t, env, first.Proxy, second.Proxy)
	for _, was := range before {
		for _, in := range env.GetItem(was.Name).Status.Notifications {
			if was.Status.Notification(in.OutboxName) == nil {
				t.Errorf("the %s manager added %s", second.Name, in.OutboxName)
			}
		}
	}
}

// awaitEditedItems waits until every item matches, and only notifications to the suspended provider are pending.
func awaitEditedItems(env *framework.Env, matches func(*v1alpha1.WorkItem) bool) {
	env.T.Helper()
	env.Eventually("the items are up to date", framework.Later, func() error {
		for _, it := range env.Items() {
			if !matches(&it) || slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
				return intent.IsPending(in.Phase) && in.ProviderName != "chat"
			}) {
				return fmt.Errorf("%s has the status %+v", it.Name, it.Status)
			}
		}
		return nil
	})
}

func createEditedSteps(env *framework.Env) {
	env.T.Helper()
	env.Provider("mail", nil)
	for _, name := range []string{"removed", "inserted", "postponed", "ahead"} {
		env.Item(name, wrappers.DueIn(-time.Hour), wrappers.Notify("mail"), wrappers.Escalate(time.Minute, "mail"), wrappers.Escalate(24*time.Hour, "mail"))
		env.AwaitReported(name, v1alpha1.NotificationSent, 2)
	}
	editAndAwait(env, "removed", removeFirstStep)
	editAndAwait(env, "ahead", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After.Duration = 12 * time.Hour })
	editAndAwait(env, "inserted", func(it *v1alpha1.WorkItem) {
		it.Spec.Escalations = slices.Insert(it.Spec.Escalations, 0, v1alpha1.EscalationStep{Notify: wrappers.Targets([]string{"accepting"})})
	})
	// The new time is after the step fired, and has passed when the second manager starts.
	at := env.GetItem("postponed").Status.TransitionTime.Add(time.Second)
	env.Item("timer", wrappers.Notify("mail"), wrappers.Due(at))
	env.AwaitReported("timer", v1alpha1.NotificationSent, 1)
	editAndAwait(env, "postponed", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After.Duration = at.Sub(it.Spec.DueTime.Time) })
}

func createAcknowledgedItems(env *framework.Env) {
	env.T.Helper()
	createPager(env)
	createGroupingProvider(env, "chat", time.Second, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"bob": "U0614TZR7"}
	})
	env.Item("handover", wrappers.Notify("chat"))
	env.Item("released", wrappers.Notify("pager"), wrappers.Escalate(0, "mail"))
	env.AwaitReported("handover", v1alpha1.NotificationSent, 1)
	env.ChangeProvider("chat", wrappers.Suspended)

	env.AwaitReported("released", v1alpha1.NotificationSent, 2)
	editAndAwait(env, "released", acknowledgeAsLead)
	env.AwaitReported("released", v1alpha1.NotificationSent, 3)
	editAndAwait(env, "released", func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = nil })

	editAndAwait(env, "handover", func(it *v1alpha1.WorkItem) { it.Spec.Assignee = "bob" })
	editAndAwait(env, "handover", acknowledgeAsLead)
}

func createMovedReminder(env *framework.Env) {
	env.T.Helper()
	env.Item("moved", wrappers.Notify("pager"), wrappers.DueIn(10*time.Hour), func(it *v1alpha1.WorkItem) {
		it.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
	})
	env.AwaitReported("moved", v1alpha1.NotificationSent, 1)
	editAndAwait(env, "moved", wrappers.DueIn(9*time.Hour))
}
