// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package deliverytest is a receiver for tests: a real HTTP server on loopback
// whose endpoints keep idempotency keys in one of four ways, do what a script
// says, and write down every call and every effect. It knows nothing of package
// testing but StartServer, so that a command can serve one as well.
//
// It is test support: it reads the clock, and nothing that the manager is built
// from imports it.
package deliverytest
