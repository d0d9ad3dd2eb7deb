// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

var (
	oneSlot      = []slot{{item: 0, occurrence: 1, provider: "ops"}}
	twoTimes     = []slot{{item: 0, occurrence: 1, provider: "ops"}, {item: 0, occurrence: 2, provider: "ops"}}
	twoItems     = []slot{{item: 0, occurrence: 1, provider: "ops"}, {item: 1, occurrence: 1, provider: "ops"}}
	twoProviders = []slot{{item: 0, occurrence: 1, provider: "boss"}, {item: 0, occurrence: 1, provider: "ops"}}
	andClear     = []slot{{item: 0, occurrence: 1, provider: "ops"}, {item: 0, occurrence: 1, provider: "ops", transition: v1alpha1.TransitionCleared}}
	oneStep      = []slot{slotFor(v1alpha1.TransitionEscalated), repeatSlot}

	triggerSlot, acknowledgeSlot = slotFor(v1alpha1.TransitionOverdue), slotFor(v1alpha1.TransitionAcknowledged)
	repeatSlot, resolveSlot      = slotFor(v1alpha1.TransitionRepeated), slotFor(v1alpha1.TransitionCleared)
	dormantSlot                  = slot{occurrence: 1, provider: "ops", transition: v1alpha1.TransitionCleared, isDeletionResolve: true}
)

func slotFor(transition v1alpha1.Transition) slot {
	return slot{occurrence: 1, provider: "ops", transition: transition}
}

// restored returns the slot of the same notification after a restore.
func (s slot) restored() slot {
	s.isRestored = true
	return s
}

// option changes a configuration.
type option func(*config)

// space returns a configuration. By default it has one item, one notification, and a provider whose deduplication
// window outlasts the space.
func space(name string, b budget, options ...option) *config {
	c := &config{name: name, itemCount: 1, slots: oneSlot, keyed: true, window: longWindow, deadline: longWindow, budget: b}
	for _, o := range options {
		o(c)
	}
	return c
}

func keyless(c *config)       { c.keyed = false }
func holdAmbiguous(c *config) { c.hold = true }
func lateProvider(c *config)  { c.providerInitiallyMissing = true }
func shortWindow(c *config)   { c.window = 14 } // The provider forgets a key before the space ends.
func shortDeadline(c *config) { c.deadline = 6 }

// skewed sets the clocks of the processes five minutes apart, which is less than the minimum TTL of a finished outbox.
func skewed(c *config) { c.dispatcherSkew, c.entrantSkew = [2]int{0, 300}, [2]int{0, 300} }

func replayed(c *config) { c.decisions = []v1alpha1.DecisionAction{v1alpha1.DecisionReplay} }
func resolved(c *config) {
	c.decisions = []v1alpha1.DecisionAction{v1alpha1.DecisionMarkSent, v1alpha1.DecisionAbandon}
}

func withIncidents(c *config) {
	c.capabilities = intent.Capabilities{OpensIncidents: true, SendsResolved: true, SendsAcknowledged: true}
}

// withPagerDuty sets the slots of a space whose provider is PagerDuty. The first slot must be triggerSlot.
func withPagerDuty(slots ...slot) option {
	return func(c *config) {
		withIncidents(c)
		c.pagerDuty, c.slots = true, slots
	}
}

// shortTimeout makes a request time out within one tick, so that a deletion resolve waits for three.
func shortTimeout(c *config) { c.timeout = 2 }
func uncachedItem(c *config) { c.isItemUncached = true }

// settledAfter skips the interleavings of the first notification and of some edits, which other spaces cover.
func settledAfter(history ...edit) option {
	return func(c *config) { c.isSettled, c.history = true, history }
}

func scripted(edits ...edit) option {
	return func(c *config) { c.isScripted, c.edits = true, edits }
}

func rejecting(statuses ...int) option { return func(c *config) { c.rejectionStatuses = statuses } }
func editing(edits ...edit) option     { return func(c *config) { c.edits = edits } }
func over(slots []slot) option         { return func(c *config) { c.slots = slots } }
func upTo(depth int) option            { return func(c *config) { c.depth = depth } }

