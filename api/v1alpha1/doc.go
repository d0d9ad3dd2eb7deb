// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 is the first version of the API group workitem.dev. A WorkItem is something
// to do by a due time. A NotificationProvider says where notifications go. A NotificationOutbox
// is one notification on its way.
//
// The package has types, accessors, and the names that users and other programs rely on. The
// rules are in internal/rules/lifecycle, internal/rules/outbox and internal/rules/claim.
//
// +kubebuilder:object:generate=true
// +groupName=workitem.dev
package v1alpha1
