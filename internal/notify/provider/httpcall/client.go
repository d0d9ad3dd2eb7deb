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
	"strings"
	"time"

	"go.opentelemetry.io/otel/propagation"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// bodyTimeout limits the wait for a response body that cannot change the result.
const bodyTimeout = time.Second

// errBodyTimeout cancels a request whose response headers arrived but whose body stalls.
var errBodyTimeout = errors.New("timed out reading the response body")

// Client makes requests to one URL, or to paths relative to it. It is safe for concurrent use.
type Client struct {
	url         *url.URL
	urlIsSecret bool
	awaitsBody  bool
	hasBraces   bool
	method      string
	parameter   string
	header      http.Header
	redactor    *delivery.Redactor
	guard       *delivery.Guard
	// proxy is nil if the transport connects directly to the receiver.
	proxy     *url.URL
	transport *http.Transport
	// quotesAccepted is delivery.Network.QuotesAccepted.
	quotesAccepted bool
}

// New returns a Client. Its errors describe the invalid configuration without revealing the URL, header values or
// other secrets.
func New(cfg Config) (*Client, error) {
	u, err := parseURL(cfg.URL)
	if err != nil {
		return nil, err
	}
	u.RawQuery = dropParameter(u.RawQuery, cfg.Parameter)
	header, err := cfg.buildHeader(u)
	if err != nil {
		return nil, err
	}
	roots, err := delivery.ParseCABundle(cfg.CABundle)
	if err != nil {
		return nil, err
	}
	getClientCert, err := loadClientCertificate(cfg.ClientCertificate)
	if err != nil {
		return nil, err
	}
	guard := cmp.Or(cfg.Network.Guard, &delivery.Guard{})
	transport := newTransport(guard, &tls.Config{
		MinVersion:           tls.VersionTLS12,
		RootCAs:              roots,
		GetClientCertificate: getClientCert,
		ServerName:           cfg.ServerName,
	})
	if cfg.Network.Transport != nil {
		transport.RegisterProtocol("http", cfg.Network.Transport)
	}
	var proxy *url.URL
	if cfg.Network.Proxy != nil {
		proxy = cfg.Network.Proxy(u)
	}
	if proxy != nil {
		configureProxy(transport, proxy, header.Get("User-Agent"))
	}
	return &Client{
		url:            u,
		urlIsSecret:    cfg.URLIsSecret,
		header:         header,
		redactor:       cfg.newRedactor(u, proxy),
		method:         cmp.Or(cfg.Method, http.MethodPost),
		guard:          guard,
		proxy:          proxy,
		transport:      transport,
		parameter:      cfg.Parameter,
		hasBraces:      strings.ContainsAny(cfg.URL, "{}"),
		quotesAccepted: cfg.Network.QuotesAccepted,
	}, nil
}

// Close closes idle connections. In-flight requests continue, and the Client remains usable.
func (c *Client) Close() { c.transport.CloseIdleConnections() }

// Redactor returns the redactor for the Client's secrets.
func (c *Client) Redactor() *delivery.Redactor { return c.redactor }

// AwaitingBody returns a Client for a Classifier that reads the body. It shares the connections of c, and waits for a late body
// that can change the result. To find that out, it also calls the Classifier without the body.
func (c *Client) AwaitingBody() *Client {
	out := *c
	out.awaitsBody = true
	return &out
}

// Request is the part of an HTTP request that varies between attempts.
type Request struct {
	// Method overrides the Client's method.
	Method string
	// Path is joined to the path of the Client's URL. It must be escaped.
	Path string
	// ParameterValue is the value of the query parameter Config.Parameter.
	ParameterValue string
	// Header is added to the headers that the Client sends with every request.
	Header http.Header
	// Body is sent byte for byte.
	Body []byte
	// Time is the start of the attempt. A Retry-After date is measured from it, so the retry may be late by the
	// duration of the request but is never early.
	Time time.Time
	// ExtraBytes is how much more than the first few KiB of the response the Classifier needs.
	ExtraBytes int64
}

// Response is the part of an HTTP response that is used to classify it.
type Response struct {
	// Status is the final status code.
	Status int
	// RetryAfter is the delay that the receiver requested, or 0.
	RetryAfter time.Duration
	// Body is the first few KiB of the body and Request.ExtraBytes more, or as much as arrived in time. It may contain secrets.
	Body []byte
	// IsComplete reports that Body was read to its end.
	IsComplete bool
	// isInterrupted reports that reading Body failed. A body that is only too long is neither complete nor interrupted.
	isInterrupted bool
}

// bodyRecorder copies what is read of a response body into a Response.
type bodyRecorder struct {
	from io.Reader
	to   *Response
}

// Read implements io.Reader.
func (r bodyRecorder) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	r.to.Body = append(r.to.Body, p[:n]...)
	r.to.IsComplete = errors.Is(err, io.EOF)
	r.to.isInterrupted = err != nil && !r.to.IsComplete
	return n, err
}

// Classifier classifies a response. The result's message must not quote the body: the Client appends a redacted excerpt.
type Classifier func(response Response) outcome.Result

// ClassifyByStatus is the Classifier for services that report the result in the status, and use 422 for an invalid
// request.
func ClassifyByStatus(response Response) outcome.Result {
	result := ClassifyByKeyedStatus(response)
	if result.Reason == outcome.ReasonIdempotencyKeyConflict {
		result.Reason = outcome.ReasonRefused
	}
	return result
}

