// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package intent identifies notifications and decides whether they should still be sent.
//
// An intent is an entry in WorkItem.status.notifications. Identity derives its outbox name and idempotency key, which
// contain no user text except the item's and the provider's name. Evaluate is the only place that suppresses a
// notification because of the state of its item.
package intent
