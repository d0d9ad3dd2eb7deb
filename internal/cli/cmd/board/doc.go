// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board implements "kubectl workitem board", a read-only dashboard that is served on the loopback interface, and
// "team-board", the team board with sign-in and actions.
//
// The markers below list all permissions of the team board. Admission policies restrict its patches to user actions.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=list;watch
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create
package board
