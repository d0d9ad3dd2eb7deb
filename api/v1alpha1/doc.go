// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 contains the workitem.dev/v1alpha1 API. A WorkItem is a task with a due time. A
// NotificationProvider specifies where notifications are sent. A NotificationOutbox tracks the
// delivery of one notification. A WorkItemSchedule creates WorkItems on a cron schedule, and a
// WorkItemSource creates them from dates in other objects. A WorkItemClass has the settings that
// items omit.
//
// The package contains only types, accessors and well-known names. The logic is in internal/rules/lifecycle, internal/rules/outbox and
// internal/rules/claim.
//
// +kubebuilder:object:generate=true
// +groupName=workitem.dev
package v1alpha1
