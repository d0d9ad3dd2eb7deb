// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// worldTimeout only ends worlds that have failed. A passing world takes a few seconds.
const worldTimeout = 3 * time.Minute

// leaseDuration is long enough for a busy machine to renew claims in time, and short enough for thousands of worlds to
// wait for one to expire.
const leaseDuration = 10 * time.Second

var dialects = []deliverytest.Dialect{deliverytest.IETF, deliverytest.Raw, deliverytest.SilentReplay, deliverytest.None}

// world is one run of a scenario.
type world struct {
	*points.World
	t        *testing.T
	worlds   *points.Worlds
	scenario *scenario
	dialect  deliverytest.Dialect
	// endpoints are the providers, by name.
	endpoints map[string]*deliverytest.Endpoint
	// crashed holds the identities of the crashed managers.
	crashed map[string]bool
	// gate delays the provider's response in the scenarios that use it.
	gate *wire.Gate
	// workspace is the mock Slack workspace.
	workspace *channels.Workspace
	// lateProvider is the provider that the late-provider scenario creates later.
	lateProvider *v1alpha1.NotificationProvider
}

func newWorld(t *testing.T, worlds *points.Worlds, s *scenario, dialect deliverytest.Dialect) *world {
	t.Helper()
	w := &world{
		World: worlds.New(t, s.name), t: t, worlds: worlds, scenario: s, dialect: dialect,
		endpoints: map[string]*deliverytest.Endpoint{}, crashed: map[string]bool{}, gate: wire.NewGate(),
	}
	t.Cleanup(w.gate.Open) // Release any blocked calls.
	return w
}

// provider starts a provider's endpoint and returns its NotificationProvider without creating it.
func (w *world) provider(name string, script deliverytest.Script, options ...wrappers.ProviderChange) *v1alpha1.NotificationProvider {
	w.t.Helper()
	p := w.NewProvider(name, options...)
	path := w.Path(name)
	if p.Spec.Type != v1alpha1.ProviderWebhook {
		p.Spec.Webhook = nil
	}
	switch url := w.Gateway.URL("/" + path); p.Spec.Type {
	case v1alpha1.ProviderPagerDuty:
		p.Spec.PagerDuty.URL = url
	case v1alpha1.ProviderSlack:
		p.Spec.Slack.APIURL = url
		path += "/chat.postMessage"
	case v1alpha1.ProviderMicrosoftTeams:
		p.Spec.MicrosoftTeams = &v1alpha1.MicrosoftTeamsProvider{URLFrom: w.secret("workflow", url)}
	case v1alpha1.ProviderEmail:
		p.Spec.Email.Host, p.Spec.Email.Port = w.MailServer(w.t, path)
	case v1alpha1.ProviderWebhook:
		p.Spec.Webhook.URL = url
	case v1alpha1.ProviderTicket:
		w.t.Fatal("the crash scenarios of tickets are in test/integration/receivers")
	}
	w.endpoints[name] = w.Endpoint(path, w.dialect, script)
	switch w.dialect {
	case deliverytest.IETF, deliverytest.SilentReplay:
		wrappers.KeyedIdempotency(v1alpha1.DialectIETF)(p)
	case deliverytest.Raw:
		wrappers.KeyedIdempotency(v1alpha1.DialectRaw)(p)
	case deliverytest.None:
	}
	wrappers.Retry(time.Hour, time.Second, time.Second)(p)
	p.Spec.LeaseDuration.Duration = leaseDuration
	return p
}

// secret creates a Secret with one value and returns a reference to it.
func (w *world) secret(name, value string) v1alpha1.SecretSource {
	w.t.Helper()
	w.Create(&corev1.Secret{Namespace: w.Namespace, Name: name, StringData: map[string]string{"key": value}})
	return v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: "key"}}
}

// patch applies a merge patch without a resourceVersion.
func (w *world) patch(obj client.Object, name, patch string) error {
	obj.SetNamespace(cmp.Or(obj.GetNamespace(), w.Namespace))
	obj.SetName(name)
	// A provider script may still call this after the test's context is cancelled.
	ctx, stop := framework.CleanupContext()
	defer stop()
	return w.Client.Patch(ctx, obj, client.RawPatch("application/merge-patch+json", []byte(patch)))
}

// changeItem changes the spec of the item.
func (w *world) changeItem(spec string) error {
	return w.patch(&v1alpha1.WorkItem{}, itemName, `{"spec":`+spec+`}`)
}

// setDueIn sets the item's due time relative to now.
func (w *world) setDueIn(in time.Duration) error {
	return w.changeItem(fmt.Sprintf(`{"dueTime":%q}`, wrappers.DueTime(time.Now().Add(in)).Format(time.RFC3339)))
}

