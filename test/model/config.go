// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

const (
	// maxItems and maxSlots bound what a world holds. A slot is one notification: the
	// outbox of one intent, and its Lease.
	maxItems = 2
	maxSlots = 2
	// maxOld is how many former versions of an object a stale cache may still show.
	maxOld = 6

	// tick is what the clock advances by in one step, in seconds. With leaseFor it makes
	// a claim be renewable after one tick, no longer trusted by its holder after two,
	// and expired for those who watched it after three.
	tick     = 4
	leaseFor = 10
	// longTick is longer than the shortest time to live of a finished outbox.
	longTick = 11 * 60
	// dueSoon is how far into the future a user moves a due time.
	dueSoon = tick
)

// budget bounds how often the environment interferes. What is not bounded here is
// free: any order of the actors' steps, conflicts, lost races, a holder that does not
// renew.
type budget struct {
	// Ticks is how often the clock may advance by a tick, Long by a longTick.
	Ticks, Long uint8
	// Crashes is how many processes may stop at any instant, their memory lost.
	Crashes uint8
	// LostCalls is how many calls may end without an answer, with or without an effect.
	LostCalls uint8
	// LostWrites is how many requests to the API server may end without an answer, with
	// or without an effect.
	LostWrites uint8
	// Stalls is how often a process may be frozen in a call, or between its last check
	// and the network.
	Stalls uint8
	// Stale is how many objects may be read from a cache in an old version.
	Stale uint8
	// Rejections is how many requests may get a response other than 2xx.
	Rejections uint8
	// Edits is how often the user changes the WorkItem, Decisions how often a person
	// decides about an outbox.
	Edits, Decisions uint8
}

// slot is one notification that may come to be.
type slot struct {
	item       int
	occurrence int32
	provider   string
	// transition is what the notification is about: Overdue if it is empty. An Escalated is that of the
	// first step, which is due at once; any other has the number 1.
	transition v1alpha1.Transition
}

// about is the transition of a slot.
func (s slot) transitionOrDefault() v1alpha1.Transition {
	return cmp.Or(s.transition, v1alpha1.TransitionOverdue)
}

// config is one space to explore.
type config struct {
	name string
	// itemCount is the number of WorkItems, slots are the notifications that they may need.
	itemCount int
	slots     []slot
	// keyed and hold are the provider's kind and policy; window is for how long it
	// keeps a key, and deadline for how long it is tried, in seconds.
	keyed, hold      bool
	window, deadline int
	budget           budget
	// depth is how many steps are explored; 0 is all that the budget allows.
	depth int
	// rejectionStatuses are the HTTP statuses with which the provider may reject a request.
	rejectionStatuses []int
	// edits and decisions are what users and persons may do.
	edits     []edit
	decisions []v1alpha1.DecisionAction
	// skew is how many seconds the wall clock of each entrant and each dispatcher is
	// ahead.
	entrantSkew, dispatcherSkew [2]int
	// capabilities is how the provider is notified that an item is no longer overdue.
	capabilities intent.Capabilities
	// providerLate tells that the provider does not exist at first.
	providerInitiallyMissing bool
	// eventsVeryLate tells that a cache may show an event later than the time for which
	// a dispatcher trusts it.
	eventsVeryLate bool
	// off is the mechanism that the model leaves out, to show what it is good for.
	off mechanism
	// sharp tells that nothing is forgotten of a state: see blur.go.
	exactTimes bool
}

// edit is a change of a WorkItem by its user.
type edit uint8

// The edits.
const (
	complete edit = iota + 1
	cancel
	reopen   // The due time moves into the future.
	activate // The state goes back to Active.
	retitle
	acknowledge   // Somebody has the item, and says so once it is overdue.
	unacknowledge // Nobody has it any more.
)

func (e edit) String() string {
	return [...]string{"", "completes the item", "cancels the item", "moves the due time into the future", "activates the item again", "changes the title", "takes the item", "gives the item back"}[e]
}

// identity is what the rules make the name and key of a slot from.
func (c *config) identity(k int) intent.Identity {
	s := c.slots[k]
	id := intent.Identity{
		WorkItemName: itemNames[s.item], WorkItemUID: itemUIDs[s.item],
		Transition: s.transitionOrDefault(), Occurrence: s.occurrence, Provider: s.provider,
	}
	switch id.Transition {
	case v1alpha1.TransitionOverdue:
	case v1alpha1.TransitionEscalated:
		id.Level = 1
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged, v1alpha1.TransitionReminder, v1alpha1.TransitionRepeated:
		id.Detail = "1"
	}
	return id
}

// slotOf is the slot of an intent's outbox; -1 if the space has none.
func (c *config) slotOf(name string) int {
	for k := range c.slots {
		if c.identity(k).Name() == name {
			return k
		}
	}
	return -1
}

// symmetric tells whether dispatchers may be exchanged without changing anything.
func (c *config) isSymmetric() bool { return c.dispatcherSkew[0] == c.dispatcherSkew[1] }
