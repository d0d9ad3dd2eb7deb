// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"bytes"
	"context"
	"net/http"
	"net/netip"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// loopback allows the addresses that test servers listen on.
var loopback = delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)

// sender is a minimal provider sender.
type sender struct{ *httpcall.Client }

func newSender(t *testing.T, cfg httpcall.Config) sender {
	t.Helper()
	if cfg.Network.Guard == nil {
		cfg.Network.Guard = loopback
	}
	client, err := httpcall.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return sender{client}
}

// Send classifies the response by its status code.
func (s sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	return s.Post(ctx, requestFor(msg), httpcall.ClassifyByStatus)
}

func requestFor(msg delivery.Message) httpcall.Request {
	return httpcall.Request{Header: http.Header{"Idempotency-Key": {`"` + msg.Key + `"`}}, Body: msg.Body, Time: msg.Time}
}

func newMessage() delivery.Message {
	return delivery.Message{Key: "work-item:5d0c3f8e:status:Overdue:1:ops-webhook", Body: []byte(`{"specversion":"1.0"}`), Time: time.Unix(1796115600, 0)}
}

// Some services always respond with 200 and report errors in the body.
func TestClassifierReceivesResponseBody(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: `{"ok":false,"error":"hunter2222 is archived"}`}))
	rejected := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused, HTTPStatus: 200, Message: "rejected"}
	got := newSender(t, httpcall.Config{URL: endpoint.URL(), Secrets: []string{"hunter2222"}}).Post(t.Context(), requestFor(newMessage()), func(response httpcall.Response) outcome.Result {
		if response.Status != 200 || !bytes.Contains(response.Body, []byte(`"ok":false`)) {
			t.Errorf("classifier received %d %s", response.Status, response.Body)
		}
		return rejected
	})
	checkResult(t, "sending", got, rejected)
	if want := `rejected: {"ok":false,"error":"[REDACTED] is archived"}`; got.Message != want {
		t.Errorf("%q, want %q", got.Message, want)
	}
}
