// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"
)

const (
	// controllers is how many controllers a manager has.
	controllers = 3
	// stopWithin is how long a manager may take to stop before it is killed.
	stopWithin = 40 * time.Second
)

// Options say how a manager is started.
type Options struct {
	// Name is how errors call the manager.
	Name string
	// Binary is the manager's; Build makes one.
	Binary string
	// Kubeconfig is the file that leads the manager to the API server.
	Kubeconfig string
	// Proxy is what its requests go through, in the place of Kubeconfig; nil is none.
	Proxy *Proxy
	// Namespace is the only one that it looks after; all if empty.
	Namespace string
	// Env are variables that it gets in addition to those of this process.
	Env []string
	// Flags are more flags. Of two with one name, the last one counts.
	Flags []string
	// Controllers is how many controllers work once it is ready; those that run without flags if 0.
	Controllers int
	// LogFile is where it appends its log; in memory if empty.
	LogFile string
	// OnLine gets each line of a log in memory when it is written; nil if nobody wants it.
	OnLine func(line string)
	// Apart keeps a Ctrl-C in the terminal from the manager: this process stops it.
	Apart bool
}

// Manager is a manager in a process of its own.
type Manager struct {
	name    string
	cmd     *exec.Cmd
	ready   int
	written written
	ended   chan struct{}
	err     error
}

// Start starts a manager that may call receivers on this machine, and waits for nothing. On
// Linux it is killed when this process ends, however that comes about.
func Start(o Options) (*Manager, error) {
	if o.Proxy != nil {
		o.Kubeconfig = o.Proxy.kubeconfig
	}
	args := []string{
		"--kubeconfig=" + o.Kubeconfig, "--allow-provider-cidr=127.0.0.0/8",
		"--metrics-bind-address=0", "--health-probe-bind-address=0",
	}
	if o.Namespace != "" {
		args = append(args, "--watch-namespaces="+o.Namespace)
	}
	m := &Manager{name: o.Name, cmd: exec.Command(o.Binary, append(args, o.Flags...)...), ready: cmp.Or(o.Controllers, controllers), ended: make(chan struct{})}
	m.cmd.Env = append(os.Environ(), o.Env...)
	m.cmd.SysProcAttr = attributes(o.Apart)
	m.written.onLine = o.OnLine
	output := io.Writer(&m.written)
	if o.LogFile != "" {
		file, err := m.written.open(o.LogFile)
		if err != nil {
			return nil, err
		}
		defer func() { _ = file.Close() }() // The manager has it, too.
		output = file
	}
	m.cmd.Stdout, m.cmd.Stderr = output, output
	if err := m.cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting %s: %w", o.Name, err)
	}
	go func() {
		defer close(m.ended)
		m.err = m.cmd.Wait()
	}()
	return m, nil
}

// AwaitReady waits until all controllers of the manager work, with full caches.
func (m *Manager) AwaitReady(ctx context.Context) error {
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for m.Count("Starting workers") < m.ready {
		select {
		case <-tick.C:
		case <-m.ended:
			return fmt.Errorf("%s ended before it was ready; its last words:\n%s", m.name, m.LastWords())
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s to be ready: %w; its last words:\n%s", m.name, context.Cause(ctx), m.LastWords())
		}
	}
	return nil
}

// Name is how errors call the manager.
func (m *Manager) Name() string { return m.name }

// Pid is the number of the manager's process.
func (m *Manager) Pid() int { return m.cmd.Process.Pid }

// Ended is closed when the manager has ended.
func (m *Manager) Ended() <-chan struct{} { return m.ended }

// Err is how the manager ended, as exec.Cmd tells it; it is known once Ended is closed.
func (m *Manager) Err() error { return m.err }

// Signal sends the manager a signal. It is an error if the manager has ended.
func (m *Manager) Signal(sig os.Signal) error {
	if err := m.cmd.Process.Signal(sig); err != nil {
		return fmt.Errorf("sending %s to %s: %w", sig, m.name, err)
	}
	return nil
}

// Stopped tells whether the whole process stands still after a SIGSTOP. Only Linux knows;
// elsewhere it is always true.
func (m *Manager) Stopped() bool { return isStopped(m.Pid()) }

// Kill kills the manager and waits until it is gone.
func (m *Manager) Kill() {
	_ = m.cmd.Process.Kill() // It may have ended.
	<-m.ended
}

// Stop ends the manager as Kubernetes does: with SIGTERM, and with SIGKILL if that takes too
// long. It is an error if the manager was killed or failed.
func (m *Manager) Stop() error {
	_ = m.cmd.Process.Signal(syscall.SIGTERM) // It may have ended.
	limit := time.NewTimer(stopWithin)
	defer limit.Stop()
	select {
	case <-m.ended:
	case <-limit.C:
		m.Kill()
		return fmt.Errorf("%s did not stop within %s and was killed", m.name, stopWithin)
	}
	if m.err != nil {
		return fmt.Errorf("%s has failed: %w", m.name, m.err)
	}
	return nil
}
