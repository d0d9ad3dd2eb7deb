// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board implements "kubectl workitem board", a read-only dashboard that is served on the loopback interface.
package board
