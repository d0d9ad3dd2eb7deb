// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Maximum lengths of WorkItem fields, in characters.
const (
	maxTitle       = 256
	maxDescription = 4096
	maxAssignee    = 253
)

// sanitizeText makes text acceptable to the API server: it drops invalid UTF-8, replaces control characters with spaces
// and truncates to limit characters. isMultiline preserves tabs and line breaks.
func sanitizeText(text string, limit int, isMultiline bool) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError:
			return -1
		case isMultiline && strings.ContainsRune("\t\n\r", r):
			return r
		case unicode.IsControl(r):
			return ' '
		}
		return r
	}, text)
	text = strings.TrimSpace(text)
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return strings.TrimSpace(string([]rune(text)[:limit-1])) + "…"
}
