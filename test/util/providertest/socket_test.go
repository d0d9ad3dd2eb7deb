// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// socketType is a minimal provider type that does not use HTTP. It writes each message as a line to a Unix socket and
// reads one line as the response. Its settings are in annotations; a real type would have a field in the spec.
type socketType struct{}

var _ provider.Type = socketType{}

var password = v1alpha1.SecretKeyReference{Name: "socket", Key: "password"}

func (socketType) Secrets(*v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	return []v1alpha1.SecretKeyReference{password}
}

func (socketType) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration { return 0 }

func (socketType) Timeout(*v1alpha1.NotificationProvider) time.Duration { return 10 * time.Minute }

func (socketType) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return event.Data.Title + " was due at " + event.Data.DueTime, "text/plain"
}

func (socketType) Open(p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), _ delivery.Network) (delivery.Sender, error) {
	secretWord, err := secret(password)
	if err != nil {
		return nil, err
	}
	path := p.Annotations["path"]
	return socketSender{path: path, password: secretWord, redactor: delivery.NewRedactor(secretWord, path)}, nil
}

type socketSender struct {
	path, password string
	redactor       *delivery.Redactor
}

func (socketSender) Close() {}

func (s socketSender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	if ctx.Err() != nil {
		return delivery.StoppedBefore(ctx, s.redactor)
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "unix", s.path)
	if err != nil {
		return outcome.NotSent(outcome.ReasonConnectionFailed, s.redactor.Error(err))
	}
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	response := ""
	_, err = fmt.Fprintf(conn, "%s %s %q\n", s.password, msg.Key, msg.Body)
	if err == nil {
		response, err = bufio.NewReader(conn).ReadString('\n')
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return delivery.StoppedInFlight(ctx, s.redactor)
	case err != nil:
		return outcome.NoResponse(outcome.ReasonConnectionLost, s.redactor.Error(err))
	case response == "yes\n":
		return outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted, Message: "accepted"}
	}
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused, Message: s.redactor.Text(response)}
}

// socket is the receiver for socketType.
type socket struct {
	*providertest.Inbox
	path     string
	listener net.Listener
}

func startSocket(t *testing.T) providertest.Receiver {
	t.Helper()
	dir, err := os.MkdirTemp("", "s") //nolint:usetesting // The path of a socket must be short.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	s := &socket{Inbox: providertest.NewInbox(), path: filepath.Join(dir, "s")}
	s.listener, err = (&net.ListenConfig{}).Listen(t.Context(), "unix", s.path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	go func() {
		for {
			conn, err := s.listener.Accept()
			if err != nil {
				return
			}
			go s.serve(conn)
		}
	}()
	return s
}

func (s *socket) serve(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	reader := bufio.NewReader(conn)
	line, err := reader.ReadString('\n')
	fields := strings.SplitN(strings.TrimSpace(line), " ", 3)
	if err != nil || len(fields) != 3 {
		return
	}
	body, err := strconv.Unquote(fields[2])
	if err != nil {
		return
	}
	gone := make(chan struct{})
	go func() {
		_, _ = reader.ReadByte()
		close(gone)
	}()
	switch s.Receive(providertest.Arrival{Key: fields[1], Body: []byte(body)}, gone) {
	case providertest.Accept:
		_, _ = io.WriteString(conn, "yes\n")
	case providertest.Reject:
		_, _ = io.WriteString(conn, "no to "+line)
	case providertest.Disconnect, providertest.Wait:
	}
}

func (s *socket) Target() providertest.Target { return providertest.Target{URL: s.path} }

func (s *socket) Close() { _ = s.listener.Close() }

func TestNonHTTPTypeConformance(t *testing.T) {
	t.Parallel()
	providertest.RunConformance(t, providertest.Subject{
		SendsKeys: true,
		Receivers: map[string]func(*testing.T) providertest.Receiver{"Unix socket": startSocket},
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			p := &v1alpha1.NotificationProvider{}
			p.Annotations = map[string]string{"path": target.URL}
			sender, err := socketType{}.Open(p, func(ref v1alpha1.SecretKeyReference) (string, error) {
				if !slices.Contains(socketType{}.Secrets(p), ref) {
					t.Errorf("Secrets() does not list %v, which Open reads", ref)
				}
				return target.Credential + "-", nil
			}, delivery.Network{})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(sender.Close)
			return sender
		},
	})
}
