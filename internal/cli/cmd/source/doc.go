// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package source implements the "source" command, which lists WorkItemSources.
package source
