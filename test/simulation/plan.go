// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// Kinds of steps that the oracle does not need to know.
const (
	// disturb makes the next requests to a receiver go wrong.
	disturb oracle.Kind = "disturb requests"
	// replayFailed replays all dead-lettered notifications.
	replayFailed oracle.Kind = "replay dead letters"
	// addReplica runs one more replica from now on.
	addReplica oracle.Kind = "add a replica"
	// crashLater crashes the manager after step.count more writes.
	crashLater oracle.Kind = "crash later"
	// migrate stops the manager, takes a backup and restores it.
	migrate oracle.Kind = "migrate"
	// restoreCopy restores an item under another name, and then cancels and deletes that copy. No receiver may notice.
	restoreCopy oracle.Kind = "restore a copy"
	// syncRenewed syncs a manifest that has caught up with the item's due time or, as a variant, is one renewal behind.
	syncRenewed oracle.Kind = "sync renewed manifest"
	// revertManifest syncs the previous manifest.
	revertManifest oracle.Kind = "revert manifest"
)

// pace is how a run continues after an action.
type pace int

const (
	// wait lets step.wait pass.
	wait pace = iota
	// hurry takes step.count scheduler steps.
	hurry
	// intercept waits for the next request to a receiver, but at most for step.wait, and then hurries.
	intercept
	// awaitCrash is wait, but hurries as soon as a replica crashes during a request.
	awaitCrash
)

// step is an action and what follows it. It does not depend on earlier steps, so any subset of a plan is a plan. A
// step that does not apply is skipped.
type step struct {
	kind               oracle.Kind
	items              []string
	provider, assignee string
	mishaps            []mishap
	policy             oracle.Policy
	// offset gives the action's time, relative to now.
	offset time.Duration
	// duration is the value of a provider's setting.
	duration time.Duration
	// isVariant selects an acknowledgement with the default expiry, an item that is already late, a restore into the same
	// cluster, or only one of the replicas.
	isVariant bool
	count     int
	pace      pace
	wait      time.Duration
	// seed seeds the scheduler.
	seed uint64
}

// themes are sets of steps that interact. A kind is listed as often as its weight. Most plans draw from only a few
// themes, because a sequence that needs four particular steps hardly ever comes up among all of them.
var themes = [][]oracle.Kind{
	{oracle.Acknowledge, oracle.Acknowledge, oracle.Acknowledge, oracle.Unacknowledge, oracle.ResolveByHand},
	{oracle.Acknowledge, oracle.Acknowledge, oracle.Reassign, oracle.Reassign, oracle.Reassign},
	{oracle.Reschedule, oracle.Reschedule, oracle.Reschedule, oracle.Snooze, oracle.Snooze, oracle.CompletePrevious, oracle.CompletePrevious},
	{oracle.Complete, oracle.Complete, oracle.Cancel, oracle.Delete, oracle.ResolveByHand},
	{oracle.EditSteps, oracle.EditSteps, oracle.EditSteps, oracle.EditSteps, oracle.Prioritize},
	{oracle.EditReminders, oracle.EditReminders, oracle.Reschedule, oracle.Reschedule, oracle.Reschedule},
	{oracle.Renew, oracle.Renew, oracle.Renew, oracle.Move, oracle.UndoRenewal, oracle.Reapply, oracle.Reschedule, syncRenewed, syncRenewed, revertManifest},
	{oracle.Move, oracle.Move, oracle.Renew, oracle.Snooze, oracle.Snooze, oracle.Reassign, oracle.Reassign},
	{oracle.Rename, oracle.Unshare, oracle.Disconnect, oracle.RejectResolves, oracle.Replay},
	deliveryFaults,
	{oracle.Stop, oracle.Stop, oracle.Crash, crashLater, crashLater},
	{oracle.Backup, migrate, restoreCopy},
}

// earlySnoozes is a theme that needs an item which is reminded long before its due time.
var earlySnoozes = []oracle.Kind{oracle.Snooze, oracle.Snooze, oracle.Snooze, oracle.Snooze, oracle.Unsnooze, oracle.Unsnooze, oracle.Renew}

var deliveryFaults = []oracle.Kind{disturb, disturb, oracle.Suspend, oracle.Suspend, oracle.RemoveSecret, oracle.Replay}

