// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// tracker has the ticket 17, and msg is the next notification for it.
type tracker struct {
	server                    *deliverytest.Server
	issues, updates, comments *deliverytest.Endpoint
	sender                    delivery.Sender
	msg                       delivery.Message
}

func newTracker(t *testing.T) *tracker {
	t.Helper()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	tr := &tracker{
		server:   server,
		issues:   server.Endpoint("/issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: created})),
		updates:  server.Endpoint("/issues/17", deliverytest.None, nil),
		comments: server.Endpoint("/issues/17/comments", deliverytest.None, nil),
		msg:      delivery.Message{Key: "k", Body: []byte("creation"), Update: []byte("update"), Comment: []byte("comment")},
	}
	tr.sender = openWith(t, providertest.Target{URL: tr.issues.URL()}, &v1alpha1.TicketProvider{Comment: &v1alpha1.TicketComment{}})
	tr.msg.Thread = tr.sender.Send(t.Context(), tr.msg).Receipt
	return tr
}

func TestNotificationIsAcceptedOnlyWithItsComment(t *testing.T) {
	t.Parallel()
	type response = deliverytest.Response
	for name, tc := range map[string]struct {
		update, comment response
		class           outcome.Class
		follow          outcome.Follow
		comments        int
	}{
		"both succeed":               {response{}, response{}, outcome.Accepted, outcome.FollowNone, 1},
		"the update is lost":         {response{Drop: true}, response{}, outcome.Ambiguous, outcome.FollowRetry, 0},
		"the comment is lost":        {response{}, response{Drop: true}, outcome.Ambiguous, outcome.FollowRetry, 1},
		"the ticket is locked":       {response{}, response{Status: 403}, outcome.Rejected, outcome.FollowDeadLetter, 1},
		"the repository is archived": {response{}, response{Status: 423}, outcome.Rejected, outcome.FollowPause, 1},
	} {
		tr := newTracker(t)
		tr.updates.SetScript(deliverytest.Always(tc.update))
		tr.comments.SetScript(deliverytest.Always(tc.comment))
		got := tr.sender.Send(t.Context(), tr.msg)
		if got.Class != tc.class || got.Follow != tc.follow {
			t.Errorf("%s: got %+v, want %s and %s", name, got, tc.class, tc.follow)
		}
		if n := len(tr.comments.Calls()); n != tc.comments || got.IsIdempotent != (n == 0) {
			t.Errorf("%s: got %+v after %d comments, want %d", name, got, n, tc.comments)
		}
		if body := string(tr.updates.Calls()[0].Body); body != "update" {
			t.Errorf("%s: the update has the body %q, want its own", name, body)
		}
	}
}

func TestMessageWithoutItsUpdateAddsNoComment(t *testing.T) {
	t.Parallel()
	tr := newTracker(t)
	tr.msg.Update = nil
	if got := tr.sender.Send(t.Context(), tr.msg); got.Follow != outcome.FollowDeadLetter || len(tr.comments.Calls()) > 0 {
		t.Errorf("got %+v after %d comments, want a dead letter and none", got, len(tr.comments.Calls()))
	}
}

func TestRedirectPausesTheProviderOnlyIfTheRepositoryHasMoved(t *testing.T) {
	t.Parallel()
	for status, want := range map[int]outcome.Follow{
		301: outcome.FollowPause, 401: outcome.FollowPause,
		200: outcome.FollowDeadLetter, 405: outcome.FollowDeadLetter, 502: outcome.FollowRetry,
	} {
		tr := newTracker(t)
		tr.updates.SetScript(deliverytest.AlwaysStatus(307))
		tr.issues.SetScript(deliverytest.AlwaysStatus(status))
		got := tr.sender.Send(t.Context(), tr.msg)
		if got.Follow != want || strings.Contains(got.Message, "previousURLs") != (status == 301) {
			t.Errorf("the repository responds with %d: got %+v, want %s", status, got, want)
		}
		if probe := tr.issues.Calls()[1]; probe.Method != http.MethodGet {
			t.Errorf("the repository was checked with %s, want GET, which creates nothing", probe.Method)
		}
	}
}

func TestTicketsOfAPreviousURLContinue(t *testing.T) {
	t.Parallel()
	tr := newTracker(t)
	updates := tr.server.Endpoint("/renamed/17", deliverytest.None, nil)
	target := providertest.Target{URL: tr.server.URL() + "/renamed"}
	spec := &v1alpha1.TicketProvider{PreviousURLs: []v1alpha1.TicketURL{v1alpha1.TicketURL(tr.issues.URL() + "/")}}
	tr.msg.Thread = openWith(t, target, spec).Send(t.Context(), tr.msg).Receipt
	// The new receipt no longer depends on previousURLs.
	if got := open(t, target).Send(t.Context(), tr.msg); len(updates.Calls()) != 2 {
		t.Errorf("got %+v after %d updates, want 2", got, len(updates.Calls()))
	}
}

func TestRateLimitsAndArchivedRepositoriesDoNotBlameTheCredential(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		response   deliverytest.Response
		reason     string
		wait       time.Duration
		isArchived bool
	}{
		{deliverytest.Response{Status: 403, Header: http.Header{"Retry-After": {"5"}}}, outcome.ReasonRateLimited, 5 * time.Second, false},
		{deliverytest.Response{Status: 403, Body: "API rate limit exceeded"}, outcome.ReasonRateLimited, time.Minute, false},
		{deliverytest.Response{Status: 403, Body: "Repository was archived so is read-only."}, outcome.ReasonForbidden, 0, true},
		{deliverytest.Response{Status: 423}, outcome.ReasonForbidden, 0, true},
		{deliverytest.Response{Status: 403}, outcome.ReasonForbidden, 0, false},
	} {
		tr := newTracker(t)
		tr.issues.SetScript(deliverytest.Always(tc.response))
		tr.updates.SetScript(deliverytest.Always(tc.response))
		for _, receipt := range []string{tr.msg.Thread, ""} {
			tr.msg.Thread = receipt
			got := tr.sender.Send(t.Context(), tr.msg)
			if got.Reason != tc.reason || got.RetryAfter != tc.wait || strings.Contains(got.Message, "unarchive it") != tc.isArchived {
				t.Errorf("got %+v, want %+v", got, tc)
			}
		}
	}
}

