// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package wire intercepts a manager's requests to the API server. A [Wire] records every request. Tests can delay or
// fail matching requests, drop their responses, freeze watch events or cut the connection. A [Gate] controls when a
// delayed request continues.
//
// An in-process manager has a Wire in its client's transport. A manager in a separate process has one in the proxy of
// package launch.
package wire
