// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"strings"
)

// trace returns the shortest path to a state, one line per step, followed by the step or the drain that violates an
// invariant.
func (x *explorer) trace(n uint32, last *step, drain bool) []string {
	var path []uint16
	for ; n != 0; n = x.origin[n].from {
		path = append(path, x.origin[n].nth)
	}
	s := x.m.initialState()
	x.m.runNoOpReconciles(&s)
	var lines []string
	for _, p := range slices.Backward(path) {
		var nth uint16
		var after state
		var st step
		x.m.next(&s, func(taken step, n *state) {
			nth++
			if nth == p {
				st, after = taken, *n
			}
		})
		x.m.runNoOpReconciles(&after)
		lines = append(lines, x.m.describeStep(st, &s, &after))
		s = after
	}
	switch {
	case last != nil:
		x.m.violation = ""
		described := false
		x.m.next(&s, func(taken step, n *state) {
			if taken == *last && !described {
				described = true
				lines = append(lines, x.m.describeStep(taken, &s, n))
			}
		})
	case drain:
		lines = append(lines, "-- from here on there are no faults, and every request succeeds:")
		x.m.drain(&s, &x.enc, drained{}, func(st step, before, after *state) {
			if line := x.m.describeStep(st, before, after); (len(lines) < 80 && st.what != ticks) || strings.Contains(line, "; ") {
				lines = append(lines, line)
			}
		})
	}
	return lines
}

// describeStep describes a step and what it changed.
func (m *model) describeStep(st step, before, after *state) string {
	describeChanges := m.describeChanges(before, after)
	line := fmt.Sprintf("%4ds  %-8s %s", before.now-startTime, m.actorName(st.actor), m.describeAction(st, before))
	if len(describeChanges) > 0 {
		line += "  =>  " + strings.Join(describeChanges, "; ")
	}
	return line
}

func (m *model) actorName(a uint8) string {
	return [...]string{"e1", "e2", "d1", "d2", "user", "provider", "world"}[a]
}

var requestNames = map[uint8]string{
	toObserve: "reads the outbox from the API server", toCommit: "writes the item's status",
	toConfirmIncident: "reads the item to confirm its incident", toCreateResolve: "creates the deletion resolve",
	toSource: "reads the item from the API server", toCreate: "creates the outbox", toFind: "reads the existing outbox",
	toReport: "writes the remaining changes to the item's status", toWrite: "writes why the outbox is waiting",
	toConfirm: "reads the item from the API server", toReadLease: "reads the Lease from the API server", toClaim: "writes the Lease",
	toReread: "reads the outbox from the API server after its claim", toBegin: "counts the attempt in the outbox",
	toEnd: "finishes the outbox without a request", toDecide: "applies the manual decision",
	toUnannotate: "removes the manual decision",
	toDelete:     "deletes the outbox", toRevive: "reads the item, because the outbox may have to be requeued",
	toLaunch: "checks its claim and sends the request", toSend: "sends the request", toRecord: "writes the outcome to the outbox",
	toRebase: "reads the outbox because its write conflicted",
}

