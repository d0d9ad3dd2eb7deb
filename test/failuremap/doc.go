// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package failuremap measures the impact of each failure window on three designs: a naive one, one that only adds
// a resourceVersion precondition, and this operator. All three use the same API server, scripted provider, manager
// setup and instrumented transport. Races are arranged with gates, not with sleeps.
//
// The first two, the baselines, are in naive.go and versioned.go. They take the obvious approach: notify, then record
// the result. They are separate implementations, not the operator with features disabled.
//
// The result is the table in docs/development/failure-windows.md. A run fails if its measurements differ from the table, or
// if two repetitions differ.
//
//	make failure-map                               measure, print and compare
//	make failure-map PROOF_FLAGS=-write            measure, print and write the table
//	make failure-map PROOF_FLAGS='-run /W3$'       one window
//	make failure-map PROOF_FLAGS='-repeat 1'       once instead of ten times
//
// A plain go test measures nothing. It only checks that the page lists every window, that the table can be read and
// written, and that the README's excerpt and command match it.
package failuremap
