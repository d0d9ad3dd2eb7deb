// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// callsOf returns the requests with an outbox's idempotency key, in chronological order.
func (c *checker) callsOf(ob *v1alpha1.NotificationOutbox) []deliverytest.Call {
	return selectCalls(c.world.allCalls(), ob)
}

func selectCalls(calls []deliverytest.Call, ob *v1alpha1.NotificationOutbox) []deliverytest.Call {
	var out []deliverytest.Call
	for _, call := range calls {
		if call.Key == ob.Spec.IdempotencyKey {
			out = append(out, call)
		}
	}
	slices.SortStableFunc(out, func(a, b deliverytest.Call) int { return a.Time.Compare(b.Time) })
	return out
}

// checkOutboxHasIntent checks the second half of I2: an outbox that is sent was created after its intent was committed. An outbox
// that is never sent may have been created by another client.
func (c *checker) checkOutboxHasIntent(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	created := ob.first()
	if len(c.callsOf(created.obj)) == 0 {
		return
	}
	if isDeletionResolve(created.obj) {
		c.checkResolvedAfterDeletion(ob)
		return
	}
	for _, item := range c.history.items {
		for _, v := range item.versions {
			if v.rv >= created.rv || v.obj.UID != created.obj.Spec.WorkItemRef.UID {
				continue
			}
			for _, in := range v.obj.Status.Notifications {
				if in.OutboxName == created.obj.Name && in.IdempotencyKey == created.obj.Spec.IdempotencyKey {
					return
				}
			}
		}
	}
	c.addViolation("I2", "%s was sent, and no intent was committed before it was created", created.obj.Name)
}

// checkKeysUnique checks I3: every key that is sent belongs to exactly one outbox.
func (c *checker) checkKeysUnique() {
	owners := map[string]types.UID{}
	for _, ob := range sortByCreation(c.history.outboxes) {
		obj := ob.first().obj
		if other, taken := owners[obj.Spec.IdempotencyKey]; taken && len(c.callsOf(obj)) > 0 {
			c.addViolation("I3", "the outboxes %s and %s have the key %s", other, obj.UID, obj.Spec.IdempotencyKey)
		}
		owners[obj.Spec.IdempotencyKey] = obj.UID
	}
	for _, call := range c.world.allCalls() {
		if _, known := owners[call.Key]; !known {
			c.addViolation("I3", "a request has the key %q, which no outbox has", call.Key)
		}
	}
}

// checkPayloadFrozen checks I4: the spec never changes, and every request sends its body, or its entry if it is
// grouped, with the links signed.
func (c *checker) checkPayloadFrozen(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	spec := ob.first().obj.Spec
	sum := sha256.Sum256([]byte(spec.Payload.Body))
	if digest := "sha256:" + hex.EncodeToString(sum[:]); digest != spec.PayloadDigest && len(c.callsOf(ob.first().obj)) > 0 {
		c.addViolation("I4", "%s was sent with the digest %s, and its bytes have %s", ob.first().obj.Name, spec.PayloadDigest, digest)
	}
	for _, v := range ob.versions {
		if !equality.Semantic.DeepEqual(spec, v.obj.Spec) {
			c.addViolation("I4", "the spec of %s has changed", v.obj.Name)
		}
	}
	obj := ob.first().obj
	for _, call := range selectCalls(c.world.Calls, obj) {
		if !bytes.Equal(call.Body, c.signLinks(obj, spec.Payload.Body)) {
			c.addViolation("I4", "request %d with the key %s differs from the outbox's payload", call.NthForKey, call.Key)
		}
	}
	for _, call := range selectCalls(c.world.GroupedCalls, obj) {
		entry := spec.Payload.Entry
		if entry == nil || !bytes.Contains(call.Body, []byte(entry.Headline)) || !bytes.Contains(call.Body, c.signLinks(obj, entry.AnswerURL)) {
			c.addViolation("I4", "request %d with the key %s does not list the outbox's entry", call.NthForKey, call.Key)
		}
	}
}

// signLinks returns a part of an outbox's payload as it is sent.
func (c *checker) signLinks(ob *v1alpha1.NotificationOutbox, text string) []byte {
	if grant, ok := signedlink.GrantForOutbox(ob); ok {
		return grant.Sign([]byte(text), c.world.Keys)
	}
	return []byte(text)
}

func isFinished(st *v1alpha1.NotificationOutboxStatus) bool {
	return st.Phase != "" && st.Phase != v1alpha1.OutboxPending
}

