// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package signedlink creates and verifies answer links, which let recipients act on an item without kubectl.
//
// A link ends with a token that consists of a grant and its signature. The frozen message body has a placeholder for
// the signature, which is filled in at send time, so read access to an outbox does not yield a usable link. The
// signature depends only on the grant and a key, so every attempt sends the same bytes, even during key rotation.
package signedlink

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// Lifetime is how long a link is valid after the later of its transition and its due time.
	Lifetime = 30 * 24 * time.Hour
	// pathPrefix separates the base URL from the token.
	pathPrefix = "/a/"
	// signatureBytes is the size of a raw signature, and signatureLength its length in unpadded base64.
	signatureBytes  = 18
	signatureLength = signatureBytes / 3 * 4
)

// signaturePlaceholder replaces the signature until a message is sent.
var signaturePlaceholder = strings.Repeat("x", signatureLength)

// ErrInvalid means that a token is malformed or was not signed with one of the keys.
var ErrInvalid = errors.New("invalid token")

// Grant is the scope of a link: it authorizes actions in response to one notification of a work item.
type Grant struct {
	// Namespace, Name and UID identify the item.
	Namespace, Name, UID string
	// Occurrence is the occurrence that the notification belongs to. For a reminder it is the upcoming one.
	Occurrence int32
	// Provider is the notified provider, as the item refers to it.
	Provider string
	// Since is when the transition was committed, in whole seconds.
	Since time.Time
}

// IsExpired reports whether the link has reached its Lifetime. due is the due time that the link is about, or zero if
// that is unknown.
func (g Grant) IsExpired(due, now time.Time) bool {
	return !now.Before(g.Since.Add(Lifetime)) && !now.Before(due.Add(Lifetime))
}

// encode returns the grant part of a token. The provider comes last because its name may contain a slash.
func (g Grant) encode() string {
	occurrence := strconv.Itoa(int(g.Occurrence))
	since := strconv.FormatInt(g.Since.Unix(), 10)
	fields := strings.Join([]string{g.Namespace, g.Name, g.UID, occurrence, since, g.Provider}, "/")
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
		Namespace: parts[0], Name: parts[1], UID: parts[2],
		Occurrence: int32(occurrence), Provider: parts[5], Since: time.Unix(since, 0).UTC(),
	}, nil
}

// UnsignedURL returns the unsigned link under the base URL address, as stored in the frozen message body. It is unusable
// until it is signed.
func (g Grant) UnsignedURL(address string) string {
	return strings.TrimSuffix(address, "/") + pathPrefix + g.encode() + signaturePlaceholder
}

// Token returns the signed token for the grant.
func (g Grant) Token(keys Keys) string { return g.encode() + keys.tokenSignature(g) }

// Sign replaces each unsigned link for the grant in a frozen message body with the signed link. A body without such a
// link is returned unchanged.
func (g Grant) Sign(body []byte, keys Keys) []byte {
	unsigned := []byte(g.encode() + signaturePlaceholder)
	if len(keys) == 0 || !bytes.Contains(body, unsigned) {
		return body
	}
	return bytes.ReplaceAll(body, unsigned, []byte(g.Token(keys)))
}

// Redact redacts the grant's token from text that may echo a message, even if the signature is truncated.
func (g Grant) Redact(text string) string {
	const hidden = "[REDACTED]"
	before, rest, found := strings.Cut(text, g.encode())
	if !found {
		return text
	}
	const base64URLAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	rest = strings.TrimLeft(rest, base64URLAlphabet) // Drop the signature.
	return before + hidden + g.Redact(rest)
}

// tokenPattern matches the token of any link. Its UID and its signature alone take more than 60 characters.
var tokenPattern = regexp.MustCompile(pathPrefix + `[-_a-zA-Z0-9]{60,}`)

// RedactAll redacts the tokens of all links in a text.
func RedactAll(text string) string {
	return tokenPattern.ReplaceAllString(text, pathPrefix+"[REDACTED]")
}

// Verify verifies a token and returns its grant. The only possible error is ErrInvalid.
func Verify(token string, keys Keys) (Grant, error) {
	if len(token) <= signatureLength || len(keys) == 0 {
		return Grant{}, ErrInvalid
	}
	split := len(token) - signatureLength
	text, signature := token[:split], token[split:]
	g, err := decodeGrant(text)
	if err != nil {
		return Grant{}, err
	}
	if g.encode() != text {
		return Grant{}, ErrInvalid // Another spelling of the grant, such as 01 for the occurrence 1, has the same signature.
	}
	if !hmac.Equal([]byte(signature), []byte(keys.tokenSignature(g))) {
		return Grant{}, ErrInvalid
	}
	return g, nil
}

// TokenFromPath returns the token in a URL path, or "" if there is none.
func TokenFromPath(urlPath string) string {
	at := strings.LastIndex(urlPath, pathPrefix)
	if at < 0 {
		return ""
	}
	return urlPath[at+len(pathPrefix):]
}

// Seal signs data that is tied to the grant, such as the state of a form on its page.
func (g Grant) Seal(data string, keys Keys) string {
	return keys.sign(g.Since, "seal/"+g.encode()+"/"+data)
}

func (k Keys) tokenSignature(g Grant) string { return k.sign(g.Since, "token/"+g.encode()) }

func (k Keys) sign(since time.Time, text string) string {
	mac := hmac.New(sha256.New, k.secretAt(since))
	mac.Write([]byte(text))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:signatureBytes])
}

// GrantForIntent returns the grant for an item's intent. ok is false if the intent has no transition time.
func GrantForIntent(item *v1alpha1.WorkItem, in *v1alpha1.Intent) (g Grant, ok bool) {
	if in.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: item.Namespace, Name: item.Name, UID: string(item.UID),
		Occurrence: in.Occurrence, Provider: in.ProviderName, Since: in.TransitionTime.UTC(),
	}, true
}

// GrantForOutbox returns the grant for an outbox. It equals the grant that GrantForIntent returns for the outbox's intent.
func GrantForOutbox(ob *v1alpha1.NotificationOutbox) (g Grant, ok bool) {
	if ob.Spec.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: ob.Namespace, Name: ob.Spec.WorkItemRef.Name, UID: string(ob.Spec.WorkItemRef.UID),
		Occurrence: ob.Spec.Occurrence, Provider: ob.Spec.ProviderName, Since: ob.Spec.TransitionTime.UTC(),
	}, true
}
