// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// Every address format must be recognized, so that no provider can be pointed at the API server. The transport fails
// all requests, because the configured address must be known without a response.
func TestAPIServerAddressFormats(t *testing.T) {
	for host, want := range map[string]string{
		"https://127.0.0.1:1":       "127.0.0.1:1",
		"https://127.0.0.1":         "127.0.0.1:443",
		"http://127.0.0.1":          "127.0.0.1:80",
		"https://127.0.0.1:1/k8s":   "127.0.0.1:1",
		"127.0.0.1:1":               "127.0.0.1:1",
		"127.0.0.1":                 "127.0.0.1:443",
		"https://[::1]:1":           "[::1]:1",
		"https://[::1]":             "[::1]:443",
		"http://[::1]":              "[::1]:80",
		"::1":                       "[::1]:443",
		"[::1]":                     "[::1]:443",
		"[::1]:1":                   "[::1]:1",
		"https://[::ffff:7f00:1]:1": "127.0.0.1:1",
	} {
		t.Run(host, func(t *testing.T) {
			t.Setenv("KUBERNETES_SERVICE_HOST", "")
			failRequests := func(http.RoundTripper) http.RoundTripper {
				return roundTripper(func(*http.Request) (*http.Response, error) { return nil, context.Canceled })
			}
			got, err := resolveOnce(t, &rest.Config{Host: host, WrapTransport: failRequests})
			if !slices.Equal(got, []netip.AddrPort{netip.MustParseAddrPort(want)}) {
				t.Errorf("got %v (%v), want %s", got, err, want)
			}
		})
	}
}

// resolveOnce returns the first result that Watch reports.
func resolveOnce(t *testing.T, cfg *rest.Config) (found []netip.AddrPort, err error) {
	t.Helper()
	servers := kube.NewAPIServers(cfg, lookupIPLiteral)
	ctx, stop := context.WithCancel(t.Context())
	servers.Watch(ctx, clock.RealClock{}, func(all []netip.AddrPort, problem error) {
		found, err = all, problem
		stop()
	})
	return found, err
}

// lookupIPLiteral is a resolver that accepts only IP literals.
func lookupIPLiteral(_ context.Context, _, host string) ([]netip.Addr, error) {
	address, err := netip.ParseAddr(host)
	return []netip.Addr{address}, err
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// The advertised addresses and the in-cluster Service are included, and one invalid address does not hide the others.
func TestAPIServerAddressesIncludeAllSources(t *testing.T) {
	t.Setenv("KUBERNETES_SERVICE_HOST", "127.0.0.7")
	t.Setenv("KUBERNETES_SERVICE_PORT", "6443")
	response := `{"kind":"APIVersions","versions":["v1"],"serverAddressByClientCIDRs":[
		{"clientCIDR":"0.0.0.0/0","serverAddress":"127.0.0.8:6443"},{"clientCIDR":"::/0","serverAddress":"[::1]:6443"},
		{"clientCIDR":"0.0.0.0/0","serverAddress":"127.0.0.9:notaport"},{"clientCIDR":"0.0.0.0/0","serverAddress":"127.0.0.8:6443"}]}`
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.URL.Path != "/api" {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write([]byte(response))
	}))
	defer server.Close()
	got, err := resolveOnce(t, &rest.Config{Host: server.URL})
	want := []netip.AddrPort{
		netip.MustParseAddrPort(strings.TrimPrefix(server.URL, "http://")), netip.MustParseAddrPort("127.0.0.7:6443"),
		netip.MustParseAddrPort("127.0.0.8:6443"), netip.MustParseAddrPort("[::1]:6443"),
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if err == nil {
		t.Error("got no error for an invalid address")
	}
}

// fakeAPIServer serves /api and the kubernetes EndpointSlice.
type fakeAPIServer struct {
	mu sync.Mutex
	// servers are the addresses in the EndpointSlice. If it is nil, reading them is forbidden.
	servers []string
	changed chan struct{}
}

func (c *fakeAPIServer) setAddresses(servers ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.servers = servers
	close(c.changed)
	c.changed = make(chan struct{})
}

// ServeHTTP implements http.Handler.
func (c *fakeAPIServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	if r.URL.Path == "/api" {
		_, _ = w.Write([]byte(`{"kind":"APIVersions","versions":["v1"]}`))
		return
	}
	c.mu.Lock()
	servers, changed := c.servers, c.changed
	c.mu.Unlock()
	own := r.URL.Path == "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices" && r.URL.Query().Get("fieldSelector") == "metadata.name=kubernetes"
	if !own || servers == nil {
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"kind":"Status","apiVersion":"v1","status":"Failure","code":403,"reason":"Forbidden","message":"there is no role"}`))
		return
	}
	const slice = `{"kind":"EndpointSlice","apiVersion":"discovery.k8s.io/v1","metadata":{"name":"kubernetes"},"addressType":"IPv4"`
	if r.URL.Query().Get("watch") != "" {
		w.WriteHeader(http.StatusOK)
		_ = http.NewResponseController(w).Flush()
		select {
		case <-changed:
			_, _ = w.Write([]byte(`{"type":"MODIFIED","object":` + slice + `}}`))
		case <-r.Context().Done():
		}
		return
	}
	_, _ = fmt.Fprintf(w, `{"kind":"EndpointSliceList","apiVersion":"discovery.k8s.io/v1","metadata":{"resourceVersion":"7"},"items":[%s,
		"endpoints":[{"addresses":["%s"]}],"ports":[{"name":"https","port":6443}]}]}`, slice, strings.Join(servers, `"]},{"addresses":["`))
}

// Added and removed API servers are tracked. While the EndpointSlice is unreadable, an error is reported and the last
// known addresses are kept.
func TestAPIServerAddressesTrackEndpointSlice(t *testing.T) {
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	c := &fakeAPIServer{servers: []string{"192.0.2.1", "192.0.2.2"}, changed: make(chan struct{})}
	server := httptest.NewServer(c)
	defer server.Close()
	servers := kube.NewAPIServers(&rest.Config{Host: server.URL}, lookupIPLiteral)
	type update struct {
		found []netip.AddrPort
		err   error
	}
	updates := make(chan update)
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		servers.Watch(ctx, clock.RealClock{}, func(found []netip.AddrPort, err error) {
			select {
			case updates <- update{found, err}:
			case <-ctx.Done():
			}
		})
	}()
	defer func() {
		stop()
		<-done
	}()
	want := func(failed bool, published ...string) {
		t.Helper()
		all := []netip.AddrPort{netip.MustParseAddrPort(strings.TrimPrefix(server.URL, "http://"))}
		for _, address := range published {
			all = append(all, netip.MustParseAddrPort(address+":6443"))
		}
		if got := <-updates; !slices.Equal(got.found, all) || (got.err != nil) != failed {
			t.Errorf("got %v (%v), want %v", got.found, got.err, all)
		}
	}
	want(false, "192.0.2.1", "192.0.2.2")
	c.setAddresses("192.0.2.2", "192.0.2.3")
	want(false, "192.0.2.2", "192.0.2.3")
	c.setAddresses()
	want(true, "192.0.2.2", "192.0.2.3")
}
