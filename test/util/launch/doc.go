// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package launch starts the operator on this machine with real parts: an API server with
// its etcd (a [Plane]), managers as processes of their own (a [Manager]), and a [Proxy]
// between the two, in which requests can be watched, held, failed and lost.
//
// It knows no tests: whatever fails is returned. Package framework gives it to tests; the
// benchmark and cmd/demo use it as it is. That cmd/demo may is an exception: it is a
// command for development, and no release contains it.
package launch