// checkFencing checks I6: recorded results are not overwritten. The attempt count never decreases, an outcome is recorded
// once and by the attempt's holder, and only a manual decision changes a terminal phase.
func (c *checker) checkFencing(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	recorded := map[int32]v1alpha1.Attempt{}
	var before v1alpha1.NotificationOutboxStatus
	for _, v := range ob.versions {
		st, name := &v.obj.Status, v.obj.Name
		if st.Attempts < before.Attempts {
			c.addViolation("I6", "%s goes from %d attempts to %d", name, before.Attempts, st.Attempts)
		}
		decided := !equality.Semantic.DeepEqual(st.Decision, before.Decision)
		// A superseded outbox that cannot have been delivered may be requeued.
		revived := before.Phase == v1alpha1.OutboxSuperseded && maxEffects(&before) == 0 && st.Phase == v1alpha1.OutboxPending
		if isFinished(&before) && st.Phase != before.Phase && !decided && !revived {
			c.addViolation("I6", "%s was %s and becomes %s without a decision", name, before.Phase, st.Phase)
		}
		for _, a := range listAttempts(st) {
			was, known := recorded[a.Number]
			if known && (was.Holder != a.Holder || (was.Outcome != "" && was.Outcome != a.Outcome)) {
				c.addViolation("I6", "attempt %d of %s was %q by %s and becomes %q by %s", a.Number, name, was.Outcome, was.Holder, a.Outcome, a.Holder)
			}
			recorded[a.Number] = a
		}
		before = *st
	}
}

// listAttempts returns all attempts that a status lists.
func listAttempts(st *v1alpha1.NotificationOutboxStatus) []v1alpha1.Attempt {
	out := slices.Clone(st.History)
	if st.LastAttempt != nil {
		out = append(out, *st.LastAttempt)
	}
	return out
}

// checkAttemptsCounted checks I8: every request is counted before it is sent. The Lease counts the first one (see checkClaim), and
// the outbox counts the others.
func (c *checker) checkAttemptsCounted(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	calls := c.callsOf(ob.first().obj)
	if n := ob.last().obj.Status.Attempts; len(calls) > int(n) && !c.world.InProgress {
		c.addViolation("I8", "%s had %d requests, and %d attempts are counted", ob.first().obj.Name, len(calls), n)
	}
	for i, call := range calls[min(1, len(calls)):] {
		number := int32(i + 2)
		known := slices.ContainsFunc(ob.versions, func(v version[*v1alpha1.NotificationOutbox]) bool {
			a := v.obj.Status.LastAttempt
			return v.obj.Status.Attempts >= number && a != nil && a.StartTime != nil && !a.StartTime.After(call.Time)
		})
		if !known {
			c.addViolation("I8", "request %d with the key %s was sent before it was counted", number, call.Key)
		}
	}
}

// maxEffects returns the maximum number of effects that an outbox's attempts allow. Attempts that were dropped from the
// history may have had one.
func maxEffects(st *v1alpha1.NotificationOutboxStatus) int {
	n := int(st.Attempts)
	for _, a := range st.History {
		if a.Outcome == v1alpha1.OutcomeRejected {
			n--
		}
	}
	return n
}

// checkGuarantee checks I11: EffectivelyOnce is reported only for a provider that deduplicates by key, and only if there was at
// most one effect. It also checks I12: the outbox shows every possible duplicate.
func (c *checker) checkGuarantee(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	last := ob.last().obj
	if n := c.world.Effects[last.Spec.IdempotencyKey]; n > 1 && last.Status.Guarantee != v1alpha1.GuaranteeAtLeastOnce {
		c.addViolation("I11", "%s had %d effects and reports %s", last.Name, n, last.Status.Guarantee)
	}
	if last.Status.Phase == v1alpha1.OutboxSent && last.Status.Decision == nil && c.world.Effects != nil && c.world.Effects[last.Spec.IdempotencyKey] == 0 {
		c.addViolation("I12", "%s is Sent and had no effect", last.Name)
	}
	if n, shown := c.world.Effects[last.Spec.IdempotencyKey], maxEffects(&last.Status); n > shown && !c.world.InProgress {
		c.addViolation("I12", "%s had %d effects, and its attempts show %d", last.Name, n, shown)
	}
	for _, p := range c.history.providers {
		keyless := p.last().obj.Name == last.Spec.ProviderName &&
			!slices.ContainsFunc(p.versions, func(v version[*v1alpha1.NotificationProvider]) bool {
				return v.obj.Spec.Idempotency.Mode == v1alpha1.IdempotencyKeyed
			})
		if keyless && last.Status.Guarantee == v1alpha1.GuaranteeEffectivelyOnce {
			c.addViolation("I11", "%s reports EffectivelyOnce for a provider without idempotency keys", last.Name)
		}
	}
	if last.Status.Attempts > 0 && last.Status.Guarantee == "" {
		c.addViolation("I11", "%s was attempted and shows no guarantee", last.Name)
	}
}
