// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package stall has an API server whose responses can stall, for tests in a synctest bubble. Its lists are empty, and its watches
// have no events or bookmarks.
package stall

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"k8s.io/client-go/rest"
)

// Fault is the way in which a request stalls.
type Fault string

// The faults.
const (
	None Fault = "none"
	// SilentWatch is a watch that starts, but does not end at its timeout.
	SilentWatch Fault = "silent watch"
	// WatchWithoutHeaders is a watch that never starts.
	WatchWithoutHeaders Fault = "watch without headers"
	// HangingList is a list that gets no response.
	HangingList Fault = "hanging list"
)

// Faults lists all faults, starting with None.
var Faults = []Fault{None, SilentWatch, WatchWithoutHeaders, HangingList}

// RecoveryTime is the time within which a client must have replaced a stalled request.
const RecoveryTime = 11 * time.Minute

// Server stalls the first request that its fault applies to, and records the log of its client.
type Server struct {
	// ListKind and APIVersion are those of the lists.
	ListKind, APIVersion string
	Fault                Fault

	mu                    sync.Mutex
	hasStalled            bool
	lists, healthyWatches int
	log                   strings.Builder
}

// Config returns the configuration of a client. Its requests do not leave the process.
func (s *Server) Config() *rest.Config {
	return &rest.Config{Host: "http://127.0.0.1:1", Transport: s, QPS: -1}
}

// WithLogger returns a context whose log the server records.
func (s *Server) WithLogger(ctx context.Context) context.Context {
	return logr.NewContext(ctx, funcr.New(func(_, line string) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.log.WriteString(line + "\n")
	}, funcr.Options{}))
}

// Log returns what the client has logged.
func (s *Server) Log() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.log.String()
}

// Requests returns the number of lists, and that of the watches that did not stall.
func (s *Server) Requests() (lists, healthyWatches int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lists, s.healthyWatches
}

// RoundTrip implements http.RoundTripper.
func (s *Server) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.URL.Path == "/api" {
		return newResponse(io.NopCloser(strings.NewReader(`{"kind":"APIVersions"}`))), nil
	}
	ctx := req.Context()
	isWatch := req.URL.Query().Has("watch")
	fault := s.recordRequest(isWatch)
	if fault == HangingList || fault == WatchWithoutHeaders {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	if !isWatch {
		list := fmt.Sprintf(`{"kind":%q,"apiVersion":%q,"metadata":{"resourceVersion":"7"},"items":[]}`, s.ListKind, s.APIVersion)
		return newResponse(io.NopCloser(strings.NewReader(list))), nil
	}
	body, writer := io.Pipe()
	context.AfterFunc(ctx, func() { _ = writer.CloseWithError(ctx.Err()) })
	timeout, err := time.ParseDuration(req.URL.Query().Get("timeoutSeconds") + "s")
	if err != nil {
		timeout = time.Hour // The API server's longest default.
	}
	if fault == None {
		time.AfterFunc(timeout+5*time.Second, func() { _ = writer.Close() }) // A busy API server is a little late.
	}
	return newResponse(body), nil
}

func (s *Server) recordRequest(isWatch bool) Fault {
	s.mu.Lock()
	defer s.mu.Unlock()
	fault := None
	stallsWatches := s.Fault != HangingList
	if !s.hasStalled && isWatch == stallsWatches {
		s.hasStalled = true
		fault = s.Fault
	}
	if !isWatch {
		s.lists++
	} else if fault == None {
		s.healthyWatches++
	}
	return fault
}

func newResponse(body io.ReadCloser) *http.Response {
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"application/json"}}, Body: body}
}
