// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package model is an exhaustive model checker for the delivery protocol. It explores every interleaving of two
// entrants (processes that run the WorkItem controller), two dispatchers, the API server and a provider. It injects
// crashes at any instant, lost responses, frozen processes, stale caches, clock skew, expiring claims, edits of the
// item, its deletion, a backup and restore, and manual decisions about an outbox. Some spaces send the notifications
// of several items in one grouped request (group.go).
//
// The model does not reimplement the protocol. All decisions come from the pure functions of the production rule
// packages (lifecycle, outbox, claim and outcome in internal/rules). Only the controllers around them, that is, the
// order of their requests, are mirrored here. Comments name the mirrored function and its file. A step is one request
// to the API server or the provider, plus everything up to the next request.
//
// A space (spaces.go) has a budget that limits how often the environment interferes. Every state within the budget is
// visited once, breadth first, up to the space's depth if it has one. Each step checks the invariants I1 to I15
// (invariants.go). Each state is also run without further interference until it is quiescent (drain.go). By then every
// notification must be finished and reported with a correct guarantee (I9, I11), and restarted processes must change
// nothing (I10). An overdue item must be acknowledged or alerting (I13), and any other must have no open incident (I14).
// The first violation is reported with the shortest trace that leads to it.
//
// The model makes these simplifications:
//
//   - Time advances in steps of 4 s and claims last 10 s, so a claim becomes renewable, untrusted and expired at three
//     different times. Nothing compares times more precisely.
//   - A graceful shutdown is treated as a later crash. The process hands over only claims that it could have continued
//     with, by renewing them for one second, and nothing relies on them afterwards.
//   - No reconciliation lasts as long as a finished outbox is retained: the timeout is half a minute, and the outbox is
//     retained for ten minutes. Clock skew is also less than that.
//   - A process that freezes between its last check of the claim and the network sends the request when it resumes,
//     and nothing can prevent that. Such requests are counted as gaps and are the only permitted violations. They must
//     not break any invariant of the outbox.
//   - Reminders and repeats are delivered like any other notification. They differ only in when they are due, which
//     TestYearMatchesReferenceModel (internal/rules/lifecycle/simulation_test.go) covers.
//   - No cache lags while a deletion resolve waits for a trigger in flight. A dispatcher whose cache shows a deleted item
//     for longer than that wait could still send the trigger.
//   - Indistinguishable states are merged: identical processes are interchangeable (encoding.go), and times that are never
//     compared again are dropped (normalize.go). Both reductions are tested against unreduced states.
//
// By default the tests explore only the first few steps of each space, so that they stay fast under the race detector.
// To explore everything, run
//
//	go test -count=1 -timeout 20m -v ./test/model -args -full
//
// -deep N multiplies every budget by N. The number of states of each space is recorded in testdata, because a model
// that reaches fewer states than before proves less. -write updates the record.
package model
