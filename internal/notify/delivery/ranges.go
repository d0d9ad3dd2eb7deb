// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import "net/netip"

// blockedRanges lists the blocked ranges, taken from the IANA special-purpose address registries, with their
// descriptions for error messages. The first match determines the class of an address.
var blockedRanges = []struct {
	prefix netip.Prefix
	class  string
}{
	{netip.MustParsePrefix("127.0.0.0/8"), "a loopback address"},
	{netip.MustParsePrefix("::1/128"), "a loopback address"},
	{netip.MustParsePrefix("0.0.0.0/8"), "an unspecified address"},
	{netip.MustParsePrefix("::/128"), "an unspecified address"},
	{netip.MustParsePrefix("169.254.0.0/16"), "a link-local address"},
	{netip.MustParsePrefix("fe80::/10"), "a link-local address"},
	{netip.MustParsePrefix("fec0::/10"), "a site-local address"},
	{netip.MustParsePrefix("fc00::/7"), "a unique-local address"},
	{netip.MustParsePrefix("100.64.0.0/10"), "a shared address (carrier-grade NAT)"},
	// Metadata and platform services outside of the link-local range.
	{netip.MustParsePrefix("168.63.129.16/32"), "a cloud platform address"},
	{netip.MustParsePrefix("192.0.0.0/24"), "an IETF protocol assignment address"},
	{netip.MustParsePrefix("224.0.0.0/4"), "a multicast address"},
	{netip.MustParsePrefix("ff00::/8"), "a multicast address"},
	{netip.MustParsePrefix("255.255.255.255/32"), "the broadcast address"},
	{netip.MustParsePrefix("240.0.0.0/4"), "a reserved address"},
	// Translation ranges whose embedded IPv4 address cannot be extracted reliably: the prefix length of a local NAT64
	// is unknown, and Teredo obfuscates the address.
	{netip.MustParsePrefix("64:ff9b:1::/48"), "a local NAT64 address"},
	{netip.MustParsePrefix("2001::/32"), "a Teredo address"},
}

// serviceRanges lists the blocked ranges that some clusters use for Services, and therefore for all in-cluster
// receivers.
var serviceRanges = []netip.Prefix{netip.MustParsePrefix("fc00::/7"), netip.MustParsePrefix("100.64.0.0/10")}

// metadataAddrs lists the cloud metadata endpoints within those ranges. They serve node or pod credentials, so
// allowing a Service range must not allow them.
var metadataAddrs = []netip.Addr{
	netip.MustParseAddr("fd00:ec2::254"),      // Amazon
	netip.MustParseAddr("fd00:ec2::23"),       // Amazon, for pods
	netip.MustParseAddr("fd20:ce::254"),       // Google
	netip.MustParseAddr("fd00:c1::a9fe:a9fe"), // Oracle
	netip.MustParseAddr("fd00:a9fe:a9fe::1"),  // Akamai
	netip.MustParseAddr("fd00:42::42"),        // Scaleway
	netip.MustParseAddr("fd00:100::100:200"),  // Alibaba
	netip.MustParseAddr("100.100.100.200"),    // Alibaba
}

var (
	nat64          = netip.MustParsePrefix("64:ff9b::/96") // RFC 6052
	sixToFour      = netip.MustParsePrefix("2002::/16")    // RFC 3056
	v4Compatible   = netip.MustParsePrefix("::/96")        // RFC 4291, deprecated
	v4Translatable = netip.MustParsePrefix("::ffff:0:0:0/96")
)

// blockedClass returns the class of a blocked address, or "" if the address is not blocked.
func blockedClass(addr netip.Addr) string {
	if !addr.IsValid() {
		return "not an address"
	}
	for _, d := range blockedRanges {
		if d.prefix.Contains(addr) {
			return d.class
		}
	}
	return ""
}

// embeddedIPv4 returns the IPv4 address to which a packet for addr may be translated or tunnelled.
func embeddedIPv4(addr netip.Addr) (netip.Addr, bool) {
	// ::1 and :: look like IPv4-compatible addresses, but are not.
	if !addr.Is6() || isThisHost(addr) {
		return netip.Addr{}, false
	}
	b := addr.As16()
	switch {
	case nat64.Contains(addr), v4Compatible.Contains(addr), v4Translatable.Contains(addr):
		return netip.AddrFrom4([4]byte(b[12:16])), true
	case sixToFour.Contains(addr):
		return netip.AddrFrom4([4]byte(b[2:6])), true
	}
	return netip.Addr{}, false
}
