// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"strconv"
)

// Page is an HTML document.
type Page interface{ Write(w io.Writer) error }

// WithRetry returns a notice that offers to submit a form again, if its status is that of a temporary failure.
func (n Notice) WithRetry(req *http.Request, status int) Notice {
	if isTemporary(status) && req.Method == http.MethodPost {
		_ = req.ParseForm() // A malformed form has nothing to keep.
		n.RetryFields = req.PostForm
		n.Link = nil // It would discard what the user entered.
	}
	return n
}

func isTemporary(status int) bool {
	return status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests
}

// Respond sends a page with security headers. policy is the value of the Content-Security-Policy header. If the page cannot be
// rendered, Respond sends status 500 and returns the error.
func Respond(w http.ResponseWriter, status int, policy string, page Page) error {
	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", policy)
	header.Set("Cross-Origin-Resource-Policy", "same-origin")
	header.Set("Referrer-Policy", "no-referrer") // The URL may contain a token.
	header.Set("Cache-Control", cmp.Or(header.Get("Cache-Control"), "no-store"))
	header.Set("X-Robots-Tag", "noindex, nofollow")
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("X-Frame-Options", "DENY")

	// The page is rendered into a buffer, so that a failure can still change the status.
	var body bytes.Buffer
	if err := page.Write(&body); err != nil {
		http.Error(w, "The page could not be rendered.", http.StatusInternalServerError)
		return err
	}
	if isTemporary(status) {
		header.Set("Retry-After", "10")
	}
	header.Set("Content-Length", strconv.Itoa(body.Len()))
	w.WriteHeader(status)
	_, _ = w.Write(body.Bytes()) // An error means that the client has disconnected.
	return nil
}
