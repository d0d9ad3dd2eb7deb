// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package trigger is an HTTPS server by which callers have the due items processed at once,
// without waiting for the schedule. The API server decides who may call it.
//
//	POST /v1/overdue:process[?namespace=NAME][&wait=DURATION]
//	GET  /openapi.yaml
//
// openapi.yaml is the contract. A refused request is answered with problem details (RFC 9457),
// which say what to do instead.
//
// The server decides nothing about items. It asks the API server who the caller is
// (TokenReview), and whether the caller may "process" "workitems" in the namespace, or in all
// namespaces (SubjectAccessReview). Then a Passer makes the same pass as the schedule, and the
// server counts the results. If the caller goes away, the pass stops before its next request.
// Nothing is lost by that.
//
//	POST /v1/overdue:process[?namespace=NAME][&wait=DURATION]
//	GET  /openapi.yaml
//
// openapi.yaml is the contract. What is refused is answered as problem details (RFC
// 9457), with what to do instead.
//
// The server decides nothing about items. It asks who the caller is (TokenReview),
// whether it may "process" "workitems" in the namespace, or in all of them
// (SubjectAccessReview), has a Passer make the pass that the schedule makes too, and
// counts. A caller that goes away ends its pass between two requests, which loses
// nothing.
package trigger
