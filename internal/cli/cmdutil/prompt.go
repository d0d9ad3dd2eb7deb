// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	"k8s.io/cli-runtime/pkg/printers"
)

// PromptLine prompts for one line of input. Unless it is optional, an empty line repeats the prompt.
func PromptLine(ctx context.Context, f *Factory, prompt string, optional bool) (string, error) {
	return promptUntilEntered(ctx, f, prompt, optional, func() (string, error) { return readLine(f.In) })
}

// PromptSecret reads a credential without echoing it. If stdin is not a terminal, it reads the first line.
func PromptSecret(ctx context.Context, f *Factory, prompt string) (string, error) {
	if !printers.IsTerminal(f.In) {
		value, err := readLine(f.In)
		if value == "" {
			return "", UsageErrorf("expected the credential on standard input: %s", prompt)
		}
		return value, err
	}
	return promptUntilEntered(ctx, f, prompt+" (input hidden)", false, func() (string, error) {
		in, ok := f.In.(*os.File)
		if !ok {
			return "", errors.New("standard input is not a file")
		}
		value, err := term.ReadPassword(int(in.Fd()))
		fmt.Fprintln(f.MessageWriter()) // The newline is not echoed either.
		return strings.TrimSpace(string(value)), err
	})
}

// promptUntilEntered repeats a prompt until the input is not empty, reading fails, or ctx is done. If optional is set,
// empty input is accepted.
func promptUntilEntered(
	ctx context.Context, f *Factory, prompt string, optional bool, read func() (string, error),
) (string, error) {
	for {
		fmt.Fprint(f.MessageWriter(), prompt+": ")
		text, err := waitForInput(ctx, read)
		if err != nil {
			return text, err
		}
		if text != "" || optional {
			return text, nil
		}
	}
}

// waitForInput returns the result of read, unless ctx is done first. The read itself cannot be cancelled.
func waitForInput[T any](ctx context.Context, read func() (T, error)) (T, error) {
	var value, zero T
	done := make(chan error, 1)
	go func() {
		var err error
		value, err = read()
		done <- err
	}()
	select {
	case <-ctx.Done():
		return zero, ctx.Err()
	case err := <-done:
		return value, err
	}
}

// readLine reads one line without buffering, so that later lines remain available to the next prompt.
func readLine(in io.Reader) (string, error) {
	var line strings.Builder
	one := make([]byte, 1)
	for {
		n, err := in.Read(one)
		if n == 1 && one[0] != '\n' {
			line.WriteByte(one[0])
			continue
		}
		isNewline := n == 1
		isUnterminatedLine := errors.Is(err, io.EOF) && line.Len() > 0
		if isNewline || isUnterminatedLine {
			return strings.TrimSpace(line.String()), nil
		}
		if err != nil {
			return "", fmt.Errorf("reading input: %w", err)
		}
	}
}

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
	isConfirmed, err := waitForInput(ctx, func() (bool, error) { return askYesNo(f, question), nil })
	if err == nil && !isConfirmed {
		return errDeclined
	}
	return err
}

// askYesNo prompts with question and reports whether the user entered yes.
func askYesNo(f *Factory, question string) bool {
	fmt.Fprint(f.MessageWriter(), question+" [y/N] ")
	input, err := bufio.NewReader(f.In).ReadString('\n')
	if err != nil {
		fmt.Fprintln(f.MessageWriter()) // End the prompt line.
		return false
	}
	input = strings.ToLower(strings.TrimSpace(input))
	return input == "y" || input == "yes"
}
