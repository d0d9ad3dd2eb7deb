// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package apiutil has accessors for API objects and formats values as the API stores them.
package apiutil
