// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package deliverytest provides a mock receiver: a real HTTP server on loopback whose endpoints handle idempotency
// keys in one of four ways, return scripted responses, and record every request and side effect. Only StartServer
// depends on package testing, so commands can run the server too.
//
// This is test support code. It reads the real clock, and the manager does not import it.
package deliverytest