// ClassifyByKeyedStatus is ClassifyByStatus for receivers that follow the IETF draft, in which 422 means a reused key.
func ClassifyByKeyedStatus(response Response) outcome.Result {
	return FromResponse(response.Status, response.RetryAfter)
}

// Post sends a request and classifies the response. It follows the contract of delivery.Sender.
func (c *Client) Post(ctx context.Context, r Request, classify Classifier) outcome.Result {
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
	tracedCtx := httptrace.WithClientTrace(callCtx, tracker.trace())
	req := c.newRequest(r).WithContext(tracedCtx)
	// Add the traceparent header if ctx is part of a trace.
	propagation.TraceContext{}.Inject(ctx, propagation.HeaderCarrier(req.Header))

	// Use the transport directly: http.Client follows redirects and includes the URL in its errors.
	resp, err := c.transport.RoundTrip(req)
	if err != nil {
		return c.classifyError(ctx, tracker, err)
	}
	defer func() { _ = resp.Body.Close() }()
	if !c.awaitsBody || !needsBody(req.Method, resp.StatusCode, classify) {
		// A body that stalls blocks its reader, and only cancelling the request ends that read.
		timer := time.AfterFunc(bodyTimeout, func() { cancel(errBodyTimeout) })
		defer timer.Stop()
	}
	return c.classifyResponse(resp, r, classify)
}

// needsBody reports whether the body of a response is worth waiting for until the request's own timeout.
func needsBody(method string, status int, classify Classifier) bool {
	byStatus := FromStatus(status)
	if byStatus.Class != outcome.Accepted {
		// The body can show that a rejection is temporary, like GitHub's 403 for a rate limit, or what to fix.
		return byStatus.Follow != outcome.FollowRetry && byStatus.Reason != outcome.ReasonRedirected
	}
	if method == http.MethodGet {
		return true
	}
	// Slack confirms a message in the body, and a tracker names the new ticket there.
	return classify(Response{Status: status}).Class != outcome.Accepted
}

func (c *Client) newRequest(r Request) *http.Request {
	header := c.header.Clone()
	maps.Copy(header, r.Header)
	method := cmp.Or(r.Method, c.method)
	if method == http.MethodGet {
		// HTTP/2 would announce even an empty body, which some front ends reject. Retrying a read is harmless.
		return &http.Request{Method: method, URL: c.buildURL(r), Header: header, Host: c.url.Host}
	}
	return &http.Request{
		Method: method,
		URL:    c.buildURL(r),
		Header: header,
		Host:   c.url.Host,
		// To prevent automatic retries, Body must not be nil or http.NoBody, and GetBody must stay unset. See the
		// package comment.
		Body:          io.NopCloser(bytes.NewReader(r.Body)),
		ContentLength: int64(len(r.Body)),
	}
}

// classifyResponse returns the result of a request that received a response.
func (c *Client) classifyResponse(resp *http.Response, r Request, classify Classifier) outcome.Result {
	if c.proxy != nil && resp.StatusCode == http.StatusProxyAuthRequired {
		// Only a proxy responds with 407, and it does so instead of forwarding the request.
		result := outcome.NotSent(outcome.ReasonConnectionFailed, c.notSentPrefix()+"the proxy returned "+c.redactor.Text(resp.Status))
		result.HTTPStatus = resp.StatusCode
		return result
	}
	response := Response{Status: resp.StatusCode, RetryAfter: ParseRetryAfter(resp.Header.Get("Retry-After"), r.Time)}
	excerpt := ""
	// The body of a 101 is the connection itself, so reading it might never end. Every other body is read so that the
	// connection can be reused.
	if resp.StatusCode != http.StatusSwitchingProtocols {
		body := bodyRecorder{from: resp.Body, to: &response}
		excerpt = c.redactor.Excerpt(body)
		if !response.IsComplete && !response.isInterrupted {
			_, _ = io.CopyN(io.Discard, body, r.ExtraBytes) // The recorder keeps the bytes, and notes a failure.
		}
	}
	result := classify(response)
	if result.Reason == outcome.ReasonUnclearAnswer && response.isInterrupted {
		// The classifier would blame what the body lacks, such as the field with a ticket's ID.
		result.Message = outcome.StatusMessage(response.Status) +
			", but the body of the response did not arrive in full; if the receiver needs more time, increase spec.timeout"
	}
	if c.proxy != nil && c.url.Scheme == "http" && result.Class != outcome.Accepted {
		// A forwarded response is indistinguishable from one that the proxy generated.
		result.Message += " (possibly from the proxy " + c.proxy.Host + ")"
	}
	if result.Reason == outcome.ReasonRedirected {
		// Omit the body, which only links to the same location.
		result.Message = c.describeRedirect(result.Message, resp)
		return result
	}
	if !isErrorReport(response, result) && !c.quotesAccepted {
		return result // The message is stored, and the body can hold secrets that the redactor does not know, such as a session.
	}
	wasBodyParsed := result.Receipt != ""
	if excerpt != "" && !wasBodyParsed {
		result.Message = c.redactor.Text(result.Message + ": " + excerpt)
	}
	return result
}

// isErrorReport reports whether the status of a response, or an error that the classifier has found in its body, shows a failure.
func isErrorReport(response Response, result outcome.Result) bool {
	if result.Class == outcome.Accepted {
		return false
	}
	isSuccessStatus := FromStatus(response.Status).Class == outcome.Accepted
	return !isSuccessStatus || result.Reason != outcome.ReasonUnclearAnswer
}
