// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import "strings"

// IsEditableRoot reports whether the Slack message with the receipt root started the thread of another message, and may be
// edited. For example, "C1/1.2@1.2" is such a root of "C1/1.2@3.4". A grouped message has the receipt "C1/1.2", and is not.
func IsEditableRoot(root, receipt string) bool {
	thread, _, _ := strings.Cut(receipt, "@")
	parts := strings.Split(thread, "/") // The channel ID, the root's timestamp, and possibly the channel's name.
	if len(parts) < 2 {
		return false
	}
	return root == thread+"@"+parts[1]
}
