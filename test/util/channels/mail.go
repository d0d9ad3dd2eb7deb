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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/providertest"
)

// The ways in which a MailServer speaks TLS, as the API calls them.
const (
	StartTLS = "StartTLS"
	Implicit = "Implicit"
	NoTLS    = "None"
)

// MailServer is a mail server that speaks as much SMTP as a client needs, RFC 5321, with STARTTLS
// and logins.
type MailServer struct {
	*providertest.Inbox
	// Replies are given to commands that begin so, instead of those that accept everything; an
	// empty one ends the connection. The key "" is for the greeting, and "." for an e-mail.
	Replies map[string]string
	// Answer gives the reply to an e-mail, and an empty one ends the connection; nil leaves it to
	// the Inbox.
	Answer func(message providertest.Arrival) string
	// Recipient returns the reply to RCPT TO for an address. If it is nil, Replies applies.
	Recipient func(address string) string
	// Login checks a login; nil accepts the command AUTH as any other.
	Login func(text *textproto.Conn, mechanism, initial string) bool

	mode     string
	listener net.Listener
	tls      *tls.Config
	ca       []byte

	mu    sync.Mutex
	heard []string
	mails [][]byte
}

// StartMailServer starts a mail server on loopback. How changes it before.
func StartMailServer(ctx context.Context, mode string, how ...func(*MailServer)) (*MailServer, error) {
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
	for _, change := range how {
		change(s)
	}
	if s.listener, err = (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0"); err != nil {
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

// Target has the mode as its scheme.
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
	return len(slices.DeleteFunc(s.Heard(), func(other string) bool { return other != line }))
}

// Leave ends the server.
func (s *MailServer) Leave() { _ = s.listener.Close() }

// Heard are the commands that were heard, on all connections.
func (s *MailServer) Heard() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.heard)
}

// Mails are the e-mails that have arrived.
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
		s.heard = append(s.heard, line)
		s.mu.Unlock()
		verb, rest, _ := strings.Cut(line, " ")
		switch verb {
		case "EHLO":
			open = s.reply(text, line, "250-mail.test\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250-STARTTLS\r\n250 AUTH PLAIN LOGIN")
		case "STARTTLS":
			if open = s.reply(text, line, "220 go ahead"); open {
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

// reply replies to a line, and tells whether the conversation goes on.
func (s *MailServer) reply(text *textproto.Conn, line, usual string) bool {
	reply, length := usual, -1
	for begin, other := range s.Replies {
		if strings.HasPrefix(line, begin) && len(begin) > length && (begin != "" || line == "") {
			reply, length = other, len(begin)
		}
	}
	return reply != "" && text.PrintfLine("%s", reply) == nil
}

// receive takes an e-mail, and does with it what it is to do.
func (s *MailServer) receive(text *textproto.Conn) bool {
	raw, err := io.ReadAll(text.DotReader())
	if err != nil {
		return false // It has no end.
	}
	s.mu.Lock()
	s.mails = append(s.mails, raw)
	s.mu.Unlock()
	if s.Answer != nil {
		reply := s.Answer(arrival(raw))
		return reply != "" && text.PrintfLine("%s", reply) == nil
	}
	gone := make(chan struct{})
	go func() {
		_, _ = text.R.Peek(1)
		close(gone)
	}()
	switch s.Take(arrival(raw), gone) {
	case providertest.Accept:
		if !s.reply(text, ".", "250 2.0.0 queued as 4711") {
			return false
		}
	case providertest.Refuse:
		_ = text.PrintfLine("554 5.7.1 this looks like spam")
	case providertest.BreakOff, providertest.Wait:
		return false
	}
	<-gone
	return true
}

// arrival turns an e-mail back into the key and the body that it was made of.
func arrival(raw []byte) providertest.Arrival {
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

// ReadMail returns what a mail program shows; pieces that cannot be read are empty.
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
