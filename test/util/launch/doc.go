// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package launch runs the operator locally with real components: an API server with etcd ([Plane]), manager processes
// ([Manager]), and a [Proxy] between them that can observe, delay and fail requests and drop responses.
//
// It does not depend on package testing and returns errors instead. Package framework wraps it for tests; the benchmark
// and cmd/demo use it directly. cmd/demo may import it because it is a development command that is not part of any
// release.
package launch
