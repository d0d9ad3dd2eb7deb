// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package printers implements the -o flag and prints API objects, tables and other results.
package printers
