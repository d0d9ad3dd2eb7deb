// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"sync/atomic"
	"syscall"
)

// ErrAddressForbidden is wrapped by every error that a Guard returns.
var ErrAddressForbidden = errors.New("the address is blocked for providers")

// exactPrefixRemedy is the remedy for an address that cannot be allowed as part of a wider range.
const exactPrefixRemedy = "to allow it, pass this exact address to --allow-provider-cidr as a /32 or /128"

// Guard restricts the addresses that providers may connect to (SSRF protection). It runs at dial time, after name
// resolution, on the address that is actually used, so neither a crafted URL nor DNS rebinding can bypass it.
//
// It blocks loopback, unspecified, link-local, shared (carrier-grade NAT), multicast, reserved, broadcast,
// unique-local and site-local addresses, cloud metadata services, the API server, and IPv6 addresses that embed any
// of these. The RFC 1918 private ranges are allowed because cluster Services use them.
//
// Allowing a range does not allow the metadata services within the unique-local and shared ranges. Like the API
// server, they must be allowed individually.
//
// The zero Guard applies the default blocks without exceptions. A Guard is safe for concurrent use.
//
// code.dny.dev/ssrf is not used because it blocks the RFC 1918 ranges and can only allow them through the same list
// as the user's exceptions, has no rule for a single address and port such as the API server's, and allows either all
// NAT64 addresses or none.
type Guard struct {
	allowed   []netip.Prefix
	apiServer atomic.Pointer[[]netip.AddrPort]
}

// NewGuard returns a Guard that allows the given prefixes. apiServer lists the addresses of this process's API
// server, which stay blocked unless allowed by an exact /32 or /128 prefix.
func NewGuard(allowed []netip.Prefix, apiServer []netip.AddrPort) *Guard {
	g := &Guard{}
	for _, prefix := range allowed {
		if prefix.IsValid() {
			g.allowed = append(g.allowed, unmapPrefix(prefix))
		}
	}
	g.SetAPIServer(apiServer)
	return g
}

// SetAPIServer replaces the blocked API server addresses. Existing connections are not affected.
func (g *Guard) SetAPIServer(apiServer []netip.AddrPort) {
	blocked := make([]netip.AddrPort, 0, len(apiServer))
	for _, server := range apiServer {
		blocked = append(blocked, netip.AddrPortFrom(canonicalAddr(server.Addr()), server.Port()))
	}
	g.apiServer.Store(&blocked)
}

// Control runs Check on an address that is about to be dialled. Use it as net.Dialer.Control.
func (g *Guard) Control(_, address string, _ syscall.RawConn) error {
	addrPort, err := netip.ParseAddrPort(address)
	if err != nil {
		// Providers only need TCP addresses.
		return fmt.Errorf("%w: it is not a valid IP address and port", ErrAddressForbidden)
	}
	return g.Check(addrPort)
}

// Check returns nil if providers may connect to addr. Otherwise it returns an error that wraps ErrAddressForbidden
// and gives the address class and the remedy. The error omits the address, so it is safe to show for a provider whose
// URL is a secret.
func (g *Guard) Check(addr netip.AddrPort) error {
	outer := canonicalAddr(addr.Addr())
	// forms lists the addresses that a packet sent to outer may reach.
	forms := []netip.Addr{outer}
	if inner, ok := embeddedIPv4(outer); ok {
		forms = append(forms, inner)
	}
	if g.isAPIServer(forms, addr.Port()) {
		if g.isAllowedExactly(forms) {
			return nil
		}
		return fmt.Errorf("%w: it belongs to the API server; %s", ErrAddressForbidden, exactPrefixRemedy)
	}
	for _, form := range forms {
		class := blockedClass(form)
		if class == "" {
			continue
		}
		if g.isAllowedExactly(forms) {
			return nil
		}
		// This comes before the allowed ranges: allowing fc00::/7 for Services must not allow fd00:ec2::254.
		if slices.Contains(metadataAddrs, form) {
			return fmt.Errorf("%w: it is %s used by a cloud metadata service; %s", ErrAddressForbidden, class, exactPrefixRemedy)
		}
		if g.isAllowed(forms) {
			return nil
		}
		if slices.ContainsFunc(serviceRanges, func(p netip.Prefix) bool { return p.Contains(form) }) {
			class += ", which some clusters use for Services"
		}
		return fmt.Errorf("%w: it is %s; to allow it, start the manager with --allow-provider-cidr", ErrAddressForbidden, class)
	}
	return nil
}

func (g *Guard) isAllowed(forms []netip.Addr) bool {
	return slices.ContainsFunc(forms, func(form netip.Addr) bool {
		return slices.ContainsFunc(g.allowed, func(p netip.Prefix) bool { return p.Contains(form) })
	})
}

func (g *Guard) isAllowedExactly(forms []netip.Addr) bool {
	return slices.ContainsFunc(forms, func(form netip.Addr) bool {
		return slices.ContainsFunc(g.allowed, func(p netip.Prefix) bool { return p.IsSingleIP() && p.Addr() == form })
	})
}

func (g *Guard) isAPIServer(forms []netip.Addr, port uint16) bool {
	blocked := g.apiServer.Load()
	if blocked == nil {
		return false
	}
	for _, server := range *blocked {
		if server.Port() != port {
			continue
		}
		for _, form := range forms {
			areBothThisHost := isThisHost(form) && isThisHost(server.Addr())
			if form == server.Addr() || areBothThisHost {
				return true
			}
		}
	}
	return false
}

// isThisHost reports whether addr is a loopback or unspecified address. These are treated as equivalent, because a
// listener on one may be reachable through any other.
func isThisHost(addr netip.Addr) bool {
	return addr.IsLoopback() || addr.IsUnspecified()
}

// canonicalAddr removes the IPv4-in-IPv6 mapping and the zone, neither of which changes the destination.
func canonicalAddr(addr netip.Addr) netip.Addr {
	return addr.Unmap().WithZone("")
}

// unmapPrefix turns ::ffff:a.b.c.d/96+n into a.b.c.d/n.
func unmapPrefix(prefix netip.Prefix) netip.Prefix {
	if prefix.Addr().Is4In6() && prefix.Bits() >= 96 {
		return netip.PrefixFrom(prefix.Addr().Unmap(), prefix.Bits()-96).Masked()
	}
	return prefix.Masked()
}
