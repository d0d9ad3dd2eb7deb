// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package legacy

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy/providerhealth"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Reconciler drives a temporary copy of the previous health logic as the previous reconciler did.
type Reconciler struct {
	Identity string
	Pauses   *providerstate.Store
	gates    *gates
}

type job struct {
	outbox       *v1alpha1.NotificationOutbox
	item         *v1alpha1.WorkItem
	provider     *v1alpha1.NotificationProvider
	start        outbox.RunningAttempt
	secrets      string
	slot         *slot
	alone, again bool
}

// Job is an admitted request.
type Job = job

// New returns a Reconciler.
func New() *Reconciler {
	return &Reconciler{Identity: "a", Pauses: providerstate.NewStore(), gates: newGates(clock.RealClock{}, func(types.NamespacedName) {})}
}

// Gather returns the pause in force, whether the provider rejects everything, and whether it is probed.
func (r *Reconciler) Gather(p *v1alpha1.NotificationProvider) (*v1alpha1.ProviderPause, bool, bool) {
	return r.gates.heard(p, r.Pauses.InForce(p, time.Now())), r.Pauses.RefusesAll(p), providerhealth.Probed(p, r.Pauses.Known(p))
}

// Admit returns a job or a wait, and the value of the breaker metric.
func (r *Reconciler) Admit(f outbox.Facts, start outbox.RunningAttempt) (*Job, time.Duration, bool) {
	last := r.Pauses.Known(f.Provider)
	s, wait := r.gates.take(f.Provider, candidate{}, providerhealth.CallsAtOnce(f.Provider, last))
	r.gates.endPass(types.NamespacedName{})
	if s == nil {
		return nil, wait, r.gates.gauge
	}
	s.begin()
	j := &job{outbox: f.Outbox, provider: f.Provider, start: start, slot: s}
	if providerhealth.Alone(f.Outbox, f.Provider, last) {
		j.alone = f.Provider.Spec.SharedWith == nil || r.Pauses.AcceptedSince(f.Provider, f.Outbox.Status.LastAttempt.StartTime)
		j.again = !j.alone
	}
	return j, 0, r.gates.gauge
}

// Finish ends a request.
func (r *Reconciler) Finish(j *Job, res outcome.Result) outcome.Result {
	defer j.slot.done(res)
	return r.learn(j, res, time.Now())
}

// Abort releases the slot without a request.
func (r *Reconciler) Abort(j *Job) { j.slot.unused() }

// Overhear observes another replica's attempt.
func (r *Reconciler) Overhear(f outbox.Facts) { r.overhear(f) }
