// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"net/http"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// formError is why a form cannot be shown or saved, in words for the user.
type formError struct {
	status  int
	message string
}

func (e *formError) Error() string { return e.message }

var (
	errInvalidFields = &formError{http.StatusBadRequest, "Not saved yet. Check the marked fields."}
	errExpiredForm   = &formError{http.StatusForbidden, "Not saved yet, because this form had expired. Check it and submit it again."}
)

// explainFormError returns the response to an error, and logs those of the API server.
func (t *teamBoard) explainFormError(req *http.Request, err error, hasSentWrite bool) *formError {
	if known, ok := errors.AsType[*formError](err); ok {
		return known
	}
	t.log.Error(err, "Failed to serve a form", "path", req.URL.Path)
	if req.Method != http.MethodPost {
		return &formError{http.StatusServiceUnavailable, "The server is not responding. Try again in a minute."}
	}
	if kube.IsObjectNotFound(err) {
		return &formError{http.StatusNotFound, "Not saved, because the deadline or its team no longer exists."}
	}
	if !kube.IsRejection(err) && !hasSentWrite {
		return &formError{http.StatusServiceUnavailable, "Not saved yet, because the server is not responding. Submit the form again in a minute."}
	}
	if !kube.IsRejection(err) {
		return &formError{
			http.StatusServiceUnavailable,
			"The server is not responding, so this may not be saved. Submit the form again in a minute; that creates no duplicate.",
		}
	}
	// config/policy/answers.yaml mentions exemptKeys when it denies labels or annotations that the board did not set.
	if strings.Contains(err.Error(), "exemptKeys") {
		return &formError{
			http.StatusForbidden,
			"A policy prevents saving. Ask your administrator to add the keys that the board's log names to exemptKeys.",
		}
	}
	return &formError{http.StatusForbidden, "A policy or a quota prevents saving. Your administrator can find the reason in the board's log."}
}
