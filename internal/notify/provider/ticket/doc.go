// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ticket creates and updates tickets through the REST API of an issue tracker.
//
// A message without the receipt of a ticket is posted to the URL, and one field of the response becomes its receipt. The
// other messages check that URL/ID is still that ticket, update it, and then add their comment. The rules decide which
// notification of a deadline goes first.
package ticket