func items(n int) option { return func(c *config) { c.itemCount = n } }

// grouped gives each of n items one notification to a provider with grouping.
func grouped(n int) option {
	return func(c *config) {
		c.groups, c.keyed, c.itemCount, c.slots = [2]bool{true, true}, false, n, nil
		for i := range n {
			c.slots = append(c.slots, slot{item: i, occurrence: 1, provider: "ops"})
		}
	}
}

func olderReplica(c *config)    { c.groups[1] = false }
func rejectedContent(c *config) { c.rejectsFirstSlot, c.rejectionStatuses = true, []int{400} }

// withCleared adds a Cleared for each item.
func withCleared(c *config) {
	c.capabilities.SendsResolved = true
	for i := range c.itemCount {
		c.slots = append(c.slots, slot{item: i, occurrence: 1, provider: "ops", transition: v1alpha1.TransitionCleared})
	}
}

// spaces returns the configurations to explore.
func spaces() []*config {
	return slices.Concat(listDeliverySpaces(), listIncidentSpaces(), listGroupSpaces())
}

// listGroupSpaces returns the spaces with grouped requests.
func listGroupSpaces() []*config {
	return []*config{
		space("group", budget{Ticks: 3}, grouped(2), upTo(15)),
		space("group of three, crash and lost response", budget{Crashes: 1, LostCalls: 1}, grouped(3)),
		space("group of three, lost write", budget{LostWrites: 1}, grouped(3)),
		space("group, frozen", budget{Ticks: 3, Stalls: 1}, grouped(2), upTo(13)),
		space("group, older replica", budget{Ticks: 1, Crashes: 1}, grouped(2), olderReplica),
		space("group, content rejected", budget{Ticks: 1, Crashes: 1}, grouped(2), rejectedContent, upTo(14)),
		space("group, item completed", budget{Crashes: 1, LostCalls: 1, Edits: 1}, grouped(2), withCleared, editing(complete), upTo(14)),
		space("group, item deleted", budget{Ticks: 1, Edits: 1}, grouped(2), editing(remove), upTo(12)),
	}
}

// listIncidentSpaces returns the spaces for I13 to I15.
func listIncidentSpaces() []*config {
	replacement := withPagerDuty(triggerSlot, acknowledgeSlot, repeatSlot, resolveSlot)
	return []*config{
		space("acknowledgement expires", budget{Ticks: 1, LostCalls: 1, Edits: 1},
			replacement, settledAfter(), editing(acknowledgeBriefly), upTo(17)),
		space("incident replaced", budget{Crashes: 1, Stale: 1, LostWrites: 1, Edits: 1},
			replacement, settledAfter(acknowledge), editing(unacknowledge), upTo(16)),
		space("deleted", budget{Ticks: 3, Edits: 1},
			withPagerDuty(triggerSlot, dormantSlot), shortTimeout, editing(remove), upTo(12)),
		space("deleted, crash and lost responses", budget{Crashes: 1, LostCalls: 1, LostWrites: 1, Edits: 1},
			withPagerDuty(triggerSlot, dormantSlot), shortTimeout, editing(remove), upTo(13)),
		space("completed and deleted, stale caches", budget{Ticks: 1, Stale: 2, Edits: 2},
			withPagerDuty(triggerSlot, resolveSlot, dormantSlot), shortTimeout, settledAfter(), uncachedItem,
			editing(complete, remove), upTo(10)),
		space("restored", budget{Crashes: 1, Edits: 3},
			withPagerDuty(triggerSlot, triggerSlot.restored(), resolveSlot.restored(), dormantSlot),
			scripted(backUp, restore, complete), upTo(15)),
		space("restored after the delivery", budget{Crashes: 1, Stale: 1, Edits: 3},
			withPagerDuty(triggerSlot, triggerSlot.restored(), resolveSlot.restored(), dormantSlot),
			settledAfter(), scripted(backUp, restore, complete), upTo(15)),
		space("restored after the completion", budget{Stale: 1, LostCalls: 1, LostWrites: 1, Edits: 3},
			withPagerDuty(triggerSlot, resolveSlot, resolveSlot.restored()), settledAfter(), scripted(complete, backUp, restore), upTo(14)),
		space("restored while acknowledged", budget{Crashes: 1, Stale: 1, Edits: 3},
			withPagerDuty(triggerSlot, acknowledgeSlot, repeatSlot.restored(), resolveSlot.restored()),
			settledAfter(acknowledge), scripted(backUp, restore, unacknowledge), upTo(18)),
	}
}

