// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package report builds a record of WorkItems and their deadlines for a period, and writes it as CSV, JSON, iCalendar or
// HTML. It reads nothing but its arguments.
package report
