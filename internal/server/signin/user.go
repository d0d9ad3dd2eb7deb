// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"net/http"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// systemPrefix starts the names that Kubernetes reserves.
const systemPrefix = "system:"

// GroupsProblem is the reason why a user's groups are unknown.
type GroupsProblem string

const (
	// GroupsOverage means that the identity provider left the groups out, as Entra ID does for a user with more than 200.
	GroupsOverage GroupsProblem = "overage"
	// GroupsUnavailable means that the ID token has no groups, and that the UserInfo request failed.
	GroupsUnavailable GroupsProblem = "unavailable"
)

// User is a signed-in user.
type User struct {
	// Name and Groups start with their prefixes. Role bindings refer to the user by these names.
	Name   string   `json:"name"`
	Groups []string `json:"groups,omitempty"`
	// DisplayName is the user's full name. It may be empty.
	DisplayName string `json:"displayName,omitempty"`
	// Aliases are the other names under which items may be assigned to the user. They grant no permissions.
	Aliases []string `json:"aliases,omitempty"`
	// GroupsProblem is set if the user may be in groups that did not arrive.
	GroupsProblem GroupsProblem `json:"groupsProblem,omitempty"`
}

// readUser returns the user whom the claims describe. It rejects a user who has no usable name. As the API server does, it
// rejects an unverified email address only if that address is the user's name.
func (s *Server) readUser(claims claimSet) (*User, *loginError) {
	name := claims.readText(s.UsernameClaim)
	if !isUsableName(name) {
		return nil, &loginError{
			status:  http.StatusForbidden,
			message: "The identity provider sent no usable name in the claim " + s.UsernameClaim + ".",
		}
	}
	if s.UsernameClaim == emailClaim && claims.isEmailUnverified() {
		return nil, &loginError{status: http.StatusForbidden, message: "Your email address is not verified at the identity provider."}
	}
	return &User{
		Name:        s.Prefix + name,
		Groups:      s.readGroups(claims),
		Aliases:     s.readAliases(claims),
		DisplayName: strings.TrimSpace(claims.readText("name")),
	}, nil
}

// lacksGroups reports whether a groups claim is configured but missing. An empty list is not missing.
func (s *Server) lacksGroups(claims claimSet) bool {
	return s.GroupsClaim != "" && !claims.has(s.GroupsClaim)
}

// readGroups returns the user's groups, each with s.GroupsPrefix in front. The groups claim can be a list or a single name.
func (s *Server) readGroups(claims claimSet) []string {
	values, isList := claims[s.GroupsClaim].([]any)
	if !isList {
		values = []any{claims[s.GroupsClaim]}
	}
	var groups []string
	for _, value := range values {
		group, _ := value.(string)
		if isUsableName(group) {
			groups = append(groups, s.GroupsPrefix+group)
		}
	}
	return groups
}

// readAliases returns the distinct names under which items may be assigned to the user, such as the email address.
// Unlike names and groups, aliases get no prefix, because they grant no permissions.
func (s *Server) readAliases(claims claimSet) []string {
	aliases := []string{claims.readText(s.UsernameClaim)}
	for _, claim := range []string{emailClaim, "preferred_username", "name"} {
		alias := claims.readText(claim)
		isAddress := apiutil.IsSameAssignee(alias, claims.readText(emailClaim)) // Providers also copy it to the other claims.
		if isAddress && claims.isEmailUnverified() {
			continue
		}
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
