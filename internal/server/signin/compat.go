// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import "net/http"

// legacyLoginCookie is where version 2d021a5c keeps a browser's only unfinished sign-in. During a rolling update, a sign-in
// can start on a replica of one version and finish on a replica of the other.
const legacyLoginCookie = "workitem-login"

// storeLegacyLogin lets a replica of version 2d021a5c finish the browser's latest sign-in.
func (s *Server) storeLegacyLogin(w http.ResponseWriter, pending login) error {
	const maxPathLength = 400 // Enough for any item. A second copy of a long query would displace the sign-ins of other tabs.
	if len(pending.Next) > maxPathLength {
		pending.Next = "/"
	}
	return s.writeCookie(w, legacyLoginCookie, pending, loginLifetime)
}
