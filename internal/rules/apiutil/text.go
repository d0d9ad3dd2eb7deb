// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"strconv"
	"strings"
)

// PluginCommand returns the kubectl plugin command line with these arguments for a namespace.
func PluginCommand(namespace, args string) string {
	return "kubectl workitem -n " + namespace + " " + args
}

// Truncate shortens s to at most limit bytes without splitting a character.
func Truncate(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "") // Drop the first bytes of a character that the cut has split.
}

// Shorten truncates s to at most limit characters, including an ellipsis that marks the cut.
func Shorten(s string, limit int) string {
	if characters := []rune(s); len(characters) > limit {
		return string(characters[:limit-1]) + "…"
	}
	return s
}

// ShortenBytes is like Shorten with a limit in bytes.
func ShortenBytes(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return Truncate(s, limit-len("…")) + "…"
}

// Capitalize converts the first letter of an English text to upper case.
func Capitalize(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

// Pluralize returns n followed by the singular or plural phrase.
func Pluralize(n int, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return strconv.Itoa(n) + " " + plural
}

// SplitList returns the non-empty entries of a comma-separated list.
func SplitList[T ~string](list string) []T {
	var entries []T
	for entry := range strings.SplitSeq(list, ",") {
		entry = strings.TrimSpace(entry)
		if entry != "" {
			entries = append(entries, T(entry))
		}
	}
	return entries
}
