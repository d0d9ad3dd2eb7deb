// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"io"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// MaxText is the maximum length, in bytes, of sanitized text.
	MaxText = 1024
	// Redacted is the placeholder for a secret.
	Redacted = "[REDACTED]"

	// readLimit is how much of a response body is read. It exceeds MaxText so that a secret that starts within the
	// retained text is matched in full.
	readLimit = 16 << 10
	// minSecret is the minimum length, in bytes, of a secret that is replaced in place. A shorter one could be
	// guessed from the gaps it leaves, so text that contains one is redacted entirely.
	minSecret = 4
)

// Redactor sanitizes untrusted text for storage and display. It removes secrets, control characters and invalid
// UTF-8, and limits the length. Matching ignores ASCII case and covers secrets that are URL-, JSON- or HTML-escaped,
// or base64-encoded alone or within longer text.
//
// A nil Redactor has no secrets. A Redactor is safe for concurrent use.
type Redactor struct {
	// forms holds the normalised strings to replace. A match in short redacts the entire text.
	forms []string
	short []string
}

// NewRedactor returns a Redactor for the given secrets. It trims white space and ignores empty secrets.
func NewRedactor(secrets ...string) *Redactor {
	r := &Redactor{}
	for _, secret := range secrets {
		secret = strings.TrimSpace(secret)
		for _, form := range listEncodings(secret) {
			r.add(form)
		}
	}
	return r
}

// With returns a Redactor that also removes short-lived secrets, such as an access token.
func (r *Redactor) With(secrets ...string) *Redactor {
	out := NewRedactor(secrets...)
	if r != nil {
		out.forms = append(out.forms, r.forms...)
		out.short = append(out.short, r.short...)
	}
	return out
}

func (r *Redactor) add(form string) {
	form = lowerASCII(normalise(form))
	if form == "" {
		return
	}
	if len(form) < minSecret {
		r.short = appendNew(r.short, form)
	} else {
		r.forms = appendNew(r.forms, form)
	}
}

// Text returns s without secrets and control characters, as valid UTF-8 of at
// most MaxText bytes.
func (r *Redactor) Text(s string) string {
	return r.Excerpt(strings.NewReader(s))
}

// RedactSecrets redacts secrets without otherwise sanitizing or truncating s. Use it for text that the operator generates.
func (r *Redactor) RedactSecrets(s string) string { return r.redact(s) }

// Error sanitizes the message of err like Text. It drops the prefix added by net/url.Error, which contains the URL.
// It returns "" for a nil error.
func (r *Redactor) Error(err error) string {
	if err == nil {
		return ""
	}
	for {
		urlErr, ok := errors.AsType[*url.Error](err)
		if !ok || urlErr.Err == nil {
			break
		}
		err = urlErr.Err
	}
	return r.Text(err.Error())
}

// Excerpt sanitizes the first few KiB of body like Text and leaves the rest unread. If the limit or a read error
// truncates the text, a trailing partial secret is removed as well.
func (r *Redactor) Excerpt(body io.Reader) string {
	read, err := io.ReadAll(io.LimitReader(body, readLimit))
	text := normalise(string(read))
	if err != nil || len(read) == readLimit {
		text = r.trimPartial(text)
	}
	return bound(r.redact(text))
}

// redact replaces merged intervals rather than one secret at a time. If two secrets overlapped, replacing the first
// would leave part of the second.
func (r *Redactor) redact(text string) string {
	if r == nil {
		return text
	}
	folded := lowerASCII(text)
	for _, short := range r.short {
		if strings.Contains(folded, short) {
			return Redacted
		}
	}
	var out strings.Builder
	from := 0
	for _, hit := range mergeIntervals(r.find(folded)) {
		out.WriteString(text[from:hit.start])
		out.WriteString(Redacted)
		from = hit.end
	}
	out.WriteString(text[from:])
	return out.String()
}

type interval struct{ start, end int }

func (r *Redactor) find(folded string) []interval {
	var hits []interval
	for _, form := range r.forms {
		from := 0
		for {
			offset := strings.Index(folded[from:], form)
			if offset < 0 {
				break
			}
			start := from + offset
			hits = append(hits, interval{start, start + len(form)})
			from = start + 1 // Matches can overlap, as "abab" does in "ababab".
		}
	}
	return hits
}

// mergeIntervals sorts the intervals and joins those that overlap or are adjacent.
func mergeIntervals(hits []interval) []interval {
	slices.SortFunc(hits, func(a, b interval) int { return a.start - b.start })
	var out []interval
	for _, hit := range hits {
		if last := len(out) - 1; last >= 0 && hit.start <= out[last].end {
			out[last].end = max(out[last].end, hit.end)
			continue
		}
		out = append(out, hit)
	}
	return out
}

// trimPartial removes the longest suffix of text that is a prefix of a secret.
func (r *Redactor) trimPartial(text string) string {
	if r == nil {
		return text
	}
	folded := lowerASCII(text)
	longest := 0
	for _, form := range slices.Concat(r.forms, r.short) {
		for n := min(len(form)-1, len(folded)); n > longest; n-- {
			if strings.HasSuffix(folded, form[:n]) {
				longest = n
			}
		}
	}
	return text[:len(text)-longest]
}

// normalise makes s printable. It must run before redaction, because removing an unprintable character could
// reassemble a secret.
func normalise(s string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case unicode.IsSpace(c):
			return ' '
		case c == utf8.RuneError || !unicode.IsPrint(c):
			return -1
		}
		return c
	}, s)
}

// lowerASCII folds ASCII letters only, so that offsets stay the same.
func lowerASCII(s string) string {
	return strings.Map(func(c rune) rune {
		if 'A' <= c && c <= 'Z' {
			return c + ('a' - 'A')
		}
		return c
	}, s)
}

// bound truncates s, which must be valid UTF-8, to MaxText bytes at a rune boundary.
func bound(s string) string {
	if len(s) <= MaxText {
		return s
	}
	end := MaxText
	for !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end]
}

func appendNew(list []string, s string) []string {
	if slices.Contains(list, s) {
		return list
	}
	return append(list, s)
}
