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
			"W1", "two entrants read the same Open item",
			"W1: both processes have read the item as Open before either commits. With a precondition the second commit " +
				"conflicts, but too late for a call that was made before it.",
			twoEntrants(scheduled, scheduled),
		},
		{
			"W1-HTTP", "HTTP and schedule meet",
			"W1-HTTP: the second process does not lead. It makes its pass when it is asked over HTTP.",
			twoEntrants(scheduled, triggeredByHTTP),
		},
		{
			"W2", "crash between transition and outbox; in the drafts, between call and write",
			"W2: the first figures are what the API server has after the crash, the others are the totals after a restart.",
			crashBetween,
		},
		{
			"W3", "two dispatchers see the same Pending outbox, the first call is held",
			"W3: the calls are those of each process. The second one starts while the provider holds the first one's call. " +
				"The writes are those that record an outcome.",
			twoDispatchers,
		},
		{
			"W3b", "the holder stalls past its claim",
			"W3b: the first process cannot renew its claim. The second one sends; then the first one's write arrives.",
			stalledHolder,
		},
		{
			"W4-keys", "the acknowledgement is lost, the provider keeps keys",
			"W4: the connection breaks after the provider has accepted. A provider that keeps keys has one effect per key, " +
				"any other has one per call.",
			lostResponse(keyed),
		},
		{"W4-no-keys", "the acknowledgement is lost, the provider keeps no keys", "", lostResponse()},
		{
			"W5-cancelled", "the call is cancelled before it is accepted",
			"W5: phase and claim are those between the two calls. While a claim is kept, nobody calls. One key means that " +
				"the provider can recognise the repetition.",
			stopped(cancelled, wrappers.Timeout(shortTimeout)),
		},
		{"W5-stopped", "orderly stop during the call", "", stopped(stoppedGracefully)},
		{"W5-crashed", "crash during the call", "", stopped(crashed)},
		{
			"again-stale-item", "second pass of an entrant over the same read",
			"again: when all is done, somebody looks once more, with an old cache or a fresh one. Only this second pass is " +
				"counted.",
			staleItem,
		},
		{"again-stale-outbox", "second pass of a dispatcher over the same read", "", staleOutbox},
		{"again-restarted", "second pass by a fresh process", "", freshProcess},
	}
}

// notes returns the notes below the table.
func notes() []string {
	out := []string{
		"A transition is an accepted write that makes the item Overdue, a call is a request that reaches the provider, " +
			"and an effect is what the provider does. Entrants make items overdue, dispatchers send their outboxes. The " +
			"drafts make a new key for each call.",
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
	return line{"window", []string{"naive: notify, then write", "resourceVersion alone", "this operator"}}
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
