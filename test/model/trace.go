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
	s := x.m.first()
	x.m.runNoOpReconciles(&s)
	var lines []string
	for _, p := range slices.Backward(path) {
		var nth uint16
		var after state
		var st step
		x.m.next(&s, func(made step, n *state) {
			if nth++; nth == p {
				st, after = made, *n
			}
		})
		x.m.runNoOpReconciles(&after)
		lines = append(lines, x.m.describeStep(st, &s, &after))
		s = after
	}
	switch {
	case last != nil:
		x.m.violation = ""
		told := false
		x.m.next(&s, func(made step, n *state) {
			if made == *last && !told {
				told = true
				lines = append(lines, x.m.describeStep(made, &s, n))
			}
		})
	case drain:
		lines = append(lines, "-- from here on nothing fails, and everybody is answered:")
		x.m.drain(&s, &x.enc, drained{}, func(st step, before, after *state) {
			if told := x.m.describeStep(st, before, after); len(lines) < 80 && st.what != ticks || strings.Contains(told, "; ") {
				lines = append(lines, told)
			}
		})
	}
	return lines
}

// describeStep describes a step and what it changed.
func (m *model) describeStep(st step, before, after *state) string {
	changes := m.changes(before, after)
	line := fmt.Sprintf("%4ds  %-8s %s", before.now-dawn, m.actorName(st.actor), m.describeAction(st, before))
	if len(changes) > 0 {
		line += "  =>  " + strings.Join(changes, "; ")
	}
	return line
}

func (m *model) actorName(a uint8) string {
	return [...]string{"e1", "e2", "d1", "d2", "user", "provider", "world"}[a]
}

var requestNames = map[uint8]string{
	toObserve: "reads the outbox from the API server", toCommit: "writes the item's status",
	toSource: "reads the item from the API server", toCreate: "creates the outbox", toFind: "reads the outbox that exists",
	toReport: "writes what is left to say to the item's status", toWrite: "writes what the outbox waits for",
	toConfirm: "reads the item from the API server", toSeeHidden: "reads the Lease from the API server", toClaim: "writes the Lease",
	toReread: "reads the outbox from the API server after its claim", toBegin: "counts the attempt in the outbox",
	toEnd: "ends the outbox without a call", toDecide: "carries out the person's decision", toUnannotate: "removes the person's decision",
	toDelete: "deletes the outbox", toRevive: "reads the item, because the outbox may be sent after all", toLaunch: "checks its claim and calls", toSend: "calls", toRecord: "writes the outcome to the outbox",
	toRebase: "reads the outbox because its write conflicted",
}

// describeAction describes what a step does.
func (m *model) describeAction(st step, before *state) string {
	about := ""
	if len(m.slots) > 1 || m.itemCount > 1 {
		about = fmt.Sprintf(" [%d]", st.index+1)
	}
	switch st.what {
	case reconciles:
		words := "looks at its cache"
		if st.stale > 0 {
			words = "looks at its cache, which is behind"
		}
		return words + about
	case requests:
		return requestNames[st.pc] + [...]string{"", ", and the answer is lost", ", which fails"}[st.apiResult] + about
	case crashes:
		words := "crashes and starts anew; its former identity is \"gone\""
		if st.actor < actorDispatcher {
			words = "crashes and starts anew"
		}
		if st.yes {
			words += "; its call had an effect"
		}
		return words
	case resumes:
		return "goes on"
	case stalls:
		if before.dispatchers[st.actor-actorDispatcher].d[st.index].pc == toLaunch {
			return "checks its claim and is frozen before it calls" + about
		}
		return "is frozen in its call" + about
	case getsResponse, cancels:
		return m.resultName(st) + about
	case renews:
		words := "renews its claim"
		if before.dispatchers[st.actor-actorDispatcher].d[st.index].renewal == renewalRead {
			words = "reads the Lease because its renewal conflicted"
		}
		return words + [...]string{"", ", and the answer is lost", ", which fails"}[st.apiResult] + about
	case ticks, longTicks:
		return "time goes on"
	case edits:
		return edit(st.arg).String() + about
	case decides:
		return "decides " + string(m.decisions[st.arg]) + about
	case providerComes:
		return "the provider is created"
	case collects:
		return "the garbage collector deletes the Lease" + about
	}
	return "?"
}

func (m *model) resultName(st step) string {
	effect := ", without an effect"
	if st.yes {
		effect = ", with an effect"
	}
	switch result(st.arg) {
	case cancelled:
		return "cancels its call because its claim ends" + effect
	case responseLost:
		return "gets no answer to its call" + effect
	case accepted:
		return "is answered 200"
	case firstRejection:
	}
	return fmt.Sprintf("is answered %d", m.rejectionStatuses[st.arg-uint8(firstRejection)])
}

// changes says what differs between two states of the world.
func (m *model) changes(before, after *state) (out []string) {
	if before.now != after.now {
		out = append(out, fmt.Sprintf("it is %d s", after.now-dawn))
	}
	for i := range m.itemCount {
		if b, a := before.items[i].cur, after.items[i].cur; b != a {
			out = append(out, "item "+m.itemWords(a))
		}
	}
	for k := range m.slots {
		name := ""
		if len(m.slots) > 1 {
			name = fmt.Sprintf(" [%d]", k+1)
		}
		if b, a := before.leases[k].cur, after.leases[k].cur; b != a || before.leases[k].at != after.leases[k].at {
			out = append(out, "Lease"+name+" "+m.leaseWords(a))
		}
		if b, a := before.boxes[k].cur, after.boxes[k].cur; b != a {
			out = append(out, "outbox"+name+" "+m.boxWords(a))
		}
		b, a := &before.facts[k], &after.facts[k]
		if b.calls != a.calls {
			out = append(out, fmt.Sprintf("call %d%s is under way", a.calls, name))
		}
		if b.effects != a.effects {
			out = append(out, fmt.Sprintf("effect %d%s", a.effects, name))
		}
	}
	return out
}

func (m *model) itemWords(c id) string {
	info := &m.itemInfo[c]
	words := fmt.Sprintf("%s, occurrence %d", info.phase, info.occurrence)
	if info.phase == "" {
		words = "without a status"
	}
	for k := range m.slots {
		if in := info.intent[k]; info.intents&(1<<k) != 0 {
			words += ", intent " + string(in.Phase)
		}
	}
	return words
}

func (m *model) leaseWords(c id) string {
	if c == 0 {
		return "is gone"
	}
	return "is " + holderNames[m.leaseInfo[c].holder] + "'s"
}

func (m *model) boxWords(c id) string {
	if c == 0 {
		return "is gone"
	}
	info := &m.boxInfo[c]
	phase := string(info.phase)
	if phase == "" {
		phase = "Pending"
	}
	words := fmt.Sprintf("%s, %d attempts", phase, info.attempts)
	if info.number > 0 {
		o := string(info.outcome)
		if o == "" {
			o = "running"
		}
		words += fmt.Sprintf(" (the last by %s: %s)", holderNames[info.holder], o)
	}
	if info.annotated {
		words += ", annotated with a decision"
	}
	return words
}
