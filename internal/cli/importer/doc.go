// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package importer turns the rows of a table into WorkItems, and decides how they change the items of an earlier import.
// It does not contact a cluster.
//
// Parse maps the columns, finds the item of each row, reads the dates and validates the rows. NewPlan merges the result with the items.
//
// The package uses these terms:
//   - The key of a row is the name that its ID, name or title gives, such as ops-1 for the ID OPS-1. It links the row to its item.
//     A title or a row number is no real key. Such a keyless row is matched by its title, day and owner.
//   - The record of an item is an annotation with what the last import wrote.
//   - The order of a date is the sequence of day, month and year. It decides whether 03/04/2027 is in March or in April.
//   - The style of a date is its notation. 03/04/2027 and 03.04.2027 have different styles, and so can have different orders.
//   - An optional column, such as "Issue key", is one whose unusable cells are ignored. In other columns, they are errors.
//   - A local time is what a clock shows, such as "2027-04-03 09:00:00". It does not depend on the import's time zone.
package importer
