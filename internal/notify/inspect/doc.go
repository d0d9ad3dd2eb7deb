// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package inspect reads an item's outboxes, providers and other related objects from the API server, so that the plugin and the
// board can show the state of its notifications. It writes nothing.
package inspect
