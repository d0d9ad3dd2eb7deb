// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package resource reads, lists, watches and updates API objects on behalf of the commands.
package resource
