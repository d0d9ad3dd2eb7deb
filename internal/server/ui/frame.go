// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import "unicode/utf8"

// Frame is the top bar and the footer, which every page has in its field Frame.
type Frame struct {
	// HomeURL is the start page of the board. It is empty outside a board.
	HomeURL string
	// Views link to the board's lists.
	Views []Choice
	// User is the full name of the signed-in user, and Login the name of the account. Both are empty without a session.
	User, Login string
	// Zone names the server's time zone, which a board uses for all dates. If it is empty, the page's script converts the
	// times to the browser's zone.
	Zone string
}

// Initial returns the first character of the user's name.
func (f Frame) Initial() string {
	_, size := utf8.DecodeRuneInString(f.User)
	return f.User[:size]
}
