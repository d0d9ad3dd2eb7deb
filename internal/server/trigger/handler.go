// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	_ "embed" // for openapi.yaml
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

const (
	// Path is the endpoint that processes due items.
	Path = "/v1/overdue:process"
	// OpenAPIPath is where openapi.yaml is served.
	OpenAPIPath = "/openapi.yaml"
	// Verb is the RBAC verb that a caller needs on workitems.
	Verb = "process"
)

// OpenAPISpec is the OpenAPI 3.1 document of the trigger.
//
//go:embed openapi.yaml
var OpenAPISpec []byte

// Result is the body of a successful response.
type Result struct {
	// ProcessedCount is the number of items for which this request committed a transition.
	ProcessedCount int `json:"processedCount"`
	// NotificationCount is the number of notifications that these transitions produced.
	NotificationCount int `json:"notificationCount"`
	// FailedNotificationWorkItemIDs lists the items, as sorted namespace/name pairs, that could not be processed or
	// have an unsent notification. A notification that is still pending when the wait expires counts as unsent. The
	// list is never null.
	FailedNotificationWorkItemIDs []string `json:"failedNotificationWorkItemIds"`
}

// Processor processes due items.
type Processor interface {
	// ProcessDue processes the due items in namespace, or in all namespaces if it is empty. It waits up to wait for their
	// notifications to reach a terminal phase. An error means that processing was incomplete.
	ProcessDue(ctx context.Context, namespace string, wait time.Duration) (Result, error)
}

// Reviewer authenticates and authorizes callers.
type Reviewer interface {
	// Authenticate returns the user who sent req.
	Authenticate(ctx context.Context, req *http.Request) (authenticationv1.UserInfo, error)
	// Authorize checks that user may perform the action.
	Authorize(ctx context.Context, user authenticationv1.UserInfo, wanted auth.Attributes) error
}

type handler struct {
	processor Processor
	reviewer  Reviewer
	limiter   *limiter
	watched   []string // The namespaces that the operator watches. Empty means all.
	log       logr.Logger
	clock     clock.PassiveClock
}

// ServeHTTP implements http.Handler.
func (h *handler) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	switch req.URL.Path {
	case OpenAPIPath:
		serveOpenAPISpec(w, req)
	case Path:
		h.serveTrigger(w, req)
	default:
		newProblem(http.StatusNotFound, "unknown path: use POST "+Path+" or GET "+OpenAPIPath).write(w)
	}
}

// serveTrigger processes the due items for a POST request to Path, and writes the result or the error as JSON.
func (h *handler) serveTrigger(w http.ResponseWriter, req *http.Request) {
	// Processing can take longer than the server's write timeout, and HTTP/2 resets the stream when that timeout expires. So
	// remove the write deadline during processing, and set a new one for sending the response. The errors are ignored, because
	// SetWriteDeadline fails only if w has no connection, as in tests.
	var noDeadline time.Time
	controller := http.NewResponseController(w)
	_ = controller.SetWriteDeadline(noDeadline)
	result, prob := h.process(w, req)
	_ = controller.SetWriteDeadline(h.clock.Now().Add(ioTimeout))

	if prob != nil {
		prob.write(w)
		return
	}
	writeJSON(w, http.StatusOK, "application/json", result)
}

// serveOpenAPISpec serves openapi.yaml. It requires no authentication and is not rate limited.
func serveOpenAPISpec(w http.ResponseWriter, req *http.Request) {
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		newProblem(http.StatusMethodNotAllowed, "method not allowed: use GET").write(w)
		return
	}
	w.Header().Set("Content-Type", "application/yaml")
	_, _ = w.Write(OpenAPISpec)
}

// process checks a request and, if all checks pass, processes the due items. The order of the checks matters. The rate limit
// comes before authentication, because authentication sends a request to the API server. Authorization comes after parsing,
// because the required permission depends on the namespace parameter.
func (h *handler) process(w http.ResponseWriter, req *http.Request) (*Result, *problem) {
	if req.Method != http.MethodPost {
		w.Header().Set("Allow", http.MethodPost)
		return nil, newProblem(http.StatusMethodNotAllowed, "method not allowed: use POST")
	}
	release, prob := h.limiter.acquire(w)
	if prob != nil {
		return nil, prob
	}
	defer release()
	user, err := h.reviewer.Authenticate(req.Context(), req)
	if err != nil {
		return nil, h.authenticationProblem(w, err)
	}
	params, prob := parseRequest(w, req, h.watched)
	if prob != nil {
		return nil, prob
	}
	if prob := h.authorize(req.Context(), user, params.namespace); prob != nil {
		return nil, prob
	}
	return h.runProcessor(req, user, params)
}

