// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// fetchWithToken returns the status and the body of a response, or 0 and the error. token may be empty.
func fetchWithToken(ctx context.Context, address, token string) (status int, body string) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return 0, err.Error()
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	// Like the ServiceMonitor, accept the self-signed certificate.
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}
	resp, err := transport.RoundTrip(req)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = resp.Body.Close() }()
	content, err := io.ReadAll(resp.Body)
	if err != nil {
		return 0, err.Error()
	}
	return resp.StatusCode, string(content)
}

func (s *site) expectStatus(address, token string, want int) {
	s.T.Helper()
	if got, body := fetchWithToken(s.T.Context(), address, token); got != want {
		s.T.Errorf("%s: got %d, want %d: %s", address, got, want, body)
	}
}

func TestReplicaIsLiveButNotReadyDuringTheFirstList(t *testing.T) {
	s := newSite(t)
	gate := wire.NewGate()
	list := s.api.Wire.Inject(wire.Is("list", "workitems"), 1, wire.HoldUntil(gate))
	checked := make(chan struct{})
	go func() {
		defer close(checked)
		if err := list.WaitHits(t.Context(), 1); err != nil {
			return // The board has failed to start, which ends the test.
		}
		s.expectStatus(s.url+"/healthz", "", http.StatusOK)
		s.expectStatus(s.url+"/readyz", "", http.StatusServiceUnavailable)

		// The list continues only after a page has been requested.
		defer gate.Open()
		trace := &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { gate.Open() }}
		status, body := fetchWithToken(httptrace.WithClientTrace(t.Context(), trace), s.url, "")
		if status != http.StatusUnauthorized {
			t.Errorf("an early request got %d, want the sign-in page: %s", status, body)
		}
	}()
	s.start(map[string]idp.Account{})
	<-checked
	s.expectStatus(s.url+"/readyz", "", http.StatusOK)
}

func TestMetricsShowRequestsSignInsAndAStaleCache(t *testing.T) {
	s := newSite(t)
	address := s.FreeAddress()
	s.flags = []string{"--metrics-bind-address=" + address, "--metrics-secure"}
	endpoint := "https://" + address + "/metrics"
	token := s.Token(s.Namespace)
	s.BindClusterWide("workitem-metrics-reader", s.Namespace)
	awaitSample := func(want string) {
		t.Helper()
		s.Eventually("the metrics have "+want, framework.Later, func() error {
			if status, body := fetchWithToken(t.Context(), endpoint, token); !strings.Contains(body, "\n"+want) {
				return fmt.Errorf("got %d: %s", status, body)
			}
			return nil
		})
	}
	s.start(map[string]idp.Account{"unverified": {Claims: map[string]any{"email": s.email("eve"), "email_verified": false}}})

	awaitSample(`workitem_controller_info{controller="board"} 1`)
	awaitSample(`go_gc_heap_live_bytes`)
	awaitSample(`workitem_board_sign_ins_total{outcome="unavailable"} 0`)
	s.expectStatus(endpoint, "", http.StatusUnauthorized)
	s.expectStatus(endpoint, s.Token("other"), http.StatusForbidden)

	s.signIn("viewer").expect(s.url+"/metrics", nil, http.StatusNotFound, "")
	s.newVisitor("unverified").expect(s.url+"/login", nil, http.StatusForbidden, "")
	s.expectStatus(s.url+"/callback", "", http.StatusBadRequest)
	awaitSample(`workitem_board_request_seconds_count{code="404"} 1`)
	for _, outcome := range []string{"succeeded", "rejected", "expired"} {
		awaitSample(fmt.Sprintf("workitem_board_sign_ins_total{outcome=%q} 1", outcome))
	}

	awaitSample(`workitem_board_cache_stale{kind="WorkItem"} 0`)
	s.Await("the first watch", s.api.Wire.WaitFor(s.Within(framework.Later), 1, wire.Is("watch", "workitems")))
	denial := s.api.Wire.Inject(wire.Is("list", "workitems"), 1000, wire.FailWith(http.StatusForbidden))
	relisted := make(chan error, 1)
	ctx := s.Within(startTimeout)
	go func() { relisted <- s.api.ExpireWatches(ctx, "workitems") }()
	s.Await("a denied list", denial.WaitHits(ctx, 1))
	awaitSample(`workitem_board_cache_stale{kind="WorkItem"} 1`)
	s.expectStatus(s.url+"/readyz", "", http.StatusOK)
	denial.Remove()
	s.Await("the relist", <-relisted)
	awaitSample(`workitem_board_cache_stale{kind="WorkItem"} 0`)
}

func TestAcknowledgementLastsForTheConfiguredPeriod(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.flags = []string{"--acknowledge-for=4h"}
	s.start(map[string]idp.Account{})
	v := s.signIn("responder")
	earliest := time.Now().Add(4*time.Hour - time.Minute)
	v.expect(s.itemURL("renew"), v.fillForm(s.itemURL("renew"), "have"), http.StatusOK, "")
	latest := time.Now().Add(4*time.Hour + time.Minute)
	until := s.GetItem("renew").Spec.Acknowledgement.Until.Time
	if until.Before(earliest) || until.After(latest) {
		t.Errorf("the acknowledgement ends at %s, want between %s and %s", until, earliest, latest)
	}
}
