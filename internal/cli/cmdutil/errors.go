// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"

	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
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

// exitCodes are the exit codes of failed requests.
var exitCodes = map[apierror.Class]int{
	apierror.Other:    ExitFailed,
	apierror.Denied:   ExitDenied,
	apierror.NotFound: ExitNotFound,
}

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

// APIServer returns the server selected by the flags and the kubeconfig. Fields that cannot be read are left empty.
func (f *Factory) APIServer() apierror.Server {
	var s apierror.Server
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

// ClassifyError returns the user-facing message and the exit code for err.
func ClassifyError(err error, server apierror.Server) (message string, code int) {
	if _, ok := errors.AsType[*usageError](err); ok {
		return err.Error(), ExitUsage
	}
	if _, ok := errors.AsType[*credentialsError](err); ok {
		return err.Error(), ExitDenied
	}
	message, class := apierror.Describe(err, server)
	return message, exitCodes[class]
}

// ReportError prints the error of a command and returns the exit code. Aggregated errors are printed one per line.
func ReportError(f *Factory, cmd *cobra.Command, err error) int {
	if runErr, ok := errors.AsType[*runError](err); ok {
		err = runErr.error
	} else {
		err = &usageError{err} // cobra has rejected the arguments or flags.
	}
	all := []error{err}
	if aggregate, ok := errors.AsType[utilerrors.Aggregate](err); ok {
		all = utilerrors.Flatten(aggregate).Errors()
	}
	server := f.APIServer()
	code := ExitOK
	for _, err := range all {
		message, errCode := ClassifyError(err, server)
		fmt.Fprintln(f.MessageWriter(), "error: "+message)
		if code == ExitOK {
			code = errCode
		} else if code != errCode {
			code = ExitFailed // The errors have different codes.
		}
	}
	if cmd.Hidden {
		cmd = cmd.Parent() // A hidden command is only a hint and has no help.
	}
	if code == ExitUsage {
		fmt.Fprintf(f.MessageWriter(), "See '%s --help'.\n", cmd.CommandPath())
	}
	return code
}
