// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"bytes"
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// emailKey is the context key that marks a call as an email.
type emailKey struct{}

func isEmail(req *http.Request) bool { return req.Context().Value(emailKey{}) != nil }

// MailServer starts a mail server and returns its address. After the final dot, each message is handled as a call to
// this world's endpoint at path, whose response determines the SMTP reply.
func (w *World) MailServer(t *testing.T, path string) (host string, port int32) {
	t.Helper()
	server, err := channels.StartMailServer(t.Context(), channels.NoTLS, func(s *channels.MailServer) {
		s.MessageReply = func(message providertest.Arrival) string { return w.handleEmail(t.Context(), path, message.Body) }
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	_, address, _ := strings.Cut(server.Target().URL, "://")
	host, text, err := net.SplitHostPort(address)
	if err != nil {
		t.Fatal("parsing the mail server's address:", err)
	}
	number, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		t.Fatal("parsing the mail server's port:", err)
	}
	return host, int32(number)
}

// handleEmail returns the SMTP reply to a message, or "" for no reply.
func (w *World) handleEmail(ctx context.Context, path string, body []byte) (reply string) {
	sender := w.holderOf(ctx, body)
	if m := w.manager(sender); m != nil && m.Crashed() {
		return "" // The gateway also drops the calls of a crashed process.
	}
	defer func() {
		if cause := recover(); cause != nil && cause != http.ErrAbortHandler { //nolint:errorlint // panic values are compared as net/http does
			panic(cause)
		}
	}()
	recorder := httptest.NewRecorder()
	req := httptest.NewRequestWithContext(context.WithValue(ctx, emailKey{}, true), http.MethodPost, "/"+path, bytes.NewReader(body))
	req.Header.Set("User-Agent", sender)
	w.all.serve(recorder, req)
	if recorder.Code >= http.StatusMultipleChoices {
		return "451 4.3.0 try again later"
	}
	return "250 2.0.0 queued"
}

// holderOf returns the identity of the manager that holds a notification's claim, because an email does not identify
// the process that sent it.
func (w *World) holderOf(ctx context.Context, body []byte) string {
	ob := w.notificationOf(ctx, body)
	if ob == nil {
		return ""
	}
	lease := &coordinationv1.Lease{}
	if err := w.all.Client.Get(ctx, client.ObjectKeyFromObject(ob), lease); err != nil || lease.Spec.HolderIdentity == nil {
		return ""
	}
	return *lease.Spec.HolderIdentity
}
