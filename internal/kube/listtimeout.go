// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/cache"
)

// maxRetryAfterSeconds limits how much of a Retry-After is added to ListTimeout. The API server asks for at most 32 seconds, but a
// proxy may ask for an hour, during which nothing would report the stale cache.
const maxRetryAfterSeconds = 60

var errListTimedOut = errors.New("the list timed out")

// pageTimerKey is the context key of the timer that cancels the request for a page.
type pageTimerKey struct{}

// listWithTimeout requests one page, and fails after ListTimeout. If the client of from comes from withPageTimerRestarts, each retry
// of a throttled request has that time again.
func listWithTimeout(ctx context.Context, from cache.ListerWithContext, o metav1.ListOptions) (runtime.Object, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(ListTimeout, func() { cancel(context.DeadlineExceeded) })
	defer timer.Stop()

	page, err := from.ListWithContext(context.WithValue(ctx, pageTimerKey{}, timer), o)
	if err != nil && errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
		// Over HTTP/2, err wraps context.Canceled, which would look like a shutdown and not be logged.
		return nil, fmt.Errorf("%w: %s", errListTimedOut, err.Error())
	}
	return page, err
}

// withPageTimerRestarts returns a client that restarts the timer of listWithTimeout when the server throttles the request. client-go
// waits and retries within one call, so only the transport sees those responses.
func withPageTimerRestarts(client *http.Client) *http.Client {
	out := *client
	out.Transport = pageTimerRestarter{next: cmp.Or(client.Transport, http.DefaultTransport)}
	return &out
}

type pageTimerRestarter struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (r pageTimerRestarter) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := r.next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	timer, isList := req.Context().Value(pageTimerKey{}).(*time.Timer)
	wait, isThrottled := throttlingDelay(resp)
	if isList && isThrottled {
		timer.Reset(wait + ListTimeout)
	}
	return resp, nil
}

func throttlingDelay(resp *http.Response) (_ time.Duration, isThrottled bool) {
	if resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode != http.StatusServiceUnavailable {
		return 0, false // client-go also retries a 504 with Retry-After, but that request has hung.
	}
	seconds, err := strconv.Atoi(resp.Header.Get("Retry-After"))
	if err != nil || seconds < 0 {
		return 0, false
	}
	return time.Duration(min(seconds, maxRetryAfterSeconds)) * time.Second, true
}
