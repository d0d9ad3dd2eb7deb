// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board serves the local board, a read-only dashboard on the loopback interface, and the team board, which has sign-in
// and actions. "kubectl workitem board" and "team-board" run them.
//
// The markers below list all permissions of the team board. Admission policies restrict its patches to user actions.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=list;watch
// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create
package board
