// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board serves the local board, a read-only dashboard on the loopback interface, and the team board, which has sign-in
// and actions. "kubectl workitem board" and "team-board" run them.
//
// Both boards cache WorkItems, mostly without their histories, and WorkItemSchedules; see mirror.
//
// The team board has its own ServiceAccount. The markers below list its permissions, and admission policies restrict its
// patches to user actions and spec.assignee. With config/board-editing, it can also create items and edit those, and
// list providers and namespaces.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemschedules,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=configmaps,resourceNames=workitem-operator-sign-outs,verbs=get;create;patch
// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create
package board
