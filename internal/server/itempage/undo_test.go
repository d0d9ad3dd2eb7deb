// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// act submits an action a minute later, expects a text in the response, and lets the controller observe the action.
func (s *fixture) act(want, kind string, fields ...string) {
	s.Helper()
	time.Sleep(time.Minute)
	_, page := s.request(http.MethodGet, s.grant.Token(keys), nil) // The page of a finished item has the status 410.
	_, seal, _ := strings.Cut(page, `name="seal" value="`)
	seal, _, _ = strings.Cut(seal, `"`)
	status, page := s.submitForm(seal, kind, fields...)
	s.expectPage(status, page, http.StatusOK, want)
	s.reconcileAfter(0)
}

func TestUndoOnALinkRestoresTheSnoozeWithItsAuthor(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.act("Snoozed until", "snooze", "until", "2000-01-20", "name", "Ada", "note", "Waiting for the offer")
		s.act("Renewed", "done")
		s.act("It is snoozed until Thursday, 20 January 2000", "undo", "name", "Bob", "note", "Wrong date")
		s.expectOnPage("by Ada (unverified")
		s.expectOnPage("Waiting for the offer")
		s.act("1 June 2000", "done", "next", "2000-06-01")
	}, withoutStatus, renewYearly)
}

func TestUndoOnALinkRestoresTheAcknowledgementAndKeepsTheLink(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.act("Acknowledged", "have", "name", "Ada")
		for range 2 {
			s.act("Renewed", "done")
			s.act("is acknowledged, so notifications stay paused.", "undo")
			s.expectOnPage("Acknowledged by Ada")
		}
		s.act("Acknowledgement released", "release")
		s.act("1 June 2000", "done", "next", "2000-06-01")
		s.reconcileAfter(200 * day)
		s.expectButtons("")
	}, withoutStatus, renewYearly)
}

func TestUndoKeepsTheLinkOfAReminderOnlyForItsDueTime(t *testing.T) {
	t.Parallel()
	for name, dueIn := range map[string]time.Duration{"same": 0, "moved": 2 * day} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				s.reconcileAfter(0)
				reminder := s.grant
				want := "have done snooze hour tomorrow week"
				if dueIn > 0 {
					s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(dueIn) })
					want = ""
				}
				s.reconcileAfter(3 * day)
				s.grant.Since = time.Now()
				s.act("Marked as done", "done")
				s.act("Undone", "undo")
				s.grant = reminder
				s.expectButtons(want)
			}, withEarlyReminder, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = timeIn(day) })
		})
	}
}

func TestSnoozeOfAnOverdueItemCanBeCorrectedOnItsLink(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.act("Snoozed until", "snooze", "until", "2000-02-20")
		s.expectButtons("done snooze hour tomorrow week undo")
		s.act("Snoozed until Thursday, 20 January 2000", "snooze", "until", "2000-01-20")
		if st := s.getItem().Status; st.Occurrence != 1 || st.Phase != v1alpha1.PhaseOpen {
			s.Errorf("got %+v, want that the item has not become overdue again", st)
		}
		s.act("Undone", "undo")
		s.expectButtons("have done snooze hour tomorrow week")
	}, withoutStatus)
}

func TestLinkSaysThatTheDueDateDiffersFromItsNotification(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		const changed = "The due date has changed since your notification."
		s.reconcileAfter(0)
		first := s.getItem().Spec.DueTime
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(-2 * day) })
		s.expectOnPage(changed + " It was Monday, 27 December 1999")
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = first })
		if _, page := s.request(http.MethodGet, s.grant.Token(keys), nil); strings.Contains(page, changed) {
			s.Errorf("want no notice once the date has returned:\n%s", visibleText(page))
		}
	}, withoutStatus, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = timeIn(-4*day - 12*time.Hour) })
}
