// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package apierror describes failed requests to the API server for the users of the plugin and the board.
package apierror

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/http2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
)

// PermissionError is a missing RBAC permission. As is set if the request was made as another identity.
type PermissionError struct {
	User, Verb, Resource, Group, Namespace string
	As                                     string
}

// Error names the permission and the kubectl command that checks it.
func (p *PermissionError) Error() string {
	resource, subresource, _ := strings.Cut(p.Resource, "/")
	if p.Group != "" {
		resource += "." + p.Group
	}
	what := resource
	check := "kubectl auth can-i " + p.Verb + " " + resource
	if subresource != "" {
		check += " --subresource=" + subresource
		what += "/" + subresource
	}
	where := "in all namespaces"
	if p.Namespace != "" {
		where = "in namespace " + p.Namespace
		check += " -n " + p.Namespace
	} else {
		check += " -A"
	}
	who := "you lack"
	switch {
	case p.As != "":
		who = p.As + " lacks"
		check += " --as " + p.As
	case p.User != "":
		who = "you (" + p.User + ") lack"
	}
	return fmt.Sprintf("%s permission to %s %s %s; to check, run: %s", who, p.Verb, what, where, check)
}

// forbiddenPattern extracts the permission from the API server's message, which is the only place that names the verb.
// Other denials, such as those of an admission policy, do not match.
var forbiddenPattern = regexp.MustCompile(
	`User "(.*?)" cannot (\S+) resource "([^"]+)" in API group "([^"]*)" (?:in the namespace "([^"]+)"|at the cluster scope)`)

// Server identifies the cluster in connection and authentication errors, because many users have several.
type Server struct{ Host, Context string }

// String describes the server for use in a sentence.
func (s Server) String() string {
	name := "the API server"
	if s.Host != "" {
		name += " " + s.Host
	}
	if s.Context != "" {
		name += " (context " + s.Context + ")"
	}
	return name
}

// connectionError returns the underlying error if err is a failure to reach this server, and nil otherwise.
func (s Server) connectionError(err error) error {
	urlErr, ok := errors.AsType[*url.Error](err)
	if !ok || s.Host == "" {
		return nil
	}
	if !strings.Contains(urlErr.URL, strings.TrimSuffix(s.Host, "/")) {
		return nil // The request went to another server, such as a provider's.
	}
	return urlErr.Err
}

// Class is the kind of a failure.
type Class int

const (
	// Other is any failure without a class of its own.
	Other Class = iota
	// Denied means that a permission is missing, or that the credentials were rejected.
	Denied
	// NotFound means that the object does not exist.
	NotFound
)

// Describe returns the user-facing message and the class of err.
func Describe(err error, server Server) (message string, class Class) {
	if missing, ok := errors.AsType[*PermissionError](err); ok {
		return missing.Error(), Denied
	}
	// Match on the message, because the error type is lost when a connection is upgraded.
	if m := forbiddenPattern.FindStringSubmatch(err.Error()); m != nil {
		missing := &PermissionError{User: m[1], Verb: m[2], Resource: m[3], Group: m[4], Namespace: m[5]}
		return missing.Error(), Denied
	}
	_, wasBrokenOff := errors.AsType[http2.StreamError](err)
	switch {
	case wasBrokenOff:
		return server.String() + " broke off the request, as it does if it or its etcd is down or overloaded; " +
			"try again, or ask the cluster's administrator", Other
	case apierrors.IsUnauthorized(err):
		return server.String() + " rejected your credentials; log in again or select another context with --context", Denied
	case meta.IsNoMatchError(err):
		return server.String() + " does not have the required CRD; install the operator or select another cluster " +
			"with --context: " + err.Error(), Other
	case server.connectionError(err) != nil:
		return server.String() + " is unreachable: " + server.connectionError(err).Error(), Other
	case apierrors.IsNotFound(err):
		return err.Error(), NotFound
	}
	return err.Error(), Other
}
