// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// deadLetterAfter is the retry deadline of a provider whose outage causes dead letters.
const deadLetterAfter = 15 * time.Second

// The oracle knows nothing of dead letters. A user who replays them must get what a pending notification would have sent.
func TestReplayDeliversOnlyWhatIsStillTrue(t *testing.T) {
	t.Parallel()
	search(t, max(1, *sequences/shortPerLong), oracle.ReplayChecks, generateLongOutage, func(_ uint64, plan []step) result {
		history, err := simulate(t, func(ctx context.Context, w *world) error {
			w.isUnattended = true
			for _, p := range w.providers {
				p.Spec.Retry.Deadline.Duration = deadLetterAfter
				p.Spec.TTLAfterFinished.Duration = 24 * time.Hour // An expired outbox cannot be replayed.
			}
			return w.run(ctx, withReplays(plan))
		})
		return judgeHistory(history, err)
	})
}

// generateLongOutage returns a plan in which users act on an item while its provider is down, and afterwards.
func generateLongOutage(seed uint64) []step {
	r := rand.New(rand.NewPCG(seed, 0))
	g := generator{Rand: r, items: []string{"a"}, focus: pick(r, oracle.Chat, oracle.Chat, oracle.Pager)}
	g.waits = []time.Duration{10 * time.Second, 3 * time.Minute, 6 * time.Minute}
	actions := []oracle.Kind{
		oracle.Reschedule, oracle.Move, oracle.Move, oracle.Renew, oracle.Snooze, oracle.Acknowledge, oracle.Unacknowledge,
		oracle.Reassign, oracle.Complete, oracle.Reopen, oracle.Reopen,
	}
	kinds := []oracle.Kind{oracle.Disconnect, oracle.Create}
	for range r.IntN(5) {
		kinds = append(kinds, pick(r, actions...))
	}
	kinds = append(kinds, oracle.Repair, pick(r, actions...), pick(r, actions...))
	var plan []step
	if g.isOneIn(4) {
		plan = append(plan, step{kind: addReplica, wait: time.Second})
	}
	if g.isOneIn(2) {
		plan = append(plan, step{kind: oracle.SetIgnoreEnd, provider: oracle.Chat, wait: time.Second}) // Email has this default.
	}
	for _, kind := range kinds {
		s := g.generateStep(kind)
		s.provider = g.focus
		s.policy.Notify = []string{g.focus}
		if kind == oracle.Acknowledge {
			s.isVariant = true // The user would have to replay again when the acknowledgement expires.
		}
		plan = append(plan, s)
	}
	return plan
}

// withReplays adds a replay of all dead letters after each step while the provider works, and repairs it at the end.
func withReplays(plan []step) []step {
	var out []step
	down := ""
	add := func(s step) {
		s.pace = wait
		if down != "" {
			out = append(out, s)
			return
		}
		replay := step{kind: replayFailed, wait: s.wait, seed: s.seed}
		s.wait = 2 * deadLetterAfter // The last notifications of the outage are dead-lettered meanwhile.
		out = append(out, s, replay)
	}
	for _, s := range plan {
		switch s.kind { //nolint:exhaustive // The other actions leave the provider as it is.
		case oracle.Disconnect:
			down = s.provider
		case oracle.Repair:
			down = ""
		}
		add(s)
	}
	repair := step{kind: oracle.Repair, provider: down, wait: time.Second}
	down = ""
	add(repair)
	return out
}
