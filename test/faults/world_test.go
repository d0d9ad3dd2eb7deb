// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// within is how long a world may take. One that passes takes a few seconds; the limit only
// ends one that has failed.
const worldTimeout = 3 * time.Minute

// claimFor is how long a claim lasts: long enough for a machine that is busy with many
// worlds to renew it in time, and short enough for thousands that wait for its end.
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
	// crashed are the identities of the managers that are gone.
	crashed map[string]bool
	// gate holds the provider's answer in the scenario that wants it.
	gate *wire.Gate
	// workspace is where the item is told in Slack.
	workspace *channels.Workspace
	// later is the provider that comes late.
	lateProvider *v1alpha1.NotificationProvider
}

func newWorld(t *testing.T, worlds *points.Worlds, s *scenario, dialect deliverytest.Dialect) *world {
	t.Helper()
	w := &world{
		World: worlds.New(t, s.name), t: t, worlds: worlds, scenario: s, dialect: dialect,
		endpoints: map[string]*deliverytest.Endpoint{}, crashed: map[string]bool{}, gate: wire.NewGate(),
	}
	t.Cleanup(w.gate.Open) // Nobody is left to wait for it.
	return w
}

// provider opens the endpoint of a provider and returns the object, which is not created.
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

// secret creates a Secret with one value, and returns where that is.
func (w *world) secret(name, value string) v1alpha1.SecretSource {
	w.t.Helper()
	w.Create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: name}, StringData: map[string]string{"key": value}})
	return v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: "key"}}
}

// patch changes an object, whoever else does.
func (w *world) patch(obj client.Object, name, patch string) error {
	obj.SetNamespace(w.Namespace)
	obj.SetName(name)
	// People do not end with the test of a script that is still running.
	ctx, stop := framework.CleanupContext()
	defer stop()
	return w.Client.Patch(ctx, obj, client.RawPatch("application/merge-patch+json", []byte(patch)))
}

// changeItem changes the spec of the item.
func (w *world) changeItem(spec string) error {
	return w.patch(&v1alpha1.WorkItem{}, itemName, `{"spec":`+spec+`}`)
}

// due sets the due time of the item, from now.
func (w *world) setDueIn(in time.Duration) error {
	return w.changeItem(fmt.Sprintf(`{"dueTime":%q}`, wrappers.DueTime(time.Now().Add(in)).Format(time.RFC3339)))
}

// decide puts a person's decision on an outbox.
func (w *world) decide(name string, action v1alpha1.DecisionAction) error {
	ctx, stop := context.WithTimeout(w.t.Context(), worldTimeout)
	defer stop()
	// What the board shows of one kind can be ahead of what it shows of another.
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
		`{"metadata":{"annotations":{%q:%q,%q:"a person has looked at it",%q:"a person"}}}`,
		v1alpha1.AnnotationDecision, action, v1alpha1.AnnotationDecisionReason, v1alpha1.AnnotationDecisionBy))
}

// act does what people do, one thing after the other, until ctx ends.
func (w *world) runActions(ctx context.Context) error {
	for _, a := range w.scenario.actions {
		if _, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, a.when); err != nil {
			return fmt.Errorf("waiting to %s: %w", a.description, err)
		}
		w.Journal.Add("people %s", a.description)
		if err := a.do(w); err != nil {
			return fmt.Errorf("trying to %s: %w", a.description, err)
		}
	}
	return nil
}

// live runs the scenario to its end, with a trap if there is one. An error means that it
// did not get there.
func (w *world) runScenario(trap *points.Trap) (*points.Manager, error) {
	limited, stop := context.WithTimeoutCause(w.t.Context(), worldTimeout, fmt.Errorf("not within %s", worldTimeout))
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
			cancel(err) // Without people the trap may never be reached.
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
				w.scenario.afterCrash(w, trap.Point)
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

// quiet waits until everything has ended as the scenario says.
func (w *world) awaitFinalState(ctx context.Context, last *points.Manager) error {
	if _, err := w.worlds.ObjectCache.Wait(ctx, w.Namespace, w.scenario.finalState.check); err != nil {
		return fmt.Errorf("the end is not reached: %w", err)
	}
	if err := w.Ledger.WaitEnded(ctx); err != nil {
		return err
	}
	return last.Ended()
}

// late has the last request of a crashed process arrive now, and waits for the end again.
func (w *world) deliverLateRequest(ctx context.Context, trap *points.Trap, last *points.Manager) error {
	status, err := trap.Deliver()
	if err != nil {
		return err
	}
	w.Journal.Add("the late request is answered %d", status)
	if err := w.worlds.CatchUp(ctx, w.Namespace); err != nil {
		return err
	}
	return w.awaitFinalState(ctx, last)
}
