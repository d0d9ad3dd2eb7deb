// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package chaos runs two or three manager processes, each behind its own proxy to a real API server, and injects faults:
// SIGKILL at specific points, SIGSTOP, network partitions, a frozen cache, and outages of the API server and etcd.
//
// After each fault, the test restores the system and waits for it to converge. It then checks the receiver's request log and
// the object history for three properties: each notification had exactly one effect and is reported as sent; each repeated
// request is explained by a fault that affected the previous one; and package invariants finds no violation.
package chaos
