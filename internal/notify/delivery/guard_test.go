// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery_test

import (
	"errors"
	"net"
	"net/netip"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

func prefixes(list ...string) []netip.Prefix {
	var out []netip.Prefix
	for _, s := range list {
		out = append(out, netip.MustParsePrefix(s))
	}
	return out
}

func TestGuardDeniesByDefault(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		class string
		addrs []string
	}{
		"loopback":             {"loopback", []string{"127.0.0.1", "127.255.255.254", "::1"}},
		"unspecified":          {"unspecified", []string{"0.0.0.0", "0.1.2.3", "::"}},
		"link-local":           {"link-local", []string{"169.254.0.1", "169.254.169.254", "169.254.170.2", "fe80::1", "febf::1", "fe80::1%eth0"}},
		"site-local":           {"site-local", []string{"fec0::1", "feff::1"}},
		"unique-local":         {"unique-local", []string{"fd00::1", "fc00::1", "fd00:ec2::254", "fdff:ffff::1"}},
		"shared":               {"shared", []string{"100.64.0.1", "100.100.100.200", "100.127.255.255"}},
		"multicast":            {"multicast", []string{"224.0.0.1", "239.255.255.255", "ff02::1"}},
		"broadcast":            {"broadcast", []string{"255.255.255.255"}},
		"reserved":             {"reserved", []string{"240.0.0.1", "255.255.255.254"}},
		"platform":             {"platform", []string{"168.63.129.16"}},
		"protocol assignments": {"protocol", []string{"192.0.0.192"}},
		"IPv4-mapped":          {"loopback", []string{"::ffff:127.0.0.1", "::ffff:7f00:1"}},
		"IPv4-mapped metadata": {"link-local", []string{"::ffff:169.254.169.254"}},
		"IPv4-compatible":      {"loopback", []string{"::127.0.0.1"}},
		"IPv4-translated":      {"loopback", []string{"::ffff:0:127.0.0.1"}},
		"NAT64":                {"loopback", []string{"64:ff9b::127.0.0.1"}},
		"NAT64 metadata":       {"link-local", []string{"64:ff9b::a9fe:a9fe"}},
		"local-use NAT64":      {"local NAT64", []string{"64:ff9b:1::1"}},
		"6to4":                 {"loopback", []string{"2002:7f00:1::", "2002:7f00:0001:abcd::1"}},
		"6to4 metadata":        {"link-local", []string{"2002:a9fe:a9fe::1"}},
		"Teredo":               {"Teredo", []string{"2001:0:1::1"}},
	}
	for name, tc := range cases {
		for _, addr := range tc.addrs {
			for kind, guard := range map[string]*delivery.Guard{"zero": {}, "new": delivery.NewGuard(nil, nil)} {
				err := guard.Control("tcp", net.JoinHostPort(addr, "443"), nil)
				if !errors.Is(err, delivery.ErrAddressForbidden) {
					t.Errorf("%s: %s guard allows %s: %v", name, kind, addr, err)
					continue
				}
				if !strings.Contains(err.Error(), tc.class) || !strings.Contains(err.Error(), "--allow-provider-cidr") {
					t.Errorf("%s: %s: the error names neither class nor remedy: %v", name, addr, err)
				}
				if strings.Contains(err.Error(), addr) && len(addr) > 4 {
					t.Errorf("%s: the error shows the address: %v", name, err)
				}
			}
		}
	}
}

func TestGuardAllowsOrdinaryAddresses(t *testing.T) {
	t.Parallel()
	for _, addr := range []string{
		"10.96.0.10", "172.16.0.1", "172.31.255.255", "192.168.1.1", // RFC 1918
		"8.8.8.8", "99.255.255.255", "100.128.0.1", "128.0.0.1", "126.255.255.255", "223.255.255.255", "168.63.129.17", "169.253.255.255", "1.0.0.1",
		"2001:4860:4860::8888", "2600::1", "2001:1::1",
		"::ffff:8.8.8.8", "::ffff:10.0.0.1", "64:ff9b::8.8.8.8", "64:ff9b::10.0.0.1", "2002:808:808::1",
	} {
		if err := (&delivery.Guard{}).Control("tcp", net.JoinHostPort(addr, "80"), nil); err != nil {
			t.Errorf("%s: %v", addr, err)
		}
	}
}

