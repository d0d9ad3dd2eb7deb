// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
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

// shutdownTimeout is how long a manager may take to shut down before the test fails.
const shutdownTimeout = 2 * time.Minute

// Manager is a manager inside the test's process.
type Manager struct {
	// Name identifies the manager in the journal.
	Name string
	// Identity identifies the manager in claims and attempts, and is its User-Agent.
	Identity string
	// Wire intercepts the manager's API requests.
	Wire *wire.Wire
	// Above optionally wraps the Wire in another transport, which may bypass it by using base. Set it with Prepare.
	Above func(wire, base http.RoundTripper) http.RoundTripper

	env     *Env
	manager ctrl.Manager
	cancel  context.CancelFunc
	done    chan struct{}
	err     error
	journal *Journal
	crash   sync.Once
	crashed atomic.Bool
	// observedLeases maps the UID of each Lease to the last resourceVersion that the dispatcher has handled.
	observedLeases sync.Map
}

type managerConfig struct {
	options options.Options
	name    string
	clock   clock.WithTicker
	prepare []func(*Manager)
	adjust  []func(*ctrl.Options)
	lock    resourcelock.Interface
	audit   io.Writer
	// setup registers custom reconcilers. If it is nil, the production controllers are registered.
	setup func(mgr ctrl.Manager, identity string) error
	// unattended makes the caller responsible for stopping the manager.
	unattended bool
}

// ManagerOption configures a manager before it starts.
type ManagerOption func(c *managerConfig)

// Run selects the controllers to run.
func Run(names ...string) ManagerOption {
	return func(c *managerConfig) { c.options.Controllers = names }
}

// WithLeaderElection enables leader election, with the Lease in the test's namespace. Only the leader commits transitions.
func WithLeaderElection(e *Env) ManagerOption {
	return func(c *managerConfig) { c.options.LeaderElect, c.options.LeaderElectionNamespace = true, e.Namespace }
}

// WithBoardURL makes messages and the answer page link to a team board.
func WithBoardURL(address string) ManagerOption {
	return func(c *managerConfig) { c.options.BoardURL = address }
}

// WithClusterName sets the cluster name that messages show.
func WithClusterName(name string) ManagerOption {
	return func(c *managerConfig) { c.options.ClusterName = name }
}

// WithAuditLog writes the audit log to out. A manager writes nothing after a simulated crash.
func WithAuditLog(out io.Writer) ManagerOption {
	return func(c *managerConfig) {
		w := &untilCrash{out: out}
		c.audit, c.prepare = w, append(c.prepare, func(m *Manager) { w.manager = m })
	}
}

type untilCrash struct {
	out     io.Writer
	manager *Manager
}

// Write implements io.Writer.
func (w *untilCrash) Write(p []byte) (int, error) {
	if w.manager.Crashed() {
		return len(p), nil
	}
	return w.out.Write(p)
}

// WithGracePeriod sets how long in-flight deliveries may continue during a graceful shutdown.
func WithGracePeriod(d time.Duration) ManagerOption {
	return func(c *managerConfig) { c.options.GracePeriod = d }
}

// OnWire configures the manager's Wire before its first request.
func OnWire(prepare func(w *wire.Wire)) ManagerOption {
	return Prepare(func(m *Manager) { prepare(m.Wire) })
}

// Prepare calls a function on the manager before its first request.
func Prepare(prepare func(m *Manager)) ManagerOption {
	return func(c *managerConfig) { c.prepare = append(c.prepare, prepare) }
}

// Adjust modifies the controller-runtime options.
func Adjust(change func(o *ctrl.Options)) ManagerOption {
	return func(c *managerConfig) { c.adjust = append(c.adjust, change) }
}

// WatchAllNamespaces makes a manager watch all namespaces.
func WatchAllNamespaces(c *managerConfig) { c.options.WatchNamespaces = nil }

// WithDigestNamespaces sets the namespaces whose digests may select other namespaces.
func WithDigestNamespaces(names ...string) ManagerOption {
	return func(c *managerConfig) { c.options.DigestNamespaces = names }
}

// Unattended disables stopping the manager at the end of the test. The caller must stop it.
func Unattended(c *managerConfig) { c.unattended = true }

// WithClock replaces the manager's clock.
func WithClock(clk clock.WithTicker) ManagerOption {
	return func(c *managerConfig) { c.clock = clk }
}

// AlsoWatch makes the manager also watch the namespace of another Env.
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

// BeginManager starts a manager as cmd/manager does, without waiting for its caches. The manager is stopped at the end
// of the test.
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
	if e.Clock != nil {
		c.clock = e.Clock
	}
	for _, change := range opts {
		change(&c)
	}
	m := &Manager{
		Name: c.name, Identity: c.name + "_" + uuid.NewString(), Wire: wire.New(c.name, e.Journal.Add),
		env: e, done: make(chan struct{}), journal: NewJournal(),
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
	if c.options.Runs(options.Answers) {
		m.awaitActionPage()
	}
	return m
}

