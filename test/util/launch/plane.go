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

// PlaneOptions say how an API server is started.
type PlaneOptions struct {
	// Source is a checkout of this project whose custom resource definitions are installed;
	// none are if it is empty.
	Source string
	// Kubeconfig is a file that leads to the API server with all rights. It is there while
	// the API server runs.
	Kubeconfig string
	// DataDir is a directory for the data of an API server that is to be started again; if
	// it is empty, the data end with the API server.
	DataDir string
	// Logf hears how a first start goes on, which may take minutes; nil tells nobody.
	Logf controlplane.Logf
}

// Plane is an API server with its etcd. It can be stopped or killed, and started again on the
// same data. Its address is another one then: whoever is to survive that goes through a Proxy.
type Plane struct {
	options PlaneOptions

	mu      sync.Mutex
	plane   *controlplane.Plane
	running bool
	proxies []*Proxy
}

// StartPlane starts an API server and an etcd, and returns when they answer.
func StartPlane(ctx context.Context, o PlaneOptions) (*Plane, error) {
	p := &Plane{options: o}
	if err := p.Start(ctx); err != nil {
		return nil, err
	}
	return p, nil
}

// Start starts both again, and has all proxies lead there.
func (p *Plane) Start(ctx context.Context) error {
	o := controlplane.Options{DataDir: p.options.DataDir, Logf: p.options.Logf}
	if p.options.Source != "" && p.now() == nil { // Later they are among the data.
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
		if err := proxy.LeadTo(plane.Config()); err != nil {
			return err
		}
	}
	return nil
}

// Config is how a client in this process reaches the API server, with all rights.
func (p *Plane) Config() *rest.Config { return p.now().Config() }

// Kubeconfig is the file that leads there.
func (p *Plane) Kubeconfig() string { return p.options.Kubeconfig }

// KubectlPath is a kubectl of the API server's version.
func (p *Plane) KubectlPath() string { return p.now().KubectlPath() }

// EtcdURL is where etcd answers. What is written there comes past every check.
func (p *Plane) EtcdURL() string { return p.now().EtcdURL() }

func (p *Plane) now() *controlplane.Plane {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.plane
}

// Proxy opens a proxy to the API server. log hears of every request. Close closes it.
func (p *Plane) Proxy(name string, log func(format string, args ...any)) (*Proxy, error) {
	proxy, err := newProxy(name, log)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running {
		if err := proxy.LeadTo(p.plane.Config()); err != nil {
			return nil, errors.Join(err, proxy.Close())
		}
	}
	proxy.closed = func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.proxies = slices.DeleteFunc(p.proxies, func(other *Proxy) bool { return other == proxy })
	}
	p.proxies = append(p.proxies, proxy)
	return proxy, nil
}

// Stop stops both in an orderly way, and waits for their end. The proxies break the
// connections first: an API server does not stop while it is watched.
func (p *Plane) Stop() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.running {
		return nil
	}
	for _, proxy := range p.proxies {
		proxy.leadNowhere()
	}
	p.running = false
	return errors.Join(p.plane.Stop(), os.Remove(p.options.Kubeconfig))
}

// Kill kills both, etcd first, and waits until they are gone. It is an error that is
// errors.ErrUnsupported where the system does not tell which processes they are.
func (p *Plane) Kill(ctx context.Context) error {
	etcd, server, err := p.processes()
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
		if err := gone(ctx, pid); err != nil {
			return err
		}
	}
	// What is left of them are files. That they have ended may become known to their
	// keeper an instant later than to the system: then it tries to stop them.
	err = p.Stop()
	if errors.Is(err, syscall.ESRCH) {
		return nil
	}
	return err
}

// gone waits until a process is gone and was waited for.
func gone(ctx context.Context, pid int) error {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for {
		if _, err := os.Stat(filepath.Join("/proc", strconv.Itoa(pid))); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("waiting for the end of the process %d: %w", pid, context.Cause(ctx))
		}
	}
}

// processes finds etcd and the API server among the children of this process: etcd has
// the data, and the API server has that etcd.
func (p *Plane) processes() (etcd, server int, err error) {
	all, err := children(os.Getpid())
	if err != nil {
		return 0, 0, err
	}
	address := ""
	for pid, args := range all {
		if flagOf(args, "data-dir") == p.options.DataDir {
			etcd, address = pid, flagOf(args, "advertise-client-urls")
		}
	}
	for pid, args := range all {
		if address != "" && flagOf(args, "etcd-servers") == address {
			server = pid
		}
	}
	if etcd == 0 || server == 0 {
		return 0, 0, fmt.Errorf("finding etcd and the API server: they are %d and %d", etcd, server)
	}
	return etcd, server, nil
}

// flagOf is the value of a flag on a command line; empty if it is not there.
func flagOf(args []string, name string) string {
	for _, arg := range args {
		if value, found := strings.CutPrefix(arg, "--"+name+"="); found {
			return value
		}
	}
	return ""
}
