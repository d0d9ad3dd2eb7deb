// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// publicroots.Install needs this setting.
//go:debug x509usefallbackroots=1

// Command kubectl-workitem is the kubectl plugin for work items: kubectl runs it as `kubectl workitem`.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	_ "time/tzdata" // Not every machine has time zones, which quiet hours need.

	"github.com/go-logr/logr"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/options/publicroots"
)

func main() {
	publicroots.Install()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default handlers after the first signal, so that a second one exits immediately.
	context.AfterFunc(ctx, stop)
	// Without a logger, controller-runtime prints a warning with a stack trace.
	log.SetLogger(logr.Discard())
	os.Exit(cli.Run(ctx, os.Args[1:], genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}))
}
