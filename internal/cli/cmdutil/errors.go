// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
)

// Exit codes. If several names fail with different codes, the result is ExitFailed.
const (
	ExitOK          = 0
	ExitFailed      = 1   // Any other error.
	ExitUsage       = 2   // Invalid usage; nothing was changed.
	ExitDenied      = 3   // A permission is missing, or the credentials were rejected.
	ExitNotFound    = 4   // The object does not exist.
	ExitInterrupted = 130 // Ctrl-C, following the shell convention.
)

// runError marks an error returned by RunE, as opposed to one from cobra's argument parsing.
type runError struct{ error }

func (f *runError) Unwrap() error { return f.error }

// usageError is invalid input. It results in ExitUsage.
type usageError struct{ error }

// UsageErrorf returns an error for invalid input that can be detected without contacting the cluster.
func UsageErrorf(format string, args ...any) error {
	return &usageError{fmt.Errorf(format, args...)}
}

// credentialsError is an authentication failure that results in ExitDenied.
type credentialsError struct{ error }

// NewCredentialsError returns an error for credentials that were rejected by a server other than the API server.
func NewCredentialsError(message string) error { return &credentialsError{errors.New(message)} }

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
	check, what := "kubectl auth can-i "+p.Verb+" "+resource, resource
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

// APIServer identifies the cluster in connection and authentication errors, because many users have several.
type APIServer struct{ Host, Context string }

// APIServer returns the server selected by the flags and the kubeconfig. Fields that cannot be read are left empty.
func (f *Factory) APIServer() APIServer {
	var s APIServer
	if config, err := f.ConfigFlags.ToRESTConfig(); err == nil {
		s.Host = config.Host
	}
	if raw, err := f.ConfigFlags.ToRawKubeConfigLoader().RawConfig(); err == nil {
		name := cmp.Or(*f.ConfigFlags.Context, raw.CurrentContext)
		if _, known := raw.Contexts[name]; known {
			s.Context = name
		}
	}
	return s
}

// String describes the server for use in a sentence.
func (s APIServer) String() string {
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
func (s APIServer) connectionError(err error) error {
	urlErr, ok := errors.AsType[*url.Error](err)
	if !ok || s.Host == "" || !strings.Contains(urlErr.URL, strings.TrimSuffix(s.Host, "/")) {
		return nil
	}
	return urlErr.Err
}

// ClassifyError returns the user-facing message and the exit code for err.
func ClassifyError(err error, server APIServer) (message string, code int) {
	if _, ok := errors.AsType[*usageError](err); ok {
		return err.Error(), ExitUsage
	}
	if missing, ok := errors.AsType[*PermissionError](err); ok {
		return missing.Error(), ExitDenied
	}
	if _, ok := errors.AsType[*credentialsError](err); ok {
		return err.Error(), ExitDenied
	}
	// Match on the message, because the error type is lost when a connection is upgraded.
	if m := forbiddenPattern.FindStringSubmatch(err.Error()); m != nil {
		missing := &PermissionError{User: m[1], Verb: m[2], Resource: m[3], Group: m[4], Namespace: m[5]}
		return missing.Error(), ExitDenied
	}
	switch {
	case apierrors.IsUnauthorized(err):
		return server.String() + " rejected your credentials; log in again or select another context with --context", ExitDenied
	case meta.IsNoMatchError(err):
		return server.String() + " does not have the required CRD; install the operator or select another cluster with --context: " +
			err.Error(), ExitFailed
	case server.connectionError(err) != nil:
		return server.String() + " is unreachable: " + server.connectionError(err).Error(), ExitFailed
	case apierrors.IsNotFound(err):
		return err.Error(), ExitNotFound
	}
	return err.Error(), ExitFailed
}

// ReportError prints the error of a command and returns the exit code. Aggregated errors are printed one per line.
func ReportError(f *Factory, cmd *cobra.Command, err error) int {
	runErr, ok := errors.AsType[*runError](err)
	if !ok {
		err = &usageError{err}
	} else {
		err = runErr.error
	}
	all := []error{err}
	if aggregate, ok := errors.AsType[utilerrors.Aggregate](err); ok {
		all = utilerrors.Flatten(aggregate).Errors()
	}
	code, server := ExitOK, f.APIServer()
	for _, err := range all {
		message, errCode := ClassifyError(err, server)
		fmt.Fprintln(f.MessageWriter(), "error: "+message)
		if code != ExitOK && code != errCode {
			errCode = ExitFailed
		}
		code = errCode
	}
	if cmd.Hidden {
		cmd = cmd.Parent() // A hidden command is only a hint and has no help.
	}
	if code == ExitUsage {
		fmt.Fprintf(f.MessageWriter(), "See '%s --help'.\n", cmd.CommandPath())
	}
	return code
}
