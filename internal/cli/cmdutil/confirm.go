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

// errDeclined says that the user was asked, and said no.
var errDeclined = errors.New("nothing was changed")

// AddYesFlag adds the flag --yes.
func AddYesFlag(cmd *cobra.Command) *bool {
	return cmd.Flags().BoolP("yes", "y", false, "do not ask; needed where nobody can be asked, as in a script")
}

// Confirm asks a question, such as "Cancel 2 work items?", unless the answer was given by
// --yes. Where nobody can be asked, that is an error: silence is no consent.
func Confirm(ctx context.Context, f *Factory, question string, yes bool) error {
	if yes {
		return nil
	}
	if !f.IsInteractive() {
		return UsageErrorf("nobody can be asked here, so this needs --yes")
	}
	confirmed := make(chan bool, 1)
	go func() { confirmed <- askYesNo(f, question) }() // An interrupt does not end the reading.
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

// askYesNo asks a question, and tells whether the answer is yes.
func askYesNo(f *Factory, question string) bool {
	fmt.Fprint(f.MessageWriter(), question+" [y/N] ")
	input, err := bufio.NewReader(f.In).ReadString('\n')
	if err != nil {
		fmt.Fprintln(f.MessageWriter()) // What comes next begins on a line of its own.
		return false
	}
	return slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(input)))
}
