// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/stall"
)

// These tests run in synctest bubbles, where time.Sleep only advances a fake clock. They are not parallel, because the gauge of
// failing watches is global.

// pipeListener connects a client and a server in memory. The clock of a bubble stands still while a goroutine waits for a socket.
type pipeListener struct {
	conns  chan net.Conn
	closed chan struct{}
}

func (l pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l pipeListener) Close() error {
	close(l.closed)
	return nil
}

func (pipeListener) Addr() net.Addr { return &net.UnixAddr{} }

func (l pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	clientEnd, serverEnd := net.Pipe()
	select {
	case l.conns <- serverEnd:
		return clientEnd, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// connKey is the context key of a request's connection.
type connKey struct{}

func withConn(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, conn)
}

// serveInMemory returns a transport whose requests reach handler with the given major version of HTTP.
func serveInMemory(t *testing.T, version int, handler http.Handler) http.RoundTripper {
	t.Helper()
	protocols := &http.Protocols{}
	protocols.SetHTTP1(version == 1)
	protocols.SetUnencryptedHTTP2(version == 2)
	listener := pipeListener{conns: make(chan net.Conn), closed: make(chan struct{})}
	server := &http.Server{Protocols: protocols, Handler: handler, ConnContext: withConn}
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
	return &http.Transport{Protocols: protocols, DialContext: listener.dial}
}

// twoPageServer lists WorkItems in two pages. Its faults handle the first requests for the second page, one each.
type twoPageServer struct {
	mu         sync.Mutex
	faults     []http.HandlerFunc
	firstPages int
}

func (s *twoPageServer) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	w.Header().Set("Content-Type", runtime.ContentTypeJSON)
	s.chooseHandler(req)(w, req)
}

func (s *twoPageServer) chooseHandler(req *http.Request) http.HandlerFunc {
	s.mu.Lock()
	defer s.mu.Unlock()
	query := req.URL.Query()
	if query.Has("watch") {
		return serveIdleWatch
	}
	if !query.Has("continue") {
		s.firstPages++
		return servePage("a", "second")
	}
	if len(s.faults) == 0 {
		return servePage("b", "")
	}
	fault := s.faults[0]
	s.faults = s.faults[1:]
	return fault
}

func (s *twoPageServer) countFirstPages() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.firstPages
}

