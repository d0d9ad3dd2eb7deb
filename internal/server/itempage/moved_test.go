// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// announceMove moves the item, and switches to the link of the edited message that names the new due time.
func (s *fixture) announceMove(dueIn time.Duration) {
	s.Helper()
	number := s.getItem().Status.Deadline
	s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(dueIn) })
	item := s.getItem()
	cleared := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionCleared, Detail: "1", Occurrence: 1, Provider: "pager",
	}, time.Now())
	cleared.Phase = v1alpha1.NotificationSent
	cleared.Deadline = number
	cleared.Cleared = &v1alpha1.Clearing{Reason: v1alpha1.ClearRescheduled}
	item.Status.Notifications = append(item.Status.Notifications, cleared)
	if err := s.client.Status().Update(s.Context(), item); err != nil {
		s.Fatal(err)
	}
	s.expectButtons("") // The link from before the move.
	s.grant.Since = time.Now()
}

func withoutStatus(item *v1alpha1.WorkItem) { item.Status = v1alpha1.WorkItemStatus{} }

func TestLinkOfAMoveActsOnTheNewDueTime(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.announceMove(2 * day)
		seal := s.openPage()
		for range 2 {
			status, page := s.submitForm(seal, "have")
			s.expectPage(status, page, http.StatusOK, successBanner)
		}
		s.submitForm(s.openPage(), "done")
		if got := deadline.Wanted(s.getItem()); got != v1alpha1.StateCompleted {
			s.Errorf("the item is %s, want Completed", got)
		}
	}, withoutStatus)
}

func TestLinkOfAMoveAppliesToNoOtherDueTime(t *testing.T) {
	t.Parallel()
	for name, story := range map[string]func(*fixture){
		"moved again": func(s *fixture) {
			s.announceMove(2 * day)
			s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(3 * day) })
		},
		"moved again in the same second, and not yet observed": func(s *fixture) {
			s.announceMove(2 * day)
			item := s.getItem()
			item.Spec.DueTime = timeIn(3 * day)
			if err := s.client.Update(s.Context(), item); err != nil {
				s.Fatal(err)
			}
		},
		"moved to the next deadline": func(s *fixture) { s.announceMove(365 * day) },
		"shared with a message about the old due time": func(s *fixture) {
			s.announceMove(2 * day)
			item := s.getItem()
			item.Status.Notifications[0].TransitionTime = timeIn(0)
			if err := s.client.Status().Update(s.Context(), item); err != nil {
				s.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				s.reconcileAfter(0)
				story(s)
				s.expectButtons("")
			}, withoutStatus)
		})
	}
}
