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
	// Name and Groups start with Options.Prefix. Role bindings refer to the user by these names.
	Name   string   `json:"name"`
	Groups []string `json:"groups,omitempty"`
	// DisplayName is the user's full name. It may be empty.
	DisplayName string `json:"displayName,omitempty"`
	// Aliases are the other names under which items may be assigned to the user. They grant no permissions.
	Aliases []string `json:"aliases,omitempty"`
}

// StartSession signs a user in. It fails if the user's name, groups and aliases do not fit into the cookies.
func (s *Server) StartSession(w http.ResponseWriter, user *User) error {
	return s.writeCookie(w, sessionCookie, user, sessionLifetime)
}

// readUser returns the user whom the claims of an ID token describe. It rejects a user who has no usable name, or whose
// email address is marked as unverified.
func (s *Server) readUser(claims map[string]any) (*User, *loginError) {
	name, _ := claims[s.UsernameClaim].(string)
	if !isUsableName(name) {
		return nil, &loginError{
			status:  http.StatusForbidden,
			message: "The identity provider sent no usable name in the claim " + s.UsernameClaim + ".",
		}
	}
	if isEmailUnverified(claims) {
		return nil, &loginError{status: http.StatusForbidden, message: "Your email address is not verified at the identity provider."}
	}
	return &User{Name: s.Prefix + name, Groups: s.readGroups(claims), Aliases: s.readAliases(claims)}, nil
}

// isEmailUnverified reports whether the identity provider marks the user's email address as unverified.
func isEmailUnverified(claims map[string]any) bool {
	verified := claims["email_verified"]
	if verified == nil {
		return false // Some identity providers omit the claim.
	}
	return fmt.Sprint(verified) != "true" // Some send a string instead of a boolean.
}

// readGroups returns the user's groups, each with s.Prefix in front. The groups claim can be a list or a single name.
func (s *Server) readGroups(claims map[string]any) []string {
	values, isList := claims[s.GroupsClaim].([]any)
	if !isList {
		values = []any{claims[s.GroupsClaim]}
	}
	var groups []string
	for _, value := range values {
		group, _ := value.(string)
		if isUsableName(group) {
			groups = append(groups, s.Prefix+group)
		}
	}
	return groups
}

// readAliases returns the distinct names under which items may be assigned to the user, such as the email address.
// Unlike names and groups, aliases get no prefix, because they grant no permissions.
func (s *Server) readAliases(claims map[string]any) []string {
	var aliases []string
	for _, claim := range []string{s.UsernameClaim, "email", "preferred_username", "name"} {
		alias, _ := claims[claim].(string)
		if isUsableName(alias) && !slices.Contains(aliases, alias) {
			aliases = append(aliases, alias)
		}
	}
	return aliases
}

// isUsableName reports whether a user or group name is neither blank nor reserved by Kubernetes.
func isUsableName(name string) bool {
	return strings.TrimSpace(name) != "" && !strings.HasPrefix(name, systemPrefix)
}
