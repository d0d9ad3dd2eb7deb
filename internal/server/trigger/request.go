// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	// MaxWait is the maximum value of the wait parameter.
	MaxWait = 5 * time.Minute
	// maxBodyBytes limits how much of a request body is read. Requests need no body.
	maxBodyBytes = 4096
)

// requestParams holds the validated query parameters.
type requestParams struct {
	// namespace is the namespace to process. Empty means all watched namespaces.
	namespace string
	// wait is how long to wait for the notifications to reach a terminal phase.
	wait time.Duration
}

// parseRequest returns the query parameters of req, and checks that the body is empty. watched lists the namespaces that the
// operator watches. An empty list means all namespaces.
func parseRequest(w http.ResponseWriter, req *http.Request, watched []string) (requestParams, *problem) {
	query, err := url.ParseQuery(req.URL.RawQuery)
	if err != nil {
		return requestParams{}, newProblem(http.StatusBadRequest, "invalid query string: "+err.Error())
	}
	var params requestParams
	for name, values := range query {
		if len(values) != 1 {
			return requestParams{}, newProblem(http.StatusBadRequest, fmt.Sprintf("parameter %q must be specified only once", name))
		}
		var prob *problem
		switch name {
		case "namespace":
			params.namespace, prob = parseNamespace(values[0], watched)
		case "wait":
			params.wait, prob = parseWait(values[0])
		default:
			prob = newProblem(http.StatusBadRequest, fmt.Sprintf("unknown parameter %q: use namespace or wait", name))
		}
		if prob != nil {
			return requestParams{}, prob
		}
	}
	return params, checkEmptyBody(w, req)
}

// parseNamespace checks that value is a valid namespace name and is in watched, the namespaces that the operator watches. An
// empty list means all namespaces.
func parseNamespace(value string, watched []string) (string, *problem) {
	if problems := validation.IsDNS1123Label(value); len(problems) > 0 {
		return "", newProblem(http.StatusBadRequest, fmt.Sprintf("invalid namespace %q: %s", value, strings.Join(problems, ", ")))
	}
	if len(watched) > 0 && !slices.Contains(watched, value) {
		return "", newProblem(http.StatusBadRequest,
			fmt.Sprintf("the operator does not watch namespace %s; it watches only %s", value, strings.Join(watched, ", ")))
	}
	return value, nil
}

func parseWait(value string) (time.Duration, *problem) {
	wait, ok := v1alpha1.ParseDuration(value)
	if !ok || wait > MaxWait {
		return 0, newProblem(http.StatusBadRequest,
			fmt.Sprintf("invalid wait %q: must be a duration from 0s to %s, such as 30s", value, MaxWait))
	}
	return wait, nil
}

// checkEmptyBody checks that the request body is absent, blank or "{}". The server reads parameters only from the query. If it
// ignored a body such as {"namespace": "ops"}, the caller would process all namespaces by mistake.
func checkEmptyBody(w http.ResponseWriter, req *http.Request) *problem {
	// MaxBytesReader needs w only to close the connection after a body that is too large.
	body, err := io.ReadAll(http.MaxBytesReader(w, req.Body, maxBodyBytes))
	if _, isTooLarge := errors.AsType[*http.MaxBytesError](err); isTooLarge {
		return newProblem(http.StatusRequestEntityTooLarge, fmt.Sprintf("request body exceeds %d bytes: omit the body", maxBodyBytes))
	}
	if err != nil {
		return newProblem(http.StatusBadRequest, "failed to read the request body: omit the body")
	}
	if text := strings.TrimSpace(string(body)); text != "" && text != "{}" {
		return newProblem(http.StatusBadRequest, "request body must be empty: set namespace and wait as query parameters")
	}
	return nil
}
