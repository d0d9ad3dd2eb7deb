// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	sessionLifetime = 8 * time.Hour
	// sessionPath tells an open page whether its user is still there; see reportSession.
	sessionPath = "/session"
)

// errSignedOut means that the user has ended the session. Unlike an expiry, that also discards what the user has entered.
var errSignedOut = errors.New("the user has signed out")

// session is the content of the session cookie.
type session struct {
	User

	Nonce string `json:"jti,omitempty"`
	// Expiry is set by writeCookie.
	Expiry *jwt.NumericDate `json:"exp,omitempty"`
}

// id identifies a session without revealing its user.
func (s *session) id() string {
	const idBytes = 16
	sum := sha256.Sum256(fmt.Appendf(nil, "%q%q%d", s.Name, s.Nonce, s.Expiry.Time().Unix()))
	return hex.EncodeToString(sum[:idBytes])
}

// StartSession signs a user in. It fails if the user's name, groups and aliases do not fit into the cookies.
func (s *Server) StartSession(w http.ResponseWriter, user *User) error {
	return s.writeCookie(w, sessionCookie, session{User: *user, Nonce: rand.Text()}, sessionLifetime)
}

// LoadSignOuts reads which sessions were signed out. Call it before serving users.
func (s *Server) LoadSignOuts(ctx context.Context) error {
	if err := s.revocations.sync(ctx); err != nil {
		return fmt.Errorf("reading the sign-outs in the ConfigMap %s: %w", s.revocations.key, err)
	}
	return nil
}

// readSession returns the session of a request, or an error if it has no valid one.
func (s *Server) readSession(req *http.Request) (*session, error) {
	current := &session{}
	if err := s.readCookie(req, sessionCookie, current); err != nil {
		if s.hasSignedOut(req) {
			return nil, errSignedOut
		}
		return nil, err
	}
	if s.revocations.has(req.Context(), current.id()) {
		return nil, errSignedOut
	}
	return current, nil
}

// reportSession responds with the name of the user, which is empty after a sign-out. After an expiry, the status is 401.
func (s *Server) reportSession(w http.ResponseWriter, req *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	login := ""
	current, err := s.readSession(req)
	if err == nil {
		login = strings.TrimPrefix(current.Name, s.Prefix)
	} else if !errors.Is(err, errSignedOut) {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string]string{"login": login}) // An error means that the client has disconnected.
}

// logout ends the session, also for any copy of its cookie.
func (s *Server) logout(w http.ResponseWriter, req *http.Request) {
	s.deleteCookie(w, sessionCookie)
	s.setCookie(w, signedOutCookie, "true", signedOutLifetime)
	w.Header().Set("Clear-Site-Data", `"cache"`) // The browser keeps the responses to forms for its Back button.
	if current, err := s.readSession(req); err == nil {
		// The user may close the tab at once.
		if err := s.revocations.add(context.WithoutCancel(req.Context()), current.id(), current.Expiry.Time()); err != nil {
			s.Log.Error(err, "Failed to store a sign-out", "user", current.Name)
			const message = "You are signed out in this browser, but the cluster did not store that. The board keeps trying."
			offerLogin(w, http.StatusServiceUnavailable, ui.Notice{Title: "Sign-out incomplete", Message: ui.Sentence{Before: message}}, "/")
			return
		}
	}
	http.Redirect(w, req, "/", http.StatusSeeOther)
}

func (s *Server) hasSignedOut(req *http.Request) bool {
	_, err := req.Cookie(s.formatCookieName(signedOutCookie, 0))
	return err == nil
}

func (s *Server) hasSession(req *http.Request) bool {
	_, err := s.readSession(req)
	return err == nil
}
