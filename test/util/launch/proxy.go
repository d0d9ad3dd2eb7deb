// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// errNoServer is why a request fails that comes while a Proxy leads nowhere.
var errNoServer = errors.New("there is no API server")

// Proxy stands between one process and the API server, so that what a Wire can do to a
// manager inside a test's process it can do to a process of its own. The process
// speaks plain HTTP with it, on loopback; the credentials are the Proxy's.
//
// A fault that fails a request, or loses its answer, breaks the connection: no answer
// of a proxy ever comes in its place. A write that has come as far as this is in the
// network: it goes on to the API server although the process that made it is gone,
// unless a fault holds it back until then.
type Proxy struct {
	// Wire is what the requests go through.
	Wire *wire.Wire
	// URL is where the process reaches the API server.
	URL string

	kubeconfig string
	server     *http.Server
	// closed tells the Plane; nil if there is none.
	closed func()
	target atomic.Pointer[proxyTarget]
}

// proxyTarget is the API server as it is reached at the moment.
type proxyTarget struct {
	url       *url.URL
	transport http.RoundTripper
	// leave ends what reads from it, and away tells of that.
	away  context.Context //nolint:containedctx // It is the life of the target, not a call's.
	leave context.CancelFunc
}

func newProxy(name string, log func(format string, args ...any)) (*Proxy, error) {
	p := &Proxy{Wire: wire.New(name, log)}
	p.Wire.KeepEvents()
	listener, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("opening a proxy to the API server: %w", err)
	}
	p.URL = "http://" + listener.Addr().String()
	p.server = &http.Server{Handler: p.handler(), ReadHeaderTimeout: time.Minute, ErrorLog: discard()}
	go func() { _ = p.server.Serve(listener) }()
	if p.kubeconfig, err = writeTemp(fmt.Sprintf(proxyKubeconfig, p.URL)); err != nil {
		return nil, errors.Join(err, p.server.Close())
	}
	return p, nil
}

// Close ends every request that is under way, and then the proxy.
func (p *Proxy) Close() error {
	p.Wire.Cut()
	if p.closed != nil {
		p.closed()
	}
	return errors.Join(p.server.Close(), os.Remove(p.kubeconfig))
}

func discard() *log.Logger { return log.New(io.Discard, "", 0) }

// writeTemp writes a file of its own that only this user can read, and returns its path.
func writeTemp(content string) (string, error) {
	file, err := os.CreateTemp("", "kubeconfig-*")
	if err != nil {
		return "", fmt.Errorf("writing a kubeconfig: %w", err)
	}
	_, err = file.WriteString(content)
	if err := errors.Join(err, file.Close()); err != nil {
		return "", errors.Join(fmt.Errorf("writing a kubeconfig: %w", err), os.Remove(file.Name()))
	}
	return file.Name(), nil
}

// proxyKubeconfig has no user: the proxy has the credentials.
const proxyKubeconfig = `apiVersion: v1
kind: Config
clusters: [{name: proxy, cluster: {server: "%s"}}]
contexts: [{name: proxy, context: {cluster: proxy}}]
current-context: proxy
`

// LeadTo has the proxy lead to another API server, or to the same one with other
// credentials. Requests that are under way stay where they are.
func (p *Proxy) LeadTo(cfg *rest.Config) error {
	target, err := url.Parse(cfg.Host)
	if err != nil {
		return fmt.Errorf("reading the address of the API server: %w", err)
	}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		return fmt.Errorf("making a transport to the API server: %w", err)
	}
	away, leave := context.WithCancel(context.Background())
	p.target.Store(&proxyTarget{url: target, transport: transport, away: away, leave: leave})
	return nil
}

// leadNowhere has requests fail, and ends the watches and reads that are under way: an
// API server does not stop while it is watched.
func (p *Proxy) leadNowhere() {
	if to := p.target.Swap(nil); to != nil {
		to.leave()
	}
}

// Config is how a client in the test's process goes through the proxy.
func (p *Proxy) Config() *rest.Config { return &rest.Config{Host: p.URL, QPS: -1} }

func (p *Proxy) handler() http.Handler {
	return &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			if to := p.target.Load(); to != nil {
				r.SetURL(to.url)
			}
			r.Out.Header.Set("Accept-Encoding", "identity") // Events shall be readable.
		},
		Transport:     p.Wire.Wrap(wire.RoundTripper(p.forward)),
		FlushInterval: -1,
		ErrorLog:      discard(),
		ErrorHandler:  func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
}

// forward sends a request to the API server.
func (p *Proxy) forward(req *http.Request) (*http.Response, error) {
	to := p.target.Load()
	if to == nil {
		return nil, errNoServer
	}
	if req.Method != http.MethodGet {
		return to.transport.RoundTrip(req.WithContext(context.WithoutCancel(req.Context())))
	}
	ctx, cancel := context.WithCancel(req.Context())
	detach := context.AfterFunc(to.away, cancel) //nolint:contextcheck // It ends with the API server, too.
	end := func() {
		detach()
		cancel()
	}
	resp, err := to.transport.RoundTrip(req.WithContext(ctx))
	if err != nil {
		end()
		return nil, err
	}
	resp.Body = &until{ReadCloser: resp.Body, closed: end}
	return resp, nil
}

// until is a body that tells when it is closed.
type until struct {
	io.ReadCloser
	closed func()
}

// Close implements io.Closer.
func (u *until) Close() error {
	defer u.closed()
	return u.ReadCloser.Close()
}
