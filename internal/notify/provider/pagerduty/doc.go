// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pagerduty opens PagerDuty incidents through the Events API v2.
//
// Each notification opens a separate incident and uses its idempotency key as the deduplication key. If escalations
// reused the first incident, they would page no one once it was acknowledged. Repeating a request has no effect while
// the incident is open.
package pagerduty
