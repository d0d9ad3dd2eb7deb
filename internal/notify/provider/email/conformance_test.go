// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"bytes"
	"net"
	"net/mail"
	"net/netip"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// network allows the loopback addresses of the test servers.
var network = delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}

// startServer starts a mock SMTP server after applying the options.
func startServer(t *testing.T, mode email.TLSMode, options ...func(*channels.MailServer)) *channels.MailServer {
	t.Helper()
	server, err := channels.StartMailServer(t.Context(), string(mode), options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server
}

// readSingleMessage returns the only message that the server received.
func readSingleMessage(t *testing.T, server *channels.MailServer) *mail.Message {
	t.Helper()
	mails := server.Mails()
	if len(mails) != 1 {
		t.Fatalf("%d e-mails arrived, want 1", len(mails))
	}
	m, err := mail.ReadMessage(bytes.NewReader(mails[0]))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// configFor returns a Config for the target server.
func configFor(t *testing.T, target providertest.Target) email.Config {
	t.Helper()
	mode, address, _ := strings.Cut(target.URL, "://")
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		t.Fatal(err)
	}
	number, err := strconv.Atoi(port)
	if err != nil {
		t.Fatal(err)
	}
	return email.Config{
		Host: host, Port: number, TLS: email.TLSMode(mode), CABundle: target.CABundle, Network: network,
		From: "Work items <work@example.com>", To: []string{"ops@example.com"}, Timeout: time.Minute, ReplyTimeout: time.Minute,
	}
}

func newSender(t *testing.T, cfg email.Config) *email.Sender {
	t.Helper()
	sender, err := email.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

func TestSenderConformance(t *testing.T) {
	t.Parallel()
	receivers := map[string]func(*testing.T) providertest.Receiver{}
	for _, mode := range []email.TLSMode{email.None, email.StartTLS, email.Implicit} {
		receivers["TLS "+string(mode)] = func(t *testing.T) providertest.Receiver {
			t.Helper()
			return startServer(t, mode)
		}
	}
	body, _ := email.Type{}.Render(nil, overdue())
	providertest.RunConformance(t, providertest.Subject{
		SendsKeys: true, Body: []byte(body), Receivers: receivers,
		New: func(t *testing.T, target providertest.Target) delivery.Sender {
			t.Helper()
			cfg := configFor(t, target)
			if cfg.TLS != email.None && target.Credential != "" {
				cfg.Username, cfg.Password = "operator", target.Credential
			}
			return newSender(t, cfg)
		},
	})
}
