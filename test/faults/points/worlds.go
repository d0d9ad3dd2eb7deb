// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// Worlds are thousands of small worlds on the API server of a test package. What they share
// makes each of them cheap: one client, one address of all providers, one watch of all
// objects, and what the API server says of itself.
type Worlds struct {
	// Client reads from and writes to the API server directly.
	Client client.Client
	// Board shows the objects of every world as they are.
	ObjectCache *ObjectCache

	scheme  *runtime.Scheme
	mapper  meta.RESTMapper
	gateway *framework.Gateway

	mu     sync.Mutex
	worlds map[string]*World
	ended  sync.WaitGroup
}

// World is a namespace of its own, with managers that keep track of their way.
type World struct {
	*framework.Env
	// Ledger is every call that a provider of this world was sent.
	Ledger *Ledger
	all    *Worlds

	mu       sync.Mutex
	managers map[string]*Manager
}

// Manager is a manager of a World.
type Manager struct {
	*framework.Manager
	// Track is the way that it took.
	Trace *Trace
}

// NewWorlds makes Worlds that last as long as the test.
func NewWorlds(t *testing.T) *Worlds {
	t.Helper()
	all := &Worlds{scheme: controllers.NewScheme(), worlds: map[string]*World{}}
	all.gateway = framework.NewGateway(t, framework.NewJournal(), all.serve)
	cfg := framework.Config()
	httpClient, err := rest.HTTPClientFor(cfg)
	if err != nil {
		t.Fatal("making a client:", err)
	}
	if all.mapper, err = apiutil.NewDynamicRESTMapper(cfg, httpClient); err != nil {
		t.Fatal("asking for the API server's resources:", err)
	}
	if all.Client, err = client.New(cfg, client.Options{Scheme: all.scheme, Mapper: all.mapper}); err != nil {
		t.Fatal("making a client:", err)
	}
	if all.ObjectCache, err = newObjectCache(t, cfg, all.scheme, all.mapper); err != nil {
		t.Fatal("watching all objects:", err)
	}
	t.Cleanup(all.ended.Wait)
	return all
}

// New makes a world for a test. What a test says when it fails is up to the caller: it
// may be one of thousands.
func (all *Worlds) New(t *testing.T, prefix string) *World {
	t.Helper()
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: prefix + "-"}}
	if err := all.Client.Create(t.Context(), ns); err != nil {
		t.Fatal("creating a namespace:", err)
	}
	e := &framework.Env{T: t, Client: all.Client, Journal: framework.NewJournal(), Gateway: all.gateway, Namespace: ns.Name}
	w := &World{Env: e, all: all, Ledger: &Ledger{journal: e.Journal, ended: make(chan struct{})}, managers: map[string]*Manager{}}
	all.mu.Lock()
	defer all.mu.Unlock()
	all.worlds[ns.Name] = w
	return w
}

// Path is where an endpoint of this world is, for Env.Endpoint and Gateway.URL.
func (w *World) Path(provider string) string { return w.Namespace + "/" + provider }

// Begin starts a manager that keeps track of its way, and does not wait for anything. A
// trap, if there is one, is set before its first request. The manager is gone at the end
// of the test at the latest.
func (w *World) StartTracedManager(trap *Trap, opts ...framework.ManagerOption) *Manager {
	w.T.Helper()
	m := &Manager{Trace: &Trace{trap: trap, times: map[string]int{}, changed: make(chan struct{})}}
	w.BeginManager(append(opts, w.all.shareSchemeAndMapper(), framework.Unattended, framework.Prepare(func(started *framework.Manager) {
		m.Manager = started
		started.Above = func(wire, base http.RoundTripper) http.RoundTripper { return m.traceTransport(w.Journal, wire, base) }
		w.mu.Lock()
		defer w.mu.Unlock()
		w.managers[m.Identity] = m
	}))...)
	w.all.ended.Go(func() { <-m.Done() })
	w.T.Cleanup(m.Crash)
	return m
}

// manager is the manager of an identity.
func (w *World) manager(identity string) *Manager {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.managers[identity]
}

// economical spares a manager what all managers of the worlds find out alike.
func (all *Worlds) shareSchemeAndMapper() framework.ManagerOption {
	return framework.Adjust(func(o *ctrl.Options) {
		o.Scheme = all.scheme
		o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return all.mapper, nil }
	})
}

// Forget ends the managers of a world that has come to its end, and drops what is known
// of it but for its ledger.
func (w *World) Forget() {
	w.mu.Lock()
	for _, m := range w.managers {
		m.Crash()
	}
	w.managers = nil
	w.mu.Unlock()
	w.Ledger.forget()
	w.all.ObjectCache.forget(w.Namespace)
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	w.all.worlds[w.Namespace] = &World{Env: &framework.Env{Namespace: w.Namespace}, Ledger: w.Ledger, all: w.all}
}

// world finds the world that a provider's path belongs to.
func (all *Worlds) world(path string) *World {
	namespace, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.worlds[namespace]
}
