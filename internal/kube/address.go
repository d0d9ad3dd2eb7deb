// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/discovery"
	discoveryclient "k8s.io/client-go/kubernetes/typed/discovery/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
)

const (
	// resolveInterval is how often the API server's name is resolved again, and how soon a failed
	// look is repeated.
	resolveInterval = time.Minute
	// watchRetryDelay is the pause after a watch has ended.
	watchRetryDelay = time.Second
	// resolveTimeout is how long one look for all addresses may take.
	resolveTimeout = 10 * time.Second
	// endpointSliceName is the name of the EndpointSlice, in the namespace default, that has the
	// addresses of all API servers.
	endpointSliceName = "kubernetes"
)

// LookupFunc finds the addresses of a host, as net.Resolver.LookupNetIP does.
type LookupFunc func(ctx context.Context, network, host string) ([]netip.Addr, error)

// APIServers finds the addresses of the API servers: the one that this process uses, that of
// the in-cluster Service, the one that the API server itself reports, and those in the
// EndpointSlice of all API servers.
type APIServers struct {
	cfg    *rest.Config
	lookup LookupFunc
	// fetchAdvertised asks the API server for its own address; nil after it has answered.
	fetchAdvertised func(ctx context.Context) ([]string, error)
	// hosts are names or addresses with ports.
	hosts []string
	// known has the addresses that were found last.
	known []netip.AddrPort
}

// NewAPIServers returns an APIServers that asks the API server of a configuration.
func NewAPIServers(cfg *rest.Config, lookup LookupFunc) *APIServers {
	hosts := []string{hostPort(cfg.Host)}
	if host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT"); host != "" && port != "" {
		hosts = append(hosts, net.JoinHostPort(host, port))
	}
	return &APIServers{
		cfg: cfg, lookup: lookup, hosts: hosts,
		fetchAdvertised: func(ctx context.Context) ([]string, error) { return fetchAdvertisedAddresses(ctx, cfg) },
	}
}

// APIServerAddresses finds the addresses of the API servers once. If some cannot be found, it
// returns the others, and an error that says what is missing.
func APIServerAddresses(ctx context.Context, cfg *rest.Config) ([]netip.AddrPort, error) {
	s := NewAPIServers(cfg, net.DefaultResolver.LookupNetIP)
	published, _, err := s.listEndpoints(ctx)
	return s.collectAddresses(ctx, published, err)
}

// Follow calls found with all addresses, first at once and then whenever they may have changed,
// until ctx ends. If some cannot be found, the last known ones stay in the list, and the error
// says what is missing.
func (s *APIServers) Follow(ctx context.Context, clk clock.Clock, onUpdate func([]netip.AddrPort, error)) {
	for ctx.Err() == nil {
		resolveCtx, stop := context.WithTimeout(ctx, resolveTimeout)
		published, version, err := s.listEndpoints(resolveCtx)
		var events watch.Interface
		if err == nil {
			events, err = s.watch(ctx, version)
		}
		all, err := s.collectAddresses(resolveCtx, published, err)
		stop()
		onUpdate(all, err)
		var refresh <-chan time.Time
		if err != nil || slices.ContainsFunc(s.hosts, isHostname) {
			refresh = clk.After(resolveInterval)
		}
		s.waitForChange(ctx, clk, events, refresh)
	}
}

// waitForChange waits until the EndpointSlice changes, until it cannot be watched any more, or until it
// is time to look again.
func (s *APIServers) waitForChange(ctx context.Context, clk clock.Clock, events watch.Interface, refresh <-chan time.Time) {
	var changes <-chan watch.Event
	if events != nil {
		defer events.Stop()
		changes = events.ResultChan()
	}
	for {
		select {
		case <-ctx.Done():
			return
		case <-refresh:
			return
		case event, open := <-changes:
			switch {
			case !open || event.Type == watch.Error:
				select {
				case <-clk.After(watchRetryDelay):
				case <-ctx.Done():
				}
				return
			case event.Type != watch.Bookmark:
				return
			}
		}
	}
}

// endpointSliceListOptions selects only the EndpointSlice of the API servers, because the right to read it covers no
// other one.
func endpointSliceListOptions(version string) metav1.ListOptions {
	return metav1.ListOptions{FieldSelector: fields.OneTermEqualSelector(metav1.ObjectNameField, endpointSliceName).String(), ResourceVersion: version}
}

