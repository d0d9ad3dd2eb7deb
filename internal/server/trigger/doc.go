// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package trigger implements an HTTPS endpoint that processes due items immediately, without waiting for the
// controller's timers. Authentication and authorization are delegated to the API server.
//
//	POST /v1/overdue:process[?namespace=NAME][&wait=DURATION]
//	GET  /openapi.yaml
//
// openapi.yaml specifies the API. Errors are returned as problem details (RFC 9457) that include the remedy.
//
// The server makes no decisions about items. It authenticates the caller (TokenReview) and checks that the caller may
// "process" "workitems" in the namespace, or in all namespaces (SubjectAccessReview). A Processor then runs the same
// reconciliation as the controller's timers, and the server reports the counts. If the caller disconnects, processing
// stops before its next API request, and no work is lost.
package trigger
