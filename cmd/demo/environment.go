// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// readyTimeout is how long a manager may take to become ready.
const readyTimeout = time.Minute

// environment holds the processes and servers of the demo.
type environment struct {
	root     string
	plane    *launch.Plane
	client   client.WithWatch
	receiver *deliverytest.Server
	out      *printer
	manager  *launch.Manager
}

// newEnvironment starts the control plane and the receiver, and builds the manager.
func newEnvironment(ctx context.Context) (s *environment, err error) {
	s = &environment{out: &printer{w: os.Stdout}}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	s.root, err = controlplane.ModuleRoot()
	if err != nil {
		return s, err
	}
	if err := os.MkdirAll(filepath.Dir(s.managerPath()), 0o750); err != nil {
		return s, err
	}
	s.out.printLine("Starting a local kube-apiserver and etcd.")
	s.plane, err = launch.StartPlane(ctx, launch.PlaneOptions{
		Source: s.root, Kubeconfig: filepath.Join(s.root, "bin", "workitem.kubeconfig"), Logf: s.out.printLine,
	})
	if err != nil {
		return s, err
	}
	s.client, err = client.NewWithWatch(s.plane.Config(), client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		return s, fmt.Errorf("creating a client: %w", err)
	}
	s.receiver, err = deliverytest.NewServer(deliverytest.ServerOptions{}) //nolint:contextcheck // Close ends it.
	if err != nil {
		return s, err
	}
	s.out.printLine("Building the manager.")
	_ = os.Remove(s.managerPath() + ".log") // The log may not exist.
	return s, launch.Build(ctx, s.root, s.managerPath())
}

func (s *environment) managerPath() string { return filepath.Join(s.root, "bin", "manager") }

// startManager runs the manager as a separate process and waits until it is ready.
func (s *environment) startManager(ctx context.Context, flags ...string) (err error) {
	s.manager, err = launch.Start(launch.Options{
		Name: "the manager", Binary: s.managerPath(), Kubeconfig: s.plane.Kubeconfig(), LogFile: s.managerPath() + ".log",
		Flags: append(flags, "--cluster-name=demo"),
		// Ctrl-C signals the whole process group. The manager would get it in addition to the signal from this program, and
		// a second signal skips its graceful shutdown.
		OwnProcessGroup: true,
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	return s.manager.AwaitReady(ctx)
}

// stopManager shuts the manager down gracefully, as Kubernetes would.
func (s *environment) stopManager() error {
	if s.manager == nil {
		return nil
	}
	err := s.manager.Stop()
	s.manager = nil
	return err
}

// close stops everything that was started, in reverse order.
func (s *environment) close() error {
	err := s.stopManager()
	if s.receiver != nil {
		s.receiver.Close()
	}
	if s.plane != nil {
		err = errors.Join(err, s.plane.Stop())
	}
	return err
}

// kubectl prints a kubectl command and runs it.
func (s *environment) kubectl(ctx context.Context, args ...string) error {
	s.out.printCommand("kubectl", args)
	cmd := s.newKubectlCommand(ctx, args...)
	cmd.Stdout = s.out
	cmd.Stderr = s.out
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("kubectl %s: %w", args[0], err)
	}
	return nil
}

// applyManifests applies manifests to a namespace. It shows the output of kubectl only in an error.
func (s *environment) applyManifests(ctx context.Context, namespace, manifests string) error {
	cmd := s.newKubectlCommand(ctx, "-n", namespace, "apply", "-f", "-")
	cmd.Stdin = strings.NewReader(manifests)
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("kubectl apply: %w\n%s", cmp.Or(context.Cause(ctx), err), output)
	}
	return nil
}

func (s *environment) newKubectlCommand(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, s.plane.KubectlPath(), args...) //nolint:gosec // The arguments are this program's own.
	cmd.Env = append(os.Environ(), "KUBECONFIG="+s.plane.Kubeconfig())
	return cmd
}

// printer writes whole lines, from several goroutines.
type printer struct {
	mu sync.Mutex
	w  io.Writer
}

// Write implements io.Writer.
func (p *printer) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.w.Write(b)
}

func (p *printer) printLine(format string, args ...any) {
	_, _ = fmt.Fprintf(p, format+"\n", args...)
}

// printEntry prints a timestamped line.
func (p *printer) printEntry(label, format string, args ...any) {
	_, _ = fmt.Fprintf(p, "  %s  %-10s %s\n", time.Now().Format("15:04:05.000"), label, fmt.Sprintf(format, args...))
}

func (p *printer) printCommand(name string, args []string) {
	quoted := slices.Clone(args)
	for i, arg := range quoted {
		if strings.ContainsAny(arg, ` "{`) {
			quoted[i] = "'" + arg + "'"
		}
	}
	_, _ = fmt.Fprintln(p, "\n$", name, strings.Join(quoted, " "))
}
