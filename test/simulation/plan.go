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
	// failNext makes a receiver process its next request and then respond with an error.
	failNext oracle.Kind = "fail next response"
	// crashLater crashes the manager after step.count more writes.
	crashLater oracle.Kind = "crash later"
	// migrate stops the manager, takes a backup and restores it.
	migrate oracle.Kind = "migrate"
	// restoreCopy restores an item under another name, and then cancels and deletes that copy. No receiver may notice.
	restoreCopy oracle.Kind = "restore a copy"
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
)

// step is an action and what follows it. It does not depend on earlier steps, so any subset of a plan is a plan. A
// step that does not apply is skipped.
type step struct {
	kind                     oracle.Kind
	item, provider, assignee string
	policy                   oracle.Policy
	// offset gives the action's time, relative to now.
	offset time.Duration
	// isVariant selects an acknowledgement without expiry, an item that is already late, or a restore into the same
	// cluster.
	isVariant bool
	count     int
	pace      pace
	wait      time.Duration
	// seed seeds the scheduler.
	seed uint64
}

// weightedKinds lists each kind of step as often as its weight.
var weightedKinds = slices.Concat(
	slices.Repeat([]oracle.Kind{oracle.Acknowledge}, 5),
	slices.Repeat([]oracle.Kind{oracle.Reassign, oracle.Reschedule}, 3),
	slices.Repeat([]oracle.Kind{oracle.Unacknowledge, oracle.Snooze, oracle.ResolveByHand, oracle.Complete, restoreCopy}, 2),
	[]oracle.Kind{oracle.Cancel, oracle.Delete, oracle.Rename, oracle.Unshare, oracle.Disconnect, oracle.RejectResolves, failNext},
	[]oracle.Kind{oracle.Stop, oracle.Stop, oracle.Crash, crashLater, crashLater, oracle.Backup, migrate},
)

// undoneBy has the step that is planned soon after a step of each kind. Otherwise most runs would spend their time with
// a finished item or without a manager.
var undoneBy = map[oracle.Kind]oracle.Kind{
	oracle.Complete: oracle.Reopen, oracle.Cancel: oracle.Reopen, oracle.Delete: oracle.Create,
	oracle.Rename: oracle.Repair, oracle.Unshare: oracle.Repair, oracle.Disconnect: oracle.Repair, oracle.RejectResolves: oracle.Repair,
	oracle.Stop: oracle.Start, oracle.Crash: oracle.Start, crashLater: oracle.Start,
	oracle.Backup: oracle.Restore, oracle.Restore: oracle.Start, migrate: oracle.Start,
}

// assignees includes two spellings of one name, and two assignees with the default recipient.
var assignees = []string{"ada", "bob", " Bob", "cy", ""}

// actionsPerPlan excludes the steps that undo others.
const actionsPerPlan = 10

func generatePlan(seed uint64) []step {
	r := rand.New(rand.NewPCG(seed, 0))
	items := pick(r, []string{"a"}, []string{"a"}, []string{"a"}, []string{"a"}, []string{"a", "b"})
	var plan []step
	for _, item := range items {
		plan = append(plan, generateStep(r, oracle.Create, item))
	}
	for range actionsPerPlan {
		plan = append(plan, generateStep(r, pick(r, weightedKinds...), pick(r, items...)))
	}
	for i := 0; i < len(plan); i++ {
		if kind, ok := undoneBy[plan[i].kind]; ok {
			undo := generateStep(r, kind, plan[i].item)
			undo.provider = plan[i].provider
			plan = slices.Insert(plan, min(i+1+r.IntN(4), len(plan)), undo)
		}
	}
	return plan
}

func generateStep(r *rand.Rand, kind oracle.Kind, item string) step {
	s := step{
		kind: kind, item: item, provider: pick(r, oracle.Pager, oracle.Pager, oracle.Chat, oracle.Hook), assignee: pick(r, assignees...),
		offset: pick(r, time.Second, time.Minute, 3*time.Minute, 6*time.Minute, 15*time.Minute), isVariant: r.IntN(2) == 0,
		count: r.IntN(pick(r, 4, 12, 40)), pace: pick(r, wait, wait, wait, wait, hurry, intercept),
		wait: pick(r, 10*time.Second, time.Minute, 3*time.Minute, 3*time.Minute, 6*time.Minute, 12*time.Minute), seed: r.Uint64(),
	}
	if kind == oracle.Unshare || kind == oracle.RejectResolves {
		s.provider = oracle.Pager
	}
	if kind == oracle.Create {
		s.policy = generatePolicy(r)
	}
	return s
}

func generatePolicy(r *rand.Rand) oracle.Policy {
	targets := func() []string {
		return pick(r, []string{oracle.Pager}, []string{oracle.Chat}, []string{oracle.Hook},
			[]string{oracle.Pager, oracle.Chat}, []string{oracle.Pager, oracle.Chat}, oracle.Providers)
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
