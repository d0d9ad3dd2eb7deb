// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

func TestTrimKeepsWhatDecisionsNeed(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxSent, v1alpha1.OutboxHeld, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxSuperseded} {
		item, in, stored := newItemAndOutbox(makeProvider().Obj())
		stored.Spec.TransitionTime = nil // As in release 1.
		stored.Status = v1alpha1.NotificationOutboxStatus{Phase: phase, Attempts: 2, Receipt: "1.2", FinishedTime: metaTime(noon), History: []v1alpha1.Attempt{
			{Number: 1, Recipient: "ada", Outcome: v1alpha1.OutcomeAmbiguous}, {Number: 2, Recipient: "bob", Outcome: v1alpha1.OutcomeRejected},
		}}
		observe := func(ob *v1alpha1.NotificationOutbox) []any {
			at, isKnown := outbox.TransitionTime(ob)
			decision := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Now: noon})
			return []any{at, isKnown, decision, outbox.MatchesIntent(ob, item, in), outbox.DeliveredTo(ob), apiutil.MayHaveArrived(ob), ob.Status.Receipt}
		}
		cached := stored.DeepCopy()
		for range 2 {
			if !outbox.Trim(cached) || cached.Spec.Payload.Body != "" {
				t.Fatalf("a %s outbox keeps its payload", phase)
			}
			if diff := cmp.Diff(observe(stored), observe(cached)); diff != "" {
				t.Errorf("%s (-stored +trimmed):\n%s", phase, diff)
			}
		}
		if phase != v1alpha1.OutboxSent && !cmp.Equal(stored.Status, cached.Status) {
			t.Errorf("the status of a %s outbox, which may be written again, is incomplete", phase)
		}
	}
}

func TestTrimDoesNotHideAForgedPayload(t *testing.T) {
	t.Parallel()
	for _, digest := range []string{apiutil.Hash("other"), apiutil.Hash(""), ""} {
		item, in, ob := newItemAndOutbox(makeProvider().Obj())
		ob.Spec.PayloadDigest, ob.Status.Phase = digest, v1alpha1.OutboxSent
		outbox.Trim(ob)
		if outbox.MatchesIntent(ob, item, in) {
			t.Errorf("the digest %q is accepted", digest)
		}
	}
}

func TestTrimSkipsAnUnfinishedOutbox(t *testing.T) {
	t.Parallel()
	_, _, stored := newItemAndOutbox(makeProvider().Obj())
	if cached := stored.DeepCopy(); outbox.Trim(cached) || !cmp.Equal(stored, cached) {
		t.Errorf("the outbox became %+v", cached)
	}
}
