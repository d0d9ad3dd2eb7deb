// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package signedlink makes and reads the links in messages, by which people answer without kubectl.
//
// A link ends with a token: what it is good for, and a signature. The body of a message is frozen with
// a blank in place of the signature, and the signature is put in when the message is sent. So nobody
// can answer who reads an outbox. The signature follows from the token and a key alone, so that every
// attempt sends the same bytes, also while the keys are replaced.
package signedlink

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"strconv"
	"strings"
	"time"
)

const (
	// Lifetime is how long a link can be used.
	Lifetime = 30 * 24 * time.Hour
	// pathPrefix stands between the address of the page and a token.
	pathPrefix = "/a/"
	// signatureBytes is the length of a signature. Without padding, it is signatureLength letters.
	signatureBytes  = 18
	signatureLength = signatureBytes / 3 * 4
)

// signaturePlaceholder stands for a signature until a message is sent.
var signaturePlaceholder = strings.Repeat("x", signatureLength)

// ErrInvalid means that a token was not made with one of the keys, or is not complete.
var ErrInvalid = errors.New("the token is not valid")

// Grant is what a link is good for: the answers to one notification of a work item.
type Grant struct {
	// Namespace, Name and UID identify the item.
	Namespace, Name, UID string
	// Occurrence is the one that the notification belongs to. For a reminder, that is the one to come.
	Occurrence int32
	// Provider is the name of the provider that was notified, as the item has it.
	Provider string
	// Since is when the transition was committed, in whole seconds.
	Since time.Time
}

// Expired tells whether the link is too old.
func (g Grant) Expired(now time.Time) bool { return !now.Before(g.Since.Add(Lifetime)) }

// encode is the grant as a token has it. The provider comes last, because its name may have a slash.
func (g Grant) encode() string {
	fields := strings.Join([]string{g.Namespace, g.Name, g.UID, strconv.Itoa(int(g.Occurrence)), strconv.FormatInt(g.Since.Unix(), 10), g.Provider}, "/")
	return base64.RawURLEncoding.EncodeToString([]byte(fields))
}

func decodeGrant(text string) (Grant, error) {
	fields, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil {
		return Grant{}, ErrInvalid
	}
	parts := strings.SplitN(string(fields), "/", 6)
	if len(parts) != 6 {
		return Grant{}, ErrInvalid
	}
	occurrence, err := strconv.ParseInt(parts[3], 10, 32)
	if err != nil {
		return Grant{}, ErrInvalid
	}
	since, err := strconv.ParseInt(parts[4], 10, 64)
	if err != nil {
		return Grant{}, ErrInvalid
	}
	return Grant{
		Namespace: parts[0], Name: parts[1], UID: parts[2], Occurrence: int32(occurrence), Provider: parts[5], Since: time.Unix(since, 0).UTC(),
	}, nil
}

// Frozen is the URL for a grant, at the address of the page, as the body of a message is frozen with it.
// Nobody can use it before it is signed.
func (g Grant) Frozen(address string) string {
	return strings.TrimSuffix(address, "/") + pathPrefix + g.encode() + signaturePlaceholder
}

// Token is the token for a grant.
func (g Grant) Token(keys Keys) string { return g.encode() + keys.tokenSignature(g) }

// Sign puts the signature into the frozen body of a message, wherever it has the URL for a grant. A body
// without that stays as it is.
func (g Grant) Sign(body []byte, keys Keys) []byte {
	unsigned := []byte(g.encode() + signaturePlaceholder)
	if len(keys) == 0 || !bytes.Contains(body, unsigned) {
		return body
	}
	return bytes.ReplaceAll(body, unsigned, []byte(g.Token(keys)))
}

// Hide takes the signature out of a text that may repeat a message, even if only the beginning is left.
func (g Grant) Hide(text string) string {
	const hidden = "[REDACTED]"
	before, rest, found := strings.Cut(text, g.encode())
	if !found {
		return text
	}
	rest = strings.TrimLeftFunc(rest, func(c rune) bool {
		return c == '-' || c == '_' || '0' <= c && c <= '9' || 'A' <= c && c <= 'Z' || 'a' <= c && c <= 'z'
	})
	return before + hidden + g.Hide(rest)
}

// Read is the grant of a token. The error is ErrInvalid.
func Read(token string, keys Keys) (Grant, error) {
	if len(token) <= signatureLength || len(keys) == 0 {
		return Grant{}, ErrInvalid
	}
	text, signature := token[:len(token)-signatureLength], token[len(token)-signatureLength:]
	g, err := decodeGrant(text)
	if err != nil {
		return Grant{}, err
	}
	if g.encode() != text || !hmac.Equal([]byte(signature), []byte(keys.tokenSignature(g))) {
		return Grant{}, ErrInvalid
	}
	return g, nil
}

// TokenIn is the token in the path of a URL; empty if it has none.
func TokenIn(urlPath string) string {
	at := strings.LastIndex(urlPath, pathPrefix)
	if at < 0 {
		return ""
	}
	return urlPath[at+len(pathPrefix):]
}

// Seal is a signature for something that belongs to a grant, such as a form on its page.
func (g Grant) Seal(data string, keys Keys) string {
	return keys.sign(g.Since, "seal/"+g.encode()+"/"+data)
}

// tokenSignature is that of a token.
func (k Keys) tokenSignature(g Grant) string { return k.sign(g.Since, "token/"+g.encode()) }

func (k Keys) sign(since time.Time, text string) string {
	mac := hmac.New(sha256.New, k.secretAt(since))
	mac.Write([]byte(text))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:signatureBytes])
}