// decide annotates an outbox with a manual decision.
func (w *world) decide(name string, action v1alpha1.DecisionAction) error {
	ctx, stop := context.WithTimeout(w.t.Context(), worldTimeout)
	defer stop()
	// The cache of one kind can be ahead of the cache of another.
	state, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, func(s points.State) error {
		if outbox(s, name) == nil {
			return fmt.Errorf("there is no outbox %s", name)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return w.patch(&v1alpha1.NotificationOutbox{}, outbox(state, name).Name, fmt.Sprintf(
		`{"metadata":{"annotations":{%q:%q,%q:"checked manually",%q:"ada"}}}`,
		v1alpha1.AnnotationDecision, action, v1alpha1.AnnotationDecisionReason, v1alpha1.AnnotationDecisionBy))
}

// runActions performs the scenario's user actions in order, until ctx is done.
func (w *world) runActions(ctx context.Context) error {
	for _, a := range w.scenario.actions {
		if _, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, a.when); err != nil {
			return fmt.Errorf("waiting to %s: %w", a.description, err)
		}
		w.Journal.Add("user action: %s", a.description)
		if err := a.do(w); err != nil {
			return fmt.Errorf("trying to %s: %w", a.description, err)
		}
	}
	return nil
}

// runScenario runs the scenario with an optional trap. It returns an error if the final state is not reached.
func (w *world) runScenario(trap *points.Trap) (*points.Manager, error) {
	limited, stop := context.WithTimeoutCause(w.t.Context(), worldTimeout, fmt.Errorf("timed out after %s", worldTimeout))
	defer stop()
	ctx, cancel := context.WithCancelCause(limited)
	defer cancel(nil)
	w.scenario.setup(w)
	if w.scenario.before != nil {
		w.scenario.before(w)
	}
	var options []framework.ManagerOption
	if w.scenario.leaderElection {
		options = append(options, framework.WithLeaderElection(w.Env))
	}
	subject := w.StartTracedManager(trap, options...)
	acting := make(chan error, 1)
	go func() {
		err := w.runActions(ctx)
		if err != nil {
			cancel(err) // Without the user's actions, the trap may never be reached.
		}
		acting <- err
	}()
	last := subject
	if trap != nil {
		if err := w.awaitTrap(ctx, trap, subject); err != nil {
			return subject, err
		}
		if trap.Fault.IsCrash() {
			w.crashed[subject.Identity] = true
			if w.scenario.afterCrash != nil {
				w.scenario.afterCrash(w)
			}
			last = w.StartTracedManager(nil)
		}
	}
	if err := <-acting; err != nil {
		return subject, err
	}
	if err := w.awaitFinalState(ctx, last); err != nil {
		return subject, err
	}
	if trap != nil && trap.Fault == points.CrashLate {
		if err := w.deliverLateRequest(ctx, trap, last); err != nil {
			return subject, err
		}
	}
	return subject, nil
}

var errPointSkipped = errors.New("the scenario ended without reaching its optional point")

// awaitTrap waits until the fault is injected, or returns errPointSkipped.
func (w *world) awaitTrap(ctx context.Context, trap *points.Trap, subject *points.Manager) error {
	if w.scenario.isOptional(trap.Point) {
		running, stop := context.WithCancel(ctx)
		defer stop()
		go func() {
			defer stop()
			_, _ = w.worlds.ObjectCache.Wait(running, w.Namespace, w.scenario.finalState.check) // It fails only if running ends.
		}()
		if subject.Trace.WaitFor(running, []string{trap.Point}) != nil && ctx.Err() == nil {
			return errPointSkipped
		}
	}
	return trap.Wait(ctx)
}

// awaitFinalState waits until the scenario's final state is reached and no call is in flight.
func (w *world) awaitFinalState(ctx context.Context, last *points.Manager) error {
	if _, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, w.scenario.finalState.check); err != nil {
		return fmt.Errorf("the final state was not reached: %w", err)
	}
	if err := w.Ledger.WaitEnded(ctx); err != nil {
		return err
	}
	return last.Ended()
}

// deliverLateRequest delivers the last request of a crashed process and waits for the final state again.
func (w *world) deliverLateRequest(ctx context.Context, trap *points.Trap, last *points.Manager) error {
	status, err := trap.Deliver()
	if err != nil {
		return err
	}
	w.Journal.Add("the late request got status %d", status)
	if err := w.CatchUp(ctx); err != nil {
		return err
	}
	return w.awaitFinalState(ctx, last)
}
