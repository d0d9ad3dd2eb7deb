// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strconv"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// mechanism is a part of the protocol that can be disabled, to check that an invariant depends on it.
type mechanism uint8

// The mechanisms.
const (
	noMechanism mechanism = iota
	precondition
	sameWrite
	claimFirst
	endUnderClaim
	readAfterClaim
	observedExpiry
	cancelInTime
	fence
	countFirst
	stableKey
	frozenBody
	claimKept
	ambiguousOutcome
	reportFirst
	collectionDelay
	reportFinal
	sourceRead
	requeueAfterRequest
	clearedLast
	repeatAfterSilence
	deletionResolve
	activationDelay
	restoredStatus
	memberClaim
	memberTrust
	groupCancellation
	memberFence
	groupRefusal
	mechanismCount
)

func (m mechanism) String() string {
	return [...]string{
		"nothing", "the precondition", "the intents in the same write", "the claim before the request", "the claim before finishing",
		"the read after the claim", "the observed expiry", "the timely cancellation", "the fence", "the count before the request",
		"the stable key", "the frozen body", "the retained claim", "the ambiguous outcome", "the report before the collection",
		"the collection delay", "the final report", "the read before an outbox is recreated", "the requeue after a request",
		"the ordering of a Cleared", "the repeat after an acknowledgement", "the deletion resolve", "the delay after a deletion",
		"the restored status", "the claim of each member", "the check of each member's claim", "the cancellation of a group",
		"the fence of each member", "the retry after a rejected group",
	}[m]
}

// describeAbsence describes the behaviour without the mechanism.
func (m mechanism) describeAbsence() string {
	return [...]string{
		"",
		"the status of an item is written without a resourceVersion",
		"a transition is committed without its intents",
		"a dispatcher sends a request without a claim",
		"an outbox is finished without a claim",
		"the cached outbox is trusted after a takeover",
		"a claim's expiry is computed from its renewTime and the local wall clock",
		"a request continues after its claim expires",
		"an outcome is written without a resourceVersion",
		"an attempt is counted when its outcome is recorded",
		"the key contains the attempt number",
		"the body is rendered when it is sent",
		"the claim is released after an ambiguous outcome",
		"a request without a response is recorded as rejected",
		"an outbox is collected before its terminal phase is reported",
		"an outbox is collected as soon as its terminal phase is reported",
		"a cached outbox reopens an intent that is reported as finished",
		"an outbox is recreated from a cached item",
		"an outbox is not requeued after its request",
		"a Cleared may be sent before the notification that it clears has finished",
		"the end of an acknowledgement causes no repeat",
		"an incident gets no deletion resolve",
		"a deletion resolve is sent as soon as the item is gone",
		"an item is restored without its status",
		"a member whose claim failed is listed",
		"only the first member's claim is checked before a grouped request",
		"only the first member's claim can cancel a grouped request",
		"only the first member's outcome is written with its resourceVersion",
		"the rejection of a grouped request is permanent for its members",
	}[m]
}

// sentPayload returns the idempotency key and body that a job sends.
func (m *model) sentPayload(s *state, p *delivery, k int) id {
	if m.off == stableKey {
		ob := m.boxes.get(p.box.c)
		return m.payloads.put(ob.Spec.IdempotencyKey + ":" + strconv.Itoa(int(p.num)) + " " + ob.Spec.Payload.Body)
	}
	if m.off == frozenBody {
		item := s.items[m.slots[k].item].cur
		return m.payloads.put(m.boxes.get(p.box.c).Spec.IdempotencyKey + " " + message.NewEvent(m.items.get(item), &m.itemInfo[item].intent[k]).JSON())
	}
	return m.outboxInfo[p.box.c].payload
}
