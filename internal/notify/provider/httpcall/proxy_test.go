// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// startProxy starts a proxy and returns it with its sender configuration. user is empty or ends in @.
func startProxy(t *testing.T, user, exceptions string) (*deliverytest.Proxy, delivery.Proxy) {
	t.Helper()
	server, err := deliverytest.NewProxy()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	proxy, err := httpcall.NewProxy(strings.Replace(server.URL(), "http://", "http://"+user, 1), exceptions)
	if err != nil {
		t.Fatal(err)
	}
	return server, proxy
}

// hostOf returns the server's host and port.
func hostOf(server *deliverytest.Server) string {
	_, address, _ := strings.Cut(server.URL(), "://")
	return address
}

// Only the proxy can resolve the receiver's name.
func TestSendThroughProxy(t *testing.T) {
	t.Parallel()
	for name, opts := range map[string]deliverytest.ServerOptions{
		"HTTP": {}, "HTTPS": {TLS: true}, "HTTP/2": {TLS: true, HTTP2: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := deliverytest.StartServer(t, opts)
			endpoint := server.Endpoint("/hook", deliverytest.Raw, nil)
			proxyServer, proxy := startProxy(t, "team:hunter%3222@", "")
			cfg := httpcall.Config{URL: "http://hooks.test/hook", Network: delivery.Network{Guard: &delivery.Guard{}, Proxy: proxy}}
			target, method := "hooks.test", "POST"
			if opts.TLS {
				cfg.URL, cfg.CABundle = "https://hooks.test/hook", server.CABundle()
				target, method = "hooks.test:443", "CONNECT"
			}
			proxyServer.Route(target, hostOf(server))
			sender := newSender(t, cfg)
			for range 2 {
				checkResult(t, "through the proxy", sender.Send(t.Context(), newMessage()), httpcall.FromStatus(200))
			}
			if calls := endpoint.Calls(); len(calls) != 2 {
				t.Fatalf("%d requests, want 2", len(calls))
			}
			want := deliverytest.ProxyRequest{
				Method: method, Target: target, Authorization: "Basic " + base64.StdEncoding.EncodeToString([]byte("team:hunter222")),
			}
			if diff := cmp.Diff(want, proxyServer.Requests()[0]); diff != "" {
				t.Errorf("proxy request (-want +got):\n%s", diff)
			}
		})
	}
}

// If the proxy rejects the connection, the receiver never got the notification. It is retried, and the message names
// the proxy.
func TestProxyRejectionNamesProxy(t *testing.T) {
	t.Parallel()
	proxyServer, proxy := startProxy(t, "team:hunter2222@", "")
	address := strings.TrimPrefix(proxyServer.URL(), "http://")
	for _, tc := range []struct {
		url      string
		status   int
		wantText string
		shown    int
	}{
		{"https://hooks.test/hook", 403, "403 Forbidden", 0},
		{"https://hooks.test/hook", 407, "407 Proxy Authentication Required", 0},
		{"https://hooks.test/hook", 502, "502 Bad Gateway", 0},
		{"http://hooks.test/hook", 407, "407 Proxy Authentication Required", 407},
	} {
		proxyServer.RejectWith(tc.status)
		got := newSender(t, httpcall.Config{URL: tc.url, Network: delivery.Network{Proxy: proxy}}).Send(t.Context(), newMessage())
		want := outcome.NotSent(outcome.ReasonConnectionFailed, "")
		want.HTTPStatus = tc.shown
		checkResult(t, tc.wantText, got, want)
		for _, wantText := range []string{"the proxy " + address, tc.wantText} {
			if !strings.Contains(got.Message, wantText) {
				t.Errorf("%s, %d: %q does not contain %q", tc.url, tc.status, got.Message, wantText)
			}
		}
		if strings.Contains(got.Message, "hunter2222") {
			t.Errorf("%q leaks the password", got.Message)
		}
	}
	proxyServer.RejectWith(403)
	got := newSender(t, httpcall.Config{URL: "http://hooks.test/hook", Network: delivery.Network{Proxy: proxy}}).Send(t.Context(), newMessage())
	checkResult(t, "response from the proxy or the receiver", got, httpcall.FromStatus(403))
	if !strings.Contains(got.Message, "possibly from the proxy "+address) {
		t.Errorf("%q does not name the proxy", got.Message)
	}
	proxyServer.Close()
	for _, url := range []string{"http://hooks.test/hook", "https://hooks.test/hook"} {
		got := newSender(t, httpcall.Config{URL: url, URLIsSecret: true, Network: delivery.Network{Proxy: proxy}}).Send(t.Context(), newMessage())
		checkResult(t, "proxy down", got, outcome.NotSent(outcome.ReasonConnectionRefused, ""))
		if !strings.Contains(got.Message, "the proxy "+address) || strings.Contains(got.Message, "hunter2222") {
			t.Errorf("%q", got.Message)
		}
	}
}

