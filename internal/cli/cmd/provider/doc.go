// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider implements "kubectl workitem provider", which creates and tests NotificationProviders.
package provider
