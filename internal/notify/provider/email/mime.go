// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/mail"
	"slices"
	"strings"

	gomail "github.com/wneessen/go-mail"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

// outgoingMessage is an encoded email message with its envelope recipients.
type outgoingMessage struct {
	text       []byte
	recipients recipientList
	// hasOwnRecipient is true if the message goes to an assignee instead of the default recipients.
	hasOwnRecipient bool
	// thread is the Message-ID of the first message in the thread, which may be this one.
	thread string
}

// crlf converts line endings to CRLF.
var crlf = strings.NewReplacer("\n", "\r\n")

// buildMessage builds the email for msg. The encoded message is identical in every attempt.
func (s *Sender) buildMessage(msg delivery.Message) (outgoingMessage, error) {
	var c content
	if err := json.Unmarshal(msg.Body, &c); err != nil || c.Subject == "" {
		return outgoingMessage{}, errors.New("the stored body is not a valid email: it has no subject")
	}
	if !isValidKey(msg.Key) {
		return outgoingMessage{}, errors.New("the idempotency key is empty or contains characters that are invalid in a Message-ID")
	}
	to := s.to
	if msg.Recipient != "" {
		override, err := parseAddress(msg.Recipient)
		if err != nil {
			return outgoingMessage{}, err
		}
		to = []*mail.Address{override}
	}
	// A Message-ID must not contain a colon.
	id := "<" + strings.ReplaceAll(msg.Key, ":", ".") + "@" + s.domain + ">"
	// Derive the MIME boundary from the content. A body cannot contain its own hash, so it cannot inject a part.
	hash := sha256.Sum256(append([]byte(msg.Key), msg.Body...))
	m := gomail.NewMsg(gomail.WithNoDefaultUserAgent(), gomail.WithBoundary(hex.EncodeToString(hash[:16])))
	m.FromMailAddress(s.from)
	m.ToMailAddress(to...)
	m.Subject(encodeASCIISubject(c.Subject))
	m.SetDateWithValue(cmp.Or(msg.FirstAttemptTime, msg.Time).UTC())
	m.SetGenHeader(gomail.HeaderMessageID, id)
	m.SetGenHeader("Auto-Submitted", "auto-generated")
	if c.Importance != "" {
		m.SetGenHeader(gomail.HeaderImportance, c.Importance)
	}
	thread := id
	if msg.Thread != "" && msg.Thread != id {
		m.SetGenHeader(gomail.HeaderInReplyTo, msg.Thread)
		m.SetGenHeader(gomail.HeaderReferences, msg.Thread)
		thread = msg.Thread
	}
	m.SetBodyString(gomail.TypeTextPlain, crlf.Replace(c.Text), chooseEncoding(c.Text))
	m.AddAlternativeString(gomail.TypeTextHTML, crlf.Replace(c.HTML), chooseEncoding(c.HTML))
	var text bytes.Buffer
	if _, err := m.WriteTo(&text); err != nil {
		return outgoingMessage{}, fmt.Errorf("encoding the email: %w", err)
	}
	return outgoingMessage{
		text:            text.Bytes(),
		recipients:      newRecipientList(msg, to),
		hasOwnRecipient: msg.Recipient != "",
		thread:          thread,
	}, nil
}

// maxLineBytes is the limit for a line of a message (RFC 5322 section 2.1.1).
const maxLineBytes = 998

// encodeASCIISubject encodes an ASCII subject (RFC 2047) that a mail client would otherwise decode, or that may exceed
// a line: go-mail folds only at spaces. go-mail encodes every other subject that needs it.
func encodeASCIISubject(subject string) string {
	isSafe := !strings.Contains(subject, "=?") && len("Subject: ")+len(subject) <= maxLineBytes
	if !isASCII(subject) || isSafe {
		return subject
	}
	const bytesPerWord = 36 // Keeps the first line, with the header name, within 76 characters.
	var encoded []string
	for chunk := range slices.Chunk([]byte(subject), bytesPerWord) {
		encoded = append(encoded, "=?UTF-8?b?"+base64.StdEncoding.EncodeToString(chunk)+"?=")
	}
	return strings.Join(encoded, " ")
}

// chooseEncoding returns the transfer encoding with the shorter output. Quoted-printable triples non-ASCII bytes, while
// base64 adds a third to everything.
func chooseEncoding(text string) gomail.PartOption {
	nonASCII := 0
	for _, c := range []byte(text) {
		if c > '~' {
			nonASCII++
		}
	}
	// Quoted-printable adds 2*nonASCII bytes, and base64 adds len(text)/3.
	if 6*nonASCII > len(text) {
		return gomail.WithPartEncoding(gomail.EncodingB64)
	}
	return gomail.WithPartEncoding(gomail.EncodingQP)
}

// isValidKey reports whether an idempotency key can be used in a Message-ID.
func isValidKey(key string) bool {
	isInvalid := func(c rune) bool { return c <= ' ' || c > '~' || strings.ContainsRune(`()<>[]\,;@"`, c) }
	return key != "" && !strings.ContainsFunc(key, isInvalid)
}
