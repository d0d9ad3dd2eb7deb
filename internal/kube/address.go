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
	// resolveInterval is how often API server hostnames are re-resolved and failed lookups are retried.
	resolveInterval = time.Minute
	// watchRetryDelay is the delay before restarting a watch that has ended.
	watchRetryDelay = time.Second
	// resolveTimeout limits each step of a lookup: the list, the start of the watch, and resolving the hosts.
	resolveTimeout = 10 * time.Second
	// endpointWatchTimeout is when the API server ends the watch. It is the longest that an informer asks for.
	endpointWatchTimeout = 10 * time.Minute
	// endpointSliceName names the EndpointSlice in the default namespace that lists all API servers.
	endpointSliceName = "kubernetes"
)

// LookupFunc resolves a host to its addresses, like net.Resolver.LookupNetIP.
type LookupFunc func(ctx context.Context, network, host string) ([]netip.Addr, error)

// APIServers discovers the addresses of the API servers: the one this process connects to, the in-cluster Service, the
// address the API server advertises, and those in the kubernetes EndpointSlice.
type APIServers struct {
	cfg    *rest.Config
	lookup LookupFunc
	// fetchAdvertised requests the API server's advertised addresses. It is set to nil once it has succeeded.
	fetchAdvertised func(ctx context.Context) ([]string, error)
	// hosts holds host:port pairs. A host is a hostname or an IP address.
	hosts []string
	// known is the result of the last lookup.
	known []netip.AddrPort
}

// NewAPIServers returns an APIServers for the cluster that cfg points to.
func NewAPIServers(cfg *rest.Config, lookup LookupFunc) *APIServers {
	hosts := []string{hostPort(cfg.Host)}
	host := os.Getenv("KUBERNETES_SERVICE_HOST")
	port := os.Getenv("KUBERNETES_SERVICE_PORT")
	if host != "" && port != "" {
		hosts = append(hosts, net.JoinHostPort(host, port))
	}
	return &APIServers{
		cfg: cfg, lookup: lookup, hosts: hosts,
		fetchAdvertised: func(ctx context.Context) ([]string, error) { return fetchAdvertisedAddresses(ctx, cfg) },
	}
}

// APIServerAddresses looks up the API server addresses once. On partial failure it returns the addresses it found
// together with an error.
func APIServerAddresses(ctx context.Context, cfg *rest.Config) ([]netip.AddrPort, error) {
	s := NewAPIServers(cfg, net.DefaultResolver.LookupNetIP)
	published, _, err := s.listEndpoints(ctx)
	return s.collectAddresses(ctx, published, err)
}

// Watch calls onUpdate with all addresses, immediately and then whenever they may have changed, until ctx is done. If
// a lookup fails, the list keeps the last known addresses and the error describes the failure.
func (s *APIServers) Watch(ctx context.Context, clk clock.Clock, onUpdate func([]netip.AddrPort, error)) {
	for ctx.Err() == nil {
		s.updateAndWait(ctx, clk, onUpdate)
	}
}

// updateAndWait calls onUpdate with the result of one lookup, and returns when that may be out of date.
func (s *APIServers) updateAndWait(ctx context.Context, clk clock.Clock, onUpdate func([]netip.AddrPort, error)) {
	listCtx, stopList := context.WithTimeout(ctx, resolveTimeout)
	defer stopList()
	published, version, err := s.listEndpoints(listCtx)

	watchCtx, stopWatch := context.WithCancelCause(ctx)
	defer stopWatch(nil)
	var events watch.Interface
	if err == nil {
		timeout := time.AfterFunc(resolveTimeout, func() { stopWatch(errWatchNotStarted) })
		events, err = s.watch(watchCtx, version)
		timeout.Stop()
	}

	resolveCtx, stopResolving := context.WithTimeout(ctx, resolveTimeout)
	defer stopResolving()
	all, err := s.collectAddresses(resolveCtx, published, err)
	onUpdate(all, err)

	var refresh <-chan time.Time
	if err != nil || slices.ContainsFunc(s.hosts, isHostname) {
		refresh = clk.After(resolveInterval)
	}
	if err := s.waitForChange(ctx, clk, events, refresh); err != nil {
		onUpdate(all, err)
	}
}