// listDeliverySpaces returns the spaces for I1 to I12.
func listDeliverySpaces() []*config {
	return []*config{
		space("claims", budget{Ticks: 4}),
		space("crash and lost response, keyed, Retry", budget{Ticks: 3, Crashes: 1, LostCalls: 1}),
		space("crash and lost response, key-less, Retry", budget{Ticks: 3, Crashes: 1, LostCalls: 1}, keyless),
		space("crash, key-less, Hold", budget{Ticks: 3, Crashes: 1}, keyless, holdAmbiguous),
		space("held, replayed", budget{Ticks: 3, LostCalls: 1, Decisions: 1}, holdAmbiguous, replayed, upTo(24)),
		space("held, resolved", budget{Ticks: 1, LostCalls: 1, Decisions: 1}, holdAmbiguous, resolved),
		space("lost writes", budget{Ticks: 3, LostWrites: 2}),
		space("frozen, keyed", budget{Ticks: 4, Stalls: 1}),
		space("frozen, key-less", budget{Ticks: 4, Stalls: 1}, keyless),
		space("stale caches", budget{Ticks: 3, Stale: 2}),
		space("rejected", budget{Ticks: 3, Rejections: 2}, rejecting(425, 400)),
		space("paused", budget{Ticks: 3, Rejections: 1}, rejecting(401, 410)),
		space("edits", budget{Ticks: 1, Edits: 2}, editing(complete, cancel, retitle)),
		space("retitled and retried", budget{Ticks: 1, Rejections: 1, Edits: 1}, editing(retitle), rejecting(425)),
		space("activated again", budget{Ticks: 1, Edits: 2}, over(twoTimes), editing(complete, cancel, activate), upTo(17)),
		space("dead letter, replayed", budget{Ticks: 2, Rejections: 1, Decisions: 1}, rejecting(400), replayed),
		space("dead letter, resolved", budget{Ticks: 2, Rejections: 1, Decisions: 1}, rejecting(400), resolved),
		space("skewed clocks", budget{Ticks: 3, Crashes: 1}, skewed),
		space("provider late", budget{Ticks: 1, Edits: 1}, lateProvider, editing(complete, cancel, retitle)),
		space("short window", budget{Ticks: 4, LostCalls: 1}, shortWindow),
		space("short window, Hold", budget{Ticks: 4, LostCalls: 1, Decisions: 1}, holdAmbiguous, replayed, shortWindow, upTo(17)),
		space("short deadline", budget{Ticks: 4, LostCalls: 1, Rejections: 1}, shortDeadline, rejecting(425)),
		space("two occurrences", budget{Ticks: 2, Edits: 1}, over(twoTimes), editing(reopen), upTo(16)),
		space("cleared", budget{Ticks: 1, LostCalls: 1, Edits: 1}, over(andClear), withIncidents, editing(complete), upTo(18)),
		space("cleared, stale caches", budget{Stale: 1, Edits: 1}, over(andClear), withIncidents, editing(complete), upTo(18)),
		space("acknowledged and undone", budget{Ticks: 3, Edits: 2}, over(oneStep), editing(acknowledge, unacknowledge), upTo(16)),
		space("rejected, acknowledged and undone", budget{Ticks: 1, Rejections: 1, Edits: 2}, over(oneStep), rejecting(425), editing(acknowledge, unacknowledge), upTo(18)),
		space("two items", budget{Ticks: 1}, over(twoItems), items(2), upTo(16)),
		space("two providers", budget{Ticks: 1}, over(twoProviders), upTo(16)),
		space("collection", budget{Ticks: 1, Long: 1}),
		space("collection, stale caches", budget{Long: 2, Stale: 1}),
	}
}
