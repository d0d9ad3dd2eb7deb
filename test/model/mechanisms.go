// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strconv"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// mechanism is one that can be left out, to see that an invariant breaks without it.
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
	mechanismCount // How many there are.
)

func (m mechanism) String() string {
	return [...]string{
		"nothing", "the precondition", "the intents in the same write", "the claim before the call", "the claim before an end",
		"the read after the claim", "the watched expiry", "the cancellation in time", "the fence", "the count before the call",
		"the stable key", "the frozen body", "the claim kept in doubt", "the ambiguous outcome", "the report before the collection",
		"the time between report and collection", "the final report", "the read before an outbox is made again", "the wake-up after a call", "the wait of a Cleared",
	}[m]
}

// instead says what happens without the mechanism.
func (m mechanism) describeAbsence() string {
	return [...]string{
		"",
		"the status of an item is written whatever version was read",
		"a transition is committed without its intents",
		"a dispatcher calls without a claim",
		"an outbox is ended without a claim",
		"what the cache showed is believed after a takeover",
		"a claim has run out when its renewTime says so by one's own wall clock",
		"a call goes on although its claim runs out",
		"an outcome is written whatever version the outbox has",
		"an attempt is counted when its outcome is recorded",
		"the key has the number of the attempt in it",
		"the body is rendered when it is sent",
		"the claim is released after an ambiguous outcome",
		"a call without an answer is recorded as rejected",
		"an outbox is collected before its end is reported",
		"an outbox is collected as soon as its end is reported",
		"a cached outbox opens an intent again whose end was reported",
		"an outbox is made again from a cached item",
		"nobody looks at an outbox again when its call has ended",
		"a Cleared may be sent before what it clears has ended",
	}[m]
}

// sentWords is what a call sends: the key and the body of the outbox, as the job has it.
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
