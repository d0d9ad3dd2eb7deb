// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/idna"
)

var nonASCIIPattern = regexp.MustCompile(`[^[:ascii:]]+`)

// EncodeLink returns an address as a browser sends it, because the schema allows only ASCII. It changes no other character.
func EncodeLink(address string) string {
	parsed, err := url.Parse(address)
	if err != nil {
		return address // The schema rejects it.
	}
	if host := parsed.Hostname(); nonASCIIPattern.MatchString(host) {
		encoded, err := idna.Lookup.ToASCII(host)
		if err != nil {
			return address
		}
		address = strings.Replace(address, host, encoded, 1)
	}
	return nonASCIIPattern.ReplaceAllStringFunc(address, url.PathEscape)
}
