// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package action decides what a user's request does to a WorkItem. It reads no clock and performs no I/O. The kubectl plugin
// and the pages only parse their input, call Apply, and put the result into words.
//
// Each action first decides which deadline the request is about, and only then what to do with it. To learn what
// "complete" does to any item, read three files:
//
//   - complete.go decides which due time is completed, whether another one follows, and which warnings apply.
//   - ../deadline/next.go computes the default next due time.
//   - ../deadline/write.go changes the spec.
package action
