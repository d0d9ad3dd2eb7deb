// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

var allControllers = []string{options.WorkItem, options.Dispatcher, options.Schedule, options.Source}

// TestTakeover runs this version on the objects stored by an earlier one, with receivers that now accept everything.
// Sent notifications must not be repeated. Each pending one must be sent once, at the latest when its provider is
// fixed.
func TestTakeover(t *testing.T) {
	for _, commit := range formats {
		// Not in parallel: awaitIdle reads metrics that all managers of this process share.
		t.Run(commit, func(t *testing.T) { checkTakeover(t, commit) })
	}
}

func checkTakeover(t *testing.T, commit string) {
	t.Helper()
	env := newFixtureEnv(t)
	services := startServices(env)
	clk := restoreFixture(env, commit, services)
	before, waiting, suspended := itemsByName(env), listUnsentKeys(env), listSuspendedProviders(env)
	outboxes, schedules := env.Outboxes(), listSchedules(env)
	hasSources := isAtLeast(commit, fiveKinds)
	start := func() *framework.Manager {
		m := env.StartManager(framework.Run(allControllers...), framework.WatchAllNamespaces, framework.WithClock(clk))
		if hasSources {
			awaitSourceObjects(env, m.Name)
		}
		return m
	}

	manager := start()
	deliverable := maps.Clone(waiting)
	for _, blocked := range append([]string{"gone", "missing"}, suspended...) {
		delete(deliverable, blocked)
	}
	awaitSent(env, deliverable)
	services.checkReceived(t, deliverable)
	for _, name := range suspended {
		env.ChangeProvider(name, func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	}
	env.ChangeProvider("gone", func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL += "?moved" })
	env.Create(env.NewProvider("missing", func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = services.endpoints["missing"].URL() }))
	awaitSent(env, waiting)
	awaitDigestsCompleted(env)
	checkNoErrors(t, manager)
	manager.Stop()

	// All notifications are sent, so a second manager must have nothing to do.
	reconciled, abandoned := gatherReconcileMetrics(env)
	second := start()
	awaitIdle(env, reconciled, abandoned)
	services.checkReceived(t, waiting)
	checkItemsUnchanged(t, before, itemsByName(env))
	checkOutboxesKept(env, outboxes, itemsByName(env))
	checkSchedulesKept(env, schedules)
	if hasSources {
		checkItemFollowsItsObject(env)
	}
	if isAtLeast(commit, withHistory) {
		checkRestoredIncidentsEnd(env, services.endpoints["pager"], before)
	}
	if isAtLeast(commit, withRenewals) {
		checkStateIsUsable(env, services, newCurrentPlugin(env, clk))
	}
	if isAtLeast(commit, numberedDeadlines) {
		checkCommentsContinue(env, services, newCurrentPlugin(env, clk))
		checkBoardItemsAreEditable(env)
	}
	if isAtLeast(commit, wholeDays) {
		checkColumnsAreRemembered(env, newCurrentPlugin(env, clk))
	}
	if isAtLeast(commit, actionRecords) {
		checkTicketIsClosed(t, services, "tracked-deleted")
		checkUnseenActionIsRecordedOnce(env)
		checkActionsKeepTheirDates(env, newCurrentPlugin(env, clk))
		checkPeriodsAreNotImportedAgain(env, newCurrentPlugin(env, clk))
	}
	checkNoErrors(t, second)
}

func checkNoErrors(t *testing.T, m *framework.Manager) {
	t.Helper()
	if errors := m.ErrorLog(); len(errors) > 0 {
		t.Errorf("%s logs errors:\n%s", m.Name, strings.Join(errors, "\n"))
	}
	for _, r := range m.Wire.Requests(isRejectedWrite) {
		t.Errorf("the API server rejected a write by %s: %s\n%s", m.Name, &r, r.Body)
	}
}

func listSuspendedProviders(env *framework.Env) (names []string) {
	env.T.Helper()
	var providers v1alpha1.NotificationProviderList
	if err := env.Client.List(env.T.Context(), &providers); err != nil {
		env.T.Fatal(err)
	}
	for _, p := range providers.Items {
		if p.Spec.Suspend {
			names = append(names, p.Name)
		}
	}
	return names
}

