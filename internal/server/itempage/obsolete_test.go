// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

func TestObsoleteLinkLeadsToTheBoard(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		const board = "https://board.example.com"
		server := answers.Server{
			Keys: func() (signedlink.Keys, error) { return keys, nil }, Reader: s.client, Writer: s.client, Clock: clock.RealClock{}, BoardURL: board,
		}
		s.handler = server.Handler()
		seal := s.openPage()
		item := s.getItem()
		item.Spec.DueTime = apiutil.Timestamp(time.Now().AddDate(0, 0, 5))
		if err := s.client.Update(s.Context(), item); err != nil {
			s.Fatal(err)
		}

		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusGone, `href="`+board+`/items/ops/approve"`)
		status, page = s.submitForm(seal, "have")
		s.expectPage(status, page, http.StatusConflict, `href="`+board+`/items/ops/approve"`)

		time.Sleep(2 * signedlink.Lifetime)
		status, page = s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusGone, `href="`+board+`"`) // An expired link does not name its item.
	})
}

func TestObsoleteLinkPromisesNothingAfterASnoozeWithoutProviders(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		seal := s.openPage()
		item := s.getItem()
		item.Generation++
		item.Spec.Notify = nil
		item.Spec.SnoozedUntil = apiutil.Timestamp(time.Now().Add(time.Hour))
		if err := s.client.Update(s.Context(), item); err != nil {
			s.Fatal(err)
		}
		status, page := s.submitForm(seal, "have")
		s.expectPage(status, page, http.StatusConflict, "01:00 UTC. No further notifications are scheduled.")
	})
}

func TestLinkOfADroppedRenewalShowsNoSuccessAndSaysWhereToRenew(t *testing.T) {
	runWithFixture(t, func(s *fixture) {
		s.reconcileAfter(0)
		s.submitForm(s.openPage(), "done", "name", "Ada")
		s.reconcileAfter(time.Second)
		item := s.getItem()
		item.Spec.DueTime = timeIn(17 * day)
		item.Generation++
		if err := s.client.Update(s.Context(), item); err != nil {
			s.Fatal(err)
		}
		s.reconcileAfter(time.Second)

		status, page := s.request(http.MethodGet, s.grant.Token(keys), nil)
		s.expectPage(status, page, http.StatusGone, "This link cannot renew it")
		if strings.Contains(page, `"news good"`) || !strings.Contains(page, `"news unsure">An update from Git`) {
			s.Errorf("want a coloured warning, and no green message:\n%s", page)
		}
	}, renewYearly, func(item *v1alpha1.WorkItem) { item.Status = v1alpha1.WorkItemStatus{} })
}
