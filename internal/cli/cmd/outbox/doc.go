// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package outbox implements "kubectl workitem outbox", which lists, replays and resolves notifications.
package outbox
