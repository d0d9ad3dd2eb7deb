// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// harness holds what all cases share: the manager binary and a temporary directory.
type harness struct {
	root   string
	dir    string
	binary string
	// others are additional manager binaries to compare with.
	others []string
	// manifests is the file that installs the operator. otherManifests, if set, installs the other binaries for a burst.
	manifests, otherManifests string
	// assets has the binaries of the control plane.
	assets string
	logf   controlplane.Logf
	// profiler is nil if profiling is disabled.
	profiler *profiler
}

// newHarness builds the manager with the same options as make build.
func newHarness(ctx context.Context, logf controlplane.Logf) (*harness, error) {
	root, err := controlplane.ModuleRoot()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "workitem-bench-")
	if err != nil {
		return nil, fmt.Errorf("creating a directory: %w", err)
	}
	w := &harness{root: root, dir: dir, binary: filepath.Join(dir, "manager"), logf: logf}
	w.manifests = filepath.Join(root, "dist", "install.yaml")
	err = os.Setenv("CGO_ENABLED", "0")
	if err == nil {
		err = launch.Build(ctx, root, w.binary, "-trimpath")
	}
	if err != nil {
		return nil, errors.Join(err, w.close())
	}
	return w, nil
}

func (w *harness) close() error { return os.RemoveAll(w.dir) }

// lab is a dedicated API server and receiver for one case, so that its leftovers cannot slow down the next case.
type lab struct {
	*harness
	plane *launch.Plane
	// client is an administrator's. The managers and the floors use operator.
	client    client.Client
	operator  account
	discovery *discovery.DiscoveryClient
	receiver  *receiver
	fixtures  int
	managers  []*manager
	// seedPerItem is the measured time to seed an item, or 0 if not yet known.
	seedPerItem time.Duration
}

func (w *harness) startLab(ctx context.Context, o launch.PlaneOptions) (l *lab, err error) {
	l = &lab{harness: w}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.close())
		}
	}()
	o.Source = w.root
	o.AssetsDir = w.assets
	o.Kubeconfig = filepath.Join(w.dir, "kubeconfig")
	o.Logf = w.logf
	l.plane, err = launch.StartPlane(ctx, o)
	if err != nil {
		return l, err
	}
	l.client, err = client.New(l.plane.Config(), client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		return l, fmt.Errorf("creating a client: %w", err)
	}
	l.discovery, err = discovery.NewDiscoveryClientForConfig(l.plane.Config())
	if err != nil {
		return l, fmt.Errorf("creating a client: %w", err)
	}
	if err := l.install(ctx); err != nil {
		return l, err
	}
	l.receiver, err = newReceiver(ctx)
	return l, err
}

func (l *lab) close() error {
	for _, m := range l.managers {
		m.Kill()
	}
	if l.receiver != nil {
		l.receiver.close()
	}
	if l.plane == nil {
		return nil
	}
	return l.plane.Stop()
}

// newFixture creates a fixture in a new namespace.
func (l *lab) newFixture(ctx context.Context) (*fixture, error) {
	l.fixtures++
	f := &fixture{lab: l, binary: l.binary, namespace: fmt.Sprintf("bench-%d", l.fixtures)}
	ns := &corev1.Namespace{Name: f.namespace}
	if err := l.client.Create(ctx, ns); err != nil {
		return nil, fmt.Errorf("creating a namespace: %w", err)
	}
	return f, nil
}
