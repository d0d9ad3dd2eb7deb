// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket_test

import (
	"context"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

const giteaIssue = `{"id":70,"number":17,"created_at":"2026-12-01T09:00:00Z"}`

// sendAfterCreation creates a ticket, and sends a second message while the tracker responds to GET with read. It returns the
// result and the methods of that message's requests.
func sendAfterCreation(t *testing.T, creation string, read deliverytest.Response, isFollowUp bool) (outcome.Result, string) {
	t.Helper()
	return sendTwice(t, creation, deliverytest.Response{Body: creation}, read, isFollowUp)
}

// sendTwice is sendAfterCreation for a tracker that responds to GET with firstRead during the first message.
func sendTwice(t *testing.T, creation string, firstRead, read deliverytest.Response, isFollowUp bool) (outcome.Result, string) {
	t.Helper()
	var isCreated atomic.Bool
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	issues := server.Endpoint("/issues", deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
		if call.Method == http.MethodGet && !isCreated.Load() {
			return firstRead
		}
		return deliverytest.Response{Body: creation}
	})
	issue := server.Endpoint("/issues/17", deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
		if call.Method != http.MethodGet {
			return deliverytest.Response{}
		}
		if isCreated.Load() {
			return read
		}
		return firstRead
	})
	sender := openWith(t, providertest.Target{URL: issues.URL()}, &v1alpha1.TicketProvider{})
	msg := delivery.Message{Key: "k", Body: []byte("{}")}
	first := sender.Send(t.Context(), msg)
	if first.Class != outcome.Accepted || first.Receipt == "" {
		t.Fatalf("the creation got %+v, want it accepted with a receipt", first)
	}
	isCreated.Store(true)
	earlierCalls := len(issue.Calls())
	earlierListCalls := len(issues.Calls())
	msg.Thread = first.Receipt
	msg.TicketIdentity = first.TicketIdentity
	msg.IsFollowUp = isFollowUp
	result := sender.Send(t.Context(), msg)
	var methods []string
	for _, call := range slices.Concat(issue.Calls()[earlierCalls:], issues.Calls()[earlierListCalls:]) {
		methods = append(methods, call.Method)
	}
	if result.Class == outcome.Accepted && result.TicketIdentity != first.TicketIdentity {
		t.Errorf("got the identity %q, want %q", result.TicketIdentity, first.TicketIdentity)
	}
	return result, strings.Join(methods, " ")
}

func TestOnlyTheCreatedTicketIsUpdated(t *testing.T) {
	t.Parallel()
	longText := strings.Repeat("x", 1<<15)
	for name, tc := range map[string]struct{ creation, read, want string }{
		"same ticket":        {giteaIssue, giteaIssue, "GET PATCH"},
		"another repository": {giteaIssue, `{"id":71,"number":17,"created_at":"2026-12-01T09:00:00Z"}`, "GET POST"},
		"another server":     {giteaIssue, `{"id":70,"number":17,"created_at":"2026-12-02T09:00:00Z"}`, "GET POST"},
		"another time zone":  {giteaIssue, `{"id":70,"number":17,"created_at":"2026-12-01T10:00:00.123+01:00"}`, "GET PATCH"},
		"long notes":         {giteaIssue, `{"id":70,"body":"` + longText + `"}`, "GET PATCH"},
		"long stranger":      {giteaIssue, `{"id":71,"body":"` + longText + `"}`, "GET POST"},
		"only a text ID":     {`{"id":"10000","number":17}`, `{"id":"10001","fields":{}}`, "GET POST"},
		"wrapped ticket":     {giteaIssue, `{"issue":{"id":70}}`, "GET PATCH"},
		"no identity":        {`{"number":17}`, giteaIssue, "PATCH"},
	} {
		result, methods := sendAfterCreation(t, tc.creation, deliverytest.Response{Body: tc.read}, false)
		if methods != tc.want || result.Class != outcome.Accepted {
			t.Errorf("%s: got %+v after %s, want it accepted after %s", name, result, methods, tc.want)
		}
	}
}

func TestFollowUpForAnUnrelatedTicketIsDeadLetteredWithoutQuotingIt(t *testing.T) {
	t.Parallel()
	result, methods := sendAfterCreation(t, giteaIssue, deliverytest.Response{Body: `{"id":71,"title":"Salaries"}`}, true)
	if methods != "GET" || result.Follow != outcome.FollowDeadLetter || result.Reason != outcome.ReasonTicketMismatch {
		t.Errorf("got %+v after %s, want TicketMismatch after GET", result, methods)
	}
	if strings.Contains(result.Message, "Salaries") || result.Receipt != "" {
		t.Errorf("got %+v, want nothing of the other ticket", result)
	}
}

func TestTemporaryFailureOfTheCheckDelaysTheUpdate(t *testing.T) {
	t.Parallel()
	for _, read := range []deliverytest.Response{{Status: 502}, {Status: 429}, {Status: 403, Body: "API rate limit exceeded"}, {Drop: true}} {
		result, methods := sendAfterCreation(t, giteaIssue, read, true)
		isOnlyRead := methods == "GET" || (read.Drop && methods == "GET GET") //nolint:dupword // Go repeats a read on a dropped connection.
		if !isOnlyRead || result.Follow != outcome.FollowRetry || !result.IsIdempotent {
			t.Errorf("%+v: got %+v after %s, want a retry after GET", read, result, methods)
		}
	}
}

