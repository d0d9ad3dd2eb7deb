// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	_ "embed"
	"io"
)

var (
	//go:embed noaccess.html
	noAccessPage     string
	noAccessTemplate = NewTemplate(noAccessPage)
)

// NoAccess is the page for a signed-in user for whom the board has found no role.
type NoAccess struct {
	Frame Frame
	// IsBoardEmpty is true if no team has deadlines, so that there was no namespace to check.
	IsBoardEmpty bool
	// User and Groups are spelled as in a role binding.
	User   string
	Groups []string
	// Cause explains to the user why groups are missing, and Remedy is for the administrator. Both may be empty.
	Cause, Remedy string
}

// Write renders the page to w.
func (n NoAccess) Write(w io.Writer) error { return render(w, noAccessTemplate, n) }
