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
	// clusterDomains are the names that no proxy outside of the cluster can resolve.
	clusterDomains = ".svc,.cluster.local"
	// lookupTimeout is how long a name is looked up before a proxy is asked for it. Where
	// names of the outside are the proxy's business, a name server here may not answer.
	lookupTimeout = 2 * time.Second
)

// NewProxy returns the proxy at an http URL, which may have a user and a password; nil if it
// is empty. exceptions has the form of the environment's NO_PROXY. Names that end in .svc or
// .cluster.local, localhost and loopback addresses are exceptions in any case. No error
// shows the URL.
func NewProxy(address, exceptions string) (delivery.Proxy, error) {
	if address == "" {
		return nil, nil
	}
	u, err := url.Parse(address)
	switch {
	case err != nil:
		return nil, errors.New("the proxy's URL cannot be parsed; in its user and password, percent-encode what is no letter or digit: %40 is @")
	case u.Scheme != "http" || u.Hostname() == "" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "":
		return nil, errors.New("the proxy's URL must be http:// with a host and a port, such as http://proxy.example.com:3128")
	}
	choice := httpproxy.Config{HTTPProxy: address, HTTPSProxy: address, NoProxy: exceptions + "," + clusterDomains}
	choose := choice.ProxyFunc()
	return func(target *url.URL) *url.URL {
		if through, err := choose(target); err != nil || through == nil {
			return nil
		}
		return u
	}, nil
}

// checkProxyTarget asks the guard, before the proxy is, about all that is known here of where target
// leads. A name that is unknown here may pass: it may be one that only the proxy resolves.
// And a proxy may resolve a name to something else. It is to have rules of its own.
func checkProxyTarget(ctx context.Context, guard *delivery.Guard, target *url.URL) error {
	host, port, err := parseHostPort(target)
	if err != nil {
		return err
	}
	if addr, err := netip.ParseAddr(host); err == nil {
		return guard.Check(netip.AddrPortFrom(addr, port))
	}
	if isDisguisedAddress(host) {
		return fmt.Errorf("%w: the proxy may take the host for an address of its own; write the name or the address in full", delivery.ErrAddressForbidden)
	}
	bounded, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	addrs, err := net.DefaultResolver.LookupNetIP(bounded, "ip", host)
	if err != nil {
		return ctx.Err()
	}
	for _, addr := range addrs {
		if err := guard.Check(netip.AddrPortFrom(addr, port)); err != nil {
			return err
		}
	}
	return nil
}

// parseHostPort is the host and the port of a URL, as the proxy is told them: net/http turns
// letters and digits beyond ASCII into the plain ones that they stand for.
func parseHostPort(target *url.URL) (string, uint16, error) {
	host := target.Hostname()
	if strings.IndexFunc(host, func(c rune) bool { return c > unicode.MaxASCII }) >= 0 {
		var err error
		if host, err = idna.Lookup.ToASCII(host); err != nil {
			return "", 0, errors.New("the URL's host is no name")
		}
	}
	port := uint64(80)
	if target.Scheme == "https" {
		port = 443
	}
	if given := target.Port(); given != "" {
		var err error
		if port, err = strconv.ParseUint(given, 10, 16); err != nil {
			return "", 0, errors.New("the URL's port is not one")
		}
	}
	return host, uint16(port), nil
}

// isDisguisedAddress tells whether a host that is no address may be taken for one: 127.1 and
// 0x7f000001 are 127.0.0.1 to a C library, and so is whatever ends in .localhost.
func isDisguisedAddress(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	last := host[strings.LastIndex(host, ".")+1:]
	return last == "localhost" || strings.HasPrefix(last, "0x") || strings.Trim(last, "0123456789") == ""
}

// configureProxy has a transport make all its connections to a proxy. The guard is not asked
// about the proxy's own address: whoever runs the manager chose it.
func configureProxy(transport *http.Transport, proxy *url.URL, userAgent string) {
	transport.Proxy = http.ProxyURL(proxy)
	transport.DialContext = newDialFunc(nil)
	transport.ProxyConnectHeader = http.Header{"User-Agent": {userAgent}}
	transport.OnProxyConnectResponse = func(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
		if resp.StatusCode == http.StatusOK {
			return nil
		}
		return errors.New("it answered " + resp.Status)
	}
}
