// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import "strings"

// PluginCommand returns the kubectl plugin command line with these arguments for a namespace.
func PluginCommand(namespace, args string) string {
	return "kubectl workitem -n " + namespace + " " + args
}

// Truncate shortens s to at most limit bytes without splitting a character.
func Truncate(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "")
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
