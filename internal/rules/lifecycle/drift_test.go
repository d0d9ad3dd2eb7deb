// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// drift moves the due time as a source does.
func (s *story) drift(t *testing.T, by time.Duration) {
	t.Helper()
	s.item = s.item.DeepCopy()
	s.item.Generation++
	former := s.item.Spec.DueTime
	s.item.Spec.DueTime = metaTime(former.Add(by))
	deadline.EndHidingSnooze(s.item, former, s.now)
	s.runUntil(t, s.now.Add(time.Minute))
	if deadline.HasLapsed(s.item, v1alpha1.ActionSnoozed) || deadline.Of(s.item).IsSnoozedPastDue() {
		t.Errorf("the snooze until %v hides the due time %v", s.item.Spec.SnoozedUntil, s.item.Spec.DueTime)
	}
}

func (s *story) runUntil(t *testing.T, end time.Time) {
	t.Helper()
	for {
		_, next := s.runUntilIdle(t)
		s.recordDeliveries()
		if next.IsZero() || next.After(end) {
			break
		}
		s.now = next
	}
	s.now = end
}

func TestSnoozeUntilDueStaysQuietWhileTheDateDrifts(t *testing.T) {
	t.Parallel()
	for _, provider := range []intent.Capabilities{{}, chatCapabilities, pagerCapabilities, trackerWithComments} {
		for _, seconds := range [][]int{{-5}, {-5, 3}, {3, -5}, {-5, 5}, slices.Repeat([]int{-60}, 40)} {
			s := runStory(t, provider, "source day:3 snooze:10")
			s.item.Spec.Reminders = append(s.item.Spec.Reminders, v1alpha1.Reminder{Before: "1d"})
			for _, n := range seconds {
				s.drift(t, time.Duration(n)*time.Second)
			}
			s.runUntil(t, s.item.Spec.DueTime.Time)
			got := strings.Join(s.received, ", ")
			if strings.Count(got, "Reminder") != 1 || strings.Count(got, "Overdue") != 1 {
				t.Errorf("drift by %v s: got %s, want no further reminder, and Overdue at the due time", seconds, got)
			}
		}
	}
}

func TestSnoozeUntilDueEndsWhenTheDriftAddsUpToADay(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "source day:3 snooze:10")
	for hours := 2; hours <= 24; hours += 2 {
		s.drift(t, -2*time.Hour)
		if got, want := s.item.Spec.SnoozedUntil != nil, hours < 24; got != want {
			t.Errorf("after %d hours: got a snooze: %t, want %t", hours, got, want)
		}
	}
}

func TestSnoozeUntilDueDoesNotFollowALaterDate(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "source day:3 snooze:10")
	s.drift(t, -time.Second)
	s.drift(t, 90*24*time.Hour)
	if got := s.item.Spec.SnoozedUntil; !got.Equal(metaTime(minute(10 * day))) {
		t.Errorf("got a snooze until %v, want day 10", got)
	}
}

func TestSnoozeUntilDueFollowsADriftWithoutALastAction(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "source day:3 snooze:10")
	s.item.Spec.LastAction = nil
	s.drift(t, -time.Second)
	if got := s.item.Spec.SnoozedUntil; !got.Equal(s.item.Spec.DueTime) {
		t.Errorf("got a snooze until %v, want the due time", got)
	}
}

func TestShorterSnoozeEndsWhenTheDateDriftsIntoIt(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "source day:3 snooze:9")
	s.drift(t, -24*time.Hour)
	s.drift(t, -time.Second)
	if got := s.item.Spec.SnoozedUntil; got != nil {
		t.Errorf("got a snooze until %v, want none", got)
	}
}

func TestSnoozeOutlastsDriftsPastTheDateThatItsUserSaw(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "source day:3 snooze:20")
	for _, today := range []int{4, 11} {
		s.runUntil(t, minute(today*day))
		former := s.item.Spec.DueTime
		s.item = s.item.DeepCopy()
		s.item.Generation++
		s.item.Spec.DueTime = metaTime(former.AddDate(0, 0, 3))
		deadline.EndHidingSnooze(s.item, former, s.now)
	}
	s.runUntil(t, minute(12*day))
	if got := deadline.DueAt(s.item); !got.Equal(metaTime(minute(20 * day))) {
		t.Errorf("the item becomes overdue at %v, want day 20", got)
	}
}
