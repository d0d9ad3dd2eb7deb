// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package invariants records every committed version of the operator's objects, and checks these histories and the
// receivers' request logs against the invariants I1 to I15 in docs/concepts/guarantees.md.
//
// The checks are independent of the controllers. They rely only on committed versions and received requests, not on a
// manager's state, logs or metrics.
//
//	rec, err := invariants.Watch(ctx, config)  // once per API server
//	defer rec.Stop()
//	...
//	broken, err := rec.Check(ctx, invariants.World{Namespace: ns, Calls: endpoint.Calls()})
//
// Versions are ordered by resourceVersion, which is a single revision counter for all kinds in one etcd. Requests are
// ordered relative to a Lease by its acquireTime and renewTime. These come from the holder's clock, which must agree
// with the receiver's.
//
// I10 (a repeated reconcile does nothing) cannot be checked from the history alone. Call Mark, reconcile again, and
// call Unchanged.
package invariants