// isRejectedWrite reports whether the API server rejected a write for a reason other than a lost race.
func isRejectedWrite(r *wire.Request) bool {
	return r.IsWrite() && r.Code >= http.StatusBadRequest && r.Code != http.StatusConflict && r.Code != http.StatusNotFound
}

// awaitSent waits until the items report every waiting notification as Sent, and the resolves of deleted items are sent.
func awaitSent(env *framework.Env, waiting map[string][]string) {
	env.T.Helper()
	env.Eventually("every pending notification is sent", framework.Later, func() error {
		for _, ob := range env.Outboxes() {
			if isActiveResolve(&ob) && slices.Contains(waiting[ob.Spec.ProviderName], ob.Spec.IdempotencyKey) {
				return fmt.Errorf("%s is %s", ob.Name, ob.Status.Phase)
			}
		}
		for _, item := range env.Items() {
			for _, in := range item.Status.Notifications {
				if slices.Contains(waiting[in.ProviderName], in.IdempotencyKey) && in.Phase != v1alpha1.NotificationSent {
					return fmt.Errorf("%s is %s", in.OutboxName, in.Phase)
				}
			}
		}
		return nil
	})
}

func awaitDigestsCompleted(env *framework.Env) {
	env.T.Helper()
	for _, item := range env.Items() {
		if isDigest(&item) {
			env.EventuallyItem(item.Name, "Completed", framework.Soon, isInPhase(v1alpha1.PhaseCompleted))
		}
	}
}

func itemsByName(env *framework.Env) map[string]v1alpha1.WorkItem {
	env.T.Helper()
	out := map[string]v1alpha1.WorkItem{}
	for _, item := range env.Items() {
		out[item.Name] = item
	}
	return out
}

// listUnsentKeys returns the sorted idempotency keys of the notifications that are still to be sent, by provider.
func listUnsentKeys(env *framework.Env) map[string][]string {
	env.T.Helper()
	finished, out := map[string]bool{}, map[string][]string{}
	for _, ob := range env.Outboxes() {
		finished[ob.Name] = ob.Status.Phase != "" && ob.Status.Phase != v1alpha1.OutboxPending
		if isActiveResolve(&ob) {
			out[ob.Spec.ProviderName] = append(out[ob.Spec.ProviderName], ob.Spec.IdempotencyKey)
		}
	}
	for _, item := range env.Items() {
		for _, in := range item.Status.Notifications {
			if (in.Phase == v1alpha1.NotificationRecorded || in.Phase == v1alpha1.NotificationPending) && !finished[in.OutboxName] {
				out[in.ProviderName] = append(out[in.ProviderName], in.IdempotencyKey)
			}
		}
	}
	for _, keys := range out {
		slices.Sort(keys)
	}
	return out
}

