// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"net/http"

	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// signedInPath is where the sign-in for an unsaved form ends.
	signedInPath = "/signed-in"
	// MaxFormBytes is far above the size of a valid form, so that a user gets a long text back to shorten it.
	MaxFormBytes = 1 << 20
)

// returnUnsavedForm responds to a form that was posted without a session. The server stores nothing, and a long text does not
// fit into a cookie. The page therefore holds the form's fields while the user signs in from another tab.
func returnUnsavedForm(w http.ResponseWriter, req *http.Request) {
	req.Body = http.MaxBytesReader(w, req.Body, MaxFormBytes)
	if err := req.ParseForm(); err != nil || len(req.PostForm) == 0 {
		notice := ui.Notice{Title: "Action not saved", Message: ui.Sentence{Before: "Your session has ended. Sign in and try again."}}
		offerLogin(w, http.StatusUnauthorized, notice, req.URL.RequestURI())
		return
	}
	page := ui.UnsavedForm{
		Fields:     req.PostForm,
		SignInURL:  buildLoginURL(signedInPath),
		DiscardURL: buildLoginURL(req.URL.RequestURI()),
	}
	_ = ui.Respond(w, http.StatusUnauthorized, ui.Policy, page) // The page renders with any fields.
}

// confirmSignIn sends the user back to the tab with the unsaved form.
func confirmSignIn(w http.ResponseWriter) {
	_ = ui.Respond(w, http.StatusOK, ui.Policy, ui.Notice{
		Title:     "You are signed in",
		Message:   ui.Sentence{Before: "Your change is not saved yet. Close this tab, and select “Submit again” in the previous one."},
		IsNeutral: true,
		BoardURL:  "/",
	})
}
