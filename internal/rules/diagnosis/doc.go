// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package diagnosis classifies why notifications are undelivered, for metrics and for the kubectl plugin.
package diagnosis
