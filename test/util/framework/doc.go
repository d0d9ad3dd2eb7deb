// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package framework makes the world of one test: an [Env] has a namespace on a real API
// server, managers, scripted providers behind a [Gateway], and waits for what the test expects.
// TestMain calls [Main], which starts the API server.
//
// A [Manager] runs inside the test's process. It is the product's own: the options,
// controllers and settings of package controllers, with nothing replaced. Only its two ways
// out are the test's: the wire to the API server (package wire), and the gateway, which tells
// managers by their User-Agent. A crash cuts both at once. A [Process] is a manager in a
// process of its own (package launch).
//
// Nothing here waits for time to pass. A wait ends with a request, a call or a state; its
// limit only ends a test that has failed.
package framework
