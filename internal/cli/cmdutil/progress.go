// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"fmt"
	"time"

	"k8s.io/cli-runtime/pkg/printers"
)

// signEvery is how often a command that takes long says that it still works.
const signEvery = 5 * time.Second

// ShowProgress gives a sign of life on a terminal until the returned function is called: "still waiting
// for an answer (10s)".
func ShowProgress(ctx context.Context, f *Factory, doing string) (done func()) {
	if !printers.IsTerminal(f.ErrOut) {
		return func() {}
	}
	ctx, stop := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for spent := signEvery; ; spent += signEvery {
			select {
			case <-ctx.Done():
				return
			case <-f.Clock.After(signEvery):
				fmt.Fprintf(f.MessageWriter(), "still %s (%s)\n", doing, spent)
			}
		}
	}()
	return func() {
		stop()
		<-ended
	}
}