func TestTicketIsUpdatedWithATokenOrGatewayThatAllowsOnlyWrites(t *testing.T) {
	t.Parallel()
	for _, status := range []int{301, 400, 401, 403, 404, 405, 501} {
		denial := deliverytest.Response{Status: status}
		for _, firstRead := range []deliverytest.Response{denial, {Status: 502}, {Status: 429}, {Drop: true}} {
			result, methods := sendTwice(t, giteaIssue, firstRead, denial, true)
			if methods != "GET PATCH" || result.Class != outcome.Accepted {
				t.Errorf("%+v, then %d: got %+v after %s, want it accepted after GET PATCH", firstRead, status, result, methods)
			}
		}
	}
}

func TestFailureOfTheFirstReadKeepsTheCheck(t *testing.T) {
	t.Parallel()
	stranger := deliverytest.Response{Body: `{"id":71}`}
	for _, read := range []deliverytest.Response{
		{Status: 502}, {Status: 429}, {Status: 403, Body: "API rate limit exceeded"}, {Drop: true}, {Status: 403}, {Status: 404},
	} {
		result, methods := sendTwice(t, giteaIssue, read, stranger, true)
		if methods != "GET" || result.Reason != outcome.ReasonTicketMismatch {
			t.Errorf("%+v: got %+v after %s, want TicketMismatch after GET", read, result, methods)
		}
		result, methods = sendTwice(t, giteaIssue, read, deliverytest.Response{Status: 502}, true)
		if methods != "GET" || result.Follow != outcome.FollowRetry {
			t.Errorf("%+v, then 502: got %+v after %s, want a retry after GET", read, result, methods)
		}
	}
}

func TestTicketThatCanNoLongerBeReadIsNotUpdated(t *testing.T) {
	t.Parallel()
	for status, want := range map[int]outcome.Follow{
		301: outcome.FollowDeadLetter, 400: outcome.FollowDeadLetter, 401: outcome.FollowPause, 403: outcome.FollowPause,
		404: outcome.FollowDeadLetter, 405: outcome.FollowDeadLetter, 501: outcome.FollowDeadLetter,
	} {
		for _, isFollowUp := range []bool{true, false} {
			result, methods := sendAfterCreation(t, giteaIssue, deliverytest.Response{Status: status}, isFollowUp)
			if strings.Trim(methods, "GET ") != "" || result.Class != outcome.Rejected || result.Follow != want {
				t.Errorf("%d: got %+v after %s, want a rejection with %v after no request but GET", status, result, methods, want)
			}
		}
	}
}

func TestResponseWithoutATicketIDIsNotQuoted(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	issues := server.Endpoint("/issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: `{"session":"tok-4711"}`}))
	sender := openWith(t, providertest.Target{URL: issues.URL()}, &v1alpha1.TicketProvider{})
	result := sender.Send(t.Context(), delivery.Message{Key: "k", Body: []byte("{}")})
	if result.Reason != outcome.ReasonUnclearAnswer || strings.Contains(result.Message, "tok-4711") {
		t.Errorf("got %+v, want UnclearAnswer without the body", result)
	}
}

func TestPageOfAGatewayDoesNotShowThatATicketCanBeRead(t *testing.T) {
	t.Parallel()
	result, _ := sendTwice(t, giteaIssue, deliverytest.Response{Status: 403}, deliverytest.Response{Body: "<html>Maintenance</html>"}, true)
	if result.Class != outcome.Accepted || !strings.HasSuffix(result.TicketIdentity, outcome.UnreadSuffix) {
		t.Errorf("got %+v, want the update to be accepted, and the ticket to stay unread", result)
	}
}

func TestCreationForAReceiptOfAnotherURLIsAnnounced(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	issues := server.Endpoint("/issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: `{"number":17}`}))
	var callsAtAnnouncements []int
	announce := func(context.Context) { callsAtAnnouncements = append(callsAtAnnouncements, len(issues.Calls())) }
	msg := delivery.Message{Key: "k", Body: []byte("{}"), Thread: "17@ab", BeforeCreation: announce}
	result := open(t, providertest.Target{URL: issues.URL()}).Send(t.Context(), msg)
	if result.Class != outcome.Accepted || !slices.Equal(callsAtAnnouncements, []int{0}) {
		t.Errorf("got %+v with announcements after %v requests, want one before the creation", result, callsAtAnnouncements)
	}
}

func TestTicketThatGitLabHasMovedIsNotReopened(t *testing.T) {
	t.Parallel()
	for _, description := range []string{"", strings.Repeat("x", 1<<20)} {
		read := func(movedTo string) deliverytest.Response {
			return deliverytest.Response{Body: `{"id":70,"description":"` + description + `","moved_to_id":` + movedTo + `}`}
		}
		for _, firstRead := range []deliverytest.Response{read("null"), {Status: 502}} {
			result, methods := sendTwice(t, giteaIssue, firstRead, read("93"), false)
			if strings.Contains(methods, "P") || result.Reason != outcome.ReasonTicketNotFound || !strings.Contains(result.Message, "was moved") {
				t.Errorf("got %+v after %s, want TicketNotFound without a write", result, methods)
			}
		}
		if result, methods := sendAfterCreation(t, giteaIssue, read("null"), false); methods != "GET PATCH" {
			t.Errorf("got %+v after %s, want the update of a ticket that has not moved", result, methods)
		}
	}
}

func TestReadAnnouncesNoBodyOverHTTP2(t *testing.T) {
	t.Parallel()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor != 2 || (r.Method == http.MethodGet && r.ContentLength != 0) {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		_, _ = io.WriteString(w, giteaIssue)
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	result := open(t, providertest.Target{URL: server.URL, CABundle: authority}).Send(t.Context(), delivery.Message{Key: "k", Body: []byte("{}")})
	if result.Class != outcome.Accepted || strings.HasSuffix(result.TicketIdentity, outcome.UnreadSuffix) {
		t.Errorf("got %+v, want a ticket that could be read", result)
	}
}
