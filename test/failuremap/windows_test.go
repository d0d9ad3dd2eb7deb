// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"fmt"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// window is one line of the table.
type window struct {
	// id is the window's name for -run, and title describes it.
	id, title string
	// note explains the figures. Related windows share the note of the first one.
	note string
	// run measures the window once for one design, in its own namespace.
	run func(env *framework.Env, d design) cell
}

// name returns the window's label in the table.
func (w window) name() string { return w.id + ": " + w.title }

// windows returns the rows of the table, in order.
func windows() []window {
	return []window{
		{
			"W1", "two replicas read the same Open item",
			"W1: both processes read the item as Open before either commits. A precondition makes the second commit " +
				"conflict, but by then the baseline has already sent its request.",
			twoEntrants(scheduled, scheduled),
		},
		{
			"W1-HTTP", "a trigger request races with the controller",
			"W1-HTTP: the second process is not the leader. It reconciles the item in response to a trigger API request.",
			twoEntrants(scheduled, triggeredByHTTP),
		},
		{
			"W2", "crash between the transition and the outbox (baselines: between request and write)",
			"W2: the first figures show the state in the API server after the crash. The totals are counted after a restart.",
			crashBetween,
		},
		{
			"W3", "two dispatchers see the same Pending outbox",
			"W3: requests are counted per process. The second process starts while the first one's request is in flight. " +
				"Only writes that record an outcome are counted.",
			twoDispatchers,
		},
		{
			"W3b", "the claim holder stalls until its claim expires",
			"W3b: the first process cannot renew its claim. The second process sends the notification, and the first " +
				"process's write arrives afterward.",
			stalledHolder,
		},
		{
			"W4-keys", "the response is lost and the receiver deduplicates",
			"W4: the connection breaks after the receiver accepts the request. A receiver that deduplicates has one effect " +
				"per idempotency key. Any other receiver has one effect per request.",
			lostResponse(keyed),
		},
		{"W4-no-keys", "the response is lost and the receiver does not deduplicate", "", lostResponse()},
		{
			"W5-cancelled", "the request is cancelled before it is accepted",
			"W5: the phase and the claim are observed between the two requests. No replica retries while the claim is held. " +
				"A single key means that the receiver can detect the duplicate.",
			stopped(cancelled, wrappers.Timeout(shortTimeout)),
		},
		{"W5-stopped", "graceful shutdown during the request", "", stopped(stoppedGracefully)},
		{"W5-crashed", "crash during the request", "", stopped(crashed)},
		{
			"again-stale-item", "an item is reconciled again from a stale cache",
			"again: after delivery has finished, a process reconciles once more, from a stale or a fresh cache. Only this " +
				"second reconciliation is counted.",
			staleItem,
		},
		{"again-stale-outbox", "an outbox is reconciled again from a stale cache", "", staleOutbox},
		{"again-restarted", "a restarted process reconciles again", "", freshProcess},
	}
}

// notes returns the notes below the table.
func notes() []string {
	out := []string{
		"A transition is an accepted write that marks the item Overdue. A request is counted when it reaches the " +
			"receiver, and an effect when the receiver acts on it. A key is a distinct idempotency key; the baselines " +
			"generate a new one for each request.",
	}
	for _, w := range windows() {
		if w.note != "" {
			out = append(out, w.note)
		}
	}
	return out
}

// header returns the table's header row.
func header() line {
	return line{"Window", []string{"Naive: notify, then write", "resourceVersion precondition only", "This operator"}}
}

func TestFailureMap(t *testing.T) {
	t.Parallel()
	if !framework.IsFullRun() {
		t.Skip("make failure-map measures the windows")
	}
	for _, w := range windows() {
		t.Run(w.id, func(t *testing.T) {
			t.Parallel()
			// The cleanup runs after all repetitions of all designs have finished.
			t.Cleanup(func() { results.compare(t, w) })
			for column, d := range designs() {
				for n := range *repeat {
					t.Run(fmt.Sprintf("%s/%d", d.name, n+1), func(t *testing.T) {
						t.Parallel()
						results.add(t, w, column, w.run(framework.New(t), d).String())
					})
				}
			}
		})
	}
}
