// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package datesource has the rules of WorkItemSources: which date an object has, when its item is due and what it
// says, and what becomes of the items that there are.
package datesource
