// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
)

var hostNamePattern = regexp.MustCompile(`^[-\w]{1,63}(\.[-\w]{1,63})*\.?$`)

func isHost(text string) bool {
	_, err := netip.ParseAddr(text)
	return err == nil || hostNamePattern.MatchString(text)
}

// checkHost returns an error with the fix if no connection to host can succeed. The error does not quote host, which
// may be a URL with a password.
func checkHost(host string) error {
	if isHost(host) {
		return nil
	}
	const rule = "must be only a host name or an IP address"
	address := strings.TrimSpace(host)
	if !strings.Contains(address, "://") {
		address = "//" + address
	}
	parsed, err := url.Parse(address)
	if err != nil || !isHost(parsed.Hostname()) || isMalformedIPv6(parsed) {
		return errors.New(rule + ", such as smtp.example.com")
	}
	if parsed.Port() == "" {
		return fmt.Errorf("%s; set host to %q", rule, parsed.Hostname())
	}
	return fmt.Errorf("%s; set host to %q and port to %s", rule, parsed.Hostname(), parsed.Port())
}

// isMalformedIPv6 reports whether the last group of an invalid IPv6 address was parsed as a port.
func isMalformedIPv6(parsed *url.URL) bool {
	return strings.Contains(parsed.Hostname(), ":") && !strings.HasPrefix(parsed.Host, "[")
}
