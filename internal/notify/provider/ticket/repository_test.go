// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

const webPage = "\n<!DOCTYPE html><html></html>"

func TestMissingTicketIsBlamedOnlyIfItsRepositoryResponds(t *testing.T) {
	t.Parallel()
	type response = deliverytest.Response
	for name, tc := range map[string]struct {
		repository response
		want       outcome.Follow
	}{
		"works":           {response{Body: "[]"}, outcome.FollowDeadLetter},
		"lists no issues": {response{Status: 405}, outcome.FollowDeadLetter},
		"is hidden":       {response{Status: 404}, outcome.FollowPause},
		"is gone":         {response{Status: 410}, outcome.FollowPause},
		"is forbidden":    {response{Status: 403}, outcome.FollowPause},
		"is a web page":   {response{Body: webPage}, outcome.FollowPause},
		"is down":         {response{Status: 502}, outcome.FollowRetry},
		"is rate-limited": {response{Status: 429}, outcome.FollowRetry},
	} {
		for _, status := range []int{404, 410} {
			tr := newTracker(t)
			tr.issues.SetScript(deliverytest.Always(tc.repository))
			tr.comments.SetScript(deliverytest.AlwaysStatus(status))
			if got := tr.sender.Send(t.Context(), tr.msg); got.Follow != tc.want {
				t.Errorf("%d for the comment, and the repository %s: got %+v, want %s", status, name, got, tc.want)
			}
			tr.updates.SetScript(deliverytest.AlwaysStatus(status))
			if got := tr.sender.Send(t.Context(), tr.msg); got.Follow != tc.want || !got.IsIdempotent {
				t.Errorf("%d for the update, and the repository %s: got %+v, want %s", status, name, got, tc.want)
			}
		}
	}
}

func TestAccessThatReturnsBeforeTheProbeLosesNoNotification(t *testing.T) {
	t.Parallel()
	tr := newTracker(t)
	failOnce := func(call deliverytest.Call) deliverytest.Response {
		if call.Nth == 1 {
			return deliverytest.Response{Status: 404}
		}
		return deliverytest.Response{}
	}
	tr.updates.SetScript(failOnce)
	if got := tr.sender.Send(t.Context(), tr.msg); got.Class != outcome.Accepted || len(tr.comments.Calls()) != 1 {
		t.Errorf("got %+v after %d comments, want one that was accepted", got, len(tr.comments.Calls()))
	}
}

func TestDisabledIssuesPauseTheProviderAlthoughTheyCanBeListed(t *testing.T) {
	t.Parallel()
	tr := newTracker(t)
	tr.updates.SetScript(deliverytest.Always(deliverytest.Response{Status: 410, Body: `{"message":"Issues are disabled for this repo"}`}))
	if got := tr.sender.Send(t.Context(), tr.msg); got.Follow != outcome.FollowPause {
		t.Errorf("got %+v, want a pause", got)
	}
}

func TestBrowserURLPausesTheProviderAndNamesTheAPIURL(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	msg := delivery.Message{Key: "k", Body: []byte("{}")}
	for _, response := range []deliverytest.Response{
		{Status: 405}, {Status: 404}, {Status: 302}, {Status: 403}, {Status: 422, Body: webPage},
	} {
		page := server.Endpoint("/acme/ops", deliverytest.None, deliverytest.Always(response))
		got := open(t, providertest.Target{URL: page.URL()}).Send(t.Context(), msg)
		if want := server.URL() + "/api/v1/repos/acme/ops/issues"; got.Follow != outcome.FollowPause || !strings.Contains(got.Message, want) {
			t.Errorf("got %+v, want a pause that names %s", got, want)
		}
		got = open(t, providertest.Target{URL: page.URL(), URLIsSecret: true}).Send(t.Context(), msg)
		if strings.Contains(got.Message, "acme") || !strings.Contains(got.Message, "/api/v1/repos/OWNER/REPOSITORY/issues") {
			t.Errorf("got %q for a URL from a Secret, want only the form of the API URL", got.Message)
		}
	}
}
