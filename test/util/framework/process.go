// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"
	"fmt"
	"syscall"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// Process is a manager in a separate process. Its methods fail the test on error.
type Process struct {
	*launch.Manager
	env *Env
}

// StartProcess runs cmd/manager for the test's namespace with additional flags, and waits until all controllers are
// running. The process is killed at the end of the test.
func (e *Env) StartProcess(flags ...string) *Process {
	e.T.Helper()
	return e.StartProcessWith(launch.Options{Flags: flags})
}

// StartProcessWith is like StartProcess, but takes options. Unset options have the same defaults.
func (e *Env) StartProcessWith(o launch.Options) *Process {
	e.T.Helper()
	if o.Name == "" {
		e.managers++
		o.Name = fmt.Sprintf("process-%d", e.managers)
	}
	p, err := e.LaunchProcess(o)
	if err != nil {
		e.T.Fatal(err)
	}
	p.AwaitRunning()
	return p
}

// LaunchProcess starts a process without waiting for it to be ready. Unlike other Env methods, it may be called from
// any goroutine that finishes before the test does.
func (e *Env) LaunchProcess(o launch.Options) (*Process, error) {
	if o.Binary == "" {
		var err error
		o.Binary, err = shared.buildManager()
		if err != nil {
			return nil, err
		}
	}
	o.Kubeconfig, o.Namespace = e.plane.Kubeconfig(), e.Namespace
	o.OnLine = func(line string) { e.Journal.Add("%s %.300s", o.Name, line) }
	m, err := launch.Start(o)
	if err != nil {
		return nil, err
	}
	e.T.Cleanup(m.Kill)
	return &Process{Manager: m, env: e}, nil
}

// FreeAddress returns a loopback address that is currently unused.
func (e *Env) FreeAddress() string {
	e.T.Helper()
	address, err := launch.FreeAddress(e.T.Context())
	if err != nil {
		e.T.Fatal(err)
	}
	return address
}

// AwaitRunning waits until all controllers of the process run.
func (p *Process) AwaitRunning() {
	p.env.T.Helper()
	if err := p.AwaitReady(p.env.Within(Later)); err != nil {
		p.env.T.Fatal(err)
	}
}

// Signal sends the process a signal: SIGTERM, SIGKILL, SIGSTOP, SIGCONT.
func (p *Process) Signal(sig syscall.Signal) {
	p.env.T.Helper()
	p.env.Journal.Add("%s is sent %s", p.Name(), sig)
	if err := p.Manager.Signal(sig); err != nil {
		p.env.T.Fatal(err)
	}
}

// Pause sends SIGSTOP and waits until all threads have stopped. SIGCONT resumes the process.
func (p *Process) Pause() {
	p.env.T.Helper()
	p.Signal(syscall.SIGSTOP)
	p.env.Eventually(p.Name()+" is stopped", Soon, func() error {
		if !p.Stopped() {
			return errors.New("a thread is still running")
		}
		return nil
	})
}

// Kill kills the process and waits for it to exit.
func (p *Process) Kill() {
	p.env.T.Helper()
	p.Signal(syscall.SIGKILL)
	<-p.Ended()
}

// Wait waits for the process to exit and returns its exit error.
func (p *Process) Wait(limit time.Duration) error {
	p.env.T.Helper()
	select {
	case <-p.Ended():
	case <-p.env.Within(limit).Done():
		p.env.T.Fatalf("%s did not exit within %s", p.Name(), limit)
	}
	return p.Err()
}

// HasLogged returns a condition for Eventually that succeeds once the process has logged text.
func (p *Process) HasLogged(text string) func() error {
	return func() error {
		if p.Count(text) == 0 {
			return fmt.Errorf("%s has not logged %q", p.Name(), text)
		}
		return nil
	}
}
