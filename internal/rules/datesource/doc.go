// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package datesource implements the rules of WorkItemSources: it extracts a date from an object, derives the due time
// and content of its item, and decides how existing items must change.
package datesource
