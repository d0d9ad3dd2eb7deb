// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"path/filepath"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// Plane is an API server and etcd dedicated to one test. It can be stopped or killed, and restarted with the same data.
type Plane struct {
	*launch.Plane
	proxy *launch.Proxy
}

// NewPlane starts an API server and an etcd. They are stopped at the end of the test.
func NewPlane(t *testing.T) *Plane {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), startTimeout)
	defer stop()
	plane, err := launch.StartPlane(ctx, launch.PlaneOptions{
		Source: shared.root, Kubeconfig: filepath.Join(t.TempDir(), "kubeconfig"), DataDir: t.TempDir(), Logf: t.Logf,
	})
	if err != nil {
		t.Fatal(err)
	}
	// Cleanups run in reverse order, so the proxies are closed before the API server stops.
	t.Cleanup(func() {
		if err := plane.Stop(); err != nil {
			t.Error(err)
		}
	})
	return &Plane{Plane: plane, proxy: openProxy(t, plane, "the test", NewJournal())}
}

// Config returns a client configuration that stays valid across restarts of the API server.
func (p *Plane) Config() *rest.Config { return p.proxy.Config() }

// New creates a test environment on this API server.
func (p *Plane) New(t *testing.T) *Env {
	t.Helper()
	e := In(t, p.Config())
	e.attachPlane(p.Plane)
	return e
}

// Proxy opens a proxy to the API server for a process. It is closed at the end of the test.
func (e *Env) Proxy(name string) *launch.Proxy {
	e.T.Helper()
	return openProxy(e.T, e.plane, name, e.Journal)
}

func openProxy(t *testing.T, plane *launch.Plane, name string, journal *Journal) *launch.Proxy {
	t.Helper()
	p, err := plane.Proxy(name, journal.Add)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := p.Close(); err != nil {
			t.Error("closing a proxy:", err)
		}
	})
	return p
}
