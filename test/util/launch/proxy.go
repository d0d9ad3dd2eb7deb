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

// errNoServer is returned for requests that arrive while a Proxy has no target.
var errNoServer = errors.New("there is no API server")

// Proxy sits between one process and the API server, so that a Wire can inject faults into a manager in a separate
// process. The process uses plain HTTP on loopback, and the Proxy adds the credentials.
//
// A fault that fails a request or drops its response breaks the connection; the proxy never sends an error response of
// its own. A write that has reached the proxy counts as in the network: it is forwarded even if the sender has exited,
// unless a fault is still delaying it at that point.
type Proxy struct {
	// Wire intercepts the requests.
	Wire *wire.Wire
	// URL is the API server address to give to the process.
	URL string

	kubeconfig string
	server     *http.Server
	// onClose, if set, unregisters the proxy from its Plane.
	onClose func()
	target  atomic.Pointer[proxyTarget]
}

// proxyTarget is the API server that a proxy currently forwards to.
type proxyTarget struct {
	url       *url.URL
	transport http.RoundTripper
	// cancel cancels ctx, which aborts the reads and watches on this target.
	ctx    context.Context //nolint:containedctx // It spans the target's lifetime, not a request.
	cancel context.CancelFunc
}

func newProxy(name string, log func(format string, args ...any)) (*Proxy, error) {
	p := &Proxy{Wire: wire.New(name, log)}
	p.Wire.KeepEvents()
	listener, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("opening a proxy to the API server: %w", err)
	}
	p.URL = "http://" + listener.Addr().String()
	p.server = &http.Server{Handler: p.handler(), ReadHeaderTimeout: time.Minute, ErrorLog: newDiscardLogger()}
	go func() { _ = p.server.Serve(listener) }()
	p.kubeconfig, err = writeTemp(fmt.Sprintf(proxyKubeconfig, p.URL))
	if err != nil {
		return nil, errors.Join(err, p.server.Close())
	}
	return p, nil
}

// Close aborts all in-flight requests and stops the proxy.
func (p *Proxy) Close() error {
	p.Wire.Cut()
	if p.onClose != nil {
		p.onClose()
	}
	return errors.Join(p.server.Close(), os.Remove(p.kubeconfig))
}

func newDiscardLogger() *log.Logger { return log.New(io.Discard, "", 0) }

// writeTemp writes a temporary file that only the current user can read, and returns its path.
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

// SetTarget points the proxy at another API server, or at the same one with different credentials. In-flight requests are
// not affected.
func (p *Proxy) SetTarget(cfg *rest.Config) error {
	target, err := url.Parse(cfg.Host)
	if err != nil {
		return fmt.Errorf("reading the address of the API server: %w", err)
	}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		return fmt.Errorf("creating a transport to the API server: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	p.target.Store(&proxyTarget{url: target, transport: transport, ctx: ctx, cancel: cancel})
	return nil
}

// clearTarget fails new requests and aborts in-flight watches and reads, because open watches block the API server's
// shutdown.
func (p *Proxy) clearTarget() {
	if to := p.target.Swap(nil); to != nil {
		to.cancel()
	}
}

// ExpireWatches ends all watches, and makes the process list the given resources again, as after an outage that outlasts the
// API server's history. It returns when the process watches them again.
func (p *Proxy) ExpireWatches(ctx context.Context, resources ...string) error {
	started := map[string]int{}
	for _, resource := range resources {
		started[resource] = len(p.Wire.Requests(wire.Is("watch", resource).And(func(r *wire.Request) bool { return r.Code != 0 })))
		p.Wire.Inject(wire.Is("watch", resource), 1, wire.FailWith(http.StatusGone))
	}
	next := *p.target.Load()
	next.ctx, next.cancel = context.WithCancel(context.Background())
	p.target.Swap(&next).cancel()
	for resource, n := range started {
		if err := p.Wire.WaitFor(ctx, n+1, wire.Is("watch", resource)); err != nil {
			return err
		}
	}
	return nil
}

// Config returns a client configuration that uses the proxy.
func (p *Proxy) Config() *rest.Config { return &rest.Config{Host: p.URL, QPS: -1} }

func (p *Proxy) handler() http.Handler {
	return &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			if to := p.target.Load(); to != nil {
				r.SetURL(to.url)
			}
			if r.In.URL.Query().Has("watch") {
				r.Out.Header.Set("Accept-Encoding", "identity") // Keeps recorded events readable.
			}
		},
		Transport:     p.Wire.Wrap(wire.RoundTripper(p.forward)),
		FlushInterval: -1,
		ErrorLog:      newDiscardLogger(),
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
	detach := context.AfterFunc(to.ctx, cancel) //nolint:contextcheck // The request is also cancelled when the API server stops.
	end := func() {
		detach()
		cancel()
	}
	resp, err := to.transport.RoundTrip(req.WithContext(ctx))
	if err != nil {
		end()
		return nil, err
	}
	resp.Body = &notifyingBody{ReadCloser: resp.Body, onClose: end}
	return resp, nil
}

// notifyingBody is a response body that calls a function when it is closed.
type notifyingBody struct {
	io.ReadCloser
	onClose func()
}

// Close implements io.Closer.
func (u *notifyingBody) Close() error {
	defer u.onClose()
	return u.ReadCloser.Close()
}
