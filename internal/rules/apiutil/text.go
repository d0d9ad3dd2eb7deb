// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import "strings"

// PluginCommand returns a command of the kubectl plugin for a namespace.
func PluginCommand(namespace, words string) string {
	return "kubectl workitem -n " + namespace + " " + words
}

// Truncate shortens a text to a number of bytes, without cutting a character in two.
func Truncate(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "")
}
