// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"fmt"
	"io"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// Width is how many characters a line of the result has room for; 0 is any number.
func (f *Factory) Width() int { return f.TerminalWidth(f.Out) }

// IsInteractive tells whether somebody can be asked.
func (f *Factory) IsInteractive() bool {
	return printers.IsTerminal(f.In) && printers.IsTerminal(f.ErrOut)
}

// IsColorEnabled tells whether the result may have colours: it goes to a terminal, and nobody
// has set NO_COLOR.
func (f *Factory) IsColorEnabled() bool { return printers.AllowsColorOutput(f.Out) }

// ResultWriter takes a result that is told in sentences.
func (f *Factory) ResultWriter() io.Writer {
	return term.NewWrapWriter(f.Out, func(stream io.Writer) int { return f.TerminalWidth(stream) })
}

// MessageWriter takes all that is said beside the result.
func (f *Factory) MessageWriter() io.Writer {
	return term.NewWrapWriter(f.ErrOut, func(stream io.Writer) int { return f.TerminalWidth(stream) })
}

// Notef says something beside the result.
func (f *Factory) Notef(format string, args ...any) {
	fmt.Fprintf(f.MessageWriter(), "Note: "+format+"\n", args...)
}
