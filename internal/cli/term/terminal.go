// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"os"
	"strings"
	"unicode"

	"golang.org/x/term"
	"k8s.io/cli-runtime/pkg/printers"
)

// Width returns the width of the terminal behind stream, or 0 if it is not a terminal.
func Width(stream io.Writer) int {
	if out, ok := stream.(*os.File); ok && printers.IsTerminal(out) {
		if width, _, err := term.GetSize(int(out.Fd())); err == nil {
			return width
		}
	}
	return 0
}

// Sanitize makes untrusted text safe to print on one line: it replaces whitespace with spaces and removes non-printable
// characters, which a terminal could interpret.
func Sanitize(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return ' '
		}
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, text)
}
