// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// maxWeightedLength is the limit of a description, as measured by weightedLength.
const maxWeightedLength = 4096

// weightedLength returns the length of text with a surcharge for characters outside ASCII. The API server counts characters, but
// Slack may count six bytes for each UTF-16 unit, and a message that is too long loses its end, with the remainder count.
func weightedLength(text string) int {
	weight := 0
	for _, r := range text {
		if r < utf8.RuneSelf {
			weight++
		} else {
			weight += 3 * utf16.RuneLen(r)
		}
	}
	return weight
}

// toLine reduces text to one line of at most limit characters that admission accepts. It drops directional formatting,
// which would reorder the rest of the line.
func toLine(text string, limit int) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError, unicode.Is(unicode.Bidi_Control, r):
			return -1
		case unicode.IsControl(r):
			return ' '
		}
		return r
	}, text)
	return apiutil.Shorten(strings.Join(strings.Fields(text), " "), limit)
}
