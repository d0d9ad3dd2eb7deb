// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"
	"os"

	"golang.org/x/term"
	"k8s.io/cli-runtime/pkg/printers"
)

// columns is how wide the terminal is that a stream leads to; 0 if it leads elsewhere.
func columns(stream io.Writer) int {
	if out, ok := stream.(*os.File); ok && printers.IsTerminal(out) {
		if width, _, err := term.GetSize(int(out.Fd())); err == nil {
			return width
		}
	}
	return 0
}

// width is how many characters a line of the result has room for; 0 is any number.
func (f *factory) width() int { return f.columns(f.Out) }

// interactive tells whether somebody can be asked.
func (f *factory) interactive() bool {
	return printers.IsTerminal(f.In) && printers.IsTerminal(f.ErrOut)
}

// coloured tells whether the result may have colours: it goes to a terminal, and nobody
// has set NO_COLOR.
func (f *factory) coloured() bool { return printers.AllowsColorOutput(f.Out) }

// result takes a result that is told in sentences.
func (f *factory) result() io.Writer {
	return newWrapWriter(f.Out, func(stream io.Writer) int { return f.columns(stream) })
}

// messages takes all that is said beside the result.
func (f *factory) messages() io.Writer {
	return newWrapWriter(f.ErrOut, func(stream io.Writer) int { return f.columns(stream) })
}

// notef says something beside the result.
func (f *factory) notef(format string, args ...any) {
	fmt.Fprintf(f.messages(), "Note: "+format+"\n", args...)
}
