// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// Worlds runs thousands of small worlds on a test package's API server. To keep each one cheap, they share a client, a
// provider address, a watch of all objects and the discovery results.
type Worlds struct {
	// Client reads from and writes to the API server directly.
	Client client.Client
	// ObjectCache holds the current objects of every world.
	ObjectCache *ObjectCache

	scheme  *runtime.Scheme
	mapper  meta.RESTMapper
	gateway *framework.Gateway

	mu     sync.Mutex
	worlds map[string]*World
	ended  sync.WaitGroup
}

// World is a namespace with traced managers.
type World struct {
	*framework.Env
	// Ledger records every call to this world's providers.
	Ledger *Ledger
	all    *Worlds
	// tenants are the namespaces that AddTenant has added.
	tenants []*framework.Env

	mu       sync.Mutex
	managers map[string]*Manager
	members  []*v1alpha1.NotificationOutbox
}

// Manager is a manager of a World.
type Manager struct {
	*framework.Manager
	// Trace records the points that the manager has reached.
	Trace *Trace
}

// NewWorlds returns Worlds that last as long as the test.
func NewWorlds(t *testing.T) *Worlds {
	t.Helper()
	all := &Worlds{scheme: controllers.NewScheme(), worlds: map[string]*World{}}
	all.gateway = framework.NewGateway(t, framework.NewJournal(), all.serve)
	cfg := framework.Config()
	httpClient, err := rest.HTTPClientFor(cfg)
	if err != nil {
		t.Fatal("creating a client:", err)
	}
	all.mapper, err = apiutil.NewDynamicRESTMapper(cfg, httpClient)
	if err != nil {
		t.Fatal("creating a REST mapper:", err)
	}
	all.Client, err = client.New(cfg, client.Options{Scheme: all.scheme, Mapper: all.mapper})
	if err != nil {
		t.Fatal("creating a client:", err)
	}
	all.ObjectCache, err = newObjectCache(t, cfg, all.scheme, all.mapper)
	if err != nil {
		t.Fatal("watching all objects:", err)
	}
	t.Cleanup(all.ended.Wait)
	return all
}

// New creates a world for a test. It prints no diagnostics on failure; that is left to the caller, because thousands of
// worlds may fail.
func (all *Worlds) New(t *testing.T, prefix string) *World {
	t.Helper()
	ns := &corev1.Namespace{GenerateName: prefix + "-"}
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

// Path returns the path of a provider's endpoint in this world, for Env.Endpoint and Gateway.URL.
func (w *World) Path(provider string) string { return w.Namespace + "/" + provider }

// StartTracedManager starts a traced manager without waiting for it. The optional trap is set before its first request.
// The manager is stopped at the end of the test at the latest.
func (w *World) StartTracedManager(trap *Trap, opts ...framework.ManagerOption) *Manager {
	w.T.Helper()
	m := &Manager{Trace: &Trace{trap: trap, times: map[string]int{}, changed: make(chan struct{})}}
	for _, tenant := range w.tenants {
		opts = append(opts, framework.AlsoWatch(tenant))
	}
	w.BeginManager(append(opts, w.all.shareSchemeAndMapper(), framework.Unattended, framework.Prepare(func(started *framework.Manager) {
		m.Manager = started
		started.Above = func(above, base http.RoundTripper) http.RoundTripper {
			return m.traceTransport(w.Journal, w.hideOtherWorlds(above), base)
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		w.managers[m.Identity] = m
	}))...)
	w.all.ended.Go(func() { <-m.Done() })
	context.AfterFunc(w.T.Context(), m.Crash) // T.Cleanup would keep the manager in memory until the whole suite ends.
	return m
}

// hideOtherWorlds restricts a list of all WorkItems to the world's main namespace, and a list of all namespaces to the world's
// own. A manager makes the first after a restore, and the second for a shared provider. With thousands of worlds, they
// would be slow enough to change the course of a scenario.
func (w *World) hideOtherWorlds(next http.RoundTripper) http.RoundTripper {
	prefix := "/apis/" + v1alpha1.GroupVersion.String()
	ownNamespaces := fmt.Sprintf("%s in (%s)", corev1.LabelMetadataName, strings.Join(w.Namespaces(), ","))
	return wire.RoundTripper(func(req *http.Request) (*http.Response, error) {
		req = req.Clone(req.Context())
		switch req.URL.Path {
		case prefix + "/workitems":
			req.URL.Path = prefix + "/namespaces/" + w.Namespace + "/workitems"
		case "/api/v1/namespaces":
			query := req.URL.Query()
			query.Set("labelSelector", cmp.Or(query.Get("labelSelector"), ownNamespaces))
			req.URL.RawQuery = query.Encode()
		}
		return next.RoundTrip(req)
	})
}

// manager returns the manager with the given identity, or nil.
func (w *World) manager(identity string) *Manager {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.managers[identity]
}

// shareSchemeAndMapper saves each manager from building a scheme and running discovery.
func (all *Worlds) shareSchemeAndMapper() framework.ManagerOption {
	return framework.Adjust(func(o *ctrl.Options) {
		o.Scheme = all.scheme
		o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return all.mapper, nil }
	})
}

// Forget stops the managers of a finished world and releases everything except its ledger.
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
