// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"fmt"
	"time"

	"k8s.io/cli-runtime/pkg/printers"
)

// progressInterval is how often a command that takes long says that it still works.
const progressInterval = 5 * time.Second

// ShowProgress gives a sign of life on a terminal until the returned function is called: "still waiting
// for an answer (10s)".
func ShowProgress(ctx context.Context, f *Factory, activity string) (done func()) {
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
				fmt.Fprintf(f.MessageWriter(), "still %s (%s)\n", activity, elapsed)
			}
		}
	}()
	return func() {
		stop()
		<-stopped
	}
}
