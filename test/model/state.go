// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// instant is a time in seconds; 0 is none. The clock begins at dawn.
type instant uint16

const startTime instant = 1000

// id is the number of a content in a pool; 0 is none.
type id uint16

// who is the identity of a dispatcher as it stands in Leases and attempts. A process
// that crashed is gone, and the one that takes its place has an identity of its own:
// which of the dead somebody was makes no difference to anybody.
type holderID uint8

// The identities: no holder, the two dispatchers, a crashed one, and the name that the production code uses for an
// unknown holder.
const (
	noHolder holderID = iota
	first
	second
	gone
	unknown
)

var holderNames = [...]string{"", "d1", "d2", "gone", "unknown"}

// register is one object of the API server. cur is its newest version; old are former
// ones that a stale cache may still show, the newest last, each with the time at which
// it was written. They are kept only as long as the budget allows a stale read.
type register struct {
	cur   id
	at    instant
	n     uint8
	old   [maxOld]id
	oldAt [maxOld]instant
}

// view is an object as somebody read it: its content, whether that is still the
// newest version, when it was written, and when the version after it was.
type view struct {
	c        id
	current  bool
	at, next instant
}

// newest is what a read from the API server gives.
func (r *register) newest() view { return view{c: r.cur, current: true, at: r.at} }

// back is the version that is b versions older than the newest.
func (r *register) back(b uint8) view {
	if b == 0 {
		return r.newest()
	}
	i := r.n - b
	next := r.at
	if b > 1 {
		next = r.oldAt[i+1]
	}
	return view{c: r.old[i], at: r.oldAt[i], next: next}
}

// behind says for each object by how many versions a process's cache may be behind.
// Caches only move forward.
type behind struct {
	items  [maxItems]uint8
	boxes  [maxSlots]uint8
	leases [maxSlots]uint8
}

// entrant is a process that runs the WorkItem controller.
type entrant struct {
	behind behind
	p      [maxItems]reconciliation
}

// dispatcher is a process that runs the dispatcher.
type dispatcher struct {
	behind behind
	// born is when the process started: it cannot have watched a Lease for longer.
	startedAt instant
	// stalled tells that the process is frozen.
	stalled bool
	// pause is what it knows of the provider's pause.
	pause id
	d     [maxSlots]delivery
}

// lost mirrors outbox.LostAttempt: the holder of an attempt that was never recorded.
type lost struct {
	holder holderID
	since  instant
}

// fact is what is true of a notification, whoever knows it: invariants speak of it, no
// actor reads it.
type fact struct {
	// intended tells that its intent was committed, made that its outbox was created,
	// collected that it was deleted again.
	intended, created, collected bool
	// calls and effects are how many there were.
	calls, effects uint8
	// kept and keptAt are what the provider keeps of the call that had the last effect.
	storedPayload id
	storedAt      instant
	// words is what the first call sent: key and body.
	payload id
	// barrier is when the last claim runs out under which a call was made whose outcome
	// is not definite; unclear tells that there is such a call.
	barrier   instant
	ambiguous bool
	// beginner and number say which attempt was begun last.
	attemptHolder holderID
	number        uint8
}

// state is the whole world at one instant.
type state struct {
	now      instant
	left     budget
	provider bool
	items    [maxItems]register
	boxes    [maxSlots]register
	leases   [maxSlots]register
	// begun has a bit for each occurrence that was begun, due counts the due times that
	// an item has had.
	begun, due  [maxItems]uint8
	facts       [maxSlots]fact
	entrants    [2]entrant
	dispatchers [2]dispatcher
}

// self is the identity of a dispatcher.
func self(d int) holderID { return holderID(d + 1) }

// kind is a kind of object.
type kind uint8

// The kinds of which there are caches.
const (
	itemKind kind = iota
	boxKind
	leaseKind
)

// of is by how many versions one object's cache may be behind.
func (b *behind) of(of kind, i int) *uint8 {
	switch of {
	case itemKind:
		return &b.items[i]
	case boxKind:
		return &b.boxes[i]
	case leaseKind:
		return &b.leases[i]
	}
	return nil
}

func (s *state) register(of kind, i int) *register {
	switch of {
	case itemKind:
		return &s.items[i]
	case boxKind:
		return &s.boxes[i]
	case leaseKind:
		return &s.leases[i]
	}
	return nil
}

// caches calls f for what each process that watches an object is behind.
func (s *state) caches(of kind, i int, f func(*uint8)) {
	if of != leaseKind {
		for e := range s.entrants {
			f(s.entrants[e].behind.of(of, i))
		}
	}
	for d := range s.dispatchers {
		f(s.dispatchers[d].behind.of(of, i))
	}
}

// write puts a new version into a register; every cache falls behind by one.
func (s *state) write(of kind, i int, c id) {
	r := s.register(of, i)
	if s.left.Stale > 0 {
		if r.n == maxOld {
			copy(r.old[:], r.old[1:])
			copy(r.oldAt[:], r.oldAt[1:])
			r.n--
		}
		r.old[r.n], r.oldAt[r.n] = r.cur, r.at
		r.n++
		s.caches(of, i, func(b *uint8) { *b = min(*b+1, r.n) })
	}
	r.cur, r.at = c, s.now
}

// trim forgets former versions that no cache can show any more.
func (s *state) trim() {
	for i := range s.items {
		s.trimOne(itemKind, i)
	}
	for k := range s.boxes {
		s.trimOne(boxKind, k)
		s.trimOne(leaseKind, k)
	}
}

func (s *state) trimOne(of kind, i int) {
	r := s.register(of, i)
	if r.n == 0 {
		return
	}
	var most uint8
	s.caches(of, i, func(b *uint8) {
		if s.left.Stale == 0 {
			*b = 0
		}
		most = max(most, *b)
	})
	drop := r.n - most
	copy(r.old[:], r.old[drop:r.n])
	copy(r.oldAt[:], r.oldAt[drop:r.n])
	for j := most; j < r.n; j++ {
		r.old[j], r.oldAt[j] = 0, 0
	}
	r.n = most
}