func TestGuardAllowsConfiguredPrefixes(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		allowed     []string
		addr        string
		wantAllowed bool
	}{
		"a range":                               {[]string{"127.0.0.0/8"}, "127.0.0.1", true},
		"a range, written with host bits":       {[]string{"127.0.0.1/8"}, "127.9.9.9", true},
		"a range, address mapped":               {[]string{"127.0.0.0/8"}, "::ffff:127.0.0.1", true},
		"a mapped range":                        {[]string{"::ffff:127.0.0.0/104"}, "127.0.0.1", true},
		"a range, address through NAT64":        {[]string{"127.0.0.0/8"}, "64:ff9b::127.0.0.1", true},
		"all of NAT64":                          {[]string{"64:ff9b::/96"}, "64:ff9b::127.0.0.1", true},
		"unique-local":                          {[]string{"fd00:10:96::/112"}, "fd00:10:96::a", true},
		"all of IPv4":                           {[]string{"0.0.0.0/0"}, "169.254.169.254", true},
		"another range":                         {[]string{"127.0.0.0/30"}, "127.0.0.4", false},
		"IPv4 range does not allow IPv6":        {[]string{"0.0.0.0/0"}, "::1", false},
		"IPv6 range does not allow IPv4":        {[]string{"::/0"}, "127.0.0.1", false},
		"IPv6 range does not allow mapped IPv4": {[]string{"::1/128"}, "::ffff:127.0.0.1", false},
		"one of several":                        {[]string{"10.0.0.0/8", "fe80::/10", "100.64.0.0/10"}, "100.64.1.1", true},
		"Services in the shared range":          {[]string{"100.64.0.0/10"}, "100.64.0.10", true},
		"metadata in the shared range":          {[]string{"100.64.0.0/10", "0.0.0.0/0"}, "100.100.100.200", false},
		"metadata through NAT64":                {[]string{"100.64.0.0/10", "64:ff9b::/96"}, "64:ff9b::100.100.100.200", false},
		"metadata allowed by /32":               {[]string{"100.100.100.200/32"}, "100.100.100.200", true},
		"Services in the unique-local range":    {[]string{"fc00::/7"}, "fd00:10:96::a", true},
		"AWS metadata":                          {[]string{"fc00::/7", "::/0"}, "fd00:ec2::254", false},
		"EKS Pod Identity":                      {[]string{"fd00:ec2::/32"}, "fd00:ec2::23", false},
		"Google metadata":                       {[]string{"fc00::/7"}, "fd20:ce::254", false},
		"metadata not allowed by /127":          {[]string{"fd00:ec2::254/127"}, "fd00:ec2::254", false},
		"metadata allowed by /128":              {[]string{"fd00:ec2::254/128"}, "fd00:ec2::254", true},
		"zone does not bypass the guard":        {[]string{"fe80::1/128"}, "fe80::2%eth0", false},
		"zone in an allowed range":              {[]string{"fe80::/10"}, "fe80::2%eth0", true},
	}
	for name, tc := range cases {
		err := delivery.NewGuard(prefixes(tc.allowed...), nil).Control("tcp", net.JoinHostPort(tc.addr, "80"), nil)
		if (err == nil) != tc.wantAllowed {
			t.Errorf("%s: %s: %v", name, tc.addr, err)
		}
	}
}

// The error explains how to allow a Service range, and that a range does not allow a metadata service.
func TestGuardErrorGivesRemedy(t *testing.T) {
	t.Parallel()
	for addr, want := range map[string]string{
		"fd00:10:96::a":   "a unique-local address, which some clusters use for Services; to allow it, start the manager with --allow-provider-cidr",
		"100.64.0.10":     "a shared address (carrier-grade NAT), which some clusters use for Services; to allow it, start the manager with --allow-provider-cidr",
		"fd00:ec2::254":   "a cloud metadata service; to allow it, pass this exact address to --allow-provider-cidr",
		"100.100.100.200": "a cloud metadata service; to allow it, pass this exact address to --allow-provider-cidr",
	} {
		err := (&delivery.Guard{}).Check(netip.AddrPortFrom(netip.MustParseAddr(addr), 80))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", addr, err, want)
		}
	}
}

