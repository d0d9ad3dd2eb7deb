// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package term wraps, colors and sanitizes text for terminals.
package term
