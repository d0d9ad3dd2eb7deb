// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// actor is who uses the form: the recipient of a link, or a signed-in user.
type actor struct {
	// Grant is the link's grant. For a user, it has only the item and the user's name, to which it binds the form's seal.
	signedlink.Grant
	keys signedlink.Keys
	// user is nil for a link.
	user *User
}

// by returns the value of the by fields.
func (who actor) by() string {
	if who.user != nil {
		return who.user.Name
	}
	return apiutil.LinkActorPrefix + who.Provider
}

// canUndo reports whether the actor may undo an action of another. A link undoes only what a link did.
func (who actor) canUndo(by string) bool {
	return who.user != nil || strings.HasPrefix(by, apiutil.LinkActorPrefix)
}

// describeForeignForm explains an invalid seal.
func (who actor) describeForeignForm() string {
	if who.user != nil {
		return "The form was opened by another user or for another item."
	}
	return "The form does not belong to this link."
}

// describeRestart tells the actor how to get a new form.
func (who actor) describeRestart() string {
	if who.user != nil {
		return "Open the item on the board and try again."
	}
	return "Open the link in your notification and try again."
}

// canView reports whether the actor sees an item even if it is finished. item may be nil.
func (who actor) canView(item *v1alpha1.WorkItem) bool {
	return who.user != nil && isLinkedItem(item, who)
}
