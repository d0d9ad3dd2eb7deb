// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	callbackPath = "/callback"
	// loginLifetime is how long a user has to sign in at the identity provider.
	loginLifetime = 15 * time.Minute
)

// login is the state of a sign-in that has not finished.
type login struct {
	State, Nonce, Verifier string
	// Next is the path to return to.
	Next string
}

// loginError is a failed sign-in. message is for the user, and cause for the log.
type loginError struct {
	status  int
	message string
	cause   error
}

func (s *Server) failLogin(w http.ResponseWriter, e *loginError, next string) {
	s.Log.Info("Failed to sign in a user", "reason", e.message, "cause", e.cause)
	offerLogin(w, e.status, ui.Notice{Title: "Sign-in failed", Message: ui.Sentence{Before: e.message}}, next)
}

func newUnavailableError(cause error) *loginError {
	return &loginError{http.StatusServiceUnavailable, "The identity provider is unavailable or misconfigured. Try again in a minute. If " +
		"this persists, ask your cluster administrator to check the board's log.", cause}
}

func newInvalidTokenError(cause error) *loginError {
	return &loginError{http.StatusForbidden, "The identity provider sent an invalid ID token. Ask your cluster administrator to " +
		"check the board's log.", cause}
}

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
		ClientID: s.ClientID, ClientSecret: s.ClientSecret, Endpoint: provider.Endpoint(), RedirectURL: s.URL + callbackPath,
		Scopes: []string{oidc.ScopeOpenID, "email", "profile"},
	}
	// Some providers send groups only with this scope, and others reject it.
	var metadata struct {
		Scopes []string `json:"scopes_supported"`
	}
	if err := provider.Claims(&metadata); err == nil && slices.Contains(metadata.Scopes, "groups") {
		config.Scopes = append(config.Scopes, "groups")
	}
	return provider, config, nil
}

func (s *Server) startLogin(w http.ResponseWriter, req *http.Request) {
	const maxPathLength = 2000
	l := login{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Next: req.URL.Query().Get("next")}
	// After the site's URL, a path that starts with a slash cannot name another host.
	if !strings.HasPrefix(l.Next, "/") || len(l.Next) > maxPathLength {
		l.Next = "/"
	}
	_, config, err := s.discover(req.Context())
	if err != nil {
		s.failLogin(w, newUnavailableError(err), l.Next)
		return
	}
	if err := s.writeCookie(w, loginCookie, l, loginLifetime); err != nil {
		s.failLogin(w, newUnavailableError(err), l.Next)
		return
	}
	providerURL := config.AuthCodeURL(l.State, oidc.Nonce(l.Nonce), oauth2.S256ChallengeOption(l.Verifier))
	http.Redirect(w, req, providerURL, http.StatusFound)
}

func (s *Server) finishLogin(w http.ResponseWriter, req *http.Request) {
	var l login
	if err := s.readCookie(req, loginCookie, &l); err != nil || l.State != req.URL.Query().Get("state") {
		const message = "The sign-in has expired, or was started in another tab or at another address."
		s.failLogin(w, &loginError{http.StatusBadRequest, message, err}, "/")
		return
	}
	s.deleteCookie(w, loginCookie)
	user, failure := s.authenticate(req, l)
	if failure != nil {
		s.failLogin(w, failure, l.Next)
		return
	}
	if err := s.StartSession(w, user); err != nil {
		const message = "Your account has too many groups. Ask your administrator to limit the groups " +
			"that the identity provider sends to the board."
		s.failLogin(w, &loginError{http.StatusForbidden, message, err}, l.Next)
		return
	}
	http.Redirect(w, req, s.URL+l.Next, http.StatusSeeOther)
}

// authenticate exchanges the code in a callback for an ID token, and returns its user.
func (s *Server) authenticate(req *http.Request, l login) (*User, *loginError) {
	ctx := oidc.ClientContext(req.Context(), s.client)
	query := req.URL.Query()
	if query.Has("error") {
		return nil, &loginError{http.StatusForbidden, "The identity provider denied the sign-in.", errors.New(query.Get("error"))}
	}
	provider, config, err := s.discover(ctx)
	if err != nil {
		return nil, newUnavailableError(err)
	}
	token, err := config.Exchange(ctx, query.Get("code"), oauth2.VerifierOption(l.Verifier))
	if rejection, ok := errors.AsType[*oauth2.RetrieveError](err); ok { // Its text can include the response, which may echo the secret.
		err = fmt.Errorf("the token request failed with %s", cmp.Or(rejection.ErrorCode, rejection.Response.Status))
	}
	if err != nil {
		return nil, newUnavailableError(err)
	}
	raw, _ := token.Extra("id_token").(string)
	verifier := provider.Verifier(&oidc.Config{ClientID: s.ClientID, Now: s.Clock.Now})
	id, err := verifier.Verify(ctx, raw)
	if err != nil {
		return nil, newInvalidTokenError(err)
	}
	if id.Nonce != l.Nonce {
		return nil, newInvalidTokenError(errors.New("the ID token has another nonce"))
	}
	var claims map[string]any
	if err := id.Claims(&claims); err != nil {
		return nil, newInvalidTokenError(err)
	}
	return s.readUser(claims)
}
