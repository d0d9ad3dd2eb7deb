// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package points injects faults at the points of the delivery protocol. A point is a request to the API server or a
// call to a provider, with a name that is the same in every run (name.go). A [Trace] records the points that a manager
// reaches, and a [Trap] injects a [Fault] at one of them, such as a crash, an error response or a lost response.
//
// [Worlds] supports thousands of such runs on one API server. Package faults defines the scenarios.
package points
