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

// The exit codes. When several names fail for different reasons, it is ExitFailed.
const (
	ExitOK          = 0
	ExitFailed      = 1   // Something else went wrong.
	ExitUsage       = 2   // The command cannot be understood; nothing was changed.
	ExitDenied      = 3   // A permission is missing, or the credentials are not accepted.
	ExitNotFound    = 4   // The object does not exist.
	ExitInterrupted = 130 // By Ctrl-C, as shells report it.
)

// runError marks an error of a command that was understood.
type runError struct{ error }

func (f *runError) Unwrap() error { return f.error }

// usageError is a mistake in the command, found while it ran.
type usageError struct{ error }

// UsageErrorf says what is wrong with a command, without having asked the cluster.
func UsageErrorf(format string, args ...any) error {
	return &usageError{fmt.Errorf(format, args...)}
}

// credentialsError says that somebody else than the API server does not accept the user.
type credentialsError struct{ error }

// NewCredentialsError reports that a server other than the API server rejected the credentials of the user.
func NewCredentialsError(message string) error { return &credentialsError{errors.New(message)} }

// PermissionError is a right that the user lacks, or that somebody lacks as whom the user asked.
type PermissionError struct {
	User, Verb, Resource, Group, Namespace string
	As                                     string
}

// Error names the permission, and how to look whether it is there.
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
	return fmt.Sprintf("%s the permission to %s %s %s; check it with: %s", who, p.Verb, what, where, check)
}

// forbiddenPattern finds the permission in the words of the API server: only they name the verb. Other
// refusals, such as those of an admission policy, do not match.
var forbiddenPattern = regexp.MustCompile(
	`User "(.*?)" cannot (\S+) resource "([^"]+)" in API group "([^"]*)" (?:in the namespace "([^"]+)"|at the cluster scope)`)

// APIServer is the one that a command asks. Messages about it as a whole name it: many users have several clusters.
type APIServer struct{ Host, Context string }

// APIServer is what the flags and the kubeconfig say, as far as they can be read.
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

// String names it in a sentence.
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

// connectionError is why an API server could not be asked; nil if something else is wrong.
func (s APIServer) connectionError(err error) error {
	urlErr, ok := errors.AsType[*url.Error](err)
	if !ok || s.Host == "" || !strings.Contains(urlErr.URL, strings.TrimSuffix(s.Host, "/")) {
		return nil
	}
	return urlErr.Err
}

// ClassifyError turns an error into what to say of it, and its exit code.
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
	// The type of the error is lost when a connection is upgraded, so only the words count.
	if m := forbiddenPattern.FindStringSubmatch(err.Error()); m != nil {
		missing := &PermissionError{User: m[1], Verb: m[2], Resource: m[3], Group: m[4], Namespace: m[5]}
		return missing.Error(), ExitDenied
	}
	switch {
	case apierrors.IsUnauthorized(err):
		return server.String() + " does not accept your credentials: log in again, or choose others with --context", ExitDenied
	case meta.IsNoMatchError(err):
		return server.String() + " knows no such resource: install the operator in that cluster, or choose another one with --context; " + err.Error(), ExitFailed
	case server.connectionError(err) != nil:
		return server.String() + " cannot be reached: " + server.connectionError(err).Error(), ExitFailed
	case apierrors.IsNotFound(err):
		return err.Error(), ExitNotFound
	}
	return err.Error(), ExitFailed
}

// ReportError prints an error of a command, each of several on a line of its own, and returns the
// exit code.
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
		cmd = cmd.Parent() // It stands for one that does not exist.
	}
	if code == ExitUsage {
		fmt.Fprintf(f.MessageWriter(), "See '%s --help'.\n", cmd.CommandPath())
	}
	return code
}
