// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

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

// addYes adds the flag --yes.
func addYes(cmd *cobra.Command) *bool {
	return cmd.Flags().BoolP("yes", "y", false, "do not ask; needed where nobody can be asked, as in a script")
}

// confirm asks a question, such as "Cancel 2 work items?", unless the answer was given by
// --yes. Where nobody can be asked, that is an error: silence is no consent.
func confirm(ctx context.Context, f *factory, question string, yes bool) error {
	if yes {
		return nil
	}
	if !f.interactive() {
		return usagef("nobody can be asked here, so this needs --yes")
	}
	answer := make(chan bool, 1)
	go func() { answer <- askYesNo(f, question) }() // An interrupt does not end the reading.
	select {
	case <-ctx.Done():
		return ctx.Err()
	case agreed := <-answer:
		if !agreed {
			return errDeclined
		}
		return nil
	}
}

// askYesNo asks a question, and tells whether the answer is yes.
func askYesNo(f *factory, question string) bool {
	fmt.Fprint(f.messages(), question+" [y/N] ")
	answer, err := bufio.NewReader(f.In).ReadString('\n')
	if err != nil {
		fmt.Fprintln(f.messages()) // What comes next begins on a line of its own.
		return false
	}
	return slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(answer)))
}
