// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package teams posts Adaptive Cards to a Microsoft Teams channel or chat through a webhook-triggered workflow.
//
// The workflow responds before it posts, so Accepted does not prove that the card is visible. The operator must
// therefore avoid sending what Teams would reject later: oversized cards, or cards above the rate limit.
package teams
