// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import "strings"

// LinkActorPrefix starts the actor name of a user who acts through an answer link. Such a user is identified only by
// the provider that delivered the link. The admission policy for the page requires this prefix.
const LinkActorPrefix = "link:"

// DescribeActor returns the by field of an acknowledgement or a completion in a form for display.
func DescribeActor(by string) string {
	if provider, ok := strings.CutPrefix(by, LinkActorPrefix); ok {
		return "a recipient (via " + provider + " link)"
	}
	return by
}

// ImportedCompletionNote marks the completions that an imported file caused. It is stored in items, so it must not change.
const ImportedCompletionNote = "Marked as done in the imported file"
