// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package answers serves the answer page that the link in a notification opens. It verifies the link, and leaves the page
// itself to package itempage. A request without a valid token never reaches the API server. The server has no cache, so
// each valid request reads its item from there.
//
// The marker below lists all permissions of the server. An admission policy restricts its patches to these actions.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;patch
package answers
