// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Actor is a User or a Link.
type Actor interface {
	// RecordedName returns the name under which an item records the actor, for example in spec.completion.by.
	RecordedName() string
	// CanUndoActionBy reports whether the actor may undo an action that an item records under the name author.
	CanUndoActionBy(author string) bool

	linkUser() *v1alpha1.LinkUser
}

// User is a user of the plugin or the board. The API server decides what the user may write.
type User struct {
	// Name is empty if it is unknown.
	Name string
}

// RecordedName implements Actor.
func (u User) RecordedName() string { return u.Name }

// CanUndoActionBy implements Actor.
func (User) CanUndoActionBy(string) bool { return true }

func (User) linkUser() *v1alpha1.LinkUser { return nil }

// Link is whoever has opened an answer link. As in the admission policy, a link can only acknowledge, snooze, complete and
// renew an item, and undo what was done with a link.
type Link struct {
	// Provider is the provider that sent the link.
	Provider string
	// User is what is known about the person, or nil. It is not verified.
	User *v1alpha1.LinkUser
}

// RecordedName implements Actor. A link does not identify a person, so it is named after its provider, as in "link:slack".
func (l Link) RecordedName() string { return apiutil.LinkActorPrefix + l.Provider }

// CanUndoActionBy implements Actor.
func (Link) CanUndoActionBy(author string) bool {
	return strings.HasPrefix(author, apiutil.LinkActorPrefix)
}

func (l Link) linkUser() *v1alpha1.LinkUser { return l.User }

func isLink(actor Actor) bool {
	_, ok := actor.(Link)
	return ok
}
