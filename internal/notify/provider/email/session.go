// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/textproto"
	"strings"

	"github.com/wneessen/go-mail/smtp"
)

// maxHeard limits the bytes read from the server in one session, which would otherwise be unbounded.
const maxHeard = 256 << 10

// heard is a connection with a read limit.
type heard struct {
	net.Conn
	reader io.Reader
}

// Read implements net.Conn.
func (h heard) Read(p []byte) (int, error) { return h.reader.Read(p) }

// begin runs the session up to, but not including, the terminating dot. Its errors are annotated with the step.
func (s *Sender) begin(ctx context.Context, conn net.Conn, l letter) (transfer, error) {
	conn = heard{conn, io.LimitReader(conn, maxHeard)}
	if s.cfg.TLS == Implicit {
		secured := tls.Client(conn, s.tls)
		if err := secured.HandshakeContext(ctx); err != nil {
			return transfer{}, &failure{encrypting, err}
		}
		conn = secured
	}
	client, err := smtp.NewClient(conn, s.cfg.Host)
	if err != nil {
		return transfer{}, &failure{greeting, err}
	}
	t := transfer{client: client}
	if err = s.introduce(client); err == nil {
		_, offered := client.Extension("AUTH")
		t.mechanisms = strings.Fields(strings.ToUpper(offered))
		err = failed(loggingIn, s.authenticate(client, t.mechanisms))
	}
	if err == nil {
		err = s.envelope(client, l.recipients)
	}
	if err == nil {
		t.data, err = client.Data()
		err = failed(writing, err)
	}
	if err != nil {
		leave(client)
		return t, err
	}
	_, err = t.data.Write(l.text)
	return t, failed(writing, err)
}

// introduce sends EHLO and starts TLS.
func (s *Sender) introduce(client *smtp.Client) error {
	if err := client.Hello(cmp.Or(s.cfg.Hello, s.domain)); err != nil {
		return &failure{greeting, err}
	}
	if s.cfg.TLS == StartTLS {
		if offered, _ := client.Extension("STARTTLS"); !offered {
			return &failure{encrypting, errors.New("the server does not offer STARTTLS")}
		}
		if err := client.StartTLS(s.tls); err != nil {
			return &failure{encrypting, err}
		}
	}
	return nil
}

// envelope sends the MAIL and RCPT commands. It records the recipients that the server does not accept, and returns
// an error if it accepts none.
func (s *Sender) envelope(client *smtp.Client, recipients recipientList) error {
	client.SkipSMTPUTF8(true)
	if err := client.Mail(path(s.from.Address)); err != nil {
		return &failure{naming, err}
	}
	var worst *textproto.Error
	for _, to := range recipients.listPending() {
		err := client.Rcpt(path(to.Address))
		if err == nil {
			continue
		}
		reply, replied := errors.AsType[*textproto.Error](err)
		if !replied {
			return &failure{addressing, err}
		}
		to.State, to.Message = classifyRecipientError(reply), s.redactor.Text(words(reply))
		// Report the lowest code, so that a transient failure takes precedence over a permanent one.
		if worst == nil || reply.Code < worst.Code {
			worst = reply
		}
	}
	if len(recipients.listPending()) == 0 {
		return &failure{addressing, worst}
	}
	return nil
}
