// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
)

const (
	// paramVersion identifies the values with which a form was first opened. After Back, a browser fetches the page again and puts
	// the old values into the visible fields. Only the URL then shows that the hidden fields are newer than those.
	paramVersion = "version"
	// unknownValue is the starting point of a field that may show a value from before another user's change. No field has this
	// value, so saving anything but the current one is a conflict.
	unknownValue = "\ufffd"
)

// listDigests returns a short digest for each field.
func listDigests(values boarditem.Values) []string {
	const digestBytes = 4
	var digests []string
	for _, field := range boarditem.Fields {
		sum := sha256.Sum256([]byte(values[field]))
		digests = append(digests, hex.EncodeToString(sum[:digestBytes]))
	}
	return digests
}

// redirectToVersion sends the browser to the URL of the form for the current values.
func (e *itemEdit) redirectToVersion(w http.ResponseWriter) {
	query := e.req.URL.Query()
	query.Set(paramVersion, strings.Join(listDigests(e.Values), "-"))
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, e.req, formatItemPath(e.key)+editSuffix+"?"+query.Encode(), http.StatusSeeOther)
}

// findStartingPoint returns the current values, and unknownValue for those that have changed since a version.
func findStartingPoint(current boarditem.Values, version string) boarditem.Values {
	opened := strings.Split(version, "-")
	start := boarditem.Values{}
	for i, digest := range listDigests(current) {
		field := boarditem.Fields[i]
		start[field] = unknownValue
		if i < len(opened) && opened[i] == digest {
			start[field] = current[field]
		}
	}
	return start
}
