// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package channels

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"net/netip"
	"net/textproto"
	"slices"
	"strings"
	"sync"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// The TLS modes of a MailServer, named as in the API.
const (
	StartTLS = "StartTLS"
	Implicit = "Implicit"
	NoTLS    = "None"
)

// MailServer is a minimal SMTP server (RFC 5321) with STARTTLS and authentication.
type MailServer struct {
	*providertest.Inbox
	// Replies overrides the default success replies by command prefix. An empty reply closes the connection. The key ""
	// selects the greeting, and "." the reply to a message.
	Replies map[string]string
	// MessageReply returns the reply to a message. An empty reply closes the connection. If it is nil, the Inbox decides.
	MessageReply func(message providertest.Arrival) string
	// Recipient returns the reply to RCPT TO for an address. If it is nil, Replies applies.
	Recipient func(address string) string
	// Login checks the credentials. If it is nil, AUTH is accepted like any other command.
	Login func(text *textproto.Conn, mechanism, initial string) bool

	mode     string
	listener net.Listener
	tls      *tls.Config
	ca       []byte

	mu       sync.Mutex
	commands []string
	mails    [][]byte
}

// StartMailServer applies the options and starts a mail server on loopback.
func StartMailServer(ctx context.Context, mode string, options ...func(*MailServer)) (*MailServer, error) {
	identity, err := deliverytest.NewIdentity()
	if err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair(identity.Certificate, identity.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("reading the certificate of the mail server: %w", err)
	}
	s := &MailServer{
		Inbox: providertest.NewInbox(), mode: mode, ca: identity.Certificate, Replies: map[string]string{},
		tls: &tls.Config{Certificates: []tls.Certificate{pair}, MinVersion: tls.VersionTLS12},
	}
	for _, change := range options {
		change(s)
	}
	s.listener, err = (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("starting a mail server: %w", err)
	}
	go func() {
		for {
			conn, err := s.listener.Accept()
			if err != nil {
				return
			}
			go s.serve(conn)
		}
	}()
	return s, nil
}

// Target returns the server's address, with the TLS mode as the URL scheme.
func (s *MailServer) Target() providertest.Target {
	target := providertest.Target{URL: s.mode + "://" + s.listener.Addr().String()}
	if s.mode != NoTLS {
		target.CABundle = s.ca
	}
	return target
}

// Port returns the port that the server listens on.
func (s *MailServer) Port() int32 {
	return int32(netip.MustParseAddrPort(s.listener.Addr().String()).Port())
}

// CountCommands returns how often the server received a command line.
func (s *MailServer) CountCommands(line string) int {
	return len(slices.DeleteFunc(s.Commands(), func(other string) bool { return other != line }))
}

// Close closes the listener.
func (s *MailServer) Close() { _ = s.listener.Close() }

// Commands returns the commands received on all connections.
func (s *MailServer) Commands() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.commands)
}

// Mails returns the received messages.
func (s *MailServer) Mails() [][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.mails)
}

func (s *MailServer) serve(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	if s.mode == Implicit {
		conn = tls.Server(conn, s.tls)
	}
	text := textproto.NewConn(conn)
	open := s.reply(text, "", "220 mail.test ESMTP")
	for open {
		line, err := text.ReadLine()
		if err != nil {
			return
		}
		s.mu.Lock()
		s.commands = append(s.commands, line)
		s.mu.Unlock()
		verb, rest, _ := strings.Cut(line, " ")
		switch verb {
		case "EHLO":
			open = s.reply(text, line, "250-mail.test\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250-STARTTLS\r\n250 AUTH PLAIN LOGIN")
		case "STARTTLS":
			open = s.reply(text, line, "220 go ahead")
			if open {
				conn = tls.Server(conn, s.tls)
				text = textproto.NewConn(conn)
			}
		case "AUTH":
			mechanism, initial, _ := strings.Cut(rest, " ")
			if s.Login != nil && !s.Login(text, mechanism, initial) {
				open = s.reply(text, line, "535 5.7.8 "+rest+" is wrong")
				continue
			}
			open = s.reply(text, line, "235 2.7.0 welcome")
		case "RCPT":
			reply := "250 2.0.0 fine"
			if s.Recipient != nil {
				reply = s.Recipient(strings.Trim(strings.TrimPrefix(rest, "TO:"), "<>"))
			}
			open = s.reply(text, line, reply)
		case "DATA":
			open = s.reply(text, line, "354 end with a dot") && s.receive(text)
		default:
			open = s.reply(text, line, "250 2.0.0 fine") && verb != "QUIT"
		}
	}
}

// reply sends the reply to a command and reports whether the session continues.
func (s *MailServer) reply(text *textproto.Conn, line, usual string) bool {
	reply, length := usual, -1
	for begin, other := range s.Replies {
		if strings.HasPrefix(line, begin) && len(begin) > length && (begin != "" || line == "") {
			reply, length = other, len(begin)
		}
	}
	return reply != "" && text.PrintfLine("%s", reply) == nil
}

// receive reads a message and replies as scripted. It reports whether the session continues.
func (s *MailServer) receive(text *textproto.Conn) bool {
	raw, err := io.ReadAll(text.DotReader())
	if err != nil {
		return false // The message is incomplete.
	}
	s.mu.Lock()
	s.mails = append(s.mails, raw)
	s.mu.Unlock()
	if s.MessageReply != nil {
		reply := s.MessageReply(parseArrival(raw))
		return reply != "" && text.PrintfLine("%s", reply) == nil
	}
	gone := make(chan struct{})
	go func() {
		_, _ = text.R.Peek(1)
		close(gone)
	}()
	switch s.Receive(parseArrival(raw), gone) {
	case providertest.Accept:
		if !s.reply(text, ".", "250 2.0.0 queued as 4711") {
			return false
		}
	case providertest.Reject:
		_ = text.PrintfLine("554 5.7.1 this looks like spam")
	case providertest.Disconnect, providertest.Wait:
		return false
	}
	<-gone
	return true
}

// parseArrival recovers the idempotency key and the payload from a message.
func parseArrival(raw []byte) providertest.Arrival {
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return providertest.Arrival{}
	}
	id, _, _ := strings.Cut(strings.Trim(m.Header.Get("Message-ID"), "<>"), "@")
	subject, text, html := ReadMail(m)
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(struct {
		Subject    string `json:"subject"`
		Importance string `json:"importance,omitempty"`
		Text       string `json:"text"`
		HTML       string `json:"html"`
	}{subject, m.Header.Get("Importance"), text, html})
	return providertest.Arrival{Key: strings.ReplaceAll(id, ".", ":"), Body: bytes.TrimSpace(body.Bytes())}
}

// ReadMail decodes the subject and bodies of a message. Parts that cannot be decoded are empty.
func ReadMail(m *mail.Message) (subject, text, html string) {
	subject, _ = new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	_, params, _ := mime.ParseMediaType(m.Header.Get("Content-Type"))
	parts := multipart.NewReader(m.Body, params["boundary"])
	next := func() string {
		part, err := parts.NextRawPart()
		if err != nil {
			return ""
		}
		content := io.Reader(part)
		switch part.Header.Get("Content-Transfer-Encoding") {
		case "quoted-printable":
			content = quotedprintable.NewReader(part)
		case "base64":
			content = base64.NewDecoder(base64.StdEncoding, part)
		}
		read, _ := io.ReadAll(content)
		return strings.ReplaceAll(string(read), "\r\n", "\n")
	}
	return subject, next(), next()
}
