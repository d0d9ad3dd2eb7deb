// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/uuid"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// endsWithin is how long a manager that was told to stop may take before the test
// fails.
const endsWithin = 2 * time.Minute

// Manager is a manager inside the test's process.
type Manager struct {
	// Name is how the journal calls it.
	Name string
	// Identity is its name in claims and attempts, and as User-Agent.
	Identity string
	// Wire is what its requests to the API server go through.
	Wire *wire.Wire
	// Above, if it is not nil, puts something above the Wire, which may leave the Wire out and
	// go to base, the transport below it. Prepare sets it.
	Above func(wire, base http.RoundTripper) http.RoundTripper

	env     *Env
	manager ctrl.Manager
	cancel  context.CancelFunc
	ended   chan struct{}
	err     error
	journal *Journal
	crash   sync.Once
	crashed atomic.Bool
}

type managerConfig struct {
	options options.Options
	name    string
	clock   clock.WithTicker
	prepare []func(*Manager)
	adjust  []func(*ctrl.Options)
	lock    resourcelock.Interface
	// setup adds other reconcilers than the product's; nil adds the product's.
	setup func(mgr ctrl.Manager, identity string) error
	// unattended leaves the end of the manager to the caller.
	unattended bool
}

// ManagerOption says how a manager is started.
type ManagerOption func(c *managerConfig)

// Run says which controllers run.
func Run(names ...string) ManagerOption {
	return func(c *managerConfig) { c.options.Controllers = names }
}

// Elected has a manager commit transitions only while it leads. The election's Lease is in
// the test's namespace.
func Elected(e *Env) ManagerOption {
	return func(c *managerConfig) { c.options.LeaderElect, c.options.LeaderElectionNamespace = true, e.Namespace }
}

// Grace is how long calls in flight may go on after an orderly stop has begun.
func Grace(d time.Duration) ManagerOption {
	return func(c *managerConfig) { c.options.GracePeriod = d }
}

// OnWire prepares the manager's wire before its first request.
func OnWire(prepare func(w *wire.Wire)) ManagerOption {
	return Prepare(func(m *Manager) { prepare(m.Wire) })
}

// Prepare prepares a manager before its first request.
func Prepare(prepare func(m *Manager)) ManagerOption {
	return func(c *managerConfig) { c.prepare = append(c.prepare, prepare) }
}

// Adjust changes the options that controller-runtime gets.
func Adjust(change func(o *ctrl.Options)) ManagerOption {
	return func(c *managerConfig) { c.adjust = append(c.adjust, change) }
}

// Everywhere has a manager look after every namespace.
func Everywhere(c *managerConfig) { c.options.WatchNamespaces = nil }

// Unattended leaves the end of a manager to the caller: the test does not stop it.
func Unattended(c *managerConfig) { c.unattended = true }

// WithClock gives the manager another clock than the machine's.
func WithClock(clk clock.WithTicker) ManagerOption {
	return func(c *managerConfig) { c.clock = clk }
}

// AlsoWatch has the manager look after the namespace of another world, too.
func AlsoWatch(other *Env) ManagerOption {
	return func(c *managerConfig) {
		c.options.WatchNamespaces = append(c.options.WatchNamespaces, other.Namespace)
	}
}

// StartManager starts a manager, and returns when its caches are synced.
func (e *Env) StartManager(opts ...ManagerOption) *Manager {
	e.T.Helper()
	m := e.BeginManager(opts...)
	if !m.Synced(e.Within(Soon)) {
		e.T.Fatalf("the caches of %s do not sync", m.Name)
	}
	e.Journal.Add("%s is started as %s", m.Name, m.Identity)
	return m
}

// BeginManager starts a manager, as cmd/manager does, and waits for nothing. At the end of
// the test it is stopped.
func (e *Env) BeginManager(opts ...ManagerOption) *Manager {
	e.T.Helper()
	e.managers++
	c := managerConfig{
		name:  fmt.Sprintf("manager-%d", e.managers),
		clock: clock.RealClock{},
		options: options.Options{
			MetricsAddress: "0", HealthAddress: "0", TriggerAddress: "0",
			Controllers: []string{options.WorkItem, options.Dispatcher}, WatchNamespaces: []string{e.Namespace},
			AllowProviderCIDRs: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")},
			GracePeriod:        time.Second,
		},
	}
	for _, change := range opts {
		change(&c)
	}
	m := &Manager{
		Name: c.name, Identity: c.name + "_" + uuid.NewString(), Wire: wire.New(c.name, e.Journal.Add),
		env: e, ended: make(chan struct{}), journal: NewJournal(),
	}
	for _, prepare := range c.prepare {
		prepare(m)
	}
	if err := m.start(c); err != nil {
		e.T.Fatalf("starting %s: %v", c.name, err)
	}
	if !c.unattended {
		e.T.Cleanup(m.Stop)
	}
	return m
}

