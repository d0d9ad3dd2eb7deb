// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command demo runs the operator locally: a real kube-apiserver and etcd, the manager as a process, and receivers
// for webhooks, Slack messages and email.
//
// Without an argument it runs a script and exits: two managers race for one item, a receiver drops a response, and the
// samples notify each receiver. The script fails unless every notification has one effect. "demo run" leaves everything
// running for use with kubectl.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default handlers after the first signal, so that a second one exits immediately.
	context.AfterFunc(ctx, stop)
	// Discard the logs of libraries, so that only the output of the demo is shown.
	log.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	err := run(ctx, os.Args[1:])
	switch {
	case err == nil:
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "demo: interrupted")
		os.Exit(130)
	default:
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	switch {
	case len(args) == 0:
		return runScript(ctx)
	case len(args) == 1 && args[0] == "run":
		return serve(ctx)
	}
	return errors.New("usage: demo [run]")
}
