// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"regexp"
	"strings"
)

var plainArgumentPattern = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// QuoteArgument returns an argument that is safe to paste into a shell.
func QuoteArgument(arg string) string {
	if plainArgumentPattern.MatchString(arg) {
		return arg
	}
	return "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
}
