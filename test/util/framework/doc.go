// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package framework provides the environment for integration tests. An [Env] has a namespace on a real API server,
// managers, scripted receivers behind a [Gateway], and wait helpers. TestMain calls [Main], which starts the API
// server.
//
// A [Manager] runs in the test's process with the production options, controllers and settings of package controllers.
// The test intercepts only its outgoing traffic: API requests go through package wire, and deliveries go through the
// gateway, which identifies managers by User-Agent. A simulated crash cuts both at once. A [Process] is a manager in a
// separate process (see package launch).
//
// The helpers do not sleep for a fixed time. They wait for a request, a delivery or a state, and their timeout only
// ends a test that has failed.
package framework
