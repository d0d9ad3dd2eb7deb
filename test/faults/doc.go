// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package faults injects a fault at every point of the delivery protocol.
//
// A scenario takes an item through a notification, possibly with a rejection, a lost response or a manual decision. Its
// points are the requests to the API server and the calls to the provider that one manager makes in a baseline run,
// which has no fault. They are listed in testdata/points.txt, and a run with different points fails, so coverage cannot
// shrink unnoticed. A scenario declares the points that depend on cache timing as optional; the summary counts the runs
// that missed theirs.
//
// Each combination of point, fault and idempotency dialect runs in its own namespace, called a world. The faults are: a
// crash before the request is sent, or after it is applied but before the response; a crashed process's request that
// arrives after the scenario has finished; an error response in place of the API server's or the provider's; a lost
// response; a concurrent change between the read and the write; and, in the leader scenario, an API server outage that
// outlasts the leader's Lease. After a crash, a new manager takes over. When the scenario has finished, the invariants
// I1 to I15 are checked against the object history and the recorded calls, and the fault must explain every call that
// the baseline run does not make.
//
// With -reduced, every fault still hits every point, but only the calls to the provider run in all dialects.
//
// PagerDuty, Slack, Microsoft Teams and email have their own scenarios. Where recipients may get duplicates, the outbox
// must record an attempt for each one. Three more follow a PagerDuty incident through the end of an acknowledgement, the
// deletion of its item, and a restore.
//
// Two scenarios send the notifications of three items in two namespaces in one grouped request, which the receiver
// accepts or rejects. Each member is checked like an individual notification. The members' concurrent requests are
// numbered in the order of arrival, so "the second claim" is a point whichever member it is for.
//
// Finally, a new manager reconciles all worlds at once and must make no writes and no calls (I10).
package faults