func servePage(name, next string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"kind":"WorkItemList","apiVersion":%q,"metadata":{"resourceVersion":"7","continue":%q},`, v1alpha1.GroupVersion, next)
		fmt.Fprintf(w, `"items":[{"metadata":{"namespace":"ops","name":%q}}]}`, name)
	}
}

func serveIdleWatch(w http.ResponseWriter, req *http.Request) {
	_ = http.NewResponseController(w).Flush()
	seconds, _ := strconv.Atoi(req.URL.Query().Get("timeoutSeconds"))
	select {
	case <-time.After(time.Duration(seconds) * time.Second):
	case <-req.Context().Done():
	}
}

func retryAfter(status, seconds int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", strconv.Itoa(seconds))
		w.WriteHeader(status)
	}
}

func delayed(delay time.Duration, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, req *http.Request) {
		select {
		case <-time.After(delay):
			next(w, req)
		case <-req.Context().Done():
		}
	}
}

func hangBeforeHeaders(_ http.ResponseWriter, req *http.Request) { <-req.Context().Done() }

func hangInBody(w http.ResponseWriter, req *http.Request) {
	fmt.Fprint(w, `{"items":[`)
	_ = http.NewResponseController(w).Flush()
	<-req.Context().Done()
}

// dropConnection closes the connection without a response, after which client-go repeats the request.
func dropConnection(_ http.ResponseWriter, req *http.Request) {
	_ = req.Context().Value(connKey{}).(net.Conn).Close()
}

// runListTest starts a cache of a twoPageServer for each version of HTTP, and passes it to check.
func runListTest(t *testing.T, name string, faults []http.HandlerFunc, check func(*testing.T, listTest)) {
	t.Helper()
	for _, version := range []int{1, 2} {
		t.Run(fmt.Sprintf("%s/HTTP%d", name, version), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				test := listTest{server: &twoPageServer{faults: faults}, recorder: &stall.Server{}, failingBefore: countFailingWatches()}
				test.cache = startRecordedCache(t, serveInMemory(t, version, test.server), test.recorder, NewInformer)
				check(t, test)
			})
		})
	}
}

type listTest struct {
	server        *twoPageServer
	recorder      *stall.Server
	cache         client.Reader
	failingBefore float64
}

// expectItems checks that the cache ends up with both pages, and how often the list has started.
func (l listTest) expectItems(t *testing.T, wantStarts int) {
	t.Helper()
	time.Sleep(stall.RecoveryTime)
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if items, err := ListItems(ctx, l.cache); len(items) != 2 {
		t.Errorf("got %d items and the error %v, want 2 items", len(items), err)
	}
	if got := l.server.countFirstPages(); got != wantStarts {
		t.Errorf("the list started %d times, want %d", got, wantStarts)
	}
	if got := countFailingWatches(); got != l.failingBefore {
		t.Errorf("the gauge ended at %v, want %v", got, l.failingBefore)
	}
}

func TestThrottledListContinuesFromItsCurrentPage(t *testing.T) {
	throttle := retryAfter(http.StatusTooManyRequests, 32)
	for name, faults := range map[string][]http.HandlerFunc{
		"twice":                     {throttle, throttle},
		"as often as it is retried": slices.Repeat([]http.HandlerFunc{throttle}, 10),
		"after waits in a queue":    slices.Repeat([]http.HandlerFunc{delayed(30*time.Second, throttle)}, 3),
		"before a slow page":        {throttle, delayed(59*time.Second, servePage("b", ""))},
		"for a whole minute":        {retryAfter(http.StatusTooManyRequests, 60)},
		"with status 503":           slices.Repeat([]http.HandlerFunc{retryAfter(http.StatusServiceUnavailable, 32)}, 2),
	} {
		runListTest(t, name, faults, func(t *testing.T, test listTest) {
			t.Helper()
			test.expectItems(t, 1)
			if log := test.recorder.Log(); strings.Contains(log, "Cache cannot watch") {
				t.Errorf("want no failure in the log:\n%s", log)
			}
		})
	}
}

func TestListThatMakesNoProgressEndsAndIsReported(t *testing.T) {
	const timedOut = "timed out"
	throttle := retryAfter(http.StatusTooManyRequests, 32)
	slowDrop := delayed(40*time.Second, dropConnection)
	slowTimeout := delayed(40*time.Second, retryAfter(http.StatusGatewayTimeout, 1))
	for name, c := range map[string]struct {
		faults []http.HandlerFunc
		end    time.Duration
		cause  string
	}{
		"before the headers":        {[]http.HandlerFunc{hangBeforeHeaders}, time.Minute, timedOut},
		"in the body":               {[]http.HandlerFunc{hangInBody}, time.Minute, timedOut},
		"in a late body":            {[]http.HandlerFunc{delayed(50*time.Second, hangInBody)}, time.Minute, timedOut},
		"throttled, then headers":   {[]http.HandlerFunc{throttle, hangBeforeHeaders}, 92 * time.Second, timedOut},
		"throttled, then body":      {[]http.HandlerFunc{throttle, hangInBody}, 92 * time.Second, timedOut},
		"dropped after each wait":   {[]http.HandlerFunc{slowDrop, slowDrop}, time.Minute, timedOut},
		"timed out after each wait": {[]http.HandlerFunc{slowTimeout, slowTimeout}, time.Minute, timedOut},
		"throttled for an hour":     {[]http.HandlerFunc{retryAfter(http.StatusTooManyRequests, 3600)}, 2 * time.Minute, timedOut},
		"throttled at each retry":   {slices.Repeat([]http.HandlerFunc{throttle}, 11), 320 * time.Second, "too many requests"},
	} {
		runListTest(t, name, c.faults, func(t *testing.T, test listTest) {
			t.Helper()
			time.Sleep(c.end - time.Millisecond)
			if log := test.recorder.Log(); strings.Contains(log, "Cache cannot watch") {
				t.Errorf("want no failure before %s:\n%s", c.end, log)
			}
			time.Sleep(2 * time.Millisecond)
			if log := test.recorder.Log(); !regexp.MustCompile("Cache cannot watch.*" + c.cause).MatchString(log) {
				t.Errorf("want a failure with the cause %q after %s:\n%s", c.cause, c.end, log)
			}
			if got, want := countFailingWatches(), test.failingBefore+1; got != want {
				t.Errorf("the gauge is %v after %s, want %v", got, c.end, want)
			}
			test.expectItems(t, 2)
		})
	}
}
