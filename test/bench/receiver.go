// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"
)

// receiver is a mock webhook that stores only the key and time of each request, to keep its own overhead out of the
// measurement. The request path selects its behaviour.
type receiver struct {
	base   string
	server *http.Server

	mu      sync.Mutex
	first   map[string]time.Time
	effects map[string]int
	waiting []*waiter
	// limits holds the limiters of the rate-limited paths.
	limits map[string]*limiter
}

// The paths of a receiver.
const (
	// pathPrompt accepts immediately.
	pathPrompt = "/prompt"
	// pathSlow accepts after slowDelay.
	pathSlow = "/slow"
	// pathHanging blocks until the client disconnects.
	pathHanging = "/hanging"
	// pathFailing rejects the first request for each key, and pathFlaky for one key in twenty, with 503 and "Retry-After: 1".
	pathFailing = "/failing"
	pathFlaky   = "/grumbling"
)

// slowDelay is the latency of pathSlow. It keeps three replicas with one request in flight each far below the API server's
// capacity.
const slowDelay = 150 * time.Millisecond

func newReceiver(ctx context.Context) (*receiver, error) {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("opening the receiver: %w", err)
	}
	r := &receiver{
		base: "http://" + listener.Addr().String(), first: map[string]time.Time{},
		effects: map[string]int{}, limits: newLimiters(),
	}
	r.server = &http.Server{Handler: r, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0)}
	go func() { _ = r.server.Serve(listener) }()
	return r, nil
}

func (r *receiver) close() { _ = r.server.Close() }

// ServeHTTP implements http.Handler.
func (r *receiver) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	key := req.Header.Get("Webhook-Id")
	_, _ = io.Copy(io.Discard, req.Body)
	if status := r.admit(req.URL.Path, key); status != 0 {
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(status)
		return
	}
	switch req.URL.Path {
	case pathHanging:
		<-req.Context().Done()
		return
	case pathSlow:
		time.Sleep(slowDelay)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recordEffect(key)
}

// admit records a request and returns the status code to reject it with, or 0 to accept it.
func (r *receiver) admit(path, key string) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	_, repeated := r.first[key]
	if !repeated {
		r.first[key] = now
	}
	switch l := r.limits[path]; {
	case l != nil && !l.allow(key, now):
		return http.StatusTooManyRequests
	case !repeated && (path == pathFailing || path == pathFlaky && len(r.first)%20 == 0):
		return http.StatusServiceUnavailable
	}
	return 0
}

// waiter is a set of keys that a caller is waiting for.
type waiter struct {
	keys map[string]bool
	done chan struct{}
}

// expect returns a channel that is closed when each of the keys has had its effect.
func (r *receiver) expect(keys []string) <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	e := &waiter{keys: map[string]bool{}, done: make(chan struct{})}
	for _, key := range keys {
		if r.effects[key] == 0 {
			e.keys[key] = true
		}
	}
	if len(e.keys) == 0 {
		close(e.done)
		return e.done
	}
	r.waiting = append(r.waiting, e)
	return e.done
}

// recordEffect counts an effect and notifies the waiters. The caller must hold the mutex.
func (r *receiver) recordEffect(key string) {
	r.effects[key]++
	r.waiting = slices.DeleteFunc(r.waiting, func(e *waiter) bool {
		delete(e.keys, key)
		if len(e.keys) > 0 {
			return false
		}
		close(e.done)
		return true
	})
}

// arrivals returns the time of the first request for each key.
func (r *receiver) arrivals(keys []string) map[string]time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[string]time.Time{}
	for _, key := range keys {
		if at, ok := r.first[key]; ok {
			out[key] = at
		}
	}
	return out
}

// countErrors counts the duplicate effects and the keys without an effect.
func (r *receiver) countErrors(keys []string) (duplicates, losses int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, key := range keys {
		if n := r.effects[key]; n > 0 {
			duplicates += n - 1
		} else {
			losses++
		}
	}
	return duplicates, losses
}
