// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket_test

import (
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// created has no identity, so the ticket is never read.
const created = `{"number":17}`

func open(t *testing.T, target providertest.Target) delivery.Sender {
	t.Helper()
	return openWith(t, target, &v1alpha1.TicketProvider{})
}

func openWith(t *testing.T, target providertest.Target, spec *v1alpha1.TicketProvider) delivery.Sender {
	t.Helper()
	secrets := map[string]string{"url": target.URL, "ca": string(target.CABundle), "token": "Bearer " + target.Credential}
	ref := func(key string) v1alpha1.SecretKeyReference {
		return v1alpha1.SecretKeyReference{Name: "tracker", Key: key}
	}
	spec.URL = target.URL
	spec.IDField = "number"
	if target.URLIsSecret {
		spec.URL, spec.URLFrom = "", &v1alpha1.SecretSource{SecretKeyRef: ref("url")}
	}
	if target.CABundle != nil {
		spec.TLS = &v1alpha1.WebhookTLS{CASecretRef: ref("ca")}
	}
	if target.Credential != "" {
		spec.Headers = []v1alpha1.WebhookHeader{{Name: "Authorization", ValueFrom: &v1alpha1.SecretSource{SecretKeyRef: ref("token")}}}
	}
	sender, err := ticket.Type{}.Open(&v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{Ticket: spec}},
		func(ref v1alpha1.SecretKeyReference) (string, error) { return secrets[ref.Key], nil },
		delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

func TestSenderConformance(t *testing.T) {
	t.Parallel()
	providertest.RunConformance(t, providertest.Subject{New: open, HTTP: &providertest.HTTP{
		Dialect: deliverytest.None, SuccessBody: created,
		NotFoundStatuses: []int{http.StatusMethodNotAllowed, http.StatusGone},
		Credential:       func(call deliverytest.Call) string { return call.Header.Get("Authorization") },
		ExpectedResult: func(status int, body string) outcome.Result {
			if body == created {
				return httpcall.FromStatus(status)
			}
			return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowHold, Reason: outcome.ReasonUnclearAnswer, HTTPStatus: status}
		},
	}})
}

func TestOnlyAPlainIDBecomesTheReceipt(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for body, want := range map[string]string{
		giteaIssue:                           "17",
		`{"number":"OPS-17_a"}`:              "OPS-17_a",
		`{"number":12345678901234567890123}`: "12345678901234567890123",
		`{"number":17,"body":"` + strings.Repeat("x", 1<<16) + `"}`: "17",
		`{"number":17`:              "",
		`{"number":"../../admin"}`:  "",
		`{"number":"1?sudo=root"}`:  "",
		`{"number":"s3cret-token"}`: "",
		`{"number":1.5}`:            "",
		`{"number":null}`:           "",
		`{"issue":{"number":17}}`:   "",
		`[{"number":17}]`:           "",
		`<html>Sign in</html>`:      "",
	} {
		endpoint := server.Endpoint("/issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: body}))
		got := open(t, providertest.Target{URL: endpoint.URL(), Credential: "s3cret-token"}).Send(t.Context(), delivery.Message{Key: "k", Body: []byte("{}")})
		if id, _, _ := strings.Cut(got.Receipt, "@"); id != want || (got.Follow == outcome.FollowHold) != (want == "") || got.IsIdempotent {
			t.Errorf("%.40s: got %+v, want the ID %q", body, got, want)
		}
	}
}

func TestMessagesWithAReceiptUpdateTheirTicket(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	creations := server.Endpoint("/issues", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: created}))
	updates := server.Endpoint("/issues/17", deliverytest.None, nil)
	sender, msg := open(t, providertest.Target{URL: creations.URL() + "?token=old"}), delivery.Message{Key: "k", Body: []byte("{}")}
	msg.Thread, msg.IsFollowUp = sender.Send(t.Context(), msg).Receipt, true

	server.Endpoint("/issues/", deliverytest.None, nil) // For the probes of the next URL.
	sender = open(t, providertest.Target{URL: creations.URL() + "/?token=new"})
	for status, want := range map[int]outcome.Follow{
		200: outcome.FollowNone, 500: outcome.FollowRetry, 401: outcome.FollowPause,
		404: outcome.FollowDeadLetter, 410: outcome.FollowDeadLetter,
	} {
		updates.SetScript(deliverytest.AlwaysStatus(status))
		got := sender.Send(t.Context(), msg)
		if got.Follow != want || !got.IsIdempotent || (got.Receipt == msg.Thread) != (status == 200) ||
			(got.Reason == outcome.ReasonTicketNotFound) != (want == outcome.FollowDeadLetter) {
			t.Errorf("status %d: got %+v, want %s", status, got, want)
		}
	}
	if call := updates.Calls()[0]; call.Method != http.MethodPatch || call.Query != "token=new" || len(creations.Calls()) != 1 {
		t.Errorf("the update was %s with the query %s, after %d creations", call.Method, call.Query, len(creations.Calls()))
	}

	// The ID 17 belongs to an unrelated ticket in another repository.
	other := server.Endpoint("/other", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: created}))
	moved := open(t, providertest.Target{URL: other.URL()})
	if got := moved.Send(t.Context(), msg); got.Follow != outcome.FollowDeadLetter || len(other.Calls()) > 0 {
		t.Errorf("a follow-up got %+v after %d creations, want no request", got, len(other.Calls()))
	}
	msg.IsFollowUp = false
	if got := moved.Send(t.Context(), msg); got.Receipt == "" || got.Receipt == msg.Thread || len(server.UnmatchedRequests()) > 0 {
		t.Errorf("an escalation got %+v, want a new ticket; unmatched requests: %v", got, server.UnmatchedRequests())
	}
}
