// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	_ "embed" // for openapi.yaml
	"errors"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/tracing"
)

const (
	// Path is where a caller asks for a pass.
	Path = "/v1/overdue:process"
	// ContractPath is where openapi.yaml is served.
	ContractPath = "/openapi.yaml"
	// Verb is what a caller must be allowed to do with the resource workitems.
	Verb = "process"
)

// OpenAPISpec is the OpenAPI 3.1 document of the trigger.
//
//go:embed openapi.yaml
var OpenAPISpec []byte

// Result is the answer to a pass.
type Result struct {
	// ProcessedCount is the number of items whose transition this pass has committed.
	ProcessedCount int `json:"processedCount"`
	// NotificationCount is the number of notifications that follow from these transitions.
	NotificationCount int `json:"notificationCount"`
	// FailedNotificationWorkItemIDs lists the items, as namespace/name and sorted, that could
	// not be processed or that have a notification that was not sent. A notification that is
	// still on its way when the wait is over counts as not sent. The list is never null.
	FailedNotificationWorkItemIDs []string `json:"failedNotificationWorkItemIds"`
}

// Passer makes passes.
type Passer interface {
	// Pass makes a pass over the due items of a namespace, or of all namespaces if it is empty.
	// It waits up to the time wait for the ends of the notifications. An error means that the
	// pass was not finished.
	Pass(ctx context.Context, namespace string, wait time.Duration) (Result, error)
}

// Reviewer finds out who callers are and what they may do.
type Reviewer interface {
	// Authenticate finds out who makes a request.
	Authenticate(ctx context.Context, req *http.Request) (authenticationv1.UserInfo, error)
	// Authorize finds out whether somebody may do something.
	Authorize(ctx context.Context, user authenticationv1.UserInfo, wanted auth.Wanted) error
}

// handler answers HTTP requests.
type handler struct {
	processor Passer
	reviewer  Reviewer
	limiter   *limiter
	watched   []string
	log       logr.Logger
	clock     clock.PassiveClock
	// writeTimeout is how long the client may take to receive an answer.
	writeTimeout time.Duration
}

// ServeHTTP implements http.Handler.
func (h *handler) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	switch req.URL.Path {
	case ContractPath:
		serveOpenAPISpec(w, req)
	case Path:
		// The time limit for the answer begins when the answer is ready, because nobody knows
		// how long a pass takes. HTTP/2 would end the stream when the limit is over. Without a
		// connection, as in tests, setting the limit fails, and then it is not needed.
		rc := http.NewResponseController(w)
		_ = rc.SetWriteDeadline(time.Time{})
		result, prob := h.process(w, req)
		_ = rc.SetWriteDeadline(h.clock.Now().Add(h.writeTimeout))
		if prob != nil {
			prob.write(w)
			return
		}
		writeJSON(w, http.StatusOK, "application/json", result)
	default:
		newProblem(http.StatusNotFound, "this path does not exist: use POST "+Path+" or GET "+ContractPath).write(w)
	}
}

func serveOpenAPISpec(w http.ResponseWriter, req *http.Request) {
	if req.Method != http.MethodGet && req.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		newProblem(http.StatusMethodNotAllowed, "this document can only be read: use GET").write(w)
		return
	}
	w.Header().Set("Content-Type", "application/yaml")
	_, _ = w.Write(OpenAPISpec)
}

// process makes a pass. It first checks what is cheap to check.
func (h *handler) process(w http.ResponseWriter, req *http.Request) (*Result, *problem) {
	if req.Method != http.MethodPost {
		w.Header().Set("Allow", http.MethodPost)
		return nil, newProblem(http.StatusMethodNotAllowed, "a pass changes items: use POST")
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
	ctx, done := tracing.Request(req.Context(), req, Path)
	result, err := h.processor.Pass(ctx, params.namespace, params.wait)
	if err != nil {
		done(http.StatusServiceUnavailable)
		h.log.Info("Pass was not finished", "user", user.Username, "namespace", params.namespace, "cause", err.Error())
		return nil, newProblem(http.StatusServiceUnavailable, "the pass was not finished; nothing is lost: the schedule, or another call, goes on from here")
	}
	done(http.StatusOK)
	if result.FailedNotificationWorkItemIDs == nil {
		result.FailedNotificationWorkItemIDs = []string{}
	}
	h.log.Info("Made a pass", "user", user.Username, "namespace", params.namespace, "processed", result.ProcessedCount,
		"notifications", result.NotificationCount, "failed", len(result.FailedNotificationWorkItemIDs))
	return &result, nil
}

// authenticationProblem is the answer to a caller who could not be authenticated.
func (h *handler) authenticationProblem(w http.ResponseWriter, err error) *problem {
	if errors.Is(err, auth.ErrUnauthenticated) {
		w.Header().Set("WWW-Authenticate", "Bearer")
		return newProblem(http.StatusUnauthorized, "send the header Authorization: Bearer TOKEN, with a token that the API server accepts, for example one from kubectl create token")
	}
	return h.reviewProblem(err)
}

func (h *handler) reviewProblem(err error) *problem {
	h.log.Info("Could not ask the API server about a caller", "cause", err.Error())
	return newProblem(http.StatusServiceUnavailable, "the API server could not be asked who you are; try again")
}

// authorize checks the caller's right in a namespace. If namespace is empty, it checks the
// right in all namespaces, or in each one that the operator watches.
func (h *handler) authorize(ctx context.Context, user authenticationv1.UserInfo, namespace string) *problem {
	namespaces := []string{namespace}
	if namespace == "" && len(h.watched) > 0 {
		namespaces = h.watched
	}
	for _, ns := range namespaces {
		err := h.reviewer.Authorize(ctx, user, auth.Wanted{Resource: &authorizationv1.ResourceAttributes{
			Namespace: ns, Verb: Verb, Group: "workitem.dev", Version: "v1alpha1", Resource: "workitems",
		}})
		switch {
		case errors.Is(err, auth.ErrForbidden) && ns == "":
			return newProblem(http.StatusForbidden, `you need the right to "process" workitems.workitem.dev in all namespaces; if you have it in one, add ?namespace=NAME`)
		case errors.Is(err, auth.ErrForbidden):
			return newProblem(http.StatusForbidden, `you need the right to "process" workitems.workitem.dev in namespace `+ns)
		case err != nil:
			return h.reviewProblem(err)
		}
	}
	return nil
}
