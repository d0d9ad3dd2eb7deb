// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package model explores the delivery protocol exhaustively: every order of the steps of
// two entrants (processes that run the WorkItem controller) and two dispatchers, of their
// API server and their provider, and of what interferes with them: crashes at any
// instant, lost answers, frozen processes, stale caches, clocks that differ, claims that
// run out, users who change the item and persons who decide about an outbox.
//
// The model is not a second description of the protocol. What is decided comes from the
// rule packages of the product (internal/rules/lifecycle, outbox, claim and outcome), which are
// pure functions; only the shells around them, the order of their requests, are mirrored
// here, each with the name of the function that it mirrors. A step is one request to the
// API server or the provider, with everything up to the next one.
//
// A space (spaces.go) bounds how often the environment interferes. Within its budget
// every state is reached once, breadth first; a space with a stated depth is explored to
// so many steps. In each step the invariants I1 to I12 are checked (invariants.go), and
// from each state the world is followed, without further interference, until it comes to
// rest (drain.go): what is found there must be ended, reported and honest (I9, I11), and
// processes that start anew over it must change nothing (I10). The first violation is
// told as the shortest way to it.
//
// What is left out, and why that is enough:
//
//   - Time advances in steps of 4 s with claims of 10 s: renewable, no longer trusted and
//     run out are three different times. Nobody compares anything finer.
//   - An orderly stop is a crash that comes later. The claims that it hands over are renewed for
//     a second, by who might have gone on with them, and nobody relies on them any more.
//   - No pass lasts as long as a finished outbox is kept: the product bounds each by half
//     a minute, and keeps the outbox for ten. Clocks differ by less than that, too.
//   - A process that is frozen between its last check of the claim and the network sends
//     when it wakes, and nothing can stop it. Such calls are counted as gaps, and are
//     the only violations that are allowed. It ends as such: no invariant of the outbox
//     may break because of it.
//   - Reminders and repetitions take the same way as every notification. What is special about them is when
//     they are due: the simulated year in internal/rules/lifecycle is about that.
//   - States that differ only in what nobody can tell are one: processes that are alike
//     may be exchanged (canon.go), and times that nobody will compare any more are
//     forgotten (blur.go). The tests of both look at them without.
//
// The ordinary tests explore each space to a few steps only, so that they stay short
// under the race detector. The whole exploration is
//
//	go test -count=1 -timeout 20m -v ./test/model -args -full
//
// and -deep N explores spaces in which everything may happen N times more often. How many
// states each exploration has is recorded in testdata, because a model that reaches fewer
// states than it did proves less: -write records them anew.
package model