// describeAction describes what a step does.
func (m *model) describeAction(st step, before *state) string {
	suffix := ""
	if len(m.slots) > 1 || m.itemCount > 1 {
		suffix = fmt.Sprintf(" [%d]", st.index+1)
	}
	switch st.what {
	case reconciles:
		text := "reconciles"
		if st.stale > 0 {
			text = "reconciles from a stale cache"
		}
		return text + suffix
	case closesWindow:
		return "reconciles the members of a group"
	case requests:
		return requestNames[st.pc] + [...]string{"", ", and the response is lost", ", which fails"}[st.apiResult] + suffix
	case crashes:
		text := "crashes and restarts; its former identity is \"gone\""
		if st.actor < actorDispatcher {
			text = "crashes and restarts"
		}
		if st.hadEffect {
			text += "; its request had an effect"
		}
		return text
	case resumes:
		return "resumes"
	case stalls:
		if before.dispatchers[st.actor-actorDispatcher].d[st.index].pc == toLaunch {
			return "checks its claim and freezes before it sends the request" + suffix
		}
		return "freezes during its request" + suffix
	case getsResponse, cancels:
		return m.resultName(st) + suffix
	case renews:
		text := "renews its claim"
		if before.dispatchers[st.actor-actorDispatcher].d[st.index].renewal == renewalRead {
			text = "reads the Lease because its renewal conflicted"
		}
		return text + [...]string{"", ", and the response is lost", ", which fails"}[st.apiResult] + suffix
	case ticks, longTicks:
		return "time advances"
	case edits:
		return edit(st.arg).String() + suffix
	case decides:
		return "decides " + string(m.decisions[st.arg]) + suffix
	case providerCreated:
		return "the provider is created"
	case collects:
		return "the garbage collector runs" + suffix
	}
	return "?"
}

func (m *model) resultName(st step) string {
	effect := ", without an effect"
	if st.hadEffect {
		effect = ", with an effect"
	}
	switch result(st.arg) {
	case cancelled:
		return "cancels its request because it times out or its claim is expiring" + effect
	case responseLost:
		return "gets no response to its request" + effect
	case accepted:
		return "receives HTTP 200"
	case firstRejection:
	}
	return fmt.Sprintf("receives HTTP %d", m.rejectionStatuses[st.arg-uint8(firstRejection)])
}

// describeChanges describes the differences between two states.
func (m *model) describeChanges(before, after *state) (out []string) {
	if before.now != after.now {
		out = append(out, fmt.Sprintf("it is %d s", after.now-startTime))
	}
	for i := range m.itemCount {
		if b, a := before.items[i].cur, after.items[i].cur; b != a {
			out = append(out, "item "+m.describeItem(a))
		}
	}
	for k := range m.slots {
		name := ""
		if len(m.slots) > 1 {
			name = fmt.Sprintf(" [%d]", k+1)
		}
		if b, a := before.leases[k].cur, after.leases[k].cur; b != a || before.leases[k].at != after.leases[k].at {
			out = append(out, "Lease"+name+" "+m.describeLease(a))
		}
		if b, a := before.boxes[k].cur, after.boxes[k].cur; b != a {
			out = append(out, "outbox"+name+" "+m.describeOutbox(a))
		}
		b, a := &before.facts[k], &after.facts[k]
		if b.calls != a.calls {
			out = append(out, fmt.Sprintf("request %d%s is in flight", a.calls, name))
		}
		if b.effects != a.effects {
			out = append(out, fmt.Sprintf("effect %d%s", a.effects, name))
		}
	}
	return out
}

func (m *model) describeItem(c id) string {
	if c == 0 {
		return "is deleted"
	}
	info := &m.itemInfo[c]
	text := fmt.Sprintf("%s, occurrence %d", info.phase, info.occurrence)
	if info.phase == "" {
		text = "without a status"
	}
	for k := range m.slots {
		if in := info.intent[k]; info.intents&(1<<k) != 0 {
			text += ", intent " + string(in.Phase)
		}
	}
	return text
}

func (m *model) describeLease(c id) string {
	if c == 0 {
		return "is deleted"
	}
	return "is held by " + holderNames[m.leaseInfo[c].holder]
}

func (m *model) describeOutbox(c id) string {
	if c == 0 {
		return "is deleted"
	}
	info := &m.outboxInfo[c]
	phase := string(info.phase)
	if phase == "" {
		phase = "Pending"
	}
	text := fmt.Sprintf("%s, %d attempts", phase, info.attempts)
	if info.number > 0 {
		o := string(info.outcome)
		if o == "" {
			o = "running"
		}
		text += fmt.Sprintf(" (the last by %s: %s)", holderNames[info.holder], o)
	}
	if info.annotated {
		text += ", annotated with a decision"
	}
	return text
}
