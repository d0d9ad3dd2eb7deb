// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command devplane runs a local Kubernetes API server with the project's custom resources, for development
// and for tests. It needs no cluster and no container engine.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

const usage = `Usage:
  devplane assets
        Print the directory that contains etcd, kube-apiserver and kubectl. Downloads or builds them if needed.
  devplane node-assets
        Print the directory that contains kubelet and the other node binaries for hack/cluster. Builds them if needed.
  devplane up [flags]
        Run a local control plane until interrupted.

Flags for "devplane up":
`

// errUsage is returned after the usage text has been printed.
var errUsage = errors.New("usage")

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default handlers after the first signal, so that a second one exits immediately.
	context.AfterFunc(ctx, stop)
	// envtest uses this logger. If it is unset, controller-runtime prints a warning with a stack trace.
	log.SetLogger(logr.Discard())

	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return
	case errors.Is(err, errUsage):
		os.Exit(2)
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "devplane: interrupted")
		os.Exit(130)
	default:
		fmt.Fprintln(os.Stderr, "devplane:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	up := upCommand{stdout: stdout, logf: func(format string, args ...any) {
		fmt.Fprintf(stderr, format+"\n", args...)
	}}
	flags := up.flags(stderr)
	if len(args) == 0 {
		flags.Usage()
		return errUsage
	}
	// The flag package has no subcommands, so parse the arguments after the command name.
	if err := flags.Parse(args[1:]); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return err
		}
		return errUsage
	}
	hasArguments := flags.NArg() > 0
	hasFlags := flags.NFlag() > 0
	switch args[0] {
	case "-h", "-help", "--help", "help":
		flags.Usage()
		return nil
	case "assets", "node-assets":
		if hasArguments || hasFlags {
			flags.Usage()
			return errUsage
		}
		findAssets := controlplane.Assets
		if args[0] == "node-assets" {
			findAssets = controlplane.NodeAssets
		}
		dir, err := findAssets(ctx, up.logf)
		if err != nil {
			return err
		}
		fmt.Fprintln(stdout, dir)
		return nil
	case "up":
		if !hasArguments {
			return up.run(ctx)
		}
	}
	flags.Usage()
	return errUsage
}

// upCommand implements "devplane up".
type upCommand struct {
	kubeconfig string
	crds       string
	dataDir    string
	port       int

	stdout io.Writer
	logf   controlplane.Logf
}

func (c *upCommand) flags(output io.Writer) *flag.FlagSet {
	flags := flag.NewFlagSet("devplane", flag.ContinueOnError)
	flags.SetOutput(output)
	flags.StringVar(&c.kubeconfig, "kubeconfig", "devplane.kubeconfig", "`file` to write the administrator's kubeconfig to")
	flags.StringVar(&c.crds, "crds", "", "`directory` of CRDs to install (default: config/crd/bases in this checkout)")
	flags.StringVar(&c.dataDir, "data-dir", "", "`directory` in which to persist data between runs (default: data is deleted on exit)")
	flags.IntVar(&c.port, "port", 0, "`port` of the API server on 127.0.0.1 (default: a free port)")
	flags.Usage = func() {
		fmt.Fprint(output, usage)
		flags.PrintDefaults()
	}
	return flags
}

func (c *upCommand) run(ctx context.Context) (err error) {
	if c.crds == "" {
		root, err := controlplane.ModuleRoot()
		if err != nil {
			return fmt.Errorf("finding the CRDs (set their directory with --crds): %w", err)
		}
		c.crds = filepath.Join(root, "config", "crd", "bases")
	}
	// The path is printed for use in another terminal, which may have a different working directory.
	kubeconfig, err := filepath.Abs(c.kubeconfig)
	if err != nil {
		return fmt.Errorf("resolving the path of the kubeconfig: %w", err)
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{
		CRDDirs: []string{c.crds},
		DataDir: c.dataDir,
		Port:    c.port,
		Logf:    c.logf,
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, plane.Stop()) }()
	if err := plane.WriteKubeconfig(kubeconfig); err != nil {
		return err
	}
	// The credentials are valid only for this run.
	defer func() { err = errors.Join(err, os.Remove(kubeconfig)) }()

	c.printUsage(plane, kubeconfig)
	<-ctx.Done()
	c.logf("Stopping the control plane.")
	return nil
}

func (c *upCommand) printUsage(plane *controlplane.Plane, kubeconfig string) {
	fmt.Fprintf(c.stdout, `The API server is ready at %s
The CRDs from %s are installed.
The controller manager, the scheduler and the operator are not running.

To use it from another terminal:

  export KUBECONFIG=%s
  %s get workitems --all-namespaces

Press Ctrl-C to stop it.
`, plane.Config().Host, c.crds, kubeconfig, plane.KubectlPath())
}
