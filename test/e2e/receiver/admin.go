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

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
)

// endpoint is one path, with its own keys and calls.
type endpoint struct {
	*deliverytest.Endpoint
	// delay is how long each call takes.
	delay time.Duration

	mu sync.Mutex
	// held is closed when the calls that are held may be answered; nil if none is held.
	held chan struct{}
}

// script accepts every call, after the delay, and not while calls are held.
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

// admin is the handler of the port for the tests.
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

// toAnswers passes a request on to the Service of the page for answers, as an Ingress does. Each one has a connection of its own, so
// that it meets any replica.
func toActionPage(r *httputil.ProxyRequest) {
	r.SetURL(&url.URL{Scheme: "http", Host: "workitem-operator-answers.workitem-system.svc"})
}

// open opens an endpoint: ?dialect= is how it treats keys, ?delay= how long calls take. One
// that is open already stays as it is, because the request may be a repeated one.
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

// with gives a handler the endpoint that the path names.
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

// patience is how long an answer waits for the calls that it is asked for.
const longPollTimeout = 10 * time.Second

// tell answers the ledger, when there are at least ?calls= calls or patience is over.
func serveLedger(e *endpoint, w http.ResponseWriter, req *http.Request) {
	if wanted, err := strconv.Atoi(req.FormValue("calls")); err == nil {
		ctx, stop := context.WithTimeout(req.Context(), longPollTimeout)
		defer stop()
		_ = e.WaitForCalls(ctx, wanted) // Whoever asks counts them.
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
