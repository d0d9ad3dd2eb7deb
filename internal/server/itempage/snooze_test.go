// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestSnoozeUntilADayEndsInTheItemsZone(t *testing.T) {
	t.Parallel()
	timed := func(item *v1alpha1.WorkItem) { item.Spec.AllDay = false }
	onlyRenewalZone := func(item *v1alpha1.WorkItem) {
		item.Spec.AllDay = false
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y", TimeZone: item.Spec.TimeZone}
		item.Spec.TimeZone = ""
	}
	for _, change := range []func(*v1alpha1.WorkItem){func(*v1alpha1.WorkItem) {}, timed, onlyRenewalZone} {
		o := newOwner(t, january(3, 8), remindBefore("30d"), change) // It is still 2 January in Berlin.
		o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-15"),
			"Snoozed until 2027-01-14T19:00:00Z (15 January, 09:00 in Pacific/Kiritimati).",
			"Ends at 09:00 on that day, in the time zone Pacific/Kiritimati.", "Tomorrow, 09:00 in Pacific/Kiritimati")
		o.expect(o.submit("tomorrow"), "Snoozed until 2027-01-03T19:00:00Z")
		o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-02"), "2 January 2027, 09:00 in Pacific/Kiritimati is in the past")
		o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-15 12:00"), "Snoozed until 2027-01-15T11:00:00Z")
	}
}

func TestSnoozeOfAnItemWithoutAZoneEndsInTheBrowsers(t *testing.T) {
	t.Parallel()
	o := newOwner(t, january(3, 8), remindBefore("30d"), func(item *v1alpha1.WorkItem) {
		item.Spec.AllDay = false
		item.Spec.TimeZone = ""
	})
	o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-15"), "Snoozed until 2027-01-15T08:00:00Z. ", "!Ends at")
}

func TestSnoozeAsksIfItPassesTheDueTimeWithinItsDay(t *testing.T) {
	t.Parallel()
	const question = "This snooze passes the due date"
	for _, isAllDay := range []bool{true, false} {
		setAllDay := func(item *v1alpha1.WorkItem) { item.Spec.AllDay = isAllDay }
		o := newOwner(t, january(22, 22), remindBefore("7d"), setAllDay)
		o.expect(o.submit("week", "ask", "true"), question, "These are postponed", "notification to mail 2027-01-28T19:00:00Z")
		o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-28T19:01:00Z", "ask", "true"), question)
		o.expect(o.submit("hour", "ask", "true"), "Snoozed until", "Until it is due", "Snooze past the due date\n1 week")
		o.expect(o.submit(snoozeUntilDue, "ask", "true"), "Snoozed until 2027-01-28T19:00:00Z")
		o.expect(o.submit(actionSnooze, fieldUntil, "2027-01-29", "ask", "true"), "Snoozed until 2027-01-28T19:00:00Z")

		o = newOwner(t, january(22, 8), remindBefore("30d"), setAllDay)
		o.expect(o.submit("week", "ask", "true"), "Snoozed until", "!Snooze past the due date")

		o = newOwner(t, january(29, 8), remindBefore("7d"), setAllDay)
		o.expect(o.submit("hour", "ask", "true"), question)
	}
}

func TestSnoozeOnTheDueDayAsksIfItPassesTheDay(t *testing.T) {
	t.Parallel()
	const question = "This snooze passes the due date, Friday, 29 January 2027."
	for _, hour := range []int{0, 7, 9, 10, 22} {
		o := newOwner(t, january(29, hour), remindBefore("7d"))
		o.expect(o.submit("week", "ask", "true"), question)
		o.expect(o.submit("tomorrow", "ask", "true"), question)
		o.expect(o.submit("hour", "ask", "true"), "Snoozed until", "Snooze past the due date")
	}

	notified := newOwner(t, january(29, 10))
	notified.expect(notified.submit("week", "ask", "true"), "!These are postponed")

	late := newOwner(t, january(30, 0))
	late.expect(late.submit("week", "ask", "true"), "Snoozed until", "!Snooze past the due date")
}

func TestSnoozeNamesTheNextNotificationUnlessItComesAtTheEnd(t *testing.T) {
	t.Parallel()
	const resume = "Notifications resume at that time"
	const next = "Unless the deadline is done, the next notification is sent on "

	corrected := newOwner(t, january(3, 9), remindBefore("7d"))
	corrected.expect(corrected.submit(actionSnooze, fieldUntil, "2027-01-25"), resume, "!"+next)
	corrected.reconcile()
	corrected.expect(corrected.submit(actionSnooze, fieldUntil, "2027-01-10"),
		"Snoozed until 2027-01-09T19:00:00Z (10 January, 09:00 in Pacific/Kiritimati). "+next+"2027-01-21T19:00:00Z.", "!"+resume)

	reminded := newOwner(t, january(3, 9), remindBefore("30d", "7d"))
	reminded.expect(reminded.submit(actionSnooze, fieldUntil, "2027-01-10"), resume, "!"+next)

	waiting := newOwner(t, january(3, 9), remindBefore("30d", "7d"))
	waiting.item.Status.Notifications[0].Phase = v1alpha1.NotificationPending
	waiting.expect(waiting.submit(actionSnooze, fieldUntil, "2027-01-10"), resume, "!"+next)

	acknowledged := newOwner(t, january(3, 9), remindBefore("30d", "7d"))
	acknowledged.submit(actionAcknowledge)
	acknowledged.reconcile()
	acknowledged.expect(acknowledged.submit("hour"), "is also acknowledged. "+next+"2027-01-03T19:01:00Z.", "!"+resume)

	onlyEscalated := newOwner(t, january(20, 9), notifyNoProvider, func(item *v1alpha1.WorkItem) {
		boss := []v1alpha1.NotifyTarget{{ProviderName: "boss"}}
		item.Spec.Escalations = []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: 24 * time.Hour}, Notify: boss}}
	})
	onlyEscalated.expect(onlyEscalated.submit(actionSnooze, fieldUntil, "2027-01-30"), next+"2027-01-30T19:00:00Z.", "!"+resume)
}
