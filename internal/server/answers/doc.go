// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package answers serves the page to which the link in a message leads: it shows one work item, and takes
// an answer.
//
// A request without a valid token never reaches the API server. Opening a page changes nothing: programs
// open links too. Only its form does. An answer counts for what the page showed. It is written with the
// resourceVersion that was read, on top of an item that says the same as the page, or not at all. So it is
// written once, however often the form is sent and whatever gets lost on the way.
//
// These are all its rights. An admission policy limits what it can change to answers.
//
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;patch
package answers
