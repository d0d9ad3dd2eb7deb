// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// formatCommand returns a command line that is safe to paste into a shell, and to which flags can be added. It omits credentials,
// because the output of a scheduled import is logged.
func formatCommand(args []string) string {
	words := []string{"kubectl", "workitem"}
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, _, hasValue := strings.Cut(arg, "=")
		if slices.Contains([]string{"--token", "--password"}, name) {
			if !hasValue {
				i++
			}
			continue
		}
		if arg == "--" && i+1 < len(args) {
			i++
			arg = args[i] // The file follows, and must not look like a flag without the separator.
			if arg != "-" && strings.HasPrefix(arg, "-") {
				arg = "./" + arg
			}
		}
		words = append(words, cmdutil.QuoteArgument(arg))
	}
	return strings.Join(words, " ")
}
