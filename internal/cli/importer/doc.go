// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package importer turns the rows of a table into WorkItems, and decides how they change the items of an earlier import.
// It does not contact a cluster.
//
// Parse maps the columns, finds the item of each row, reads the dates and validates the rows. NewPlan merges the result with the items.
package importer
