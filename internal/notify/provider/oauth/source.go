// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package oauth obtains access tokens for senders with the OAuth 2.0 client credentials grant.
package oauth

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync/atomic"

	"golang.org/x/net/http/httpguts"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Config describes an OAuth2 client.
type Config struct {
	// Field is the path of the settings in the provider's spec, for error messages.
	Field                            string
	ClientID, ClientSecret, TokenURL string
	Scopes                           []string
	EndpointParams                   url.Values
	// CABundle and ServerName configure TLS for the token endpoint.
	CABundle   []byte
	ServerName string
}

// Source fetches and caches the token of one provider. It is safe for concurrent use.
//
// It replaces oauth2.ReuseTokenSource, which can neither use the context of each request nor discard a
// revoked token.
type Source struct {
	field  string
	client *httpcall.Client
	// fetching is a lock that a cancelled request can stop waiting for.
	fetching chan struct{}
	// grant is guarded by fetching. Its AuthStyle is set once a token was issued.
	grant  clientcredentials.Config
	cached atomic.Pointer[oauth2.Token]
}

// NewSource returns a Source. It makes no request.
func NewSource(cfg Config, network delivery.Network) (*Source, error) {
	client, err := httpcall.New(httpcall.Config{
		URL:        cfg.TokenURL,
		CABundle:   cfg.CABundle,
		ServerName: cfg.ServerName,
		Network:    network,
		// Basic authentication carries the escaped form.
		Secrets: []string{cfg.ClientSecret, url.QueryEscape(cfg.ClientSecret)},
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cfg.Field, err)
	}
	return &Source{
		field:    cfg.Field,
		client:   client,
		fetching: make(chan struct{}, 1),
		grant: clientcredentials.Config{
			ClientID:       cfg.ClientID,
			ClientSecret:   cfg.ClientSecret,
			TokenURL:       cfg.TokenURL,
			Scopes:         cfg.Scopes,
			EndpointParams: cfg.EndpointParams,
		},
	}, nil
}

// Close closes idle connections. A nil Source has none.
func (s *Source) Close() {
	if s != nil {
		s.client.Close()
	}
}

// Authorize calls send once with an access token. If there is no token, it does not call send, and the
// result is Rejected. ctx limits only the token request.
func (s *Source) Authorize(ctx context.Context, send func(token string) outcome.Result) outcome.Result {
	token, wasCached, err := s.getToken(ctx)
	if err != nil {
		return s.classifyError(err)
	}
	result := send(token.AccessToken)
	if result.Reason == outcome.ReasonUnauthorized || result.Reason == outcome.ReasonForbidden {
		s.cached.CompareAndSwap(token, nil) // Permissions that are granted later need a new token, too.
	}
	if wasCached && result.Reason == outcome.ReasonUnauthorized {
		// The token may have been revoked. Only the rejection of a new one pauses the provider.
		result.Follow = outcome.FollowRetry
		result.Reason = outcome.ReasonTokenExpired
	}
	return result
}

func (s *Source) getToken(ctx context.Context) (token *oauth2.Token, wasCached bool, err error) {
	select {
	case s.fetching <- struct{}{}:
		defer func() { <-s.fetching }()
	case <-ctx.Done():
		return nil, false, context.Cause(ctx)
	}
	if cached := s.cached.Load(); cached.Valid() {
		return cached, true, nil
	}
	ctx = context.WithValue(ctx, oauth2.HTTPClient, s.client.HTTPClient())
	token, err = s.fetchToken(ctx)
	if err != nil {
		return nil, false, err
	}
	if !httpguts.ValidHeaderFieldValue(token.AccessToken) {
		return nil, false, errors.New("the access token contains control characters")
	}
	s.cached.Store(token)
	return token, false, nil
}

// fetchToken tries both ways to send the credentials until one has worked. The library does that too, but returns only the
// second error: a 503 for the style that the endpoint accepts would look like wrong credentials.
func (s *Source) fetchToken(ctx context.Context) (*oauth2.Token, error) {
	if s.grant.AuthStyle != oauth2.AuthStyleAutoDetect {
		return s.grant.Token(ctx)
	}
	var failure error
	for _, style := range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		s.grant.AuthStyle = style
		token, err := s.grant.Token(ctx)
		if err == nil {
			return token, nil
		}
		if failure == nil || !isTemporary(failure) {
			failure = err
		}
	}
	s.grant.AuthStyle = oauth2.AuthStyleAutoDetect
	return nil, failure
}

// isTemporary reports whether a failed token request may succeed with the same settings.
func isTemporary(err error) bool {
	response, hasResponded := errors.AsType[*oauth2.RetrieveError](err)
	if !hasResponded {
		return true
	}
	if response.ErrorCode == "temporarily_unavailable" {
		return true
	}
	return httpcall.FromStatus(response.Response.StatusCode).Follow == outcome.FollowRetry
}

// classifyError returns the result of an attempt whose token request failed.
func (s *Source) classifyError(err error) outcome.Result {
	result := outcome.NotSent(outcome.ReasonTokenUnavailable, "")
	cause := s.client.Redactor().Error(err)
	if errors.Is(err, delivery.ErrAddressForbidden) {
		result.Reason = outcome.ReasonAddressForbidden
	}
	if response, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		// The rest of the body is left out: it might contain a token.
		status := response.Response.StatusCode
		cause = strings.TrimSpace(fmt.Sprintf("HTTP %d %s %s", status, response.ErrorCode, response.ErrorDescription))
		if !isTemporary(err) {
			result.Follow = outcome.FollowPause
			result.Reason = outcome.ReasonUnauthorized
			result.HasAdvice = true
			advice := "; check clientID, the client secret, tokenURL and scopes"
			if response.ErrorCode == "unsupported_grant_type" {
				advice = "; the token endpoint does not support the client credentials grant, " +
					"so use another credential, such as an app password"
			}
			cause += advice
		}
	}
	result.Message = s.client.Redactor().Text("the OAuth2 token request failed (" + s.field + "): " + cause)
	return result
}
