// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	_ "embed"
	"io"
	"net/url"
)

var (
	//go:embed unsaved.html
	unsavedPage     string
	unsavedTemplate = NewTemplate(unsavedPage)
)

// UnsavedForm is a page that holds a form whose session has ended, and posts it again to the same URL.
type UnsavedForm struct {
	Frame  Frame
	Fields url.Values
	// SignInURL opens in another tab. DiscardURL signs the user in without keeping the form.
	SignInURL, DiscardURL string
}

// ListTexts returns the free texts among the fields, so that a user who cannot sign in can still copy them.
func (f UnsavedForm) ListTexts() []string {
	var texts []string
	for _, name := range []string{"title", "description", "note"} {
		if text := f.Fields.Get(name); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// Write renders the page to w.
func (f UnsavedForm) Write(w io.Writer) error { return render(w, unsavedTemplate, f) }
