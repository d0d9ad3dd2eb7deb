// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"fmt"
	"net/mail"
	"strings"

	"golang.org/x/net/idna"
)

// maxDomainBytes is the limit of DNS. A longer domain could also exceed a line of a header.
const maxDomainBytes = 253

// parseAddress parses an address and converts its domain to ASCII, which every server accepts.
func parseAddress(text string) (*mail.Address, error) {
	address, err := parseLeniently(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not a valid email address: %w", text, err)
	}
	at := strings.LastIndexByte(address.Address, '@')
	local := address.Address[:at]
	domain := domainOf(address)
	if !isASCII(domain) {
		domain, err = idna.Lookup.ToASCII(domain)
		if err != nil {
			return nil, fmt.Errorf("%q has an invalid domain: %w", text, err)
		}
		if len(domain) > maxDomainBytes {
			return nil, fmt.Errorf("%q has an invalid domain: its ASCII form is longer than %d characters", text, maxDomainBytes)
		}
	}
	if !isASCII(local) {
		return nil, fmt.Errorf("%q is not supported: the part before the @ must contain only ASCII characters, "+
			"because many mail servers reject others", text)
	}
	address.Address = local + "@" + domain
	return address, nil
}

func domainOf(address *mail.Address) string {
	return address.Address[strings.LastIndexByte(address.Address, '@')+1:]
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(c rune) bool { return c > '~' })
}

// formatPath formats an address for MAIL and RCPT commands: in angle brackets, and quoted if necessary.
func formatPath(address string) string { return (&mail.Address{Address: address}).String() }

// parseLeniently also accepts what admission allows but RFC 5322 does not: a domain with a trailing dot, and
// an unquoted display name with special characters. Parentheses are part of the name, not a comment.
func parseLeniently(text string) (*mail.Address, error) {
	name := ""
	mailbox := text
	if i := strings.LastIndexByte(text, '<'); i >= 0 && strings.HasSuffix(text, ">") {
		name = strings.TrimSpace(text[:i])
		mailbox = text[i+1 : len(text)-1]
	}
	address, err := mail.ParseAddress(strings.TrimSuffix(mailbox, "."))
	if err != nil || name == "" {
		return address, err
	}
	// Prefer the strict form, which decodes a quoted name, unless it would drop a comment, as in Ops (EU).
	strict, err := mail.ParseAddress(name + " " + formatPath(address.Address))
	if err == nil && !strings.Contains(name, "(") {
		return strict, nil
	}
	address.Name = strings.Trim(name, `"`)
	return address, nil
}
