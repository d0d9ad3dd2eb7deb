// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/net/http/httpproxy"
	"golang.org/x/net/idna"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

const (
	// clusterDomains are the domains that a proxy outside the cluster cannot resolve.
	clusterDomains = ".svc,.cluster.local"
	// lookupTimeout limits the DNS lookup that precedes a proxied request. Where only the proxy resolves external
	// names, the local DNS server may never respond.
	lookupTimeout = 2 * time.Second
)

// NewProxy returns a Proxy for an http URL, which may include a user and password. It returns nil if address is empty.
// exceptions uses the NO_PROXY format. Names that end in .svc or .cluster.local, localhost and loopback addresses
// always bypass the proxy. Errors never include the URL.
func NewProxy(address, exceptions string) (delivery.Proxy, error) {
	if address == "" {
		return nil, nil
	}
	u, err := url.Parse(address)
	if err != nil {
		return nil, errors.New("the proxy URL cannot be parsed; " +
			"percent-encode special characters in the username and password, such as %40 for @")
	}
	hasExtraParts := strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != ""
	if u.Scheme != "http" || u.Hostname() == "" || hasExtraParts {
		return nil, errors.New("the proxy URL must use http:// and include a host and a port, such as http://proxy.example.com:3128")
	}
	choice := httpproxy.Config{HTTPProxy: address, HTTPSProxy: address, NoProxy: exceptions + "," + clusterDomains}
	choose := choice.ProxyFunc()
	return func(target *url.URL) *url.URL {
		if proxyServer, err := choose(target); err != nil || proxyServer == nil {
			return nil
		}
		return u
	}, nil
}

// checkProxyTarget applies the address guard to the target of a proxied request, as far as it can be resolved locally.
// A name that does not resolve is allowed, because only the proxy may be able to resolve it. The proxy may also
// resolve a name differently, so it needs access rules of its own.
func checkProxyTarget(ctx context.Context, guard *delivery.Guard, target *url.URL) error {
	host, port, err := parseHostPort(target)
	if err != nil {
		return err
	}
	if addr, err := netip.ParseAddr(host); err == nil {
		return guard.Check(netip.AddrPortFrom(addr, port))
	}
	if isDisguisedAddress(host) {
		return fmt.Errorf("%w: the proxy may interpret the host as a local address; "+
			"use a fully qualified name or a complete IP address", delivery.ErrAddressForbidden)
	}
	bounded, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	addrs, err := net.DefaultResolver.LookupNetIP(bounded, "ip", host)
	if err != nil {
		return ctx.Err() // A failed lookup is an error only if the request itself has ended.
	}
	for _, addr := range addrs {
		if err := guard.Check(netip.AddrPortFrom(addr, port)); err != nil {
			return err
		}
	}
	return nil
}

// parseHostPort returns the host and port that the proxy receives for a URL. Like net/http, it maps non-ASCII letters
// and digits to their ASCII equivalents.
func parseHostPort(target *url.URL) (string, uint16, error) {
	host := target.Hostname()
	if strings.IndexFunc(host, func(c rune) bool { return c > unicode.MaxASCII }) >= 0 {
		var err error
		host, err = idna.Lookup.ToASCII(host)
		if err != nil {
			return "", 0, errors.New("the URL has an invalid hostname")
		}
	}
	port := uint64(80)
	if target.Scheme == "https" {
		port = 443
	}
	if given := target.Port(); given != "" {
		var err error
		port, err = strconv.ParseUint(given, 10, 16)
		if err != nil {
			return "", 0, errors.New("the URL has an invalid port")
		}
	}
	return host, uint16(port), nil
}

// isDisguisedAddress reports whether a host that is not an IP literal could be interpreted as one. A C library
// resolves 127.1, 0x7f000001 and any name under .localhost to 127.0.0.1.
func isDisguisedAddress(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	last := host[strings.LastIndex(host, ".")+1:]
	isNumber := strings.HasPrefix(last, "0x") || strings.Trim(last, "0123456789") == ""
	return last == "localhost" || isNumber
}

// configureProxy routes all of a transport's connections through a proxy. The address guard does not apply to the
// proxy itself, because the administrator chose it.
func configureProxy(transport *http.Transport, proxy *url.URL, userAgent string) {
	transport.Proxy = http.ProxyURL(proxy)
	transport.DialContext = newDialFunc(nil)
	transport.ProxyConnectHeader = http.Header{"User-Agent": {userAgent}}
	transport.OnProxyConnectResponse = func(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
		if resp.StatusCode == http.StatusOK {
			return nil
		}
		return errors.New("the proxy returned " + resp.Status)
	}
}
