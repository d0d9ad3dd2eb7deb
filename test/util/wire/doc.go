// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package wire stands between a manager and the API server. A [Wire] records every request,
// and a test can hold, fail or lose those that match, freeze the events of a watch, or cut
// the connection. A [Gate] says when something that is held may go on.
//
// Managers inside the test's process have a Wire below their client; those that are
// processes of their own have one in the proxy of package launch.
package wire
