// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy/providerhealth"
)

// streak is the row of calls of this replica that a provider has refused since its last
// correction.
type streak struct {
	providerhealth.Streak
	corrected time.Time
}

// Refused notes that a provider refused a call, and returns the row of refusals that the call
// belongs to. A call from before the last correction of the provider does not count.
func (p *Store) Refused(provider *v1alpha1.NotificationProvider, refusal string, ob *v1alpha1.NotificationOutbox) providerhealth.Streak {
	p.mu.Lock()
	defer p.mu.Unlock()
	known, corrected := p.streaks[provider.UID], time.Time{}
	if last := providerhealth.LastCorrection(provider); last != nil {
		corrected = last.Time
	}
	if corrected.Before(known.corrected) {
		return providerhealth.Streak{}.With(refusal, ob.UID).From(ob.Namespace)
	}
	if known.corrected.Before(corrected) {
		known = streak{}
	}
	known = streak{Streak: known.With(refusal, ob.UID).From(ob.Namespace), corrected: corrected}
	p.streaks[provider.UID] = known
	return known.Streak
}

// RefusesAll tells whether a provider has refused different notifications in a row, and accepted none since.
func (p *Store) RefusesAll(provider *v1alpha1.NotificationProvider) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.streaks[provider.UID].General()
}

// AcceptedSince tells whether this replica knows of a call that a provider accepted and that was begun after a
// time.
func (p *Store) AcceptedSince(provider *v1alpha1.NotificationProvider, t *metav1.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return t == nil || p.accepted[provider.UID].After(t.Time)
}
