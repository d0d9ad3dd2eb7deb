// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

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

// The exit codes. When several names fail for different reasons, it is exitFailed.
const (
	exitDone        = 0
	exitFailed      = 1   // Something else went wrong.
	exitUsage       = 2   // The command cannot be understood; nothing was changed.
	exitDenied      = 3   // A permission is missing, or the credentials are not accepted.
	exitNotFound    = 4   // The object does not exist.
	exitInterrupted = 130 // By Ctrl-C, as shells report it.
)

// failure marks an error of a command that was understood.
type failure struct{ error }

func (f *failure) Unwrap() error { return f.error }

// usageError is a mistake in the command, found while it ran.
type usageError struct{ error }

// usagef says what is wrong with a command, without having asked the cluster.
func usagef(format string, args ...any) error {
	return &usageError{fmt.Errorf(format, args...)}
}

// credentialsError says that somebody else than the API server does not accept the user.
type credentialsError struct{ error }

// newCredentialsError reports that a server other than the API server rejected the credentials of the user.
func newCredentialsError(message string) error { return &credentialsError{errors.New(message)} }

// permission is a right that the user lacks, or that somebody lacks as whom the user asked.
type permission struct {
	user, verb, resource, group, namespace string
	as                                     string
}

// Error names the permission, and how to look whether it is there.
func (p *permission) Error() string {
	resource, subresource, _ := strings.Cut(p.resource, "/")
	if p.group != "" {
		resource += "." + p.group
	}
	check, what := "kubectl auth can-i "+p.verb+" "+resource, resource
	if subresource != "" {
		check += " --subresource=" + subresource
		what += "/" + subresource
	}
	where := "in all namespaces"
	if p.namespace != "" {
		where = "in namespace " + p.namespace
		check += " -n " + p.namespace
	} else {
		check += " -A"
	}
	who := "you lack"
	switch {
	case p.as != "":
		who = p.as + " lacks"
		check += " --as " + p.as
	case p.user != "":
		who = "you (" + p.user + ") lack"
	}
	return fmt.Sprintf("%s the permission to %s %s %s; check it with: %s", who, p.verb, what, where, check)
}

// refusal finds the permission in the words of the API server: only they name the verb. Other
// refusals, such as those of an admission policy, do not match.
var refusal = regexp.MustCompile(
	`User "(.*?)" cannot (\S+) resource "([^"]+)" in API group "([^"]*)" (?:in the namespace "([^"]+)"|at the cluster scope)`)

// apiServer is the one that a command asks. Messages about it as a whole name it: many users have several clusters.
type apiServer struct{ host, context string }

// server is what the flags and the kubeconfig say, as far as they can be read.
func (f *factory) server() apiServer {
	var s apiServer
	if config, err := f.flags.ToRESTConfig(); err == nil {
		s.host = config.Host
	}
	if raw, err := f.flags.ToRawKubeConfigLoader().RawConfig(); err == nil {
		name := cmp.Or(*f.flags.Context, raw.CurrentContext)
		if _, known := raw.Contexts[name]; known {
			s.context = name
		}
	}
	return s
}

// String names it in a sentence.
func (s apiServer) String() string {
	name := "the API server"
	if s.host != "" {
		name += " " + s.host
	}
	if s.context != "" {
		name += " (context " + s.context + ")"
	}
	return name
}

// lost is why an API server could not be asked; nil if something else is wrong.
func (s apiServer) lost(err error) error {
	call, ok := errors.AsType[*url.Error](err)
	if !ok || s.host == "" || !strings.Contains(call.URL, strings.TrimSuffix(s.host, "/")) {
		return nil
	}
	return call.Err
}

// judge turns an error into what to say of it, and its exit code.
func judge(err error, server apiServer) (message string, code int) {
	if _, ok := errors.AsType[*usageError](err); ok {
		return err.Error(), exitUsage
	}
	if missing, ok := errors.AsType[*permission](err); ok {
		return missing.Error(), exitDenied
	}
	if _, ok := errors.AsType[*credentialsError](err); ok {
		return err.Error(), exitDenied
	}
	// The type of the error is lost when a connection is upgraded, so only the words count.
	if m := refusal.FindStringSubmatch(err.Error()); m != nil {
		missing := &permission{user: m[1], verb: m[2], resource: m[3], group: m[4], namespace: m[5]}
		return missing.Error(), exitDenied
	}
	switch {
	case apierrors.IsUnauthorized(err):
		return server.String() + " does not accept your credentials: log in again, or choose others with --context", exitDenied
	case meta.IsNoMatchError(err):
		return server.String() + " knows no such resource: install the operator in that cluster, or choose another one with --context; " + err.Error(), exitFailed
	case server.lost(err) != nil:
		return server.String() + " cannot be reached: " + server.lost(err).Error(), exitFailed
	case apierrors.IsNotFound(err):
		return err.Error(), exitNotFound
	}
	return err.Error(), exitFailed
}

// reportError prints an error of a command, each of several on a line of its own, and returns the
// exit code.
func reportError(f *factory, cmd *cobra.Command, err error) int {
	ran, ok := errors.AsType[*failure](err)
	if !ok {
		err = &usageError{err}
	} else {
		err = ran.error
	}
	all := []error{err}
	if several, ok := errors.AsType[utilerrors.Aggregate](err); ok {
		all = utilerrors.Flatten(several).Errors()
	}
	code, server := exitDone, f.server()
	for _, err := range all {
		message, its := judge(err, server)
		fmt.Fprintln(f.messages(), "error: "+message)
		if code != exitDone && code != its {
			its = exitFailed
		}
		code = its
	}
	if cmd.Hidden {
		cmd = cmd.Parent() // It stands for one that does not exist.
	}
	if code == exitUsage {
		fmt.Fprintf(f.messages(), "See '%s --help'.\n", cmd.CommandPath())
	}
	return code
}
