// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package answers serves the answer page that the link in a notification opens. The page shows one WorkItem and lets
// the user acknowledge, complete or snooze it, or release an acknowledgement. The board serves the same page to
// signed-in users; see UserPages.
//
// A request without a valid token never reaches the API server. Opening the page changes nothing, because programs open
// links too; only submitting the form does. An action applies to the state that the page showed: it is written only if
// the item still matches that state, with the resourceVersion that was read. It is therefore written at most once, even
// if the form is resubmitted or a response is lost.
//
// The marker below lists all permissions of the server. An admission policy restricts its patches to these actions.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;patch
package answers
