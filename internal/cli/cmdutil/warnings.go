// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// warnings deduplicates printed warnings, because a watch can hit the same error every second.
type warnings struct {
	mu      sync.Mutex
	printed []string
}

// Warn reports an error that does not end the command, and its consequence. A nil error and an
// interrupt print nothing.
func (f *Factory) Warn(consequence string, err error) {
	if err == nil || errors.Is(err, context.Canceled) {
		return
	}
	cause, _ := ClassifyError(err, APIServer{})
	line := "Warning: " + consequence + ": " + term.Sanitize(cause)
	f.warnings.mu.Lock()
	defer f.warnings.mu.Unlock()
	if !slices.Contains(f.warnings.printed, line) {
		f.warnings.printed = append(f.warnings.printed, line)
		fmt.Fprintln(f.MessageWriter(), line)
	}
}
