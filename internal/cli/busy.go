// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"time"

	"k8s.io/cli-runtime/pkg/printers"
)

// signEvery is how often a command that takes long says that it still works.
const signEvery = 5 * time.Second

// showProgress gives a sign of life on a terminal until the returned function is called: "still waiting
// for an answer (10s)".
func showProgress(ctx context.Context, f *factory, doing string) (done func()) {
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
			case <-f.clock.After(signEvery):
				fmt.Fprintf(f.messages(), "still %s (%s)\n", doing, spent)
			}
		}
	}()
	return func() {
		stop()
		<-ended
	}
}
