// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package report finds the deadlines in the history of a WorkItem, and writes those that a query selects as CSV, JSON, iCalendar
// or HTML. It reads nothing but its arguments.
package report
