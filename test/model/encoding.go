// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"bytes"
	"crypto/sha256"
)

// sum is a 128-bit hash of a state's canonical encoding. States that differ only by swapping identical actors have the
// same sum.
type sum [16]byte

// encoder serializes states.
type encoder struct {
	m    *model
	b    []byte
	swap []byte
}

// sum hashes a state. Entrants have no identity, so they are sorted. Dispatcher identities appear in the objects that
// they wrote, so the state is also encoded with the identities swapped, and the smaller encoding is used. The clock is
// not normalized, because the remaining budget would distinguish shifted states anyway.
func (e *encoder) sum(s *state) sum {
	e.b = e.state(e.b[:0], s)
	least := e.b
	if e.m.isSymmetric() {
		other := *s
		other.dispatchers[0], other.dispatchers[1] = s.dispatchers[1], s.dispatchers[0]
		e.m.exchange(&other, true, noHolder)
		e.swap = e.state(e.swap[:0], &other)
		if bytes.Compare(e.swap, least) < 0 {
			least = e.swap
		}
	}
	digest := sha256.Sum256(least)
	return sum(digest[:16])
}

func (e *encoder) state(b []byte, s *state) []byte {
	l := &s.left
	b = append(b, byte(s.now>>8), byte(s.now), l.Ticks, l.Long, l.Crashes, l.LostCalls, l.LostWrites, l.Stalls, l.Stale, l.Rejections, l.Edits, l.Decisions, bit(s.provider))
	b = put(append(b, bit(s.isSilenced)), uint16(s.backup))
	for i := range e.m.itemCount {
		b = s.items[i].encode(b)
		b = append(b, s.begun[i], s.due[i])
	}
	for k := range e.m.slots {
		b = s.boxes[k].encode(b)
		b = s.leases[k].encode(b)
		f := &s.facts[k]
		b = append(b, bit(f.intended)|bit(f.created)<<1|bit(f.collected)<<2|bit(f.ambiguous)<<3, f.calls, f.effects, byte(f.attemptHolder), f.number)
		b = append(b, bit(f.isResolveSent)|bit(f.hasCreateFailed)<<1|byte(f.incident)<<2)
		b = put(b, uint16(f.storedPayload), uint16(f.storedAt), uint16(f.payload), uint16(f.barrier))
	}
	for d := range s.dispatchers {
		b = e.dispatcher(b, &s.dispatchers[d])
	}
	at := len(b)
	b = e.entrant(b, &s.entrants[0])
	middle := len(b)
	b = e.entrant(b, &s.entrants[1])
	if e.m.entrantSkew[0] == e.m.entrantSkew[1] && len(b)-middle == middle-at && bytes.Compare(b[at:middle], b[middle:]) > 0 {
		for j := range middle - at {
			b[at+j], b[middle+j] = b[middle+j], b[at+j]
		}
	}
	return b
}

func bit(v bool) byte {
	if v {
		return 1
	}
	return 0
}

func put(b []byte, vs ...uint16) []byte {
	for _, v := range vs {
		b = append(b, byte(v>>8), byte(v))
	}
	return b
}

func (r *register) encode(b []byte) []byte {
	b = put(b, uint16(r.cur), uint16(r.at))
	b = append(b, r.n)
	for j := range r.n {
		b = put(b, uint16(r.old[j]), uint16(r.oldAt[j]))
	}
	return b
}

// entrant encodes an entrant with a fixed length, so that two encodings can be swapped in place.
func (e *encoder) entrant(b []byte, w *entrant) []byte {
	for i := range e.m.itemCount {
		p := &w.p[i]
		b = append(b, w.behind.items[i], p.pc, bit(p.dirty)|bit(p.item.current)<<1|bit(p.missing)<<2|bit(p.committed)<<3, p.absent, p.todo, p.slot)
		b = put(b, uint16(p.timer), uint16(p.now), uint16(p.item.c), uint16(p.source))
		for k := range e.m.slots {
			b = put(b, uint16(p.boxes[k]))
		}
	}
	for k := range e.m.slots {
		b = append(b, w.behind.boxes[k])
	}
	return b
}

func (e *encoder) dispatcher(b []byte, w *dispatcher) []byte {
	b = append(b, bit(w.stalled))
	b = put(b, uint16(w.startedAt), uint16(w.pause))
	for i := range e.m.itemCount {
		b = append(b, w.behind.items[i])
	}
	for k := range e.m.slots {
		p := &w.d[k]
		b = append(b, w.behind.boxes[k], w.behind.leases[k], p.pc, p.lastSentAttempt)
		b = append(b, bit(p.dirty)|bit(p.hasUncachedLease)<<1|bit(p.confirmed)<<2|bit(p.created)<<3|bit(p.outboxRead)<<4|bit(p.frozen)<<5|bit(p.box.current)<<6|bit(p.lease.current)<<7)
		b = put(b, uint16(p.timer), uint16(p.since))
		if p.pc == idle {
			continue
		}
		b = append(b, byte(p.aim), byte(p.act), p.num, byte(p.res), p.renewal, byte(p.lost.holder), byte(p.group), e.m.ending(p.end))
		b = put(b, uint16(p.now), uint16(p.box.c), uint16(p.box.next), uint16(p.item), uint16(p.put), uint16(p.lease.c), uint16(p.lease.at),
			uint16(p.start), uint16(p.ends), uint16(p.startAt), uint16(p.resAt), uint16(p.renewalStart),
			uint16(p.lost.since), uint16(p.timeoutAt))
	}
	return b
}

// ending returns a small number that identifies end.
func (r *rules) ending(end ending) byte {
	n, ok := r.endings[end]
	if !ok {
		n = byte(len(r.endings))
		r.endings[end] = n
	}
	return n
}
