// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// Width returns the width of stdout in columns; 0 means unlimited.
func (f *Factory) Width() int { return f.TerminalWidth(f.Out) }

// IsInteractive reports whether the user can be prompted.
func (f *Factory) IsInteractive() bool {
	return printers.IsTerminal(f.In) && printers.IsTerminal(f.ErrOut)
}

// IsColorEnabled reports whether stdout is a terminal that supports colors and NO_COLOR is not set.
func (f *Factory) IsColorEnabled() bool { return printers.AllowsColorOutput(f.Out) }

// ResultWriter returns stdout with line wrapping, for results in prose.
func (f *Factory) ResultWriter() io.Writer {
	return term.NewWrapWriter(f.Out, func(stream io.Writer) int { return f.TerminalWidth(stream) })
}

// MessageWriter returns stderr with line wrapping, for notes, warnings, errors and prompts.
func (f *Factory) MessageWriter() io.Writer {
	return term.NewWrapWriter(f.ErrOut, func(stream io.Writer) int { return f.TerminalWidth(stream) })
}

// Notef prints an informational note to stderr.
func (f *Factory) Notef(format string, args ...any) {
	fmt.Fprintf(f.MessageWriter(), "Note: "+format+"\n", args...)
}

// warnings deduplicates printed warnings, because a watch can hit the same error every second.
type warnings struct {
	mu      sync.Mutex
	printed []string
}

// Warn reports an error that does not end the command, and its consequence. A nil error and an
// interrupt print nothing.
func (f *Factory) Warn(consequence string, err error) {
	if err == nil || errors.Is(err, context.Canceled) {
		return
	}
	cause, _ := ClassifyError(err, apierror.Server{})
	line := "Warning: " + consequence + ": " + display.Sanitize(cause)
	f.warnings.mu.Lock()
	defer f.warnings.mu.Unlock()
	if !slices.Contains(f.warnings.printed, line) {
		f.warnings.printed = append(f.warnings.printed, line)
		fmt.Fprintln(f.MessageWriter(), line)
	}
}
