// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func renewYearly(item *v1alpha1.WorkItem) { item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"} }

// The clock starts on 1 January 2000, and the item is due on 31 March.
func TestInvalidNextDateChangesNothing(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		for date, want := range map[string]string{
			"2001-02-30": "Check the next due date", "1999-12-01": "1 December 1999 is in the past", "01/02/2001": "day and month are ambiguous",
			"2000-03-31": "is not after the current due date", "next year": "with the year first", "20010-01-01": "Check the next due date",
		} {
			status, page := s.submitForm(s.openPage(), "done", "next", date, "name", "Ada")
			s.expectPage(status, page, http.StatusUnprocessableEntity, want)
			s.expectPage(status, page, http.StatusUnprocessableEntity, `name="name" value="Ada"`)
		}
		if s.writes != 0 {
			s.Errorf("got %d writes", s.writes)
		}
	}, withEarlyReminder)
}

func TestDistantNextDateNeedsConfirmation(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		seal := s.openPage()
		status, page := s.submitForm(seal, "done", "next", "2101-03-31", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "more than 10 years away")
		s.expectPage(status, page, http.StatusPreconditionRequired, `name="next" value="2101-03-31"`)
		if s.writes != 0 {
			s.Errorf("got %d writes before the confirmation", s.writes)
		}
		status, page = s.submitForm(seal, "done", "next", "2101-03-31")
		s.expectPage(status, page, http.StatusOK, "31 March 2101")
	}, withEarlyReminder, renewYearly)
}

func TestRenewalIsWrittenOnceAndCanBeUndone(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		due, seal := s.getItem().Spec.DueTime, s.openPage()
		var page string
		for range 2 { // A double click.
			var status int
			status, page = s.submitForm(seal, "done", "next", "2001-03-31", "ask", "true")
			s.expectPage(status, page, http.StatusOK, "next due on Saturday, 31 March 2001")
			s.reconcileAfter(time.Second)
		}
		status, correction := s.submitForm(seal, "done", "next", "2001-04-30", "ask", "true")
		s.expectPage(status, correction, http.StatusConflict, "Your action was not saved")
		_, rest, _ := strings.Cut(page, `name="seal" value="`)
		seal, _, _ = strings.Cut(rest, `"`)
		for range 2 {
			status, page := s.submitForm(seal, "undo")
			s.expectPage(status, page, http.StatusOK, "Undone.")
			s.reconcileAfter(time.Second)
		}
		if item := s.getItem(); s.writes != 2 || !deadline.CurrentDueTime(item).Equal(due) || !deadline.Of(item).IsActive() {
			s.Errorf("%d writes, %+v", s.writes, item.Spec)
		}
		s.expectButtons("done finish have snooze hour tomorrow week")
	}, withEarlyReminder, renewYearly)
}

func TestEndingARenewedItemNeedsConfirmation(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "done", "next", "", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "this ends the renewals")
	}, renewYearly)
}

func TestItemOfAScheduleHasNoNextDate(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		if _, page := s.request(http.MethodGet, s.grant.Token(keys), nil); strings.Contains(page, `name="next"`) {
			s.Error("the page offers a next due date")
		}
		status, page := s.submitForm(s.openPage(), "done", "next", "2001-01-01")
		s.expectPage(status, page, http.StatusUnprocessableEntity, "from a schedule or a source")
	}, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{v1alpha1.LabelSchedule: "audit"} })
}

func TestSnoozePastTheDueTimeNeedsConfirmationAndCanBeUndone(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.reconcileAfter(87 * day)
		s.expectButtons("done have snooze hour tomorrow due week")
		seal := s.openPage()
		status, page := s.submitForm(seal, "week", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "Overdue notification to pager")
		status, page = s.submitForm(seal, "week")
		s.expectPage(status, page, http.StatusOK, "Snoozed until")
		s.reconcileAfter(time.Minute)
		status, page = s.submitForm(s.openPage(), "undo")
		s.expectPage(status, page, http.StatusOK, "Undone.")
		if until := s.getItem().Spec.SnoozedUntil; until != nil || s.writes != 2 {
			s.Errorf("snoozed until %v after %d writes", until, s.writes)
		}
	}, withEarlyReminder)
}

func TestFormerAssigneesLinkNamesTheNewOwner(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		for _, assignee := range []string{"bob", "ada"} {
			s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.Assignee = assignee })
			_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
			if got := strings.Contains(page, "new owner since your notification: "+assignee); got != (assignee == "bob") {
				s.Errorf("assigned to %s, the page reports a new owner: %t", assignee, got)
			}
		}
	}, func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" })
}
