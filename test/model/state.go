// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// instant is a time in seconds, or 0 if unset. The clock starts at startTime.
type instant uint16

const startTime instant = 1000

// id identifies a value in a pool, or no value if it is 0.
type id uint16

// holderID is a dispatcher's identity in Leases and attempts. A crashed process is replaced by one with a new identity.
// All crashed processes share the identity gone, because nothing distinguishes between them.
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

// register is one object in the API server. cur is its latest version. old holds the previous versions that a stale
// cache may still return, oldest first, and oldAt when each was written. They are kept only while the budget allows a
// stale read.
type register struct {
	cur   id
	at    instant
	n     uint8
	old   [maxOld]id
	oldAt [maxOld]instant
}

// view is an object as a process read it: its content, whether that is still the latest version, and when this version
// and the next were written.
type view struct {
	c        id
	current  bool
	at, next instant
}

// newest returns the result of a read from the API server.
func (r *register) newest() view { return view{c: r.cur, current: true, at: r.at} }

// back returns the version that is b versions older than the latest.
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

// behind records for each object by how many versions a process's cache may lag. Caches only move forward.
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
	// startedAt is when the process started. It cannot have observed a Lease before that.
	startedAt instant
	// stalled is true while the process is frozen.
	stalled bool
	// pause is the provider's pause as this process knows it.
	pause id
	d     [maxSlots]delivery
}

// lost mirrors outbox.LostAttempt: the holder of an attempt that was never recorded.
type lost struct {
	holder holderID
	since  instant
}

// fact is the ground truth about a notification. Only the invariants use it; no actor reads it.
type fact struct {
	// intended is true once the intent is committed, created once the outbox is created, and collected once it is
	// deleted.
	intended, created, collected bool
	// calls counts the requests to the provider, and effects those that it acted on.
	calls, effects uint8
	// storedPayload and storedAt are the provider's deduplication record of the last request that had an effect.
	storedPayload id
	storedAt      instant
	// payload is the key and body of the first request.
	payload id
	// barrier is the latest expiry of a claim under which a request had an ambiguous outcome. ambiguous is true if
	// there was such a request.
	barrier   instant
	ambiguous bool
	// attemptHolder and number identify the latest attempt.
	attemptHolder holderID
	number        uint8
	// incident is the state of the incident with this notification's key. isResolveSent is true once a request to
	// resolve it was sent.
	incident      incidentState
	isResolveSent bool
	// hasCreateFailed is true if the last attempt to create a deletion resolve failed.
	hasCreateFailed bool
}

// state is the whole system at one instant.
type state struct {
	now      instant
	left     budget
	provider bool
	items    [maxItems]register
	boxes    [maxSlots]register
	leases   [maxSlots]register
	// begun has a bit for each occurrence that has begun. due counts the due times that an item has had.
	begun, due  [maxItems]uint8
	facts       [maxSlots]fact
	entrants    [2]entrant
	dispatchers [2]dispatcher
	// backup is the first item as the user backed it up.
	backup id
	// isSilenced is true if no notification has arrived since the first item was acknowledged. Only the invariants use it.
	isSilenced bool
}

// self returns the identity of dispatcher d.
func self(d int) holderID { return holderID(d + 1) }

// kind is a kind of object.
type kind uint8

// The cached kinds.
const (
	itemKind kind = iota
	boxKind
	leaseKind
)

// of returns the cache lag of one object.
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

// caches calls f with the cache lag of each process that watches the object.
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

// write stores a new version in a register, which increases every cache's lag by one.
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

// trim drops the previous versions that no cache can return any more.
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
