// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"cmp"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// LinkActorPrefix starts the actor name of a user who acts through an answer link. Such a user is identified only by
// the provider that delivered the link. The admission policy for the page requires this prefix.
const LinkActorPrefix = "link:"

// DefaultSignInPrefix starts the names of the team board's users, unless the board is given another prefix.
const DefaultSignInPrefix = "oidc:"

// DescribeActor formats the "by" field of an acknowledgement or a completion for display. "link:mail" becomes
// "a recipient (via mail link)".
func DescribeActor(by string) string {
	if provider, ok := strings.CutPrefix(by, LinkActorPrefix); ok {
		return "a recipient (via " + provider + " link)"
	}
	return by
}

// DescribeUser formats the "by" field of an action for display. If the user acted through an answer link, it adds the name
// that the user entered and the recipient of the link, as in "Ada (unverified, via mail link sent to ada@example.com)".
// The user may be nil.
func DescribeUser(by string, user *v1alpha1.LinkUser) string {
	provider, isLink := strings.CutPrefix(by, LinkActorPrefix)
	if !isLink || user == nil {
		return DescribeActor(by)
	}
	link := "via " + provider + " link"
	if user.Recipient != "" {
		link += " sent to " + string(user.Recipient)
	}
	text := cmp.Or(user.Name, "a recipient") + " (unverified, " + link + ")"
	return strings.Join(strings.Fields(text), " ") // Collapse any whitespace in the name, which the user entered.
}

// ImportedCompletionNote marks the completions that an imported file caused. It is stored in items, so it must not change.
const ImportedCompletionNote = "Marked as done in the imported file"

// OmitLinkName removes the user's name, which the answer page puts before a note: "Ada: on it" becomes "on it". Views that
// call DescribeUser would otherwise show the name twice.
func OmitLinkName(note string, user *v1alpha1.LinkUser) string {
	if user == nil || user.Name == "" {
		return note
	}
	note = strings.TrimPrefix(note, user.Name)
	return strings.TrimPrefix(note, ": ")
}
