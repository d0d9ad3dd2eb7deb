// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package channels has services through which people are told, as far as the operator sees them: a
// workspace in Slack and a mail server. They run in the process, for tests and the demo, and keep to
// what the real ones publish.
package channels