// TestCheckProxyTarget covers the full list of blocked addresses.
func TestBlockedAddressesAreNotProxied(t *testing.T) {
	t.Parallel()
	proxyServer, proxy := startProxy(t, "", "")
	for _, url := range []string{"http://loopback.test/hook", "https://loopback.test/hook"} {
		got := newSender(t, httpcall.Config{URL: url, Network: delivery.Network{Guard: &delivery.Guard{}, Proxy: proxy}}).Send(t.Context(), newMessage())
		checkResult(t, url, got, outcome.NotSent(outcome.ReasonAddressForbidden, ""))
	}
	if proxied := proxyServer.Requests(); len(proxied) > 0 {
		t.Errorf("proxy received %v", proxied)
	}
}

// For hosts that bypass the proxy, the guard checks the dialed address. Every name here resolves to the test server or
// not at all.
func TestNoProxyHostsAreDialedDirectly(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, nil)
	port := hostOf(server)[strings.LastIndex(hostOf(server), ":"):]
	proxyServer, proxy := startProxy(t, "", "loopback.test, .corp.test")
	for _, host := range []string{"127.0.0.1", "loopback.test", "receiver.ops.svc", "receiver.ops.svc.cluster.local", "hooks.corp.test"} {
		cfg := httpcall.Config{URL: "http://" + host + port + "/hook", Network: delivery.Network{Proxy: proxy}}
		checkResult(t, host, newSender(t, cfg).Send(t.Context(), newMessage()), httpcall.FromStatus(200))
		cfg.Network.Guard = &delivery.Guard{}
		checkResult(t, host+", blocked", newSender(t, cfg).Send(t.Context(), newMessage()), outcome.NotSent(outcome.ReasonAddressForbidden, ""))
	}
	if calls, proxied := len(endpoint.Calls()), proxyServer.Requests(); calls != 5 || len(proxied) > 0 {
		t.Errorf("%d requests, want 5; proxy received %v", calls, proxied)
	}
}

func TestNewProxyRejectsInvalidURL(t *testing.T) {
	t.Parallel()
	for _, address := range []string{
		"proxy.example.com:3128", "https://proxy.example.com", "socks5://proxy.example.com", "http://", "http://:3128",
		"http://proxy.example.com/hunter2222", "http://team:hunter2222/@proxy.example.com", "http://team:hunter2222%@proxy.example.com",
		"http://proxy.example.com?hunter2222", "http://team:hunter2222#@proxy.example.com",
	} {
		_, err := httpcall.NewProxy(address, "")
		if err == nil {
			t.Errorf("%s was accepted", address)
		} else if strings.Contains(err.Error(), "hunter2222") {
			t.Errorf("%v leaks the password", err)
		}
	}
	if proxy, err := httpcall.NewProxy("", "example.com"); proxy != nil || err != nil {
		t.Errorf("empty URL: got %v, %v", proxy, err)
	}
}
