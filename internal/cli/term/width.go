// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"unicode"

	"golang.org/x/text/width"
)

// MeasureWidth returns the number of terminal columns that one line of printable text takes.
func MeasureWidth(text string) int {
	total := 0
	for _, r := range text {
		total += measureRune(r)
	}
	return total
}

// Shorten returns text if it fits into limit terminal columns, and otherwise its beginning and an ellipsis.
func Shorten(text string, limit int) string {
	if MeasureWidth(text) <= limit {
		return text
	}
	used := 1 // The ellipsis takes one column.
	for i, r := range text {
		used += measureRune(r)
		if used > limit {
			return text[:i] + "…"
		}
	}
	return text
}

func measureRune(r rune) int {
	if unicode.Is(unicode.Mn, r) {
		return 0 // An accent is drawn on the character before it.
	}
	kind := width.LookupRune(r).Kind()
	if kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
		return 2
	}
	return 1
}
