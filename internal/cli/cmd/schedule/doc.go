// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package schedule implements "kubectl workitem schedule", which lists, suspends, resumes and runs WorkItemSchedules.
package schedule
