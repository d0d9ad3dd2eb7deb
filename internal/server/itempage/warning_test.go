// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func (s *fixture) expectDue(want time.Time) {
	s.Helper()
	if d := deadline.Of(s.getItem()); !d.IsActive() || !d.Due.Time.Equal(want) {
		s.Errorf("the item is due %s (active: %t), want an active item that is due %s", d.Due, d.IsActive(), want)
	}
}

func (s *fixture) expectOnPage(want string) {
	s.Helper()
	status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
	s.expectPage(status, page, http.StatusOK, want)
}

// withDroppedRenewal renews the item to 1 March 2001, and then corrects its completed due time by a minute.
func withDroppedRenewal(item *v1alpha1.WorkItem) {
	corrected := item.Spec.DueTime
	item.Spec.DueTime = apiutil.Timestamp(corrected.Add(-time.Minute))
	deadline.Renew(item, apiutil.Timestamp(droppedDue), deadline.Author{By: "ada", Time: time.Now().Add(-day)})
	item.Spec.DueTime = corrected
}

var droppedDue = time.Date(2001, time.March, 1, 12, 0, 0, 0, time.UTC)

func TestDroppedRenewalIsNamedAndPrefilled(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.expectOnPage("has replaced the due date Thursday, 1 March 2001")
		s.expectOnPage(`name="next" value="2001-03-01"`)
		seal := s.openPage()
		status, page := s.submitForm(seal, "done", "next", "", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "discards the due date Thursday, 1 March 2001")
		s.submitForm(seal, "done", "next", "2001-03-01", "ask", "true")
		s.expectDue(droppedDue)
	}, withDroppedRenewal)
}

func TestScriptRenewsToTheDroppedDate(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.submitForm(s.openPage(), "done")
		s.expectDue(droppedDue)
	}, withDroppedRenewal, renewYearly)
}

func TestRenewalLongBeforeTheDueTimeNeedsConfirmation(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		status, page := s.submitForm(s.openPage(), "done", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "more than half of its renewal interval")
		// The confirmation must not turn a request without a date into one with an empty date, which would end the item.
		s.expectPage(status, page, http.StatusPreconditionRequired, `name="next" value="2001-10-27T`)
	}, renewYearly, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = timeIn(300*day + 12*time.Hour)
		item.Status = v1alpha1.WorkItemStatus{}
	})
}

func TestLateRenewalNamesTheSkippedDueTimes(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		const skipped = "skips the due date Thursday, 30 December 1999"
		seal := s.openPage()
		status, page := s.submitForm(seal, "done", "next", "2000-01-30", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, skipped)
		status, page = s.submitForm(seal, "done")
		s.expectPage(status, page, http.StatusOK, skipped)
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = new(metav1.Date(1999, time.November, 30, 12, 0, 0, 0, time.UTC))
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
	})
}

func TestPrefilledDateGivesTheDefaultInEveryBrowserZone(t *testing.T) {
	t.Parallel()
	// The item is due at 09:00 in Sydney, where daylight saving time ends before the next due time.
	want := time.Date(2000, time.May, 31, 23, 0, 0, 0, time.UTC)
	for _, name := range []string{"UTC", "Australia/Sydney", "America/Los_Angeles", "Europe/Berlin", "Europe/London"} {
		t.Run(name, func(t *testing.T) {
			runWithFixture(t, func(s *fixture) {
				_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
				seal := s.openPage()
				for range 2 { // A double click.
					status, result := s.submitForm(seal, "done", "next", prefillDate(s.T, page, name), "zone", name, "ask", "true")
					s.expectPage(status, result, http.StatusOK, successBanner)
				}
				s.expectDue(want)
			}, func(item *v1alpha1.WorkItem) {
				item.Spec.DueTime = new(metav1.Date(1999, time.November, 30, 22, 0, 0, 0, time.UTC))
				item.Spec.Renewal = &v1alpha1.Renewal{Every: "6mo", TimeZone: "Australia/Sydney"}
			})
		})
	}
}

