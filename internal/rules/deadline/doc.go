// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package deadline reads and writes the fields that hold a WorkItem's deadline. It reads no clock and performs no I/O.
//
// Manifests own spec.dueTime, so users' actions are stored beside it, in spec.rescheduled, spec.snoozedUntil and
// spec.completion. Only this package knows how these fields combine, in duetime.go and days.go. Rules and views call Of.
// change.go, completion.go and catchup.go decide what a changed due time means. docs/concepts/lifecycle.md explains the concepts.
package deadline
