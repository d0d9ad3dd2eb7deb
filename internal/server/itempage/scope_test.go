// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const day = 24 * time.Hour

// listButtons returns the values of a page's buttons, separated by spaces.
func listButtons(page string) string {
	var values []string
	for _, found := range regexp.MustCompile(`name="answer" value="(\w+)"`).FindAllStringSubmatch(page, -1) {
		values = append(values, found[1])
	}
	return strings.Join(slices.Compact(values), " ") // "Mark as done" and "Renew" can have the same value.
}

// changeItem changes the spec a minute later, and commits the status that the controller would write.
func (s *fixture) changeItem(change func(*v1alpha1.WorkItemSpec)) {
	s.Helper()
	time.Sleep(time.Minute)
	item := s.getItem()
	change(&item.Spec)
	item.Generation++
	if err := s.client.Update(s.Context(), item); err != nil {
		s.Fatal(err)
	}
	s.reconcileAfter(0)
}

// reconcileAfter advances the time and commits the status that the controller would write.
func (s *fixture) reconcileAfter(d time.Duration) {
	s.Helper()
	time.Sleep(d)
	item := s.getItem()
	item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: time.Now()}, lifecycle.Evaluate(item, nil, time.Now())).Status
	if err := s.client.Status().Update(s.Context(), item); err != nil {
		s.Fatal(err)
	}
}

func (s *fixture) expectButtons(want string) {
	s.Helper()
	_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
	if got := listButtons(page); got != want {
		s.Errorf("at %s the page offers %q, want %q", time.Now(), got, want)
	}
}

func timeIn(d time.Duration) *metav1.Time { return &metav1.Time{Time: time.Now().Add(d)} }

// withEarlyReminder makes the item due in 90 days, with its reminder due now.
func withEarlyReminder(item *v1alpha1.WorkItem) {
	item.Spec.DueTime, item.Spec.Reminders = timeIn(90*day), []v1alpha1.Reminder{{Before: "90d"}}
	item.Status = v1alpha1.WorkItemStatus{}
}

func TestReminderLinkNeverAppliesToALaterDueTime(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*v1alpha1.WorkItemSpec){
		"rescheduled":       func(*v1alpha1.WorkItemSpec) {},
		"without reminders": func(spec *v1alpha1.WorkItemSpec) { spec.Reminders = nil },
		"during a snooze":   func(spec *v1alpha1.WorkItemSpec) { spec.SnoozedUntil = timeIn(101 * day) },
	} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				s.reconcileAfter(0)
				s.expectButtons("done have snooze hour tomorrow week")
				s.changeItem(func(spec *v1alpha1.WorkItemSpec) {
					spec.DueTime = timeIn(100 * day)
					change(spec)
				})
				for range 8 {
					s.expectButtons("")
					s.reconcileAfter(17 * day)
				}
			}, withEarlyReminder)
		})
	}
}

func TestReminderLinkDoesNotRegainValidityWhenTheItemBecomesOverdue(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(2 * day) })
		s.reconcileAfter(3 * day)
		s.expectButtons("")
	}, withEarlyReminder, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = timeIn(day) })
}

func TestReminderLinkFollowsItsDueTimeUntilTheNextOccurrence(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.reconcileAfter(91 * day)
		s.expectButtons("have done snooze hour tomorrow week")
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.SnoozedUntil = timeIn(day) })
		s.expectButtons("done snooze hour tomorrow week")
		s.reconcileAfter(day)
		s.expectButtons("")
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.SnoozedUntil = timeIn(day) })
		s.expectButtons("")
	}, withEarlyReminder)
}

// The backup is older than the link, and the restored item has a due time that the recipient never saw.
func TestLinkDoesNotApplyToAnUnknownDueTimeAfterARestore(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.grant.UID = "before-the-restore"
		s.expectButtons("")
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = timeIn(day)
		item.Status = v1alpha1.WorkItemStatus{UID: item.UID, PreviousUIDs: []types.UID{"before-the-restore"}}
	})
}

func TestAcknowledgementEndsAndCanBeRenewed(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		const unacknowledged, acknowledged = "have done snooze hour tomorrow week", "done have snooze hour tomorrow week release"
		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusOK, "Pauses escalation for 24 hours")
		first := s.openPage()
		s.submitForm(first, "have")
		s.expectButtons(acknowledged)

		seal := s.openPage()
		for range 2 { // A double click.
			status, page = s.submitForm(seal, "release")
			s.expectPage(status, page, http.StatusOK, "Acknowledgement released.")
		}
		status, page = s.submitForm(first, "have")
		s.expectPage(status, page, http.StatusOK, "Your action was saved earlier, but the deadline has changed since.")
		s.expectButtons(unacknowledged)

		s.submitForm(s.openPage(), "have")
		s.reconcileAfter(day - time.Second)
		if !intent.IsAcknowledged(s.getItem()) || s.writes != 3 {
			s.Errorf("the item is not acknowledged again after %d writes", s.writes)
		}
		s.expectButtons(acknowledged)
		time.Sleep(time.Second)
		s.expectButtons(unacknowledged)
	})
}

func TestConfirmationKeepsTheNameAndTheNote(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "done", "ask", "true", "name", "Ada", "note", "Renewed early")
		s.expectPage(status, page, http.StatusPreconditionRequired, `name="name" value="Ada"`)
		s.expectPage(status, page, http.StatusPreconditionRequired, `name="note" value="Renewed early"`)
	}, withEarlyReminder)
}