// undoneBy has the step that is planned soon after a step of each kind. Otherwise most runs would spend their time with
// a finished item or without a manager.
var undoneBy = map[oracle.Kind]oracle.Kind{
	oracle.Complete: oracle.Reopen, oracle.Cancel: oracle.Reopen, oracle.Delete: oracle.Create,
	oracle.Rename: oracle.Repair, oracle.Unshare: oracle.Repair, oracle.Disconnect: oracle.Repair, oracle.RejectResolves: oracle.Repair,
	oracle.Suspend: oracle.Repair, oracle.RemoveSecret: oracle.Repair,
	oracle.Stop: oracle.Start, oracle.Crash: oracle.Start, crashLater: oracle.Start,
	oracle.Backup: oracle.Restore, oracle.Restore: oracle.Start, migrate: oracle.Start,
}

// assignees includes two spellings of one name, and two assignees with the default recipient.
var assignees = []string{"ada", "bob", " Bob", "cy", ""}

// actionsPerPlan excludes the steps that undo others.
const actionsPerPlan = 10

// generator holds the choices that apply to a whole plan.
type generator struct {
	*rand.Rand

	items []string
	// focus is the provider that most items notify and most faults affect.
	focus string
	waits []time.Duration
}

func generatePlan(seed uint64) []step {
	r := rand.New(rand.NewPCG(seed, 0))
	g := generator{Rand: r, items: []string{"a"}, focus: pick(r, oracle.Pager, oracle.Pager, oracle.Chat, oracle.Chat, oracle.Hook)}
	g.waits = []time.Duration{10 * time.Second, time.Minute, 3 * time.Minute, 3 * time.Minute, 6 * time.Minute, 12 * time.Minute}
	if g.isOneIn(3) {
		g.waits = []time.Duration{2 * time.Second, 10 * time.Second, 10 * time.Second, 20 * time.Second, time.Minute, 3 * time.Minute}
	}
	var plan []step
	tracker, hasTracker := chooseTracker(seed)
	if hasTracker {
		plan = append(plan, step{kind: tracker, wait: time.Second})
	}
	if seed%8 == 2 {
		plan = append(plan, step{kind: oracle.SetEdit, provider: oracle.Chat, wait: time.Second})
	}
	plan = append(plan, g.generateSetup()...)
	has := func(kind oracle.Kind) bool {
		return slices.ContainsFunc(plan, func(s step) bool { return s.kind == kind })
	}
	// Items affect each other mainly through rate limits and groups.
	if g.isOneIn(20) || (g.isOneIn(3) && (has(oracle.SetRateLimit) || has(oracle.SetGrouping))) {
		g.items = []string{"a", "b", "c"}
	}
	var kinds []oracle.Kind
	if has(oracle.SetHold) {
		kinds = slices.Repeat(deliveryFaults, 2) // Hold has no effect without them.
	}
	for _, i := range r.Perm(len(themes))[:pick(r, 1, 2, 2, 3, 4, len(themes))] {
		kinds = append(kinds, themes[i]...)
	}
	if hasTracker && g.isOneIn(2) {
		kinds = append(kinds, ticketActions...)
	}
	create := g.generateStep(oracle.Create)
	create.items = g.items
	if (slices.Contains(kinds, oracle.EditReminders) || slices.Contains(kinds, oracle.Move) || has(oracle.SetQuietHours)) && g.isOneIn(2) {
		// Most items are overdue too soon for their reminders to matter.
		create.isVariant, create.offset, create.policy.Reminders = false, 8*time.Minute, []time.Duration{10 * time.Minute, 3 * time.Minute}
	}
	if seed%7 == 3 {
		kinds = append(kinds, earlySnoozes...)
		create.isVariant = false
		create.offset = 20 * time.Minute
		create.policy.Reminders = []time.Duration{30 * time.Minute, 3 * time.Minute}
	}
	switch seed % 35 { // Each case is a fifth of the plans with early snoozes.
	case 24:
		plan = append(plan, g.generateInterruptedSnooze(create, oracle.Renew)...)
	case 31:
		plan = append(plan, g.generateInterruptedSnooze(create, oracle.Unsnooze)...)
	default:
		plan = append(plan, create)
	}
	if len(g.items) > 1 {
		plan = append(plan, g.generateStep(oracle.Prioritize))
	}
	for range actionsPerPlan {
		plan = append(plan, g.generateStep(pick(r, kinds...)))
	}
	for i := 0; i < len(plan); i++ {
		if kind, ok := undoneBy[plan[i].kind]; ok {
			undo := g.generateStep(kind)
			undo.items, undo.provider = plan[i].items, plan[i].provider
			plan = slices.Insert(plan, min(i+1+r.IntN(pick(r, 2, 4)), len(plan)), undo)
		}
	}
	if hasTracker {
		return g.insertTrackerFaults(plan)
	}
	return plan
}

func (g generator) isOneIn(n int) bool { return g.IntN(n) == 0 }