func TestGuardProtectsTheAPIServer(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		server      string
		allowed     []string
		addr        string
		wantAllowed bool
	}{
		"a private address":                    {"10.96.0.1:443", nil, "10.96.0.1:443", false},
		"other port":                           {"10.96.0.1:443", nil, "10.96.0.1:8443", true},
		"adjacent address":                     {"10.96.0.1:443", nil, "10.96.0.2:443", true},
		"not allowed by a range":               {"10.96.0.1:443", []string{"10.0.0.0/8", "0.0.0.0/0"}, "10.96.0.1:443", false},
		"not allowed by /31":                   {"10.96.0.1:443", []string{"10.96.0.0/31"}, "10.96.0.1:443", false},
		"allowed by /32":                       {"10.96.0.1:443", []string{"10.96.0.1/32"}, "10.96.0.1:443", true},
		"not allowed by another /32":           {"10.96.0.1:443", []string{"10.96.0.2/32"}, "10.96.0.1:443", false},
		"mapped":                               {"10.96.0.1:443", nil, "[::ffff:10.96.0.1]:443", false},
		"through NAT64":                        {"10.96.0.1:443", nil, "[64:ff9b::10.96.0.1]:443", false},
		"through 6to4":                         {"10.96.0.1:443", nil, "[2002:a60:1::]:443", false},
		"given as mapped":                      {"[::ffff:10.96.0.1]:443", nil, "10.96.0.1:443", false},
		"IPv6":                                 {"[2001:db8::1]:443", []string{"2001:db8::/64"}, "[2001:db8::1]:443", false},
		"IPv6, allowed by /128":                {"[2001:db8::1]:443", []string{"2001:db8::1/128"}, "[2001:db8::1]:443", true},
		"on loopback":                          {"127.0.0.1:6443", []string{"127.0.0.0/8"}, "127.0.0.1:6443", false},
		"on loopback, other ports":             {"127.0.0.1:6443", []string{"127.0.0.0/8"}, "127.0.0.1:8080", true},
		"on loopback, by another address":      {"127.0.0.1:6443", []string{"127.0.0.0/8"}, "127.0.0.2:6443", false},
		"on loopback, by 0.0.0.0":              {"127.0.0.1:6443", []string{"0.0.0.0/8"}, "0.0.0.0:6443", false},
		"on loopback, by IPv6":                 {"127.0.0.1:6443", []string{"::/0"}, "[::1]:6443", false},
		"on loopback, allowed by /32":          {"127.0.0.1:6443", []string{"127.0.0.1/32"}, "127.0.0.1:6443", true},
		"on loopback, /32 for another address": {"127.0.0.1:6443", []string{"127.0.0.1/32", "127.0.0.0/8"}, "127.0.0.2:6443", false},
		"with a zone":                          {"[fe80::1%eth0]:6443", []string{"fe80::/10"}, "[fe80::1%eth1]:6443", false},
		"/32 also allows other ports":          {"127.0.0.1:6443", []string{"127.0.0.1/32"}, "127.0.0.1:80", true},
	}
	for name, tc := range cases {
		guard := delivery.NewGuard(prefixes(tc.allowed...), []netip.AddrPort{netip.MustParseAddrPort(tc.server)})
		err := guard.Check(netip.MustParseAddrPort(tc.addr))
		if (err == nil) != tc.wantAllowed {
			t.Errorf("%s: %s: %v", name, tc.addr, err)
		}
		if err != nil && !errors.Is(err, delivery.ErrAddressForbidden) {
			t.Errorf("%s: %v is not ErrAddressForbidden", name, err)
		}
	}
}

func TestGuardRejectsInvalidAddresses(t *testing.T) {
	t.Parallel()
	guard := delivery.NewGuard(prefixes("0.0.0.0/0", "::/0"), nil)
	for _, address := range []string{"", "/run/docker.sock", "localhost:80", "127.0.0.1", ":80"} {
		if err := guard.Control("tcp", address, nil); !errors.Is(err, delivery.ErrAddressForbidden) {
			t.Errorf("%q: %v", address, err)
		}
	}
	if err := guard.Check(netip.AddrPort{}); !errors.Is(err, delivery.ErrAddressForbidden) {
		t.Errorf("zero address: %v", err)
	}
}

// The guard checks the dialled address. Host names and unusual numeric forms are tested in package webhook, which has
// its own DNS server.
func TestGuardAtTheDialer(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	_, port, err := net.SplitHostPort(listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	dial := func(host string, guard *delivery.Guard) error {
		dialer := net.Dialer{Control: guard.Control}
		conn, err := dialer.DialContext(t.Context(), "tcp", net.JoinHostPort(host, port))
		if err == nil {
			_ = conn.Close()
		}
		return err
	}
	for _, host := range []string{"127.0.0.1", "::ffff:127.0.0.1", "0.0.0.0"} {
		if err := dial(host, &delivery.Guard{}); !errors.Is(err, delivery.ErrAddressForbidden) {
			t.Errorf("%s: %v", host, err)
		}
	}
	if err := dial("127.0.0.1", delivery.NewGuard(prefixes("127.0.0.0/8"), nil)); err != nil {
		t.Errorf("allowed address: %v", err)
	}
}
