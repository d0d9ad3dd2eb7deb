// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"time"

	"go.opentelemetry.io/otel/propagation"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// bodyTimeout is how long, at most, an answer's body is waited for.
const bodyTimeout = time.Second

// errBodyTimeout ends a call whose answer is in, and whose body does not come.
var errBodyTimeout = errors.New("the rest of the body is not waited for")

// Client makes requests to one URL. It is safe for concurrent use.
type Client struct {
	url         *url.URL
	urlIsSecret bool
	method      string
	header      http.Header
	redactor    *delivery.Redactor
	guard       *delivery.Guard
	// proxy is what the transport connects to; nil if that is the receiver.
	proxy     *url.URL
	transport *http.Transport
}

// New returns a Client, or an error that says what is wrong with the
// configuration, without showing the URL, a header's value or another secret.
func New(cfg Config) (*Client, error) {
	u, err := parseURL(cfg.URL)
	if err != nil {
		return nil, err
	}
	header, err := cfg.buildHeader(u)
	if err != nil {
		return nil, err
	}
	roots, err := delivery.Roots(cfg.CABundle)
	if err != nil {
		return nil, err
	}
	getClientCert, err := loadClientCertificate(cfg.ClientCertificate)
	if err != nil {
		return nil, err
	}
	guard := cfg.Network.Guard
	if guard == nil {
		guard = &delivery.Guard{}
	}
	transport := newTransport(guard, &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots, GetClientCertificate: getClientCert, ServerName: cfg.ServerName})
	var proxy *url.URL
	if cfg.Network.Proxy != nil {
		proxy = cfg.Network.Proxy(u)
	}
	if proxy != nil {
		configureProxy(transport, proxy, header.Get("User-Agent"))
	}
	return &Client{
		url: u, urlIsSecret: cfg.URLIsSecret, header: header, redactor: cfg.newRedactor(u, proxy),
		method: cmp.Or(cfg.Method, http.MethodPost), guard: guard, proxy: proxy, transport: transport,
	}, nil
}

// Close closes the connections that are kept for further calls. Calls in flight
// go on, and so may new ones.
func (c *Client) Close() { c.transport.CloseIdleConnections() }

// Redactor keeps the secrets of the Client out of texts.
func (c *Client) Redactor() *delivery.Redactor { return c.redactor }

// Request is one request.
type Request struct {
	// Header is sent beside what the Client sends with every request.
	Header http.Header
	// Body is sent byte for byte.
	Body []byte
	// Time is when the attempt is made. A pause that the receiver asks for counts from it:
	// late by what the call took, and never early.
	Time time.Time
}

// Answer is what a Judge is told of an answer.
type Answer struct {
	// Status is the final status.
	Status int
	// RetryAfter is the pause that the receiver asks for; 0 if it asks for none.
	RetryAfter time.Duration
	// Body is the beginning of the body, of a few KiB, as far as it came in time. It may
	// have secrets.
	Body []byte
	// IsComplete reports that Body was read to its end.
	IsComplete bool
}

// bodyRecorder copies what is read of a response body into an Answer.
type bodyRecorder struct {
	from io.Reader
	to   *Answer
}

// Read implements io.Reader.
func (r bodyRecorder) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	r.to.Body, r.to.IsComplete = append(r.to.Body, p[:n]...), errors.Is(err, io.EOF)
	return n, err
}

// Judge gives the meaning of an answer. The result's message must have nothing of the body,
// which is added to it without its secrets.
type Judge func(answer Answer) outcome.Result

// ByStatus is the Judge for services that report the result in the status and do not store
// idempotency keys. For them, 422 is an ordinary validation error.
func ByStatus(response Answer) outcome.Result {
	result := ByKeyedStatus(response)
	if result.Reason == outcome.ReasonIdempotencyKeyConflict {
		result.Reason = outcome.ReasonRefused
	}
	return result
}

// ByKeyedStatus is ByStatus for receivers that store the header Idempotency-Key.
func ByKeyedStatus(response Answer) outcome.Result {
	return FromAnswer(response.Status, response.RetryAfter)
}

// Post makes a request, and has its answer judged. It keeps what delivery.Sender promises of
// a call.
func (c *Client) Post(ctx context.Context, r Request, classify Judge) outcome.Result {
	if ctx.Err() != nil {
		return delivery.StoppedBefore(ctx, c.redactor)
	}
	if c.proxy != nil {
		if err := checkProxyTarget(ctx, c.guard, c.url); err != nil {
			return c.classifyError(ctx, &requestTracker{}, err)
		}
	}
	callCtx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	tracker := &requestTracker{}
	req := c.newRequest(r).WithContext(httptrace.WithClientTrace(callCtx, tracker.trace()))
	// It adds the header traceparent if ctx belongs to a trace.
	propagation.TraceContext{}.Inject(ctx, propagation.HeaderCarrier(req.Header))

	// The transport and not a client: a client follows redirects, and puts the
	// URL into its errors.
	resp, err := c.transport.RoundTrip(req)
	if err != nil {
		return c.classifyError(ctx, tracker, err)
	}
	defer func() { _ = resp.Body.Close() }()
	bodyCtx, done := context.WithTimeoutCause(ctx, bodyTimeout, errBodyTimeout)
	defer done()
	defer context.AfterFunc(bodyCtx, func() { cancel(context.Cause(bodyCtx)) })()
	return c.classifyResponse(resp, r.Time, classify)
}

func (c *Client) newRequest(r Request) *http.Request {
	header := c.header.Clone()
	maps.Copy(header, r.Header)
	return &http.Request{
		Method: c.method,
		URL:    c.url,
		Header: header,
		Host:   c.url.Host,
		// Neither nil nor http.NoBody, and no GetBody beside it: see the
		// package comment.
		Body:          io.NopCloser(bytes.NewReader(r.Body)),
		ContentLength: int64(len(r.Body)),
	}
}

// classifyResponse is the outcome of a call whose status is in.
func (c *Client) classifyResponse(resp *http.Response, now time.Time, classify Judge) outcome.Result {
	if c.proxy != nil && resp.StatusCode == http.StatusProxyAuthRequired {
		// Only a proxy answers that, and in place of passing the request on.
		result := outcome.NotSent(outcome.ReasonConnectionFailed, c.notSentPrefix()+"it answered "+c.redactor.Text(resp.Status))
		result.HTTPStatus = resp.StatusCode
		return result
	}
	response := Answer{Status: resp.StatusCode, RetryAfter: ParseRetryAfter(resp.Header.Get("Retry-After"), now)}
	excerpt := ""
	// The body of a 101 is the connection itself, and reading it may never end. Any other is
	// read in any case: only then can the connection be used again. After an acceptance, too,
	// it is shown: some receivers answer 200 and say that they failed.
	if resp.StatusCode != http.StatusSwitchingProtocols {
		excerpt = c.redactor.Excerpt(bodyRecorder{from: resp.Body, to: &response})
	}
	result := classify(response)
	if c.proxy != nil && c.url.Scheme == "http" && result.Class != outcome.Accepted {
		// It passes answers on, or gives one of its own: they look the same.
		result.Message += ", or the proxy " + c.proxy.Host + " in its place"
	}
	switch {
	case result.Reason == outcome.ReasonRedirected:
		// Its body is a link to the same address.
		result.Message = c.describeRedirect(result.Message, resp)
	case excerpt != "" && result.Receipt == "": // What was understood need not be shown.
		result.Message = c.redactor.Text(result.Message + ": " + excerpt)
	}
	return result
}
