// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

const (
	// maxItems and maxSlots limit the size of a state. A slot is one notification: the outbox of one intent, and its
	// Lease.
	maxItems = 3
	maxSlots = 4
	// maxOld is how many previous versions of an object a stale cache may return.
	maxOld = 6

	// tick is how many seconds the clock advances in one step. Given leaseFor, a claim is renewable after one tick, no
	// longer trusted by its holder after two, and expired for its observers after three.
	tick     = 4
	leaseFor = 10
	// longTick is longer than the minimum TTL of a finished outbox.
	longTick = 11 * 60
	// dueSoon is how far into the future a user moves a due time.
	dueSoon = tick
)

// budget limits how often the environment interferes. Everything else is unlimited: the order of steps, conflicts, lost
// races, and holders that fail to renew.
type budget struct {
	// Ticks is how often the clock may advance by a tick, Long by a longTick.
	Ticks, Long uint8
	// Crashes is how many processes may crash at any instant and lose their memory.
	Crashes uint8
	// LostCalls is how many requests to the provider may get no response, with or without an effect.
	LostCalls uint8
	// LostWrites is how many requests to the API server may get no response, with or without an effect.
	LostWrites uint8
	// Stalls is how often a process may freeze during a request, or between its last claim check and the network.
	Stalls uint8
	// Stale is how many cache reads may return a stale version.
	Stale uint8
	// Rejections is how many requests may get a response other than 2xx.
	Rejections uint8
	// Edits limits the user's changes to the WorkItem, and Decisions the manual decisions about an outbox.
	Edits, Decisions uint8
}

// slot is one notification that an item may need.
type slot struct {
	item       int
	occurrence int32
	provider   string
	// transition defaults to Overdue. Escalated refers to the first step, which is due immediately. Other transitions
	// have the detail "1".
	transition v1alpha1.Transition
	// isRestored is true if the key has the UID of the restored item. isDeletionResolve is true for the Cleared that
	// resolves the incident of the first slot after a deletion.
	isRestored, isDeletionResolve bool
}

// transitionOrDefault returns the slot's transition.
func (s slot) transitionOrDefault() v1alpha1.Transition {
	return cmp.Or(s.transition, v1alpha1.TransitionOverdue)
}

// config is one space to explore.
type config struct {
	name string
	// itemCount is the number of WorkItems, slots are the notifications that they may need.
	itemCount int
	slots     []slot
	// keyed is true if the provider deduplicates by idempotency key, and hold if it holds ambiguous outcomes. window is
	// the deduplication window and deadline the retry deadline, both in seconds.
	keyed, hold      bool
	window, deadline int
	budget           budget
	// depth limits the number of steps. If it is 0, only the budget does.
	depth int
	// rejectionStatuses are the HTTP statuses with which the provider may reject a request.
	rejectionStatuses []int
	// edits and decisions are the actions available to users.
	edits     []edit
	decisions []v1alpha1.DecisionAction
	// isScripted limits the user to making the edits once each, in order.
	isScripted bool
	// isSettled makes the space begin in the quiescent state after the first notification and after each edit of history.
	isSettled bool
	history   []edit
	// pagerDuty is true if the provider has that type. timeout is its request timeout in seconds; if it is 0, only
	// the claim limits a request.
	pagerDuty bool
	timeout   int
	// isItemUncached lets the dispatchers' caches begin without the item.
	isItemUncached bool
	// entrantSkew and dispatcherSkew are how many seconds each process's wall clock is ahead.
	entrantSkew, dispatcherSkew [2]int
	// capabilities is how the provider is notified that an item is no longer overdue.
	capabilities intent.Capabilities
	// providerInitiallyMissing is true if the provider is created later than the item.
	providerInitiallyMissing bool
	// eventsVeryLate lets a cache lag for longer than a dispatcher trusts it.
	eventsVeryLate bool
	// groups marks the dispatchers that send grouped requests. The others stand for a version without grouping.
	groups [2]bool
	// rejectsFirstSlot makes the provider reject every request that lists the first slot, with the first of
	// rejectionStatuses.
	rejectsFirstSlot bool
	// off is the mechanism to disable, to show which invariant depends on it.
	off mechanism
	// exactTimes disables the normalization in normalize.go.
	exactTimes bool
}

// edit is a change of a WorkItem by its user.
type edit uint8

// The edits.
const (
	complete edit = iota + 1
	cancel
	reopen   // The due time moves into the future.
	activate // The state is reset to Active.
	retitle
	acknowledge        // The user acknowledges the item once it is overdue.
	unacknowledge      // The user removes the acknowledgement.
	acknowledgeBriefly // The acknowledgement expires after one tick.
	remove             // The user deletes the item.
	backUp
	restore
)

func (e edit) String() string {
	return [...]string{
		"", "completes the item", "cancels the item", "moves the due time into the future", "reactivates the item",
		"changes the title", "acknowledges the item", "removes the acknowledgement", "acknowledges the item for one tick",
		"deletes the item", "takes a backup", "restores the backup in another cluster",
	}[e]
}

// identity returns the values from which the rules derive a slot's outbox name and idempotency key.
func (c *config) identity(k int) intent.Identity {
	s := c.slots[k]
	if s.isDeletionResolve {
		return intent.DeletionIdentity(itemNames[s.item], c.identity(0).Key(), s.occurrence, s.provider)
	}
	id := intent.Identity{
		WorkItemName: itemNames[s.item], WorkItemUID: itemUIDs[s.item],
		Transition: s.transitionOrDefault(), Occurrence: s.occurrence, Provider: s.provider,
	}
	if s.isRestored {
		id.WorkItemUID = restoredUID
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

// slotOf returns the slot of the named outbox, or -1 if the space has none.
func (c *config) slotOf(name string) int {
	for k := range c.slots {
		if c.identity(k).Name() == name {
			return k
		}
	}
	return -1
}

// isSymmetric reports whether the dispatchers are interchangeable.
func (c *config) isSymmetric() bool {
	return c.dispatcherSkew[0] == c.dispatcherSkew[1] && c.groups[0] == c.groups[1]
}
