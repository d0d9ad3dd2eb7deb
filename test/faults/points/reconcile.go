// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// SideEffects lists by namespace the writes and calls of a manager that should have had nothing to do.
type SideEffects map[string][]string

// ReconcileAll starts one new manager for all worlds, waits until its controllers have reconciled every object, and
// returns its side effects in the given namespaces (I10) and the number of reconciles.
func (all *Worlds) ReconcileAll(ctx context.Context, t *testing.T, namespaces map[string]bool) (effects SideEffects, reconciled int, err error) {
	t.Helper()
	if err := all.clearBacklogCounts(ctx, t, namespaces); err != nil {
		return nil, 0, err
	}
	before := all.callsOf(namespaces)
	done := newReconcileTracker()
	e := &framework.Env{T: t, Client: all.Client, Journal: framework.NewJournal(), Gateway: all.gateway}
	//nolint:contextcheck // Like every test manager, it runs until Crash.
	m := e.BeginManager(all.shareSchemeAndMapper(), framework.Adjust(done.installLogger), framework.WatchAllNamespaces, framework.Unattended)
	defer m.Crash()
	if !m.Synced(ctx) {
		return nil, 0, errors.New("the caches of the new manager did not sync")
	}
	wanted, err := all.expectedReconciles(ctx, namespaces)
	if err != nil {
		return nil, 0, err
	}
	if err := done.wait(ctx, wanted); err != nil {
		return nil, 0, err
	}
	effects = SideEffects{}
	for _, r := range m.Wire.Requests(isMutating) {
		if namespace := worldNamespaceOf(r.Namespace); namespaces[namespace] {
			effects[namespace] = append(effects[namespace], fmt.Sprintf("I10: a new manager with nothing to do made the request %s: %s", r.String(), r.Body))
		}
	}
	for namespace, n := range all.callsOf(namespaces) {
		if extra := n - before[namespace]; extra != 0 {
			effects[namespace] = append(effects[namespace], fmt.Sprintf("I10: a new manager with nothing to do sent %d notifications", extra))
		}
	}
	return effects, len(wanted), nil
}

// clearBacklogCounts removes status.waiting from the providers. Managers update it periodically, so a slow world can end
// with an outdated count, which the new manager would rightly correct.
func (all *Worlds) clearBacklogCounts(ctx context.Context, t *testing.T, namespaces map[string]bool) error {
	t.Helper()
	var providers v1alpha1.NotificationProviderList
	if err := all.Client.List(ctx, &providers); err != nil {
		return fmt.Errorf("listing providers: %w", err)
	}
	for i := range providers.Items {
		p := &providers.Items[i]
		if !namespaces[p.Namespace] || p.Status.Waiting == nil {
			continue
		}
		t.Logf("clearing the outdated backlog count of provider %s/%s", p.Namespace, p.Name)
		p.Status.Waiting = nil
		if err := all.Client.Status().Update(ctx, p); err != nil {
			return fmt.Errorf("clearing status.waiting: %w", err)
		}
	}
	return nil
}

// isMutating matches every request that is not a read, including writes of Events.
func isMutating(r *wire.Request) bool {
	switch r.Verb {
	case "get", "list", "watch", "discover":
		return false
	}
	return true
}

func (all *Worlds) callsOf(namespaces map[string]bool) map[string]int {
	all.mu.Lock()
	defer all.mu.Unlock()
	out := map[string]int{}
	for namespace := range namespaces {
		out[namespace] = len(all.worlds[namespace].Ledger.Arrivals())
	}
	return out
}

// expectedReconciles returns the reconciles that a new manager must run.
func (all *Worlds) expectedReconciles(ctx context.Context, namespaces map[string]bool) (map[string]bool, error) {
	out := map[string]bool{}
	for controller, list := range map[string]client.ObjectList{
		"workitem": &v1alpha1.WorkItemList{}, "dispatcher": &v1alpha1.NotificationOutboxList{},
		"notificationprovider": &v1alpha1.NotificationProviderList{},
	} {
		if err := all.Client.List(ctx, list); err != nil {
			return nil, fmt.Errorf("listing %T: %w", list, err)
		}
		err := meta.EachListItem(list, func(o runtime.Object) error {
			obj, ok := o.(client.Object)
			if !ok {
				return fmt.Errorf("%T is not a client.Object", o)
			}
			if namespaces[worldNamespaceOf(obj.GetNamespace())] {
				out[controller+" "+client.ObjectKeyFromObject(obj).String()] = true
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

// reconcileTracker detects finished reconciles from controller-runtime's V(5) log messages.
type reconcileTracker struct {
	mu sync.Mutex
	// ended holds only the reconciles that wait has not consumed yet, because there are tens of thousands.
	ended   []string
	changed chan struct{}
}

func newReconcileTracker() *reconcileTracker {
	return &reconcileTracker{changed: make(chan struct{}, 1)}
}

// installLogger makes a manager log to the tracker in addition to its own logger.
func (p *reconcileTracker) installLogger(o *ctrl.Options) {
	o.Logger = logr.New(reconcileSink{reconcileTracker: p, next: o.Logger.GetSink()})
}

func (p *reconcileTracker) end(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ended = append(p.ended, key)
	select {
	case p.changed <- struct{}{}:
	default: // A signal is already pending.
	}
}

func (p *reconcileTracker) takeEnded() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	ended := p.ended
	p.ended = nil
	return ended
}

func (p *reconcileTracker) wait(ctx context.Context, wanted map[string]bool) error {
	missing := maps.Clone(wanted)
	for {
		for _, key := range p.takeEnded() {
			delete(missing, key)
		}
		if len(missing) == 0 {
			return nil
		}
		select {
		case <-p.changed:
		case <-ctx.Done():
			return fmt.Errorf("%d of %d reconciles are missing: %w", len(missing), len(wanted), context.Cause(ctx))
		}
	}
}

// reconcileSink is a log sink that reports finished reconciles to a tracker.
type reconcileSink struct {
	reconcileTracker *reconcileTracker
	next             logr.LogSink
	// controller and object identify the reconcile that the following messages belong to.
	controller, object string
}

var _ logr.LogSink = reconcileSink{}

// Init implements logr.LogSink.
func (s reconcileSink) Init(info logr.RuntimeInfo) { s.next.Init(info) }

// Enabled implements logr.LogSink. Finished reconciles are logged at V(5).
func (s reconcileSink) Enabled(level int) bool { return level <= 5 }

// Info implements logr.LogSink.
func (s reconcileSink) Info(level int, msg string, kv ...any) {
	if msg == "Reconcile successful" || strings.HasPrefix(msg, "Reconcile done") {
		s.reconcileTracker.end(s.controller + " " + s.object)
	}
	if s.next.Enabled(level) {
		s.next.Info(level, msg, kv...)
	}
}

// Error implements logr.LogSink.
func (s reconcileSink) Error(err error, msg string, kv ...any) { s.next.Error(err, msg, kv...) }

// WithValues implements logr.LogSink.
func (s reconcileSink) WithValues(kv ...any) logr.LogSink {
	namespace, name := "", ""
	for i := 0; i+1 < len(kv); i += 2 {
		value := fmt.Sprint(kv[i+1])
		switch kv[i] {
		case "controller":
			s.controller = value
		case "namespace":
			namespace = value
		case "name":
			name = value
		}
	}
	if name != "" {
		s.object = namespace + "/" + name
	}
	s.next = s.next.WithValues(kv...)
	return s
}

// WithName implements logr.LogSink.
func (s reconcileSink) WithName(name string) logr.LogSink {
	s.next = s.next.WithName(name)
	return s
}
