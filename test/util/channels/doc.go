// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package channels provides in-process mocks of a Slack workspace, Teams cards and an SMTP server, for tests and the
// demo. They follow the documented behaviour of the real services.
package channels
