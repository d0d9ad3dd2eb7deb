// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package item implements the top-level commands that operate on WorkItems, such as list, ack and explain.
package item
