// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pagerduty opens incidents in PagerDuty by its Events API v2.
//
// Each notification opens an incident of its own, whose deduplication key is the
// notification's idempotency key. An escalation on the first incident would be silent once
// somebody has acknowledged that. A repeated call changes nothing while the incident is open.
package pagerduty