// checkItemsUnchanged fails the test unless every item kept its phase, occurrence and notifications, and finished
// notifications kept their phase.
func checkItemsUnchanged(t *testing.T, before, after map[string]v1alpha1.WorkItem) {
	t.Helper()
	for name := range after {
		if _, existed := before[name]; !existed {
			t.Errorf("the takeover created WorkItem %s", name)
		}
	}
	for name, was := range before {
		item, exists := after[name]
		if !exists {
			t.Errorf("the takeover deleted WorkItem %s", name)
			continue
		}
		is := item.Status
		if isDigest(&was) && was.Status.Phase == v1alpha1.PhaseOverdue {
			// The planner completes a digest once it is sent.
			was.Generation++
			was.Status.Phase, was.Status.TransitionTime = v1alpha1.PhaseCompleted, is.TransitionTime
		}
		if problem := problemOf(&was); problem == v1alpha1.ReasonMovedWhileFinished || problem == v1alpha1.ReasonMovedWhileSnoozed {
			checkReopened(t, &was, &item)
		}
		checkUserState(t, &was, &item)
		checkDueTimeKept(t, &was, &item)
		checkDeadlineNumbersKept(t, &was, &item)
		checkRecordsKept(t, &was, &item)
		checkProblemKept(t, &was, &item)
		if !is.ReminderCatchUpTime.Equal(was.Status.ReminderCatchUpTime) {
			t.Errorf("WorkItem %s plans a reminder for %v, want %v", name, is.ReminderCatchUpTime, was.Status.ReminderCatchUpTime)
		}
		if is.Phase != was.Status.Phase || is.Occurrence != was.Status.Occurrence || is.EscalationLevel != was.Status.EscalationLevel ||
			!is.OverdueTime.Equal(was.Status.OverdueTime) || !is.TransitionTime.Equal(was.Status.TransitionTime) {
			t.Errorf("WorkItem %s was taken over as\n%+v, it was\n%+v", name, is, was.Status)
		}
		finalPhases := func(notifications []v1alpha1.Intent) map[string]v1alpha1.NotificationPhase {
			out := map[string]v1alpha1.NotificationPhase{}
			for _, in := range notifications {
				out[in.IdempotencyKey] = in.Phase
				if in.Phase == v1alpha1.NotificationRecorded || in.Phase == v1alpha1.NotificationPending {
					out[in.IdempotencyKey] = v1alpha1.NotificationSent
				}
			}
			return out
		}
		if got, want := finalPhases(is.Notifications), finalPhases(was.Status.Notifications); !maps.Equal(got, want) {
			t.Errorf("the notifications of WorkItem %s are %v, want %v", name, got, want)
		}
	}
}

// checkReopened fails the test unless an item that an action had silenced is open for its upcoming due time. It then updates was.
func checkReopened(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	if is.Status.Phase != v1alpha1.PhaseOpen || !deadline.DueAt(is).Equal(deadline.CurrentDueTime(is)) || problemOf(is) != "" {
		t.Errorf("WorkItem %s is still silenced: %+v", is.Name, is.Status)
	}
	was.Status.Phase, was.Status.TransitionTime = is.Status.Phase, is.Status.TransitionTime
}

// checkUserState fails the test if an item was recreated, its spec was written, or it lost a
// label, an annotation or its acknowledgement. Labels and annotations may be added.
func checkUserState(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	if is.UID != was.UID || is.Generation != was.Generation {
		t.Errorf("WorkItem %s was recreated or changed (-before +after):\n%s", was.Name, cmp.Diff(was.Spec, is.Spec))
	}
	if isAcknowledged(is) != isAcknowledged(was) {
		t.Errorf("WorkItem %s: acknowledged changed to %t", was.Name, isAcknowledged(is))
	}
	checkKept := func(before, after map[string]string) {
		for key, want := range before {
			if after[key] != want {
				t.Errorf("WorkItem %s: %s is %q, want %q", was.Name, key, after[key], want)
			}
		}
	}
	checkKept(was.Labels, is.Labels)
	checkKept(was.Annotations, is.Annotations)
}

// checkDueTimeKept fails the test if an item is due at another time than the version that stored it determined, or
// forgot that a renewal or rescheduling was overridden.
func checkDueTimeKept(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	// was.CurrentDueTime would apply this version's rule to both sides.
	want := was.Spec.DueTime
	if was.Spec.DueDate != "" {
		want = was.Status.History.Observed.DueTime
	}
	if was.Status.RescheduledDueTime != nil {
		want = was.Status.RescheduledDueTime
	}
	if got := deadline.CurrentDueTime(is); !got.Equal(want) {
		t.Errorf("WorkItem %s is due at %v, want %v", was.Name, got, want)
	}
	if got, want := is.Status.RescheduledDueTime, was.Status.RescheduledDueTime; !got.Equal(want) {
		t.Errorf("WorkItem %s has the rescheduled due time %v, want %v", was.Name, got, want)
	}
	if diff := cmp.Diff(was.Status.OverriddenReschedule, is.Status.OverriddenReschedule); diff != "" {
		t.Errorf("WorkItem %s has another status.overriddenReschedule (-before +after):\n%s", was.Name, diff)
	}
}

