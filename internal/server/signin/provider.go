// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// discover returns the identity provider and the OAuth 2.0 configuration for it. The provider's metadata is cached after
// the first successful request.
func (s *Server) discover(ctx context.Context) (*oidc.Provider, *oauth2.Config, error) {
	provider := s.provider.Load()
	if provider == nil {
		var err error
		provider, err = oidc.NewProvider(oidc.ClientContext(ctx, s.client), s.Issuer)
		if err != nil {
			return nil, nil, fmt.Errorf("discovering the identity provider: %w", err)
		}
		s.provider.Store(provider)
	}
	config := &oauth2.Config{
		ClientID:     s.ClientID,
		ClientSecret: s.ClientSecret,
		Endpoint:     provider.Endpoint(),
		RedirectURL:  s.URL + callbackPath,
		Scopes:       s.selectScopes(provider),
	}
	return provider, config, nil
}

// selectScopes returns the scopes to request. Without the scope openid, the provider would send no ID token.
func (s *Server) selectScopes(provider *oidc.Provider) []string {
	wanted := strings.Fields(strings.Join(s.Scopes, " ")) // OAuth separates scopes with spaces, so an entry can have several.
	if len(wanted) == 0 {
		wanted = listDefaultScopes(provider)
	}
	scopes := []string{oidc.ScopeOpenID}
	for _, scope := range wanted {
		if !slices.Contains(scopes, scope) {
			scopes = append(scopes, scope)
		}
	}
	return scopes
}

// listDefaultScopes returns the scopes that suit most identity providers. Some send the user's groups only with the scope
// "groups", and others reject that scope. It is therefore requested only if the provider advertises it.
func listDefaultScopes(provider *oidc.Provider) []string {
	scopes := []string{"email", "profile"}
	var metadata struct {
		Scopes []string `json:"scopes_supported"`
	}
	if err := provider.Claims(&metadata); err == nil && slices.Contains(metadata.Scopes, "groups") {
		scopes = append(scopes, "groups")
	}
	return scopes
}

// verifyIDToken returns the claims of the ID token in a token response. It fails unless the ID token is valid for this
// client and has the nonce of this sign-in.
func (s *Server) verifyIDToken(ctx context.Context, provider *oidc.Provider, token *oauth2.Token, nonce string) (claimSet, error) {
	rawIDToken, _ := token.Extra("id_token").(string) // A missing ID token becomes "", which Verify rejects.
	verifier := provider.Verifier(&oidc.Config{ClientID: s.ClientID, Now: s.Clock.Now})
	idToken, err := verifier.Verify(ctx, rawIDToken)
	if err != nil {
		return nil, err
	}
	if idToken.Nonce != nonce {
		return nil, errors.New("the ID token has another nonce")
	}
	var claims claimSet
	if err := idToken.Claims(&claims); err != nil {
		return nil, err
	}
	return claims, nil
}

// addUserInfo completes the claims of an ID token from the provider's UserInfo endpoint, if the token lacks a claim that
// decides what the user sees. In the code flow, OpenID Connect lets a provider send all such claims only there.
func (s *Server) addUserInfo(ctx context.Context, provider *oidc.Provider, token *oauth2.Token, claims claimSet) error {
	isComplete := claims.has(s.UsernameClaim) && claims.has(emailClaim) && !s.lacksGroups(claims)
	if isComplete || provider.UserInfoEndpoint() == "" {
		return nil
	}
	response, err := provider.UserInfo(ctx, oauth2.StaticTokenSource(token))
	if err != nil {
		return fmt.Errorf("the UserInfo request failed: %s", redact(err.Error(), token.AccessToken))
	}
	// Nothing else ties the response to the user who signed in (OpenID Connect Core 1.0, section 5.3.2).
	if response.Subject == "" || response.Subject != claims.readText("sub") {
		return errors.New("the UserInfo response does not have the ID token's subject")
	}
	var userInfo claimSet
	if err := response.Claims(&userInfo); err != nil {
		return fmt.Errorf("reading the UserInfo response: %w", err)
	}
	claims.addMissing(userInfo)
	return nil
}

// redactExchangeError makes the error of a token request safe to log. If the identity provider rejects the request, the
// response may echo the client secret. The result then has only the HTTP status or the OAuth error, without the secret.
func (s *Server) redactExchangeError(err error) error {
	rejection, isRejection := errors.AsType[*oauth2.RetrieveError](err)
	if !isRejection {
		return err
	}
	if rejection.ErrorCode == "" {
		return fmt.Errorf("the token request failed with %s", rejection.Response.Status)
	}
	return fmt.Errorf("the token request failed with %s", s.formatOAuthError(rejection.ErrorCode, rejection.ErrorDescription))
}

// formatOAuthError returns an error of the identity provider for the log, without the client secret in any form in which the
// provider has received it.
func (s *Server) formatOAuthError(code, description string) string {
	text := code
	if description != "" {
		text += ": " + description
	}
	inForm := url.QueryEscape(s.ClientSecret)
	inHeader := base64.StdEncoding.EncodeToString([]byte(url.QueryEscape(s.ClientID) + ":" + inForm))
	return redact(text, inHeader, inForm, s.ClientSecret)
}

// redact removes secrets from a text that the identity provider sent, and shortens it for the log.
func redact(text string, secrets ...string) string {
	const maxLength = 500
	for _, secret := range secrets {
		text = strings.ReplaceAll(text, secret, "[redacted]")
	}
	return apiutil.Shorten(text, maxLength)
}
