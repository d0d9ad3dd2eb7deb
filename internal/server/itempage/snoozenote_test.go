// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// dueOn29January gives the item a reminder on the 22nd. The fake clock starts on 1 January 2000.
func dueOn29January(item *v1alpha1.WorkItem) {
	item.Spec.DueTime = new(metav1.Date(2000, time.January, 29, 9, 0, 0, 0, time.UTC))
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	item.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen}
}

func TestCorrectedSnoozeShowsItsOwnNoteAndKeepsTheReminders(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "snooze", "until", "2000-01-28", "name", "Ada", "note", "Waiting for a quote")
		s.expectPage(status, page, http.StatusOK, "by Ada (unverified, via pager link)")
		s.expectPage(status, page, http.StatusOK, ">Waiting for a quote<")

		status, page = s.submitForm(s.openPage(), "snooze", "until", "2000-01-08")
		s.expectPage(status, page, http.StatusOK, "the next notification is sent on Saturday, 22 January 2000")
		s.expectPage(status, page, http.StatusOK, "Reminder to pager Sat 22 Jan 2000")
		if strings.Contains(page, "Waiting for a quote") || strings.Contains(page, "Acknowledged by") {
			s.Errorf("want neither the replaced note nor an acknowledgement:\n%s", visibleText(page))
		}
	}, dueOn29January)
}

func TestSnoozeDoesNotPromiseRemindersThatAnAcknowledgementPauses(t *testing.T) {
	acknowledged := func(item *v1alpha1.WorkItem) {
		item.Generation = 2
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
			By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOpen, Until: new(metav1.Date(2000, time.January, 25, 9, 0, 0, 0, time.UTC)),
		}
	}
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "snooze", "until", "2000-01-23")
		s.expectPage(status, page, http.StatusOK, "Reminders stay paused after that")
		status, page = s.submitForm(s.openPage(), "snooze", "until", "2000-01-26")
		s.expectPage(status, page, http.StatusOK, "Notifications resume at that time")
	}, dueOn29January, acknowledged)
}
