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

// receiver takes notifications and keeps of each call only its key and its time: what it
// costs is not the operator's. The path says how it behaves, see the paths.
type receiver struct {
	base   string
	server *http.Server

	mu      sync.Mutex
	first   map[string]time.Time
	effects map[string]int
	waiting []*waiter
	// limits are those of the limited paths.
	limits map[string]*limiter
}

// The paths of a receiver.
const (
	// pathPrompt accepts at once.
	pathPrompt = "/prompt"
	// pathSlow accepts after slowFor.
	pathSlow = "/slow"
	// pathHanging does not answer before the caller has given up.
	pathHanging = "/hanging"
	// pathFailing refuses the first call with each key, and pathGrumbling that of one key in
	// twenty, with 503 and "Retry-After: 1".
	pathFailing = "/failing"
	pathFlaky   = "/grumbling"
)

// slowFor is how long a call to pathSlow takes: so long that three replicas with one call each stay
// far below what the API server can do.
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

// refusal enters a call, and is the status by which it is refused; 0 if it is not.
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

// expected are keys that somebody waits for.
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

// effect counts an effect, and tells those who wait for it. The caller holds the mutex.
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

// arrivals are when the first call with each key came.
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

// judge counts the effects beyond one for each key, and the keys without an effect.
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
