// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// errDeclined means that the user declined a confirmation prompt.
var errDeclined = errors.New("aborted; nothing was changed")

// AddYesFlag adds the --yes flag.
func AddYesFlag(cmd *cobra.Command) *bool {
	return cmd.Flags().BoolP("yes", "y", false, "skip the confirmation prompt; required when not running in a terminal")
}

// Confirm asks for confirmation, such as "Cancel 2 work items?", unless yes is set. It returns an error if the user
// declines, or if there is no terminal to prompt on.
func Confirm(ctx context.Context, f *Factory, question string, yes bool) error {
	if yes {
		return nil
	}
	if !f.IsInteractive() {
		return UsageErrorf("cannot prompt for confirmation without a terminal; use --yes")
	}
	confirmed := make(chan bool, 1)
	go func() { confirmed <- askYesNo(f, question) }() // The read cannot be cancelled.
	select {
	case <-ctx.Done():
		return ctx.Err()
	case agreed := <-confirmed:
		if !agreed {
			return errDeclined
		}
		return nil
	}
}

// askYesNo prompts with question and reports whether the user entered yes.
func askYesNo(f *Factory, question string) bool {
	fmt.Fprint(f.MessageWriter(), question+" [y/N] ")
	input, err := bufio.NewReader(f.In).ReadString('\n')
	if err != nil {
		fmt.Fprintln(f.MessageWriter()) // End the prompt line.
		return false
	}
	return slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(input)))
}