// runProcessor processes the due items for an authorized request, and records the outcome in a trace span and the log.
func (h *handler) runProcessor(req *http.Request, user authenticationv1.UserInfo, params requestParams) (*Result, *problem) {
	ctx, endSpan := tracing.StartRequest(req.Context(), req, Path)
	result, err := h.processor.ProcessDue(ctx, params.namespace, params.wait)
	if err != nil {
		endSpan(http.StatusServiceUnavailable)
		h.log.Info("Trigger request did not complete", "user", user.Username, "namespace", params.namespace, "cause", err.Error())
		return nil, newProblem(http.StatusServiceUnavailable,
			"processing did not complete, but no work is lost: retry the request, or let the controller process the remaining items")
	}
	endSpan(http.StatusOK)
	if result.FailedNotificationWorkItemIDs == nil {
		result.FailedNotificationWorkItemIDs = []string{} // The API specifies [], not null.
	}
	h.log.Info("Processed due WorkItems", "user", user.Username, "namespace", params.namespace, "processed", result.ProcessedCount,
		"notifications", result.NotificationCount, "failed", len(result.FailedNotificationWorkItemIDs))
	return &result, nil
}

// authenticationProblem returns the response for an authentication error: 401 if the token is missing or invalid, and 503 if the
// API server could not check the token.
func (h *handler) authenticationProblem(w http.ResponseWriter, err error) *problem {
	if errors.Is(err, auth.ErrUnauthenticated) {
		w.Header().Set("WWW-Authenticate", "Bearer")
		return newProblem(http.StatusUnauthorized,
			"missing or invalid token: send the header Authorization: Bearer TOKEN, for example with a token from kubectl create token")
	}
	return h.reviewProblem(err)
}

// reviewProblem logs the error of a TokenReview or SubjectAccessReview that could not be completed, and returns a 503 response.
func (h *handler) reviewProblem(err error) *problem {
	h.log.Info("Failed to authenticate or authorize a trigger request", "cause", err.Error())
	return newProblem(http.StatusServiceUnavailable, "the API server is unavailable to authenticate or authorize the request: retry later")
}

// authorize checks that the user may process items in the requested namespace. A request without a namespace processes all
// namespaces that the operator watches, so the user needs the permission in each of them. An empty h.watched means that the
// operator watches the whole cluster.
func (h *handler) authorize(ctx context.Context, user authenticationv1.UserInfo, requested string) *problem {
	if requested != "" {
		return h.authorizeNamespace(ctx, user, requested)
	}
	if len(h.watched) == 0 {
		return h.authorizeNamespace(ctx, user, metav1.NamespaceAll)
	}
	for _, namespace := range h.watched {
		if prob := h.authorizeNamespace(ctx, user, namespace); prob != nil {
			return prob
		}
	}
	return nil
}

// authorizeNamespace checks that the user may process items in one namespace, or cluster-wide for metav1.NamespaceAll.
func (h *handler) authorizeNamespace(ctx context.Context, user authenticationv1.UserInfo, namespace string) *problem {
	err := h.reviewer.Authorize(ctx, user, auth.Attributes{Resource: &authorizationv1.ResourceAttributes{
		Namespace: namespace, Verb: Verb, Group: "workitem.dev", Version: "v1alpha1", Resource: "workitems",
	}})
	if err == nil {
		return nil
	}
	if !errors.Is(err, auth.ErrForbidden) {
		return h.reviewProblem(err)
	}
	if namespace == metav1.NamespaceAll {
		return newProblem(http.StatusForbidden,
			`you need permission to "process" workitems.workitem.dev in all namespaces; to process one namespace, add ?namespace=NAME`)
	}
	return newProblem(http.StatusForbidden, `you need permission to "process" workitems.workitem.dev in namespace `+namespace)
}

// problem is an RFC 9457 error response. Its type is about:blank, so its title is the HTTP status text.
type problem struct {
	Type   string `json:"type"`
	Title  string `json:"title"`
	Status int    `json:"status"`
	// Detail gives the cause and the remedy.
	Detail string `json:"detail"`
}

func newProblem(status int, detail string) *problem {
	return &problem{Type: "about:blank", Title: http.StatusText(status), Status: status, Detail: detail}
}

func (p *problem) write(w http.ResponseWriter) {
	writeJSON(w, p.Status, "application/problem+json", p)
}

func writeJSON(w http.ResponseWriter, status int, contentType string, document any) {
	body, err := json.Marshal(document)
	if err != nil {
		panic("encoding strings and numbers cannot fail: " + err.Error())
	}
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = w.Write(append(body, '\n'))
}
