// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// lateBody is a receiver that sends its headers at once, and its body after a delay.
type lateBody struct {
	status int
	body   string
	delay  time.Duration
}

func (l lateBody) RoundTrip(req *http.Request) (*http.Response, error) {
	body, writer := io.Pipe()
	go func() {
		select {
		case <-time.After(l.delay):
			_, _ = io.WriteString(writer, l.body)
			_ = writer.Close()
		case <-req.Context().Done():
			writer.CloseWithError(context.Cause(req.Context()))
		}
	}()
	return &http.Response{StatusCode: l.status, Header: http.Header{}, Body: body}, nil
}

func TestLateBodyIsAwaitedWhereItDecides(t *testing.T) {
	t.Parallel()
	const url, timeout, late, never = "http://receiver.invalid/issues", 10 * time.Second, 2 * time.Second, time.Hour
	type opener func(delivery.Network) (delivery.Sender, error)
	hook := func(n delivery.Network) (delivery.Sender, error) {
		return webhook.New(webhook.Config{URL: url, Network: n})
	}
	pager := func(n delivery.Network) (delivery.Sender, error) {
		return pagerduty.New(httpcall.Config{URL: url, Network: n}, "routing-secret")
	}
	chat := func(channel string) opener {
		return func(n delivery.Network) (delivery.Sender, error) {
			return slack.New(slack.Config{HTTP: httpcall.Config{URL: url, Network: n}, Channel: channel})
		}
	}
	tracker := func(n delivery.Network) (delivery.Sender, error) {
		spec := v1alpha1.NotificationProviderSpec{Ticket: &v1alpha1.TicketProvider{URL: url, IDField: "number"}}
		return ticket.Type{}.Open(&v1alpha1.NotificationProvider{Spec: spec}, nil, n)
	}
	for name, tc := range map[string]struct {
		open            opener
		receiver        lateBody
		took            time.Duration
		reason, message string
	}{
		"Slack confirms":          {chat(""), lateBody{200, "ok", late}, late, outcome.ReasonAccepted, ""},
		"Slack rejects":           {chat("#ops"), lateBody{200, `{"ok":false,"error":"invalid_auth"}`, late}, late, outcome.ReasonUnauthorized, ""},
		"Slack stalls":            {chat(""), lateBody{200, "ok", never}, timeout, outcome.ReasonUnclearAnswer, "increase spec.timeout"},
		"a ticket is created":     {tracker, lateBody{201, `{"number":17}`, late}, late, outcome.ReasonAccepted, "ticket 17"},
		"a tracker limits":        {tracker, lateBody{403, "rate limit exceeded", late}, late, outcome.ReasonRateLimited, ""},
		"a tracker stalls":        {tracker, lateBody{201, `{"number":17}`, never}, timeout, outcome.ReasonUnclearAnswer, "increase spec.timeout"},
		"PagerDuty rejects a key": {pager, lateBody{400, "Invalid routing key", late}, late, outcome.ReasonUnauthorized, ""},
		"PagerDuty accepts":       {pager, lateBody{202, "", never}, time.Second, outcome.ReasonAccepted, ""},
		"a webhook accepts":       {hook, lateBody{200, "", never}, time.Second, outcome.ReasonAccepted, ""},
		"a webhook rejects":       {hook, lateBody{400, "", never}, time.Second, outcome.ReasonRefused, ""},
		"a webhook fails":         {hook, lateBody{500, "", never}, time.Second, outcome.ReasonServerError, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			sender, err := tc.open(delivery.Network{Transport: tc.receiver})
			if err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			start := time.Now()
			got := sender.Send(ctx, delivery.Message{Key: "key", Body: []byte(`{"text":"Overdue"}`), Time: start})
			if took := time.Since(start); took != tc.took || got.Reason != tc.reason || !strings.Contains(got.Message, tc.message) {
				t.Errorf("%s: got %+v after %s, want %s and %q after %s", name, got, took, tc.reason, tc.message, tc.took)
			}
			if strings.Contains(got.Message, "idField") {
				t.Errorf("%s: got %q, want idField not to be blamed", name, got.Message)
			}
		})
	}
}