func TestOnlyANewTicketIsRetriedAfterA404(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for _, missing := range []string{"/issues/17", "/issues/17/comments"} {
		server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
		script := func(call deliverytest.Call) deliverytest.Response {
			if strings.HasPrefix(call.Path, missing) {
				return deliverytest.Response{Status: http.StatusNotFound}
			}
			return deliverytest.Response{Body: giteaIssue}
		}
		issues := server.Endpoint("/issues", deliverytest.None, script)
		server.Endpoint("/issues/17", deliverytest.None, script)
		server.Endpoint("/issues/17/comments", deliverytest.None, script)
		sender := openWith(t, providertest.Target{URL: issues.URL()}, &v1alpha1.TicketProvider{Comment: &v1alpha1.TicketComment{}})
		body := []byte("{}")
		msg := delivery.Message{Key: "k", Body: body, Update: body, Comment: body, Time: now}
		first := sender.Send(t.Context(), msg)
		msg.Thread, msg.TicketIdentity = first.Receipt, first.TicketIdentity
		for age, want := range map[time.Duration]outcome.Follow{59 * time.Second: outcome.FollowRetry, time.Minute: outcome.FollowDeadLetter} {
			msg.TicketTime = now.Add(-age)
			if result := sender.Send(t.Context(), msg); result.Follow != want {
				t.Errorf("%s after %s: got %+v, want %v", missing, age, result, want)
			}
		}
	}
}
