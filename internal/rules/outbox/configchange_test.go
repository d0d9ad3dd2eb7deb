// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// providerChangedAt returns a provider that was created and last changed at these times; zero means never.
func providerChangedAt(created, at time.Time) *v1alpha1.NotificationProvider {
	p := makeProvider().Obj()
	p.CreationTimestamp = metav1.Time{Time: created}
	if !at.IsZero() {
		p.Status.Correction = &v1alpha1.ProviderCorrection{Time: metaTime(at)}
	}
	return p
}

// An outbox that was attempted before the last configuration change is due at once, regardless of its backoff. This
// applies only once, because the next attempt records the change.
func TestOutboxIsDueAfterAConfigurationChange(t *testing.T) {
	t.Parallel()
	before := providerChangedAt(noon.Add(-time.Hour), time.Time{})
	after := providerChangedAt(noon.Add(-time.Hour), noon.Add(time.Minute))
	item, _, _ := newItemAndOutbox(before)
	ob, start := startAttempts(before, 1)
	ob.Status = outbox.RecordOutcome(ob, before, start, httpcall.FromStatus(429), noon, noon)
	ob.Status.NextAttemptTime = metaTime(noon.Add(8 * time.Minute))
	now := noon.Add(time.Minute)
	act := func(ob *v1alpha1.NotificationOutbox, p *v1alpha1.NotificationProvider) outbox.Action {
		return outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: p, Now: now}).Action
	}
	if got := act(ob, before); got != outbox.Wait {
		t.Errorf("without a configuration change: action %d, want Wait", got)
	}
	if got := act(ob, after); got != outbox.Attempt {
		t.Errorf("after a configuration change: action %d, want Attempt", got)
	}
	old := ob.DeepCopy()
	old.Status.ObservedCorrectionTime = nil // An older version wrote it.
	if act(old, before) != outbox.Wait || act(old, after) != outbox.Attempt {
		t.Error("an attempt by an older version must be compared by its time")
	}
	again := ob.DeepCopy()
	again.Status = outbox.RecordOutcome(ob, after, outbox.RunningAttempt{Number: 2, Holder: "a", At: now}, httpcall.FromStatus(429), now, now)
	again.Status.NextAttemptTime = metaTime(noon.Add(8 * time.Minute))
	if got := act(again, after); got != outbox.Wait {
		t.Errorf("rejected again: action %d, want Wait", got)
	}
	if got := act(again, before); got != outbox.Wait {
		t.Errorf("with a provider from a stale cache: action %d, want Wait", got)
	}
}