// checkDeadlineNumbersKept fails the test if an item or a notification now belongs to another deadline, and so to another
// ticket or thread.
func checkDeadlineNumbersKept(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	if was.Status.Deadline == 0 {
		return // The release stored no numbers.
	}
	numbers := func(item *v1alpha1.WorkItem) map[string]int32 {
		byName := map[string]int32{item.Name: item.Status.Deadline}
		for _, in := range item.Status.Notifications {
			byName[in.IdempotencyKey] = in.Deadline
		}
		return byName
	}
	if diff := cmp.Diff(numbers(was), numbers(is)); diff != "" {
		t.Errorf("WorkItem %s has other deadline numbers (-before +after):\n%s", was.Name, diff)
	}
}

// checkProblemKept fails the test if an item no longer reports a problem that only a user can end.
func checkProblemKept(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	if want := problemOf(was); want == v1alpha1.ReasonAssigneeNotReached && problemOf(is) != want {
		t.Errorf("WorkItem %s has the problem %q, want %s", was.Name, problemOf(is), want)
	}
}

// problemOf returns the reason of an item's Degraded condition, or "".
func problemOf(item *v1alpha1.WorkItem) string {
	if degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
		return degraded.Reason
	}
	return ""
}

// checkRecordsKept fails the test if an item lost a part of its history or an earlier UID. Both may be extended.
func checkRecordsKept(t *testing.T, was, is *v1alpha1.WorkItem) {
	t.Helper()
	records := func(item *v1alpha1.WorkItem) map[string]any {
		status := v1alpha1.WorkItemStatus{PreviousUIDs: item.Status.PreviousUIDs}
		if h := item.Status.History.DeepCopy(); h != nil {
			for i := range h.Actions {
				// The previous release drops these. It cannot tell a renewal from a manifest's move in the second of a completion.
				h.Actions[i].Origin = ""
				h.Actions[i].Undone = v1alpha1.UndoneNothing
			}
			status.History = &v1alpha1.History{StartTime: h.StartTime, Actions: h.Actions, Deliveries: h.Deliveries}
		}
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&status)
		if err != nil {
			t.Fatal(err)
		}
		return fields
	}
	checkFieldsKept(t, "WorkItem "+was.Name+" status", records(was), records(is))
}

// checkOutboxesKept fails the test if the outbox of an item was deleted or replaced, or a finished or dormant one changed.
func checkOutboxesKept(env *framework.Env, before []v1alpha1.NotificationOutbox, items map[string]v1alpha1.WorkItem) {
	env.T.Helper()
	for _, was := range before {
		item, exists := items[was.Spec.WorkItemRef.Name]
		if !exists {
			continue
		}
		if outbox.IsDormant(&was) && item.Status.Phase == v1alpha1.PhaseCompleted {
			continue // The pending completion has closed the ticket, so this outbox is no longer needed.
		}
		is := env.GetOutbox(was.Name)
		isAtRest := apiutil.IsFinished(&was.Status) || outbox.IsDormant(&was)
		// A dormant outbox gets its receipt when the trigger is sent.
		hasReceipt := was.Status.Receipt == "" || is.Status.Receipt == was.Status.Receipt
		isSame := is.Status.Phase == was.Status.Phase && is.Status.Attempts == was.Status.Attempts && hasReceipt
		if is.UID != was.UID || (isAtRest && !isSame) {
			env.T.Errorf("outbox %s was replaced or changed (-before +after):\n%s", was.Name, cmp.Diff(was.Status, is.Status))
		}
	}
}

// checkRestoredIncidentsEnd checks that restored items still control the incidents that their originals opened.
func checkRestoredIncidentsEnd(env *framework.Env, pager *deliverytest.Endpoint, recorded map[string]v1alpha1.WorkItem) {
	env.T.Helper()
	for _, name := range []string{"restored-incident", "restored-last"} {
		env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
		env.AwaitReported(name, v1alpha1.NotificationSent, 2)
		key := recorded[name].Status.Notifications[0].IdempotencyKey
		if _, resolved := countIncidents(env.T, pager); resolved[key] != 1 {
			env.T.Errorf("completing %s did not resolve %s once; the resolved incidents are %v", name, key, resolved)
		}
	}
}