func (m *Manager) start(c managerConfig) error {
	// An Env that shares its gateway with others uses the shared API server.
	cfg := cmp.Or(m.env.plane, shared.plane).Config()
	cfg.ContentType = "application/json" // Keeps recorded bodies readable.
	cfg.UserAgent = m.Identity
	// A dialer gives the manager connections of its own, as a process has. They close when idle. On a shared HTTP/2 connection,
	// the many watches and cancelled requests of other managers can make a test's request fail.
	cfg.Dial = new(net.Dialer).DialContext
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
		if m.Above == nil {
			return m.Wire.Wrap(next)
		}
		return m.Above(m.Wire.Wrap(next), next)
	})
	mgr, err := ctrl.NewManager(rest.CopyConfig(cfg), m.options(c))
	if err != nil {
		return fmt.Errorf("creating the manager: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	m.manager, m.cancel = mgr, cancel
	if c.setup != nil {
		err = c.setup(mgr, m.Identity)
	} else {
		err = controllers.Setup(ctx, mgr, controllers.Settings{
			Options: c.options, Identity: m.Identity, Guard: delivery.NewGuard(c.options.AllowProviderCIDRs, nil),
			UserAgent: m.Identity, Clock: c.clock, Lock: c.lock, AuditLog: c.audit,
		})
	}
	if err != nil {
		cancel()
		return err
	}
	go func() {
		defer close(m.done)
		m.err = controllers.Run(ctx, mgr)
	}()
	return nil
}

// options returns the production options, except for those that two managers in one process cannot share.
func (m *Manager) options(c managerConfig) ctrl.Options {
	o := controllers.ManagerOptions(c.options)
	m.trackObservedLeases(&o.Cache)
	yes := true
	o.Controller.SkipNameValidation = &yes
	sink := teeSink{logSink{journal: m.env.Journal, name: m.Name}, logSink{journal: m.journal, name: m.Name}}
	o.Logger = kube.DemoteExpectedErrors(logr.New(sink))
	if c.setup != nil {
		// Custom reconcilers rely on controller-runtime's leader election.
		o.LeaderElection, o.LeaderElectionResourceLockInterface = c.lock != nil, c.lock
	}
	for _, change := range c.adjust {
		change(&o)
	}
	return o
}

// Client returns the manager's cached client.
func (m *Manager) Client() client.Client { return m.manager.GetClient() }

// EventuallyUnnotified waits until the manager's metrics about unnotified items match expected. Like a scrape, it reads
// from the caches, which may lag behind what the test has observed.
func (m *Manager) EventuallyUnnotified(what string, expected func(metrics.UndeliveredStats) bool) {
	m.env.T.Helper()
	collector := workitem.NewUndeliveredCollector(m.manager.GetCache(), clock.RealClock{})
	m.env.Eventually(what, Soon, func() error {
		if now := collector.ReadStats(); !expected(now) {
			return fmt.Errorf("the metrics report %+v", now)
		}
		return nil
	})
}

// APIReader returns the manager's uncached reader.
func (m *Manager) APIReader() client.Reader { return m.manager.GetAPIReader() }

// ErrorLog returns what the manager logged at level error.
func (m *Manager) ErrorLog() []string { return m.journal.Errors() }

// BeginStop starts a graceful shutdown and returns immediately.
func (m *Manager) BeginStop() { m.cancel() }

// Stop shuts the manager down gracefully and waits for it to exit.
func (m *Manager) Stop() {
	m.env.T.Helper()
	m.cancel()
	limit := time.NewTimer(shutdownTimeout)
	defer limit.Stop()
	select {
	case <-m.done:
	case <-limit.C:
		m.env.T.Errorf("%s did not exit within %s", m.Name, shutdownTimeout)
		return
	}
	if m.err != nil && !m.crashed.Load() {
		m.env.T.Errorf("%s exited with %v", m.Name, m.err)
	}
}

// Crash simulates the death of the process: no further request reaches the API server or a receiver, and no response
// reaches the manager.
func (m *Manager) Crash() {
	m.crash.Do(func() {
		m.crashed.Store(true)
		m.Wire.Cut()
		m.env.Gateway.disconnect(m.Identity)
		m.cancel()
	})
}

// Crashed reports whether Crash was called.
func (m *Manager) Crashed() bool { return m.crashed.Load() }

// Done returns a channel that is closed when the manager has exited.
func (m *Manager) Done() <-chan struct{} { return m.done }

// Ended returns an error if the manager has exited without a simulated crash.
func (m *Manager) Ended() error {
	select {
	case <-m.done:
		if m.crashed.Load() {
			return nil
		}
		return fmt.Errorf("%s exited unexpectedly: %w", m.Name, m.err)
	default:
		return nil
	}
}

// Synced waits until the caches of the manager are synced.
func (m *Manager) Synced(ctx context.Context) bool { return m.manager.GetCache().WaitForCacheSync(ctx) }

// CrashBefore crashes the manager just before it sends a matching request.
func (m *Manager) CrashBefore(match wire.Match) *wire.Injection {
	return m.Wire.Inject(match, 1, wire.Fault{Before: func(context.Context, *wire.Request) error {
		m.Crash()
		return wire.ErrCut
	}})
}

// CrashAfter crashes the manager after the API server has processed a matching request, but before the manager receives
// the response.
func (m *Manager) CrashAfter(match wire.Match) *wire.Injection {
	return m.Wire.Inject(match, 1, wire.Fault{Lose: true, After: func(*wire.Request) { m.Crash() }})
}
