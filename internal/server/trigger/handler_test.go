// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
)

// fakeReviewer accepts one token and authorizes its user in the given namespaces.
type fakeReviewer struct {
	namespaces []string
	err        error
}

func (p fakeReviewer) Authenticate(_ context.Context, req *http.Request) (authenticationv1.UserInfo, error) {
	if req.Header.Get("Authorization") != "Bearer good" {
		return authenticationv1.UserInfo{}, auth.ErrUnauthenticated
	}
	return authenticationv1.UserInfo{Username: "ann"}, p.err
}

func (p fakeReviewer) Authorize(_ context.Context, user authenticationv1.UserInfo, wanted auth.Attributes) error {
	a := wanted.Resource
	if user.Username != "ann" || a.Verb != "process" || a.Resource != "workitems" || a.Group != "workitem.dev" || !slices.Contains(p.namespaces, a.Namespace) {
		return auth.ErrForbidden
	}
	return nil
}

// fakeProcessor records its arguments.
type fakeProcessor struct {
	namespace string
	wait      time.Duration
	result    Result
	err       error
	calls     int
}

func (p *fakeProcessor) ProcessDue(_ context.Context, namespace string, wait time.Duration) (Result, error) {
	p.namespace, p.wait = namespace, wait
	p.calls++
	return p.result, p.err
}

func newHandler(p Processor, r Reviewer, watched ...string) *handler {
	return &handler{processor: p, reviewer: r, limiter: newLimiter(clock.RealClock{}), watched: watched, log: logr.Discard(), clock: clock.RealClock{}}
}

func doRequest(h http.Handler, method, target, token, body string) *httptest.ResponseRecorder {
	req := httptest.NewRequest(method, target, strings.NewReader(body))
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	response := httptest.NewRecorder()
	h.ServeHTTP(response, req)
	return response
}

func TestRejectedRequestsReturnProblemDetails(t *testing.T) {
	t.Parallel()
	allowAll := fakeReviewer{namespaces: []string{"", "ops", "dev"}}
	for name, c := range map[string]struct {
		method, target, token, body string
		reviewer                    fakeReviewer
		watched                     []string
		processor                   fakeProcessor
		status                      int
		detail                      string
		header                      [2]string
	}{
		"no token":               {method: "POST", target: Path, reviewer: allowAll, status: 401, detail: "kubectl create token", header: [2]string{"WWW-Authenticate", "Bearer"}},
		"unknown token":          {method: "POST", target: Path, token: "bad", reviewer: allowAll, status: 401, detail: "token", header: [2]string{"WWW-Authenticate", "Bearer"}},
		"no permission":          {method: "POST", target: Path + "?namespace=ops", token: "good", status: 403, detail: "in namespace ops"},
		"one namespace allowed":  {method: "POST", target: Path, token: "good", reviewer: fakeReviewer{namespaces: []string{"ops"}}, status: 403, detail: "?namespace="},
		"one watched denied":     {method: "POST", target: Path, token: "good", reviewer: fakeReviewer{namespaces: []string{"ops"}}, watched: []string{"ops", "dev"}, status: 403, detail: "in namespace dev"},
		"GET":                    {method: "GET", target: Path, token: "good", reviewer: allowAll, status: 405, detail: "POST", header: [2]string{"Allow", "POST"}},
		"POST to OpenAPI spec":   {method: "POST", target: OpenAPIPath, status: 405, detail: "GET", header: [2]string{"Allow", "GET, HEAD"}},
		"unknown path":           {method: "POST", target: "/v1/overdue", token: "good", status: 404, detail: Path},
		"unknown parameter":      {method: "POST", target: Path + "?dryRun=true", token: "good", reviewer: allowAll, status: 400, detail: `"dryRun"`},
		"duplicate parameter":    {method: "POST", target: Path + "?wait=1s&wait=2s", token: "good", reviewer: allowAll, status: 400, detail: "once"},
		"malformed query":        {method: "POST", target: Path + "?wait=%zz", token: "good", reviewer: allowAll, status: 400, detail: "query"},
		"invalid namespace":      {method: "POST", target: Path + "?namespace=Not_One", token: "good", reviewer: allowAll, status: 400, detail: `"Not_One"`},
		"empty namespace":        {method: "POST", target: Path + "?namespace=", token: "good", reviewer: allowAll, status: 400, detail: `""`},
		"unwatched namespace":    {method: "POST", target: Path + "?namespace=prod", token: "good", reviewer: allowAll, watched: []string{"ops"}, status: 400, detail: "only ops"},
		"wait without a unit":    {method: "POST", target: Path + "?wait=30", token: "good", reviewer: allowAll, status: 400, detail: "30s"},
		"negative wait":          {method: "POST", target: Path + "?wait=-1s", token: "good", reviewer: allowAll, status: 400, detail: "0s"},
		"wait too long":          {method: "POST", target: Path + "?wait=5m1s", token: "good", reviewer: allowAll, status: 400, detail: "5m"},
		"non-empty body":         {method: "POST", target: Path, token: "good", body: `{"namespace":"ops"}`, reviewer: allowAll, status: 400, detail: "query"},
		"body too large":         {method: "POST", target: Path, token: "good", body: strings.Repeat(" ", 4097), reviewer: allowAll, status: 413, detail: "4096"},
		"processing fails":       {method: "POST", target: Path, token: "good", reviewer: allowAll, processor: fakeProcessor{err: errors.New("stopped")}, status: 503, detail: "no work is lost"},
		"API server unavailable": {method: "POST", target: Path, token: "good", reviewer: fakeReviewer{err: errors.New("connection refused to 10.0.0.1")}, status: 503, detail: "API server"},
		"wrong OpenAPI path":     {method: "GET", target: "/openapi.json", status: 404, detail: OpenAPIPath},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			response := doRequest(newHandler(&c.processor, c.reviewer, c.watched...), c.method, c.target, c.token, c.body)
			var p problem
			if err := json.Unmarshal(response.Body.Bytes(), &p); err != nil {
				t.Fatalf("the response is not a problem document: %v: %s", err, response.Body)
			}
			if response.Code != c.status || p.Status != c.status || p.Title != http.StatusText(c.status) || p.Type != "about:blank" ||
				response.Header().Get("Content-Type") != "application/problem+json" {
				t.Errorf("got status %d %v: %s", response.Code, response.Header(), response.Body)
			}
			if !strings.Contains(p.Detail, c.detail) {
				t.Errorf("detail %q does not contain %q", p.Detail, c.detail)
			}
			if c.header[0] != "" && response.Header().Get(c.header[0]) != c.header[1] {
				t.Errorf("unexpected header %s: %q", c.header[0], response.Header().Get(c.header[0]))
			}
			if strings.Contains(p.Detail, "10.0.0.1") {
				t.Error("the response leaks an internal address")
			}
			if c.status != 503 && c.processor.calls != 0 {
				t.Error("the processor was called for a rejected request")
			}
		})
	}
}

