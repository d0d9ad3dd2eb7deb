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
	// defaultControllers is the number of controllers that a manager runs by default.
	defaultControllers = 3
	// stopTimeout is how long a manager may take to stop before it is killed.
	stopTimeout = 40 * time.Second
)

// Options configures a manager process.
type Options struct {
	// Name identifies the manager in errors.
	Name string
	// Binary is the path of the manager binary. See Build.
	Binary string
	// Kubeconfig is the path of the manager's kubeconfig.
	Kubeconfig string
	// Proxy, if set, carries the manager's API requests and overrides Kubeconfig.
	Proxy *Proxy
	// Namespace is the only namespace to watch. Empty means all namespaces.
	Namespace string
	// Env is added to the environment inherited from this process.
	Env []string
	// Flags are additional flags. If a flag is repeated, the last value wins.
	Flags []string
	// Controllers is the number of controllers that AwaitReady waits for. 0 means the default set.
	Controllers int
	// LogFile is the file to append the log to. If it is empty, the log is kept in memory.
	LogFile string
	// OnLine, if set, is called for each line of an in-memory log.
	OnLine func(line string)
	// MemoryLimit, if set, limits the manager's memory to this many bytes; see HasCgroup.
	MemoryLimit int64
	// OwnProcessGroup runs the manager in its own process group, so that Ctrl-C does not reach it and this process can stop it.
	OwnProcessGroup bool
}

// Manager is a manager in a separate process.
type Manager struct {
	name   string
	cmd    *exec.Cmd
	ready  int
	output processLog
	done   chan struct{}
	err    error
	// cgroup is the directory of the manager's own cgroup, if it has one.
	cgroup string
}

// Start starts a manager that may deliver to loopback receivers, without waiting for it to be ready. On Linux, the
// manager is killed when this process exits for any reason.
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
	m := &Manager{name: o.Name, cmd: exec.Command(o.Binary, append(args, o.Flags...)...), ready: cmp.Or(o.Controllers, defaultControllers), done: make(chan struct{})}
	m.cmd.Env = append(os.Environ(), o.Env...)
	m.cmd.SysProcAttr = processAttributes(o.OwnProcessGroup)
	m.output.onLine = o.OnLine
	output := io.Writer(&m.output)
	if o.LogFile != "" {
		file, err := m.output.open(o.LogFile)
		if err != nil {
			return nil, err
		}
		defer func() { _ = file.Close() }() // The child has its own descriptor.
		output = file
	}
	m.cmd.Stdout, m.cmd.Stderr = output, output
	if o.MemoryLimit > 0 {
		m.cgroup = limitMemory(m.cmd, o.MemoryLimit)
	}
	if err := m.cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting %s: %w", o.Name, err)
	}
	go func() {
		defer close(m.done)
		m.err = m.cmd.Wait()
		if m.HasCgroup() {
			_ = os.Remove(m.cgroup) // An empty cgroup does no harm.
		}
	}()
	return m, nil
}

// AwaitReady waits until all controllers have synced their caches and started their workers.
func (m *Manager) AwaitReady(ctx context.Context) error {
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for m.Count("Starting workers") < m.ready {
		select {
		case <-tick.C:
		case <-m.done:
			return fmt.Errorf("%s exited before it was ready; last log lines:\n%s", m.name, m.LogTail())
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s to be ready: %w; last log lines:\n%s", m.name, context.Cause(ctx), m.LogTail())
		}
	}
	return nil
}

// Name returns the name that identifies the manager in errors.
func (m *Manager) Name() string { return m.name }

// Pid returns the manager's process ID.
func (m *Manager) Pid() int { return m.cmd.Process.Pid }

// Ended returns a channel that is closed when the manager has exited.
func (m *Manager) Ended() <-chan struct{} { return m.done }

// Err returns the error from exec.Cmd.Wait. It is valid once Ended is closed.
func (m *Manager) Err() error { return m.err }

// HasCgroup reports whether the kernel enforces Options.MemoryLimit.
func (m *Manager) HasCgroup() bool { return m.cgroup != "" }

// WasKilled reports whether the manager has ended with SIGKILL, as it does at its memory limit.
func (m *Manager) WasKilled() bool {
	select {
	case <-m.done:
		status, ok := m.cmd.ProcessState.Sys().(syscall.WaitStatus)
		return ok && status.Signaled() && status.Signal() == syscall.SIGKILL
	default:
		return false
	}
}

// Signal sends the manager a signal. It returns an error if the manager has exited.
func (m *Manager) Signal(sig os.Signal) error {
	if err := m.cmd.Process.Signal(sig); err != nil {
		return fmt.Errorf("sending %s to %s: %w", sig, m.name, err)
	}
	return nil
}

// Stopped reports whether all threads have stopped after a SIGSTOP. It always returns true on systems other than Linux.
func (m *Manager) Stopped() bool { return isStopped(m.Pid()) }

// Kill kills the manager and waits for it to exit.
func (m *Manager) Kill() {
	_ = m.cmd.Process.Kill() // It may have exited already.
	<-m.done
}

// Stop terminates the manager as Kubernetes does: with SIGTERM, then SIGKILL after a timeout. It returns an error if
// the manager was killed or failed.
func (m *Manager) Stop() error {
	_ = m.cmd.Process.Signal(syscall.SIGTERM) // It may have exited already.
	limit := time.NewTimer(stopTimeout)
	defer limit.Stop()
	select {
	case <-m.done:
	case <-limit.C:
		m.Kill()
		return fmt.Errorf("%s did not stop within %s and was killed", m.name, stopTimeout)
	}
	if m.err != nil {
		return fmt.Errorf("%s has failed: %w", m.name, m.err)
	}
	return nil
}
