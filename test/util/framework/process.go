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

// Process is a manager in a process of its own. Where one of its methods fails, the test does.
type Process struct {
	*launch.Manager
	env *Env
}

// StartProcess starts cmd/manager for the test's namespace, with more flags if
// wanted, and returns when all its controllers run. At the end of the test it is
// killed.
func (e *Env) StartProcess(flags ...string) *Process {
	e.T.Helper()
	return e.StartProcessWith(launch.Options{Flags: flags})
}

// StartProcessWith does the same with options. What they leave out is as for StartProcess.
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

// LaunchProcess starts a process and waits for nothing. Other than the rest of an Env it
// may be used by any goroutine that ends before the test does.
func (e *Env) LaunchProcess(o launch.Options) (*Process, error) {
	if o.Binary == "" {
		var err error
		if o.Binary, err = shared.build(); err != nil {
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

// FreeAddress is an address on loopback that nobody listens on at the moment.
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

// Pause stops the process with SIGSTOP and waits until all of it stands still. SIGCONT has
// it go on.
func (p *Process) Pause() {
	p.env.T.Helper()
	p.Signal(syscall.SIGSTOP)
	p.env.Eventually(p.Name()+" stands still", Soon, func() error {
		if !p.Stopped() {
			return errors.New("a part of it still runs")
		}
		return nil
	})
}

// Kill kills the process and waits until it is gone.
func (p *Process) Kill() {
	p.env.T.Helper()
	p.Signal(syscall.SIGKILL)
	<-p.Ended()
}

// Wait waits until the process has ended and returns how.
func (p *Process) Wait(limit time.Duration) error {
	p.env.T.Helper()
	select {
	case <-p.Ended():
	case <-p.env.Within(limit).Done():
		p.env.T.Fatalf("%s does not end within %s", p.Name(), limit)
	}
	return p.Err()
}

// Says returns what asks whether the process has written a text.
func (p *Process) Says(text string) func() error {
	return func() error {
		if p.Count(text) == 0 {
			return fmt.Errorf("%s has not said %q", p.Name(), text)
		}
		return nil
	}
}
