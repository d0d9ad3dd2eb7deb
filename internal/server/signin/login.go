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

// login is a sign-in that has not finished. The browser keeps it in a cookie while the user is at the identity provider.
type login struct {
	// These random values tie the callback (State), the ID token (Nonce) and the code exchange (Verifier) to this sign-in.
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

// failLogin logs a failed sign-in, and shows its message with a link to try again.
func (s *Server) failLogin(w http.ResponseWriter, failure *loginError, returnPath string) {
	s.Log.Info("Failed to sign in a user", "reason", failure.message, "cause", failure.cause)
	offerLogin(w, failure.status, ui.Notice{Title: "Sign-in failed", Message: ui.Sentence{Before: failure.message}}, returnPath)
}

func newUnavailableError(cause error) *loginError {
	return &loginError{http.StatusServiceUnavailable, "The identity provider is unavailable or misconfigured. Try again in a minute. If " +
		"this persists, ask your cluster administrator to check the board's log.", cause}
}

func newInvalidTokenError(cause error) *loginError {
	return &loginError{http.StatusForbidden, "The identity provider sent an invalid ID token. Ask your cluster administrator to " +
		"check the board's log.", cause}
}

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
		Scopes:       selectScopes(provider),
	}
	return provider, config, nil
}

// selectScopes returns the scopes to request. Some identity providers send the user's groups only with the scope "groups",
// and others reject that scope. It is therefore requested only if the provider advertises it.
func selectScopes(provider *oidc.Provider) []string {
	scopes := []string{oidc.ScopeOpenID, "email", "profile"}
	var metadata struct {
		Scopes []string `json:"scopes_supported"`
	}
	if err := provider.Claims(&metadata); err == nil && slices.Contains(metadata.Scopes, "groups") {
		scopes = append(scopes, "groups")
	}
	return scopes
}

// startLogin stores a new sign-in in a cookie, and redirects the browser to the identity provider.
func (s *Server) startLogin(w http.ResponseWriter, req *http.Request) {
	pending := login{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Next: readReturnPath(req)}
	_, config, err := s.discover(req.Context())
	if err != nil {
		s.failLogin(w, newUnavailableError(err), pending.Next)
		return
	}
	if err := s.writeCookie(w, loginCookie, pending, loginLifetime); err != nil {
		s.failLogin(w, newUnavailableError(err), pending.Next)
		return
	}
	providerURL := config.AuthCodeURL(pending.State, oidc.Nonce(pending.Nonce), oauth2.S256ChallengeOption(pending.Verifier))
	http.Redirect(w, req, providerURL, http.StatusFound)
}

// readReturnPath returns the path to open after the sign-in, or "/" if the request has no acceptable one. The path must
// start with a slash, because finishLogin appends it to the site's URL. Otherwise the path ".evil.example" would turn
// https://board.example.com into https://board.example.com.evil.example.
func readReturnPath(req *http.Request) string {
	const maxLength = 2000 // The path is stored in the login cookie, whose size is limited.
	path := req.URL.Query().Get("next")
	if !strings.HasPrefix(path, "/") || len(path) > maxLength {
		return "/"
	}
	return path
}

// finishLogin handles the identity provider's redirect back to the site. The redirect must belong to the sign-in that this
// browser started. On success, the user gets a session and returns to the page that they asked for.
func (s *Server) finishLogin(w http.ResponseWriter, req *http.Request) {
	var pending login
	err := s.readCookie(req, loginCookie, &pending)
	if err != nil || pending.State != req.URL.Query().Get("state") {
		const message = "The sign-in has expired, or was started in another tab or at another address."
		s.failLogin(w, &loginError{http.StatusBadRequest, message, err}, "/")
		return
	}
	s.deleteCookie(w, loginCookie)

	user, failure := s.authenticate(req, pending)
	if failure != nil {
		s.failLogin(w, failure, pending.Next)
		return
	}
	if err := s.StartSession(w, user); err != nil {
		// The session does not fit into the cookies, and the list of groups is the part that can grow.
		const message = "Your account has too many groups. Ask your administrator to limit the groups " +
			"that the identity provider sends to the board."
		s.failLogin(w, &loginError{http.StatusForbidden, message, err}, pending.Next)
		return
	}
	http.Redirect(w, req, s.URL+pending.Next, http.StatusSeeOther)
}

// authenticate exchanges the code in the callback request for an ID token, and returns the user whom the token names.
func (s *Server) authenticate(req *http.Request, pending login) (*User, *loginError) {
	ctx := oidc.ClientContext(req.Context(), s.client)
	query := req.URL.Query()
	if query.Has("error") {
		return nil, &loginError{http.StatusForbidden, "The identity provider denied the sign-in.", errors.New(query.Get("error"))}
	}
	provider, config, err := s.discover(ctx)
	if err != nil {
		return nil, newUnavailableError(err)
	}
	token, err := config.Exchange(ctx, query.Get("code"), oauth2.VerifierOption(pending.Verifier))
	if err != nil {
		return nil, newUnavailableError(redactExchangeError(err))
	}
	claims, err := s.verifyIDToken(ctx, provider, token, pending.Nonce)
	if err != nil {
		return nil, newInvalidTokenError(err)
	}
	return s.readUser(claims)
}

// redactExchangeError makes the error of a token request safe to log. If the identity provider rejects the request, the
// error can include the response body, and the body may echo the client secret. The result then has only the OAuth error
// code or the HTTP status.
func redactExchangeError(err error) error {
	rejection, isRejection := errors.AsType[*oauth2.RetrieveError](err)
	if !isRejection {
		return err
	}
	return fmt.Errorf("the token request failed with %s", cmp.Or(rejection.ErrorCode, rejection.Response.Status))
}

// verifyIDToken returns the claims of the ID token in a token response. It fails unless the ID token is valid for this
// client and has the nonce of this sign-in.
func (s *Server) verifyIDToken(ctx context.Context, provider *oidc.Provider, token *oauth2.Token, nonce string) (map[string]any, error) {
	rawIDToken, _ := token.Extra("id_token").(string) // A missing ID token becomes "", which Verify rejects.
	verifier := provider.Verifier(&oidc.Config{ClientID: s.ClientID, Now: s.Clock.Now})
	idToken, err := verifier.Verify(ctx, rawIDToken)
	if err != nil {
		return nil, err
	}
	if idToken.Nonce != nonce {
		return nil, errors.New("the ID token has another nonce")
	}
	var claims map[string]any
	if err := idToken.Claims(&claims); err != nil {
		return nil, err
	}
	return claims, nil
}
