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

// Width is how wide the terminal is that a stream leads to; 0 if it leads elsewhere.
func Width(stream io.Writer) int {
	if out, ok := stream.(*os.File); ok && printers.IsTerminal(out) {
		if width, _, err := term.GetSize(int(out.Fd())); err == nil {
			return width
		}
	}
	return 0
}

// Sanitize is a text that others wrote, on one line and without what a terminal would obey.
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
