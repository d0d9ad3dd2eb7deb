// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"errors"
	"net/netip"
	"net/url"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

// This test sends no HTTP requests. It resolves names with the package's fake DNS server and compares addresses.
func TestCheckProxyTarget(t *testing.T) {
	t.Parallel()
	guard := delivery.NewGuard(
		[]netip.Prefix{netip.MustParsePrefix("100.64.0.0/10")}, []netip.AddrPort{netip.MustParseAddrPort("10.96.0.1:443")},
	)
	for address, wantAllowed := range map[string]bool{
		"https://192.0.2.1/":               true,
		"https://10.96.0.1:8443/":          true,
		"https://10.96.0.1/":               false, // the API server
		"http://10.96.0.1:443/":            false,
		"https://100.64.0.10/":             true, // in the allowed range
		"https://100.100.100.200/":         false,
		"https://169.254.169.254/":         false,
		"https://[fd00:ec2::254]/":         false,
		"https://[::ffff:169.254.169.254]": false,
		"https://[64:ff9b::a9fe:a9fe]/":    false,
		"https://[fe80::1%25eth0]/":        false,
		"https://unknown.test/":            true, // the proxy may be able to resolve it
		"https://metadata.test/":           false,
		"https://METADATA.test./":          false,
		"https://mapped.test/":             false,
		"https://loopback.test/":           false,
		"https://2852039166/":              false,
		"https://0xA9FEA9FE/":              false,
		"https://169.254.43518/":           false,
		"https://169.254.169.254./":        false,
		"https://１６９.254.169.254/":         false,
		"https://169。254。169。254/":         false,
		"https://bücher.test/":             true,
		"https://a.localhost/":             false,
		"https://localhost./":              false,
		"https://localhost.test/":          true,
		"https://1.example.test/":          true,
	} {
		target, err := url.Parse(address)
		if err != nil {
			t.Fatal(err)
		}
		if got := checkProxyTarget(t.Context(), guard, target); (got == nil) != wantAllowed || (!wantAllowed && !errors.Is(got, delivery.ErrAddressForbidden)) {
			t.Errorf("%s: %v", address, got)
		}
	}
}
