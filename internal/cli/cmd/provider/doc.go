// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider implements "kubectl workitem provider", which lists, creates, tests, suspends and resumes NotificationProviders.
package provider