// listEndpoints reads the addresses in the EndpointSlice, and its version.
func (s *APIServers) listEndpoints(ctx context.Context) (addresses []netip.AddrPort, version string, err error) {
	client, err := discoveryclient.NewForConfig(s.cfg)
	if err != nil {
		return nil, "", fmt.Errorf("making a client for EndpointSlices: %w", err)
	}
	list, err := client.EndpointSlices(metav1.NamespaceDefault).List(ctx, endpointSliceListOptions(""))
	if err != nil {
		return nil, "", fmt.Errorf("reading the EndpointSlice %s/%s: %w", metav1.NamespaceDefault, endpointSliceName, err)
	}
	for i := range list.Items {
		addresses = append(addresses, endpointAddresses(&list.Items[i])...)
	}
	return addresses, list.ResourceVersion, nil
}

func (s *APIServers) watch(ctx context.Context, version string) (watch.Interface, error) {
	client, err := discoveryclient.NewForConfig(s.cfg)
	if err != nil {
		return nil, fmt.Errorf("making a client for EndpointSlices: %w", err)
	}
	events, err := client.EndpointSlices(metav1.NamespaceDefault).Watch(ctx, endpointSliceListOptions(version))
	if err != nil {
		return nil, fmt.Errorf("watching the EndpointSlice %s/%s: %w", metav1.NamespaceDefault, endpointSliceName, err)
	}
	return events, nil
}

func endpointAddresses(slice *discoveryv1.EndpointSlice) []netip.AddrPort {
	var out []netip.AddrPort
	for _, endpoint := range slice.Endpoints {
		for _, text := range endpoint.Addresses {
			address, err := netip.ParseAddr(text)
			for _, port := range slice.Ports {
				if err == nil && port.Port != nil && *port.Port > 0 && *port.Port <= math.MaxUint16 {
					out = append(out, netip.AddrPortFrom(address.Unmap(), uint16(*port.Port)))
				}
			}
		}
	}
	return out
}

// collectAddresses returns the entered addresses and those that the hosts resolve to.
func (s *APIServers) collectAddresses(ctx context.Context, published []netip.AddrPort, err error) ([]netip.AddrPort, error) {
	if s.fetchAdvertised != nil {
		advertised, lookupErr := s.fetchAdvertised(ctx)
		if err = errors.Join(err, lookupErr); lookupErr == nil {
			s.hosts, s.fetchAdvertised = append(s.hosts, advertised...), nil
		}
	}
	var all []netip.AddrPort
	for _, host := range s.hosts {
		addresses, lookupErr := s.resolve(ctx, host)
		all, err = append(all, addresses...), errors.Join(err, lookupErr)
	}
	all = append(all, published...)
	if err != nil {
		all = append(all, s.known...)
	}
	s.known = nil
	for _, address := range all {
		if !slices.Contains(s.known, address) {
			s.known = append(s.known, address)
		}
	}
	return slices.Clone(s.known), err
}

// isHostname tells whether a host is a name and not an address. The address of a name may change.
func isHostname(hostport string) bool {
	_, err := netip.ParseAddrPort(hostport)
	return err != nil
}

// fetchAdvertisedAddresses asks the API server for its own address, which is in its answer about
// /api.
func fetchAdvertisedAddresses(ctx context.Context, cfg *rest.Config) ([]string, error) {
	client, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("making a discovery client: %w", err)
	}
	versions := &metav1.APIVersions{}
	if err := client.RESTClient().Get().AbsPath("/api").Do(ctx).Into(versions); err != nil {
		return nil, fmt.Errorf("asking the API server for its address: %w", err)
	}
	var out []string
	for _, s := range versions.ServerAddressByClientCIDRs {
		out = append(out, hostPort(s.ServerAddress))
	}
	return out, nil
}

// hostPort returns the host and the port of a URL, or of a host with or without a port.
func hostPort(s string) string {
	if u, err := url.Parse(s); err == nil && u.Host != "" {
		s = u.Host
		if u.Port() == "" && u.Scheme == "http" {
			return net.JoinHostPort(u.Hostname(), "80")
		}
	}
	if _, _, err := net.SplitHostPort(s); err == nil {
		return s
	}
	return net.JoinHostPort(strings.Trim(s, "[]"), "443")
}

func (s *APIServers) resolve(ctx context.Context, hostport string) ([]netip.AddrPort, error) {
	host, port, err := net.SplitHostPort(hostport)
	if err != nil {
		return nil, fmt.Errorf("reading the address %q: %w", hostport, err)
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return nil, fmt.Errorf("reading the port of %q: %w", hostport, err)
	}
	addrs, err := s.lookup(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("resolving the API server's name: %w", err)
	}
	var out []netip.AddrPort
	for _, addr := range addrs {
		out = append(out, netip.AddrPortFrom(addr.Unmap(), uint16(number)))
	}
	return out, nil
}
