// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"fmt"
	"time"

	"k8s.io/cli-runtime/pkg/printers"
)

// progressInterval is the time between progress messages.
const progressInterval = 5 * time.Second

// ShowProgress periodically prints a message such as "still waiting for the operator (10s)" until done is called. It
// prints nothing unless stderr is a terminal.
func ShowProgress(ctx context.Context, f *Factory, activity string) (done func()) {
	return ShowProgressFunc(ctx, f, func() string { return activity })
}

// ShowProgressFunc is like ShowProgress, but calls describe for each message, on another goroutine.
func ShowProgressFunc(ctx context.Context, f *Factory, describe func() string) (done func()) {
	if !printers.IsTerminal(f.ErrOut) {
		return func() {}
	}
	ctx, stop := context.WithCancel(ctx)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		for elapsed := progressInterval; ; elapsed += progressInterval {
			select {
			case <-ctx.Done():
				return
			case <-f.Clock.After(progressInterval):
				fmt.Fprintf(f.MessageWriter(), "still %s (%s)\n", describe(), elapsed)
			}
		}
	}()
	return func() {
		stop()
		<-stopped
	}
}
