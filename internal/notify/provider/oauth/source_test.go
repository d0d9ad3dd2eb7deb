// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oauth_test

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

const clientSecret = "cl1ent/s3cret"

var loopback = delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}

func respondJSON(status int, body string) deliverytest.Response {
	return deliverytest.Response{Status: status, Header: http.Header{"Content-Type": {"application/json"}, "Location": {"/elsewhere"}}, Body: body}
}

// issueTokens numbers the tokens that it issues.
func issueTokens(lifetimeSeconds int) deliverytest.Script {
	return func(call deliverytest.Call) deliverytest.Response {
		return respondJSON(200, fmt.Sprintf(`{"access_token":"token-%d","expires_in":%d}`, call.Nth, lifetimeSeconds))
	}
}

func newSource(t *testing.T, network delivery.Network, script deliverytest.Script) (*oauth.Source, *deliverytest.Endpoint) {
	t.Helper()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	endpoint := server.Endpoint("/token", deliverytest.None, script)
	cfg, err := oauth.LoadConfig("spec.webhook.oauth2", &v1alpha1.OAuth2{
		ClientID: "app", ClientSecretFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Key: "secret"}},
		TokenURL: endpoint.URL(), Scopes: []v1alpha1.OAuth2Parameter{"a", "b"}, EndpointParams: map[string]v1alpha1.OAuth2Parameter{"audience": "api"},
		TLS: &v1alpha1.OAuth2TLS{CASecretRef: &v1alpha1.SecretKeyReference{Key: "ca"}},
	}, func(ref v1alpha1.SecretKeyReference) (string, error) {
		return map[string]string{"secret": clientSecret + "\n", "ca": string(server.CABundle())}[ref.Key], nil
	})
	if err != nil {
		t.Fatal(err)
	}
	source, err := oauth.NewSource(*cfg, network)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(source.Close)
	return source, endpoint
}

// attempt sends to a receiver that responds with a status. token is empty if nothing was sent.
func attempt(ctx context.Context, source *oauth.Source, status int) (token string, result outcome.Result) {
	result = source.Authorize(ctx, func(got string) outcome.Result {
		token = got
		return httpcall.FromStatus(status)
	})
	return token, result
}

func TestTokenIsReusedUntilTheReceiverRejectsIt(t *testing.T) {
	t.Parallel()
	source, endpoint := newSource(t, loopback, issueTokens(3600))
	var concurrent sync.WaitGroup
	for range 8 {
		concurrent.Go(func() { attempt(t.Context(), source, 200) })
	}
	concurrent.Wait()
	for _, step := range []struct {
		status int
		token  string
		follow outcome.Follow
	}{
		{401, "token-1", outcome.FollowRetry},
		{401, "token-2", outcome.FollowPause},
		{403, "token-3", outcome.FollowPause},
		{200, "token-4", outcome.FollowNone},
	} {
		if token, got := attempt(t.Context(), source, step.status); token != step.token || got.Follow != step.follow {
			t.Errorf("%+v: got %s, %+v", step, token, got)
		}
	}
	if got := string(endpoint.Calls()[0].Body); got != "audience=api&grant_type=client_credentials&scope=a+b" {
		t.Errorf("the token request is %s", got)
	}
}

func TestTokenIsReplacedBeforeItExpires(t *testing.T) {
	t.Parallel()
	source, _ := newSource(t, loopback, issueTokens(1))
	attempt(t.Context(), source, 200)
	if token, _ := attempt(t.Context(), source, 200); token != "token-2" {
		t.Errorf("got %s", token)
	}
}

func TestFailedTokenRequestSendsNothing(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		status                int
		body, reason, message string
	}{
		{401, `{"error":"invalid_client","error_description":"` + clientSecret + ` is wrong"}`, outcome.ReasonUnauthorized, "invalid_client"},
		{400, `{"error":"invalid_scope"}`, outcome.ReasonUnauthorized, "spec.webhook.oauth2"},
		{400, `{"error":"unsupported_grant_type"}`, outcome.ReasonUnauthorized, "does not support the client credentials grant"},
		{307, "", outcome.ReasonUnauthorized, "HTTP 307"},
		{429, "", outcome.ReasonTokenUnavailable, "HTTP 429"},
		{500, "", outcome.ReasonTokenUnavailable, "HTTP 500"},
		{200, "{}", outcome.ReasonTokenUnavailable, "access_token"},
		{200, `{"access_token":"a\r\nb"}`, outcome.ReasonTokenUnavailable, "control characters"},
	} {
		source, _ := newSource(t, loopback, deliverytest.Always(respondJSON(tc.status, tc.body)))
		token, got := attempt(t.Context(), source, 200)
		if token != "" || got.Class != outcome.Rejected || got.Reason != tc.reason ||
			!strings.Contains(got.Message, tc.message) || strings.Contains(got.Message, clientSecret) {
			t.Errorf("%+v: got %q, %+v", tc, token, got)
		}
	}
}

func TestAddressGuardAppliesToTheTokenEndpoint(t *testing.T) {
	t.Parallel()
	proxy, err := url.Parse(deliverytest.StartServer(t, deliverytest.ServerOptions{}).URL())
	if err != nil {
		t.Fatal(err)
	}
	for _, network := range []delivery.Network{{}, {Proxy: func(*url.URL) *url.URL { return proxy }}} {
		source, endpoint := newSource(t, network, issueTokens(3600))
		if _, got := attempt(t.Context(), source, 200); got.Reason != outcome.ReasonAddressForbidden || len(endpoint.Calls()) > 0 {
			t.Errorf("got %+v", got)
		}
	}
}

// A token endpoint accepts credentials either in the header or in the form, and rejects the other style.
func TestTemporaryFailureOfEitherAuthStyleIsRetried(t *testing.T) {
	t.Parallel()
	for _, wantsHeader := range []bool{true, false} {
		for _, failure := range []deliverytest.Response{
			respondJSON(503, ""), respondJSON(429, ""), respondJSON(400, `{"error":"temporarily_unavailable"}`), {Drop: true},
		} {
			own := deliverytest.Sequence(failure, respondJSON(200, `{"access_token":"token","expires_in":1}`))
			var ownCalls atomic.Int32
			source, endpoint := newSource(t, loopback, func(call deliverytest.Call) deliverytest.Response {
				if hasHeader := call.Header.Get("Authorization") != ""; hasHeader != wantsHeader {
					return respondJSON(401, `{"error":"invalid_client"}`)
				}
				call.NthForKey = int(ownCalls.Add(1))
				return own(call)
			})
			if _, got := attempt(t.Context(), source, 200); got.Reason != outcome.ReasonTokenUnavailable || got.Follow != outcome.FollowRetry {
				t.Errorf("header %t, %+v: got %+v, want a retry", wantsHeader, failure, got)
			}
			if token, got := attempt(t.Context(), source, 200); token != "token" {
				t.Errorf("header %t, %+v: the retry got %+v, want a token", wantsHeader, failure, got)
			}
			before := len(endpoint.Calls())
			attempt(t.Context(), source, 200)
			if n := len(endpoint.Calls()) - before; n != 1 {
				t.Errorf("header %t: the next token took %d requests, want 1", wantsHeader, n)
			}
		}
	}
}
