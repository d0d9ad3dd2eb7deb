// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package spreadsheet reads one table from a CSV, TSV or xlsx file as users save them: in any common encoding, with any
// common separator, and with titles, empty rows and totals around the data. It does not interpret the columns.
package spreadsheet