func (m *Manager) start(c managerConfig) error {
	// A world that shares its gateway with others is in the shared API server.
	cfg := cmp.Or(m.env.plane, shared.plane).Config()
	cfg.ContentType = "application/json" // What is recorded shall be readable.
	cfg.UserAgent = m.Identity
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
		if m.Above == nil {
			return m.Wire.Wrap(next)
		}
		return m.Above(m.Wire.Wrap(next), next)
	})
	mgr, err := ctrl.NewManager(rest.CopyConfig(cfg), m.options(c))
	if err != nil {
		return fmt.Errorf("making the manager: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	m.manager, m.cancel = mgr, cancel
	if c.setup != nil {
		err = c.setup(mgr, m.Identity)
	} else {
		err = controllers.Setup(ctx, mgr, controllers.Settings{
			Options: c.options, Identity: m.Identity, Guard: delivery.NewGuard(c.options.AllowProviderCIDRs, nil),
			UserAgent: m.Identity, Clock: c.clock, Lock: c.lock,
		})
	}
	if err != nil {
		cancel()
		return err
	}
	go func() {
		defer close(m.ended)
		m.err = controllers.Run(ctx, mgr)
	}()
	return nil
}

// options are the product's, but for what two managers in one process cannot share.
func (m *Manager) options(c managerConfig) ctrl.Options {
	o := controllers.ManagerOptions(c.options)
	yes := true
	o.Controller.SkipNameValidation = &yes
	sink := teeSink{logSink{journal: m.env.Journal, name: m.Name}, logSink{journal: m.journal, name: m.Name}}
	o.Logger = kube.DemoteExpectedErrors(logr.New(sink))
	if c.setup != nil {
		// Other reconcilers know no other election than that of their manager.
		o.LeaderElection, o.LeaderElectionResourceLockInterface = c.lock != nil, c.lock
	}
	for _, change := range c.adjust {
		change(&o)
	}
	return o
}

// Client is the manager's own, which reads from its caches.
func (m *Manager) Client() client.Client { return m.manager.GetClient() }

// EventuallyUntold waits until the manager's metrics say who was not notified as the test expects it. They are
// read as a scrape reads them: from the caches, which may be behind what the test saw.
func (m *Manager) EventuallyUntold(what string, expected func(metrics.Silence) bool) {
	m.env.T.Helper()
	untold := workitem.Untold(m.Client(), clock.RealClock{})
	m.env.Eventually(what, Soon, func() error {
		if now := untold.Look(); !expected(now) {
			return fmt.Errorf("the metrics say %+v", now)
		}
		return nil
	})
}

// APIReader is the manager's own, which reads from the API server.
func (m *Manager) APIReader() client.Reader { return m.manager.GetAPIReader() }

// ErrorLog returns what the manager logged at level error.
func (m *Manager) ErrorLog() []string { return m.journal.Errors() }

// BeginStop begins an orderly stop and does not wait for its end.
func (m *Manager) BeginStop() { m.cancel() }

// Stop stops the manager in an orderly way and waits until it has ended.
func (m *Manager) Stop() {
	m.env.T.Helper()
	m.cancel()
	limit := time.NewTimer(endsWithin)
	defer limit.Stop()
	select {
	case <-m.ended:
	case <-limit.C:
		m.env.T.Errorf("%s does not end within %s", m.Name, endsWithin)
		return
	}
	if m.err != nil && !m.crashed.Load() {
		m.env.T.Errorf("%s ended with %v", m.Name, m.err)
	}
}

// Crash makes the manager a process that is gone: from now on no request of it
// reaches the API server, no answer reaches it, and no call reaches a provider.
func (m *Manager) Crash() {
	m.crash.Do(func() {
		m.crashed.Store(true)
		m.Wire.Cut()
		m.env.Gateway.cut(m.Identity)
		m.cancel()
	})
}

// Crashed tells whether the manager is gone.
func (m *Manager) Crashed() bool { return m.crashed.Load() }

// Done is closed when the manager has ended.
func (m *Manager) Done() <-chan struct{} { return m.ended }

// Ended tells whether the manager has ended by itself, and why.
func (m *Manager) Ended() error {
	select {
	case <-m.ended:
		if m.crashed.Load() {
			return nil
		}
		return fmt.Errorf("%s has ended by itself: %w", m.Name, m.err)
	default:
		return nil
	}
}

// Synced waits until the caches of the manager are synced.
func (m *Manager) Synced(ctx context.Context) bool { return m.manager.GetCache().WaitForCacheSync(ctx) }

// CrashBefore makes the manager crash when it is about to send a request that
// matches.
func (m *Manager) CrashBefore(match wire.Match) *wire.Injection {
	return m.Wire.Inject(match, 1, wire.Fault{Before: func(context.Context, *wire.Request) error {
		m.Crash()
		return wire.ErrCut
	}})
}

// CrashAfter makes the manager crash when a request that matches was carried out,
// before it hears of that.
func (m *Manager) CrashAfter(match wire.Match) *wire.Injection {
	return m.Wire.Inject(match, 1, wire.Fault{Lose: true, After: func(*wire.Request) { m.Crash() }})
}
