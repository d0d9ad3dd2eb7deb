// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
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
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// readyWithin is how long a manager may take to become ready.
const readyWithin = time.Minute

// stage holds the processes and servers of the demo.
type stage struct {
	root     string
	plane    *launch.Plane
	client   client.WithWatch
	receiver *deliverytest.Server
	out      *printer
	manager  *launch.Manager
}

// newStage starts the control plane and the receiver, and builds the manager.
func newStage(ctx context.Context) (s *stage, err error) {
	s = &stage{out: &printer{w: os.Stdout}}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	if s.root, err = controlplane.ModuleRoot(); err != nil {
		return s, err
	}
	if err := os.MkdirAll(filepath.Dir(s.managerPath()), 0o750); err != nil {
		return s, err
	}
	s.out.say("Starting kube-apiserver and etcd on this machine.")
	s.plane, err = launch.StartPlane(ctx, launch.PlaneOptions{
		Source: s.root, Kubeconfig: filepath.Join(s.root, "bin", "workitem.kubeconfig"), Logf: s.out.say,
	})
	if err != nil {
		return s, err
	}
	if s.client, err = client.NewWithWatch(s.plane.Config(), client.Options{Scheme: controllers.NewScheme()}); err != nil {
		return s, fmt.Errorf("making a client: %w", err)
	}
	s.receiver, err = deliverytest.NewServer(deliverytest.ServerOptions{}) //nolint:contextcheck // Close ends it.
	if err != nil {
		return s, err
	}
	s.out.say("Building the manager.")
	_ = os.Remove(s.managerPath() + ".log") // It is there from an earlier run, or not.
	return s, launch.Build(ctx, s.root, s.managerPath())
}

func (s *stage) managerPath() string { return filepath.Join(s.root, "bin", "manager") }

// startManager runs the manager as a process of its own, and waits until it is ready.
func (s *stage) startManager(ctx context.Context, flags ...string) (err error) {
	s.manager, err = launch.Start(launch.Options{
		Name: "the manager", Binary: s.managerPath(), Kubeconfig: s.plane.Kubeconfig(), LogFile: s.managerPath() + ".log", Flags: flags,
		// Ctrl-C signals the whole process group. The manager would get it in addition to the signal from this program, and
		// a second signal skips its graceful shutdown.
		OwnProcessGroup: true,
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, readyWithin)
	defer cancel()
	return s.manager.AwaitReady(ctx)
}

// stopManager ends the manager as Kubernetes would.
func (s *stage) stopManager() error {
	if s.manager == nil {
		return nil
	}
	err := s.manager.Stop()
	s.manager = nil
	return err
}

// close ends everything that was started, in reverse order.
func (s *stage) close() error {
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
func (s *stage) kubectl(ctx context.Context, stdin io.Reader, args ...string) error {
	s.out.command("kubectl", args)
	cmd := exec.CommandContext(ctx, s.plane.KubectlPath(), args...) //nolint:gosec // The arguments are this program's own.
	cmd.Env = append(os.Environ(), "KUBECONFIG="+s.plane.Kubeconfig())
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, s.out, s.out
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("kubectl %s: %w", args[0], err)
	}
	return nil
}

// printer writes whole lines, from several goroutines.
type printer struct {
	mu sync.Mutex
	w  io.Writer
}

// Write makes printer the output of a command.
func (p *printer) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.w.Write(b)
}

func (p *printer) say(format string, args ...any) {
	_, _ = fmt.Fprintf(p, format+"\n", args...)
}

// fact prints what happened, and when.
func (p *printer) fact(what, format string, args ...any) {
	_, _ = fmt.Fprintf(p, "  %s  %-10s %s\n", time.Now().Format("15:04:05.000"), what, fmt.Sprintf(format, args...))
}

func (p *printer) command(name string, args []string) {
	words := slices.Clone(args)
	for i, word := range words {
		if strings.ContainsAny(word, ` "{`) {
			words[i] = "'" + word + "'"
		}
	}
	_, _ = fmt.Fprintln(p, "\n$", name, strings.Join(words, " "))
}