func TestRenewalToTheDayBeforeTheDefaultKeepsThatDay(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		// The page suggests 1 June in Sydney, which is 31 May in the browser.
		s.expectOnPage(`name="next" value="2000-06-01"`)
		status, page := s.submitForm(s.openPage(), "done", "next", "2000-05-31", "zone", "UTC", "ask", "true")
		s.expectPage(status, page, http.StatusOK, successBanner)
		s.expectDue(time.Date(2000, time.May, 30, 23, 0, 0, 0, time.UTC))
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = new(metav1.Date(1999, time.November, 30, 22, 0, 0, 0, time.UTC))
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "6mo", TimeZone: "Australia/Sydney"}
	})
}

func TestPrefilledDateOfAnItemWithoutAZoneIsCorrectedForTheBrowser(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		const zone = "Australia/Sydney"
		_, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		status, page := s.submitForm(s.openPage(), "done", "next", prefillDate(s.T, page, zone), "zone", zone, "ask", "true")
		// A year and a month after 1 December in Sydney is 1 January, although the item is due on 30 November in UTC.
		s.expectPage(status, page, http.StatusPreconditionRequired, `name="next" value="2000-12-31T22:00:00Z"`)
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = new(metav1.Date(1999, time.November, 30, 22, 0, 0, 0, time.UTC))
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "13mo"}
	})
}

// prefillDate returns the next due date that the page's script enters in a browser with this time zone.
func prefillDate(t *testing.T, page, zoneName string) string {
	t.Helper()
	zone, err := time.LoadLocation(zoneName)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(page, ` data-default="`) {
		return regexp.MustCompile(`name="next" value="(.*?)"`).FindStringSubmatch(page)[1]
	}
	var times []time.Time
	for _, text := range regexp.MustCompile(`data-default="(.*?)" data-due="(.*?)"`).FindStringSubmatch(page)[1:] {
		at, err := time.Parse(time.RFC3339, text)
		if err != nil {
			t.Fatal(err)
		}
		times = append(times, at)
	}
	_, offset := times[1].In(zone).Zone()
	return times[0].In(time.FixedZone("", offset)).Format(time.DateOnly)
}

func TestManifestThatSetsTheStateCausesWarnings(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		seal := s.openPage()
		status, page := s.submitForm(seal, "done", "next", "", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "state: Active")
		s.submitForm(seal, "done", "next", "")
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.State = v1alpha1.StateActive })
		s.expectOnPage("was reopened by setting state: Active")
	}, func(item *v1alpha1.WorkItem) {
		item.Annotations = map[string]string{"kubectl.kubernetes.io/last-applied-configuration": `{"spec":{"state":"Active"}}`}
	})
}

func TestSnoozedItemShowsHowLateItIs(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.submitForm(s.openPage(), "week")
		s.expectOnPage("(13 days late)")
		s.expectOnPage("Snoozed until")
		status, page := s.submitForm(s.openPage(), "undo")
		s.expectPage(status, page, http.StatusOK, "The snooze has ended.")
	}, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = timeIn(-13 * day) })
}

func TestUndoNoticeCallsOnlyAnOverdueItemOverdue(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.submitForm(s.openPage(), "week")
		s.reconcileAfter(time.Minute)
		seal := s.openPage()
		status, page := s.submitForm(seal, "undo")
		s.expectPage(status, page, http.StatusOK, "The deadline is overdue")
		s.changeItem(func(spec *v1alpha1.WorkItemSpec) { spec.DueTime = timeIn(30 * day) })
		if _, page := s.submitForm(seal, "undo"); strings.Contains(page, "The deadline is overdue") {
			s.Errorf("the item is due in 30 days, but the page calls it overdue:\n%s", visibleText(page))
		}
	})
}

func TestIntervalOfAGeneratedItemIsNotMentioned(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		status, page := s.submitForm(s.openPage(), "done", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "is not due until")
	}, withEarlyReminder, renewYearly, func(item *v1alpha1.WorkItem) { item.Labels = map[string]string{v1alpha1.LabelSchedule: "audit"} })
}

func TestRenewalWithAnUnknownTimeZoneNeedsConfirmation(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		status, page := s.submitForm(s.openPage(), "done", "ask", "true")
		s.expectPage(status, page, http.StatusPreconditionRequired, "Australia/Sidney")
	}, func(item *v1alpha1.WorkItem) {
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y", TimeZone: "Australia/Sidney"}
	})
}