// waitForChange blocks until the EndpointSlice changes, the watch ends, or refresh fires. It fails if the watch goes silent.
func (s *APIServers) waitForChange(ctx context.Context, clk clock.Clock, events watch.Interface, refresh <-chan time.Time) error {
	var changes <-chan watch.Event
	if events != nil {
		defer events.Stop()
		changes = events.ResultChan()
	}
	overdue := clk.After(endpointWatchTimeout + watchEndGrace)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-refresh:
			return nil
		case <-overdue:
			return ErrWatchSilent
		case event, open := <-changes:
			if !open || event.Type == watch.Error {
				select {
				case <-clk.After(watchRetryDelay):
				case <-ctx.Done():
				}
				return nil
			}
			if event.Type != watch.Bookmark {
				return nil
			}
		}
	}
}

// endpointSliceListOptions selects the API servers' EndpointSlice by name, because RBAC allows reading no other.
func endpointSliceListOptions(version string) metav1.ListOptions {
	byName := fields.OneTermEqualSelector(metav1.ObjectNameField, endpointSliceName)
	return metav1.ListOptions{FieldSelector: byName.String(), ResourceVersion: version}
}

// listEndpoints returns the addresses in the EndpointSlice and the resourceVersion of the list.
func (s *APIServers) listEndpoints(ctx context.Context) (addresses []netip.AddrPort, version string, err error) {
	client, err := discoveryclient.NewForConfig(s.cfg)
	if err != nil {
		return nil, "", fmt.Errorf("creating the EndpointSlice client: %w", err)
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
		return nil, fmt.Errorf("creating the EndpointSlice client: %w", err)
	}
	options := endpointSliceListOptions(version)
	options.TimeoutSeconds = new(int64(endpointWatchTimeout.Seconds()))
	events, err := client.EndpointSlices(metav1.NamespaceDefault).Watch(ctx, options)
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
			if err != nil {
				continue
			}
			for _, port := range slice.Ports {
				if port.Port != nil && *port.Port > 0 && *port.Port <= math.MaxUint16 {
					out = append(out, netip.AddrPortFrom(address.Unmap(), uint16(*port.Port)))
				}
			}
		}
	}
	return out
}

// collectAddresses merges the published addresses with those that the hosts resolve to. err is the failure, if any,
// to list or watch the published ones. After any failure, the result also has the addresses that were known before.
func (s *APIServers) collectAddresses(ctx context.Context, published []netip.AddrPort, err error) ([]netip.AddrPort, error) {
	if s.fetchAdvertised != nil {
		advertised, lookupErr := s.fetchAdvertised(ctx)
		err = errors.Join(err, lookupErr)
		if lookupErr == nil {
			s.hosts = append(s.hosts, advertised...)
			s.fetchAdvertised = nil
		}
	}
	var all []netip.AddrPort
	for _, host := range s.hosts {
		addresses, lookupErr := s.resolve(ctx, host)
		all = append(all, addresses...)
		err = errors.Join(err, lookupErr)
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

// isHostname reports whether hostport has a DNS name, whose address may change, rather than an IP address.
func isHostname(hostport string) bool {
	_, err := netip.ParseAddrPort(hostport)
	return err != nil
}

// fetchAdvertisedAddresses returns the addresses that the API server advertises at /api.
func fetchAdvertisedAddresses(ctx context.Context, cfg *rest.Config) ([]string, error) {
	client, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("creating a discovery client: %w", err)
	}
	versions := &metav1.APIVersions{}
	if err := client.RESTClient().Get().AbsPath("/api").Do(ctx).Into(versions); err != nil {
		return nil, fmt.Errorf("discovering the API server address: %w", err)
	}
	var out []string
	for _, s := range versions.ServerAddressByClientCIDRs {
		out = append(out, hostPort(s.ServerAddress))
	}
	return out, nil
}

// hostPort normalizes a URL, or a host with an optional port, to host:port.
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
		return nil, fmt.Errorf("parsing the address %q: %w", hostport, err)
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return nil, fmt.Errorf("parsing the port of %q: %w", hostport, err)
	}
	addrs, err := s.lookup(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("resolving the API server hostname: %w", err)
	}
	var out []netip.AddrPort
	for _, addr := range addrs {
		out = append(out, netip.AddrPortFrom(addr.Unmap(), uint16(number)))
	}
	return out, nil
}
