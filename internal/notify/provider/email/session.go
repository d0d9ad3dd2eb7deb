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

// maxReadBytes limits the bytes read from the server in one session, which would otherwise be unbounded.
const maxReadBytes = 256 << 10

// limitedConn is a connection with a read limit.
type limitedConn struct {
	net.Conn
	reader io.Reader
}

// Read implements net.Conn.
func (c limitedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }

// beginTransfer runs the session up to, but not including, the terminating dot. Its errors are annotated with the step.
func (s *Sender) beginTransfer(ctx context.Context, conn net.Conn, out outgoingMessage) (transfer, error) {
	conn = limitedConn{conn, io.LimitReader(conn, maxReadBytes)}
	if s.cfg.TLS == Implicit {
		secured := tls.Client(conn, s.tls)
		if err := secured.HandshakeContext(ctx); err != nil {
			return transfer{}, &stepError{stepTLS, err}
		}
		conn = secured
	}
	client, err := smtp.NewClient(conn, s.cfg.Host)
	if err != nil {
		return transfer{}, &stepError{stepGreeting, err}
	}
	t, err := s.sendCommands(client, out.recipients)
	if err != nil {
		sendQuit(client)
		return t, err
	}
	_, err = t.data.Write(out.text)
	return t, wrapStepError(stepData, err)
}

// sendCommands sends the commands from EHLO to DATA. After an error, the transfer still has the mechanisms that the
// server offered, for the error message.
func (s *Sender) sendCommands(client *smtp.Client, recipients recipientList) (transfer, error) {
	t := transfer{client: client}
	if err := s.sendHello(client); err != nil {
		return t, err
	}
	_, offered := client.Extension("AUTH")
	t.mechanisms = strings.Fields(strings.ToUpper(offered))
	if err := s.authenticate(client, t.mechanisms); err != nil {
		return t, &stepError{stepAuth, err}
	}
	if err := s.sendEnvelope(client, recipients); err != nil {
		return t, err
	}
	data, err := client.Data()
	if err != nil {
		return t, &stepError{stepData, err}
	}
	t.data = data
	return t, nil
}

// sendHello sends EHLO and starts TLS.
func (s *Sender) sendHello(client *smtp.Client) error {
	if err := client.Hello(cmp.Or(s.cfg.Hello, s.domain)); err != nil {
		return &stepError{stepGreeting, err}
	}
	if s.cfg.TLS == StartTLS {
		if offered, _ := client.Extension("STARTTLS"); !offered {
			return &stepError{stepTLS, errors.New("the server does not offer STARTTLS")}
		}
		if err := client.StartTLS(s.tls); err != nil {
			return &stepError{stepTLS, err}
		}
	}
	return nil
}

// sendEnvelope sends the MAIL and RCPT commands. It records the recipients that the server does not accept, and returns
// an error if it accepts none.
func (s *Sender) sendEnvelope(client *smtp.Client, recipients recipientList) error {
	client.SkipSMTPUTF8(true)
	if err := client.Mail(formatPath(s.from.Address)); err != nil {
		return &stepError{stepMail, err}
	}
	var lowest *textproto.Error
	for _, to := range recipients.listPending() {
		err := client.Rcpt(formatPath(to.Address))
		if err == nil {
			continue
		}
		reply, replied := errors.AsType[*textproto.Error](err)
		if !replied {
			return &stepError{stepRcpt, err}
		}
		to.State = classifyRecipientError(reply)
		to.Message = s.redactor.Text(formatReply(reply))
		if lowest == nil || rankRecipientError(reply) < rankRecipientError(lowest) {
			lowest = reply
		}
	}
	if len(recipients.listPending()) == 0 {
		return &stepError{stepRcpt, lowest}
	}
	return nil
}
