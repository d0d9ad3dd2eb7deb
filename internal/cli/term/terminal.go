// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"os"

	"golang.org/x/term"
	"k8s.io/cli-runtime/pkg/printers"
)

// Width returns the width of the terminal behind stream, or 0 if it is not a terminal.
func Width(stream io.Writer) int {
	out, ok := stream.(*os.File)
	if !ok || !printers.IsTerminal(out) {
		return 0
	}
	width, _, err := term.GetSize(int(out.Fd()))
	if err != nil {
		return 0
	}
	return width
}
