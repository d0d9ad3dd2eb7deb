// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"time"
)

const (
	// reportInterval is short enough that a build does not appear stuck.
	reportInterval = 15 * time.Second
	// stopGrace is how long an interrupted go command may take to exit.
	stopGrace = 10 * time.Second
)

// builder compiles the pinned sources with the go command.
type builder struct {
	goCommand string
	root      string
	pins      pins
	interval  time.Duration
	logf      Logf
}

// target describes one binary: its module under hack/tools, its main package, its linker flags and its comma-separated
// build tags.
type target struct {
	binary    string
	module    string
	pkg       string
	linkFlags string
	tags      string
}

func newBuilder(root string, pinned pins, logf Logf) builder {
	return builder{goCommand: "go", root: root, pins: pinned, interval: reportInterval, logf: logf}
}

func (b builder) targets() []target {
	kubernetes := b.pins.kubernetesLinkFlags()
	return []target{
		{binary: "etcd", module: "etcd", pkg: etcdModule, linkFlags: "-s -w"},
		{binary: "kube-apiserver", module: "kubernetes", pkg: kubernetesModule + "/cmd/kube-apiserver", linkFlags: kubernetes},
		{binary: "kubectl", module: "kubernetes", pkg: kubernetesModule + "/cmd/kubectl", linkFlags: kubernetes},
	}
}

// build compiles the control plane's binaries into dir.
func (b builder) build(ctx context.Context, dir string) error {
	b.logf("Building etcd %s and Kubernetes %s from source. This one-time build takes about ten minutes on two cores "+
		"and adds about 2 GB to the Go module and build caches. The binaries are cached in %s.",
		b.pins.etcd, b.pins.kubernetes, dir)
	return b.compile(ctx, dir, b.targets())
}

// compile builds into dir those targets that dir does not have yet. Each binary is kept as soon as it is
// finished, so an interrupted build continues with the next one.
func (b builder) compile(ctx context.Context, dir string, targets []target) error {
	staging, err := newStaging(dir)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(staging) }()
	start := time.Now()
	for _, t := range targets {
		if isBinary(dir, t.binary) {
			continue
		}
		if err := b.buildTarget(ctx, t, staging); err != nil {
			return fmt.Errorf("building %s: %w", t.binary, err)
		}
		if err := publish(staging, dir, t.binary); err != nil {
			return err
		}
	}
	b.logf("Built all binaries in %s.", time.Since(start).Round(time.Second))
	return nil
}

func (b builder) buildTarget(ctx context.Context, t target, staging string) error {
	start := time.Now()
	output := &goOutput{}
	stopReports := runPeriodically(b.interval, func() {
		b.logf("%s: %s, %s.", t.binary, time.Since(start).Round(time.Second), output.summary())
	})
	defer stopReports()

	// Listing the packages downloads their modules and gives the number of packages to compile.
	list := b.command(ctx, t.module, staging, output, "list", "-deps", t.pkg)
	packages := &bytes.Buffer{}
	list.Stdout = packages
	if err := runGo(ctx, list, output); err != nil {
		return err
	}
	output.expect(bytes.Count(packages.Bytes(), []byte{'\n'}))

	// -v prints each compiled package, but not those from the build cache.
	build := b.command(ctx, t.module, staging, output,
		"build", "-v", "-trimpath", "-buildvcs=false", "-ldflags", t.linkFlags, "-tags", t.tags,
		"-o", filepath.Join(staging, t.binary), t.pkg)
	if err := runGo(ctx, build, output); err != nil {
		return err
	}
	b.logf("%s: built in %s, %s.", t.binary, time.Since(start).Round(time.Second), output.summary())
	return nil
}

// command prepares a go command in a module under hack/tools. It builds for this machine without cgo, so no C compiler
// is needed. An interrupted go command leaves its work directory behind, so that directory is placed in staging and
// removed with it.
func (b builder) command(ctx context.Context, module, staging string, output *goOutput, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, b.goCommand, args...)
	cmd.Dir = toolModule(b.root, module)
	cmd.Env = append(os.Environ(),
		"CGO_ENABLED=0", "GOWORK=off", "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH, "GOTMPDIR="+staging)
	cmd.Stderr = output
	cmd.WaitDelay = stopGrace
	// The go command starts compilers; the signal has to reach them too.
	ownProcessGroup(cmd)
	return cmd
}

func runGo(ctx context.Context, cmd *exec.Cmd, output *goOutput) error {
	err := cmd.Run()
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if _, failed := errors.AsType[*exec.ExitError](err); failed {
		return fmt.Errorf("go %s: %w\n%s", cmd.Args[1], err, output.messages())
	}
	if err != nil {
		return fmt.Errorf("running go %s: %w", cmd.Args[1], err)
	}
	return nil
}

// runPeriodically calls report once per interval until stop is called. stop waits for a running call to return.
func runPeriodically(interval time.Duration, report func()) (stop func()) {
	done, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				report()
			}
		}
	}()
	return func() {
		close(done)
		<-stopped
	}
}