func TestAuthorizedRequestsAreProcessed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		target    string
		allowed   []string
		watched   []string
		namespace string
		wait      time.Duration
	}{
		"all namespaces":     {target: Path, allowed: []string{""}},
		"one namespace":      {target: Path + "?namespace=ops&wait=30s", allowed: []string{"ops"}, namespace: "ops", wait: 30 * time.Second},
		"all watched":        {target: Path, allowed: []string{"ops", "dev"}, watched: []string{"ops", "dev"}},
		"one of the watched": {target: Path + "?namespace=dev", allowed: []string{"dev"}, watched: []string{"ops", "dev"}, namespace: "dev"},
		"zero wait":          {target: Path + "?wait=0s", allowed: []string{""}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &fakeProcessor{result: Result{ProcessedCount: 2, NotificationCount: 3}}
			response := doRequest(newHandler(p, fakeReviewer{namespaces: c.allowed}, c.watched...), http.MethodPost, c.target, "good", "{}")
			want := `{"processedCount":2,"notificationCount":3,"failedNotificationWorkItemIds":[]}` + "\n"
			if response.Code != 200 || response.Body.String() != want || response.Header().Get("Content-Type") != "application/json" {
				t.Errorf("got status %d %v: %s", response.Code, response.Header(), response.Body)
			}
			if p.namespace != c.namespace || p.wait != c.wait {
				t.Errorf("the processor was called with namespace %q and wait %s", p.namespace, p.wait)
			}
		})
	}
}

func TestRateLimitSetsRetryAfter(t *testing.T) {
	t.Parallel()
	clk := clocktesting.NewFakePassiveClock(time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC))
	h := newHandler(&fakeProcessor{}, fakeReviewer{namespaces: []string{""}})
	h.limiter = newLimiter(clk)
	for range maxBurst {
		if response := doRequest(h, http.MethodPost, Path, "good", ""); response.Code != 200 {
			t.Fatalf("got status %d", response.Code)
		}
	}
	response := doRequest(h, http.MethodPost, Path, "good", "")
	if response.Code != 429 || response.Header().Get("Retry-After") != "1" {
		t.Errorf("got status %d %v", response.Code, response.Header())
	}
	clk.SetTime(clk.Now().Add(time.Second))
	if response := doRequest(h, http.MethodPost, Path, "good", ""); response.Code != 200 {
		t.Errorf("got status %d a second later", response.Code)
	}
}

func TestInFlightLimitRejectsExcessRequests(t *testing.T) {
	t.Parallel()
	l := newLimiter(clock.RealClock{})
	l.bucket.SetBurst(2 * maxInFlight)
	l.bucket.SetLimit(1e9)
	var release func()
	for range maxInFlight {
		var prob *problem
		release, prob = l.acquire(httptest.NewRecorder())
		if prob != nil {
			t.Fatal(prob)
		}
	}
	response := httptest.NewRecorder()
	if _, prob := l.acquire(response); prob == nil || prob.Status != 429 || response.Header().Get("Retry-After") != "5" {
		t.Errorf("got %v for a request over the limit, want 429", prob)
	}
	release()
	if _, prob := l.acquire(httptest.NewRecorder()); prob != nil {
		t.Errorf("request rejected after a slot was released: %v", prob)
	}
}
