// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// endpoint is a receiver path with its own idempotency keys and request log.
type endpoint struct {
	*deliverytest.Endpoint
	// delay is the response latency.
	delay time.Duration

	mu sync.Mutex
	// held is closed to release the held requests. It is nil when requests are not being held.
	held chan struct{}
}

// script accepts every request after the delay or, if requests are being held, on release.
func (e *endpoint) script(deliverytest.Call) deliverytest.Response {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.held != nil {
		return deliverytest.Response{Hold: e.held}
	}
	if e.delay == 0 {
		return deliverytest.Response{}
	}
	done := make(chan struct{})
	time.AfterFunc(e.delay, func() { close(done) })
	return deliverytest.Response{Hold: done}
}

// admin returns the handler for the admin port, which the tests use.
func (r *receiver) admin() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("PUT /endpoints/{name}", r.openEndpoint)
	mux.HandleFunc("GET /endpoints/{name}", r.withEndpoint(serveLedger))
	mux.HandleFunc("PUT /endpoints/{name}/hold", r.withEndpoint(hold))
	mux.HandleFunc("DELETE /endpoints/{name}/hold", r.withEndpoint(release))
	mux.Handle("/a/", &httputil.ReverseProxy{Rewrite: toActionPage, Transport: &http.Transport{DisableKeepAlives: true}})
	mux.Handle("/trigger/", http.StripPrefix("/trigger", &httputil.ReverseProxy{Rewrite: toTrigger, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, // Its certificate is self-signed.
	}}))
	return mux
}

// toTrigger sends a request through the trigger's Service, as a client in the cluster does.
func toTrigger(r *httputil.ProxyRequest) {
	r.SetURL(&url.URL{Scheme: "https", Host: "workitem-operator-trigger.workitem-system.svc"})
}

// toActionPage forwards a request to the answer page's Service, as an Ingress does. Each request uses a new connection so that
// it can reach any replica.
func toActionPage(r *httputil.ProxyRequest) {
	r.SetURL(&url.URL{Scheme: "http", Host: "workitem-operator-answers.workitem-system.svc"})
}

// openEndpoint creates an endpoint. ?dialect= sets its idempotency key handling and ?delay= its latency. An existing endpoint
// is left unchanged because the request may be a retry.
func (r *receiver) openEndpoint(w http.ResponseWriter, req *http.Request) {
	delay, err := time.ParseDuration(req.FormValue("delay"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	name := req.PathValue("name")
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.endpoints[name] != nil {
		return
	}
	e := &endpoint{delay: delay}
	e.Endpoint = r.provider.Endpoint("/"+name, deliverytest.Dialect(req.FormValue("dialect")), e.script)
	r.endpoints[name] = e
}

// withEndpoint passes the endpoint named in the path to the handler.
func (r *receiver) withEndpoint(handle func(*endpoint, http.ResponseWriter, *http.Request)) http.HandlerFunc {
	return func(w http.ResponseWriter, req *http.Request) {
		r.mu.Lock()
		e := r.endpoints[req.PathValue("name")]
		r.mu.Unlock()
		if e == nil {
			http.NotFound(w, req)
			return
		}
		handle(e, w, req)
	}
}

// longPollTimeout is how long serveLedger waits for the expected number of requests.
const longPollTimeout = 10 * time.Second

// serveLedger responds with the ledger once it has at least ?calls= requests or longPollTimeout expires.
func serveLedger(e *endpoint, w http.ResponseWriter, req *http.Request) {
	if wanted, err := strconv.Atoi(req.FormValue("calls")); err == nil {
		ctx, stop := context.WithTimeout(req.Context(), longPollTimeout)
		defer stop()
		_ = e.WaitForCalls(ctx, wanted) // The client checks the count.
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(ledger.Ledger{Calls: e.Calls(), Effects: e.EffectsByKey()})
}

func hold(e *endpoint, _ http.ResponseWriter, _ *http.Request) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.held == nil {
		e.held = make(chan struct{})
	}
}

func release(e *endpoint, _ http.ResponseWriter, _ *http.Request) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.held != nil {
		close(e.held)
		e.held = nil
	}
}
