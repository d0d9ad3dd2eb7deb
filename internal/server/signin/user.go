// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	sessionLifetime = 8 * time.Hour
	// systemPrefix starts the names that Kubernetes reserves.
	systemPrefix = "system:"
)

// User is a signed-in user.
type User struct {
	// Name and Groups have the prefix, and are the subjects of role bindings.
	Name   string   `json:"name"`
	Groups []string `json:"groups,omitempty"`
	// Aliases are the other names under which items may be assigned to the user. They grant nothing.
	Aliases []string `json:"aliases,omitempty"`
}

// StartSession signs a user in. It fails if the user does not fit into the cookies.
func (s *Server) StartSession(w http.ResponseWriter, user *User) error {
	return s.writeCookie(w, sessionCookie, user, sessionLifetime)
}

// readUser returns the user whom the claims of an ID token describe.
func (s *Server) readUser(claims map[string]any) (*User, *loginError) {
	name, _ := claims[s.UsernameClaim].(string)
	if !isUsableName(name) {
		return nil, &loginError{
			status:  http.StatusForbidden,
			message: "The identity provider sent no usable name in the claim " + s.UsernameClaim + ".",
		}
	}
	// Some providers omit the claim, and some send it as a string.
	if verified := claims["email_verified"]; verified != nil && fmt.Sprint(verified) != "true" {
		return nil, &loginError{status: http.StatusForbidden, message: "Your email address is not verified at the identity provider."}
	}
	user := &User{Name: s.Prefix + name}
	groups, isList := claims[s.GroupsClaim].([]any)
	if !isList {
		groups = []any{claims[s.GroupsClaim]}
	}
	for _, group := range groups {
		if text, _ := group.(string); isUsableName(text) {
			user.Groups = append(user.Groups, s.Prefix+text)
		}
	}
	for _, claim := range []string{s.UsernameClaim, "email", "preferred_username", "name"} {
		if alias, _ := claims[claim].(string); isUsableName(alias) && !slices.Contains(user.Aliases, alias) {
			user.Aliases = append(user.Aliases, alias)
		}
	}
	return user, nil
}

func isUsableName(name string) bool {
	return strings.TrimSpace(name) != "" && !strings.HasPrefix(name, systemPrefix)
}