// generateSetup returns the steps before the first item. The manager gets a second to notice each.
func (g generator) generateSetup() []step {
	var out []step
	add := func(isEnabled bool, s step) {
		if isEnabled {
			s.wait = time.Second
			out = append(out, s)
		}
	}
	holds, isQuiet := g.isOneIn(4), g.isOneIn(4)
	canGroup := g.focus == oracle.Chat && !holds
	add(g.isOneIn(4), step{kind: addReplica})
	add(holds, step{kind: oracle.SetHold, provider: g.focus})
	add(g.isOneIn(4) || (holds && g.isOneIn(3)), step{kind: oracle.SetRateLimit, provider: g.focus, duration: pick(g.Rand, 15*time.Second, 45*time.Second, time.Minute)})
	add(canGroup && g.isOneIn(2), step{kind: oracle.SetGrouping, provider: oracle.Chat, duration: pick(g.Rand, 30*time.Second, 90*time.Second)})
	add(g.isOneIn(4), step{kind: oracle.SetIgnoreEnd, provider: oracle.Chat})
	start, length := time.Duration(1+g.IntN(12))*time.Minute, pick(g.Rand, 3*time.Minute, 10*time.Minute)
	for _, p := range oracle.Providers {
		add(isQuiet && (p == g.focus || g.isOneIn(2)), step{kind: oracle.SetQuietHours, provider: p, offset: start, duration: length})
	}
	add(holds || g.isOneIn(8), step{kind: disturb, provider: g.focus, mishaps: g.generateMishaps()})
	return out
}

// generateInterruptedSnooze returns steps that create an item, snooze it after a chat was reminded, and end the snooze with an
// action. Random steps hardly ever have the right times for that.
func (g generator) generateInterruptedSnooze(create step, kind oracle.Kind) []step {
	if !slices.Contains(create.policy.Notify, oracle.Chat) {
		create.policy.Notify = append(slices.Clone(create.policy.Notify), oracle.Chat)
	}
	snooze := g.generateStep(oracle.Snooze)
	snooze.offset = pick(g.Rand, 10*time.Minute, 25*time.Minute) // It ends before or after the due time.
	interrupt := g.generateStep(kind)
	interrupt.offset = 20 * time.Minute
	steps := []step{create, snooze, interrupt}
	for i := range steps {
		steps[i].items = g.items
		steps[i].pace = wait
		steps[i].wait = 3 * time.Minute
	}
	return steps
}

func (g generator) generateMishaps() []mishap {
	out := make([]mishap, 1+g.IntN(3))
	for i := range out {
		out[i] = pick(g.Rand, throttle, throttleWithDelay, failAfterProcessing, crashSender, crashSender)
	}
	return out
}

func (g generator) generateStep(kind oracle.Kind) step {
	r := g.Rand
	s := step{
		kind: kind, items: g.items, provider: pick(r, g.focus, g.focus, pick(r, oracle.Providers...)), assignee: pick(r, assignees...),
		offset: pick(r, time.Second, time.Minute, 3*time.Minute, 6*time.Minute, 15*time.Minute), isVariant: g.isOneIn(2),
		count: r.IntN(pick(r, 6, 20, 60)), pace: pick(r, wait, wait, awaitCrash, awaitCrash, hurry, intercept), wait: pick(r, g.waits...),
		mishaps: g.generateMishaps(), policy: g.generatePolicy(), seed: r.Uint64(),
	}
	if kind == oracle.Prioritize || !g.isOneIn(3) {
		s.items = []string{pick(r, g.items...)}
	}
	if kind == oracle.Unshare || kind == oracle.RejectResolves || (kind == oracle.RemoveSecret && s.provider == oracle.Hook) {
		s.provider = oracle.Pager
	}
	return s
}

func (g generator) generatePolicy() oracle.Policy {
	r := g.Rand
	targets := func() []string {
		if len(g.items) > 1 {
			return []string{g.focus} // This keeps the run short.
		}
		return pick(r, []string{g.focus}, []string{g.focus}, []string{pick(r, oracle.Providers...)}, []string{oracle.Pager, oracle.Chat}, oracle.Providers)
	}
	p := oracle.Policy{
		Notify:      targets(),
		Reminders:   pick(r, nil, []time.Duration{5 * time.Minute}, []time.Duration{10 * time.Minute, 3 * time.Minute}),
		RepeatEvery: pick(r, 0, 7*time.Minute, 12*time.Minute),
	}
	for _, after := range pick(r, nil, []time.Duration{4 * time.Minute}, []time.Duration{3 * time.Minute, 12 * time.Minute}) {
		p.Escalations = append(p.Escalations, oracle.Escalation{After: after, Notify: targets()})
	}
	return p
}

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }
