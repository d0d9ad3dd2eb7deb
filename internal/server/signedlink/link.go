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
	// Since is when the link was issued: the time of the notification's transition, in whole seconds.
	Since time.Time
}

// IsExpired reports whether the link's Lifetime is over. The lifetime starts when the link is issued or at due, whichever
// is later, so the link of an early reminder still works when the item is due. due is the due time that the link was sent
// for, or zero if that time is unknown.
func (g Grant) IsExpired(due, now time.Time) bool {
	start := g.Since
	if due.After(start) {
		start = due
	}
	return !now.Before(start.Add(Lifetime))
}

// encode returns the grant part of a token. The provider comes last because its name may contain a slash.
func (g Grant) encode() string {
	occurrence := strconv.Itoa(int(g.Occurrence))
	since := strconv.FormatInt(g.Since.Unix(), 10)
	fields := strings.Join([]string{g.Namespace, g.Name, g.UID, occurrence, since, g.Provider}, "/")
	return base64.RawURLEncoding.EncodeToString([]byte(fields))
}

// decodeGrant reverses Grant.encode. It does not verify a signature.
func decodeGrant(text string) (Grant, error) {
	fields, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil {
		return Grant{}, ErrInvalid
	}
	parts := strings.SplitN(string(fields), "/", 6) // NAMESPACE/NAME/UID/OCCURRENCE/SINCE/PROVIDER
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
		Occurrence: int32(occurrence), Since: time.Unix(since, 0).UTC(), Provider: parts[5],
	}, nil
}

// UnsignedURL returns the link with a placeholder for its signature, as an outbox stores it. It does not work until Sign
// has replaced the placeholder.
func (g Grant) UnsignedURL(baseURL string) string {
	return strings.TrimSuffix(baseURL, "/") + pathPrefix + g.encode() + signaturePlaceholder
}

// Token returns the signed token for the grant.
func (g Grant) Token(keys Keys) string { return g.encode() + keys.tokenSignature(g) }

// Sign replaces the placeholder in each of the grant's links with the signature. It returns the message body unchanged if
// the body has no such link, or if there are no keys. A link that a provider's expression has encoded, for example as base64,
// is not found, and so stays unsigned.
func (g Grant) Sign(body []byte, keys Keys) []byte {
	unsigned := []byte(g.encode() + signaturePlaceholder)
	if len(keys) == 0 || !bytes.Contains(body, unsigned) {
		return body
	}
	return bytes.ReplaceAll(body, unsigned, []byte(g.Token(keys)))
}

// Redact hides this grant's tokens in text, such as a receiver's response that echoes the message. A token is the encoded
// grant followed by a signature. Redact searches only for the encoded grant and removes any signature characters after it,
// so a token with a truncated signature is hidden too.
func (g Grant) Redact(text string) string {
	before, after, found := strings.Cut(text, g.encode())
	if !found {
		return text
	}
	const signatureAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	afterSignature := strings.TrimLeft(after, signatureAlphabet)
	return before + "[REDACTED]" + g.Redact(afterSignature)
}

// tokenPattern matches the token of any link. Its UID and its signature alone take more than 60 characters.
var tokenPattern = regexp.MustCompile(pathPrefix + `[-_a-zA-Z0-9]{60,}`)

// RedactAll redacts the tokens of all links in a text.
func RedactAll(text string) string {
	return tokenPattern.ReplaceAllString(text, pathPrefix+"[REDACTED]")
}

// Verify checks the signature of a token and returns its grant. It does not check whether the link has expired. The only
// possible error is ErrInvalid.
func Verify(token string, keys Keys) (Grant, error) {
	if len(token) <= signatureLength || len(keys) == 0 {
		return Grant{}, ErrInvalid
	}
	signatureStart := len(token) - signatureLength
	encodedGrant, signature := token[:signatureStart], token[signatureStart:]
	grant, err := decodeGrant(encodedGrant)
	if err != nil {
		return Grant{}, err
	}
	// Different tokens can decode to the same grant, for example with "1" and "01" as the occurrence. The signature would
	// match both, because it is computed from the decoded grant. Accept only the form that encode produces.
	if grant.encode() != encodedGrant {
		return Grant{}, ErrInvalid
	}
	expected := keys.tokenSignature(grant)
	if !hmac.Equal([]byte(signature), []byte(expected)) {
		return Grant{}, ErrInvalid
	}
	return grant, nil
}

// TokenFromPath returns the token in a URL path, or "" if there is none. The token follows the last pathPrefix, because the
// base URL can have a path of its own, as in /duties/items/a/TOKEN.
func TokenFromPath(urlPath string) string {
	_, token, _ := strings.CutLast(urlPath, pathPrefix)
	return token
}

// Seal signs data, such as the state of a form on the link's page. The signature is valid only together with this grant.
// The signed text starts with "seal/" instead of "token/", so the result cannot serve as the signature of a token.
func (g Grant) Seal(data string, keys Keys) string {
	return keys.sign(g.Since, "seal/"+g.encode()+"/"+data)
}

func (k Keys) tokenSignature(g Grant) string { return k.sign(g.Since, "token/"+g.encode()) }

// sign returns the shortened HMAC of text, with the key that was in effect at issuedAt.
func (k Keys) sign(issuedAt time.Time, text string) string {
	mac := hmac.New(sha256.New, k.secretAt(issuedAt))
	mac.Write([]byte(text))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:signatureBytes])
}

// GrantForIntent returns the grant for an item's intent. ok is false if the intent has no transition time.
func GrantForIntent(item *v1alpha1.WorkItem, intent *v1alpha1.Intent) (g Grant, ok bool) {
	if intent.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: item.Namespace, Name: item.Name, UID: string(item.UID),
		Occurrence: intent.Occurrence, Provider: intent.ProviderName, Since: intent.TransitionTime.UTC(),
	}, true
}

// GrantForOutbox returns the grant for an outbox. It must equal the result of GrantForIntent for the outbox's intent, or
// Sign would not find the link in the rendered message. ok is false if the outbox has no transition time.
func GrantForOutbox(outbox *v1alpha1.NotificationOutbox) (g Grant, ok bool) {
	if outbox.Spec.TransitionTime == nil {
		return Grant{}, false
	}
	return Grant{
		Namespace: outbox.Namespace, Name: outbox.Spec.WorkItemRef.Name, UID: string(outbox.Spec.WorkItemRef.UID),
		Occurrence: outbox.Spec.Occurrence, Provider: outbox.Spec.ProviderName, Since: outbox.Spec.TransitionTime.UTC(),
	}, true
}
