// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// PlaneOptions configures an API server.
type PlaneOptions struct {
	// Source is the checkout whose CRDs are installed. If it is empty, none are installed.
	Source string
	// Kubeconfig is the path of an administrator's kubeconfig. The file exists while the API server runs.
	Kubeconfig string
	// DataDir keeps the etcd data across restarts. If it is empty, the data is discarded when the API server stops.
	DataDir string
	// AssetsDir, if set, has the binaries to run.
	AssetsDir string
	// FeatureGates, if set, is the API server's --feature-gates flag.
	FeatureGates string
	// Logf, if set, reports the progress of the first start, which may take minutes.
	Logf controlplane.Logf
}

// Plane is an API server with its etcd. It can be stopped or killed, and restarted with the same data. The address
// changes on restart, so clients that must survive one use a Proxy.
type Plane struct {
	options PlaneOptions

	mu      sync.Mutex
	plane   *controlplane.Plane
	running bool
	proxies []*Proxy
}

// StartPlane starts an API server and etcd, and waits until they are ready.
func StartPlane(ctx context.Context, o PlaneOptions) (*Plane, error) {
	p := &Plane{options: o}
	if err := p.Start(ctx); err != nil {
		return nil, err
	}
	return p, nil
}

// Start starts the API server and etcd, and points all proxies at the new address.
func (p *Plane) Start(ctx context.Context) error {
	o := controlplane.Options{
		DataDir: p.options.DataDir, AssetsDir: p.options.AssetsDir, FeatureGates: p.options.FeatureGates, Logf: p.options.Logf,
	}
	if p.options.Source != "" && p.current() == nil { // After a restart, the CRDs are already in etcd.
		o.CRDDirs = []string{filepath.Join(p.options.Source, "config", "crd", "bases")}
	}
	plane, err := controlplane.Start(ctx, o)
	if err != nil {
		return err
	}
	if err := plane.WriteKubeconfig(p.options.Kubeconfig); err != nil {
		return errors.Join(err, plane.Stop())
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.plane, p.running = plane, true
	for _, proxy := range p.proxies {
		if err := proxy.SetTarget(plane.Config()); err != nil {
			return err
		}
	}
	return nil
}

// Config returns an administrator's client configuration.
func (p *Plane) Config() *rest.Config { return p.current().Config() }

// Kubeconfig returns the path of the administrator's kubeconfig.
func (p *Plane) Kubeconfig() string { return p.options.Kubeconfig }

// KubectlPath returns the path of a kubectl that matches the API server's version.
func (p *Plane) KubectlPath() string { return p.current().KubectlPath() }

// EtcdURL returns the URL of etcd. Objects written there bypass validation.
func (p *Plane) EtcdURL() string { return p.current().EtcdURL() }

func (p *Plane) current() *controlplane.Plane {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.plane
}

// Proxy starts a proxy to the API server that logs every request to log. The caller must close it.
func (p *Plane) Proxy(name string, log func(format string, args ...any)) (*Proxy, error) {
	proxy, err := newProxy(name, log)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running {
		if err := proxy.SetTarget(p.plane.Config()); err != nil {
			return nil, errors.Join(err, proxy.Close())
		}
	}
	proxy.onClose = func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.proxies = slices.DeleteFunc(p.proxies, func(other *Proxy) bool { return other == proxy })
	}
	p.proxies = append(p.proxies, proxy)
	return proxy, nil
}

// Stop shuts down the API server and etcd gracefully and waits for them to exit. It disconnects the proxies first,
// because open watches block the shutdown.
func (p *Plane) Stop() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.running {
		return nil
	}
	for _, proxy := range p.proxies {
		proxy.clearTarget()
	}
	p.running = false
	return errors.Join(p.plane.Stop(), os.Remove(p.options.Kubeconfig))
}

// Kill kills etcd and then the API server, and waits for them to exit. It returns errors.ErrUnsupported on systems
// where their processes cannot be found.
func (p *Plane) Kill(ctx context.Context) error {
	etcd, server, err := p.findProcesses()
	if err != nil {
		return err
	}
	for _, pid := range []int{etcd, server} {
		process, err := os.FindProcess(pid)
		if err != nil {
			return fmt.Errorf("finding the process %d: %w", pid, err)
		}
		if err := process.Kill(); err != nil {
			return fmt.Errorf("killing the process %d: %w", pid, err)
		}
	}
	for _, pid := range []int{etcd, server} {
		if err := awaitExit(ctx, pid); err != nil {
			return err
		}
	}
	// Only files are left to clean up. The process supervisor may not have noticed the exits yet, in which case it
	// signals processes that no longer exist.
	err = p.Stop()
	if errors.Is(err, syscall.ESRCH) {
		return nil
	}
	return err
}

// awaitExit waits until a process has exited and been reaped.
func awaitExit(ctx context.Context, pid int) error {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for {
		if _, err := os.Stat(filepath.Join("/proc", strconv.Itoa(pid))); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("waiting for process %d to exit: %w", pid, context.Cause(ctx))
		}
	}
}

// findProcesses finds etcd and the API server among this process's children: etcd by its data directory, and the API server
// by its etcd address.
func (p *Plane) findProcesses() (etcd, server int, err error) {
	all, err := listChildren(os.Getpid())
	if err != nil {
		return 0, 0, err
	}
	address := ""
	for pid, args := range all {
		if flagValue(args, "data-dir") == p.options.DataDir {
			etcd, address = pid, flagValue(args, "advertise-client-urls")
		}
	}
	for pid, args := range all {
		if address != "" && flagValue(args, "etcd-servers") == address {
			server = pid
		}
	}
	if etcd == 0 || server == 0 {
		return 0, 0, fmt.Errorf("finding etcd and the API server: they are %d and %d", etcd, server)
	}
	return etcd, server, nil
}

// flagValue returns the value of a command-line flag, or "" if it is absent.
func flagValue(args []string, name string) string {
	for _, arg := range args {
		if value, found := strings.CutPrefix(arg, "--"+name+"="); found {
			return value
		}
	}
	return ""
}
