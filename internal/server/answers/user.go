// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// User is a signed-in user of the board, with the permissions that the caller has checked for one item.
type User struct {
	// Name is the user's name in Kubernetes.
	Name string
	// CanAct is true if the user may patch the item, and CanAssign if the user may update it. A reassignment needs both.
	CanAct, CanAssign bool
	// Decorate adds what only the board shows to the page of an item.
	Decorate func(*v1alpha1.WorkItem, *ui.Item)
}

// isAllowed reports whether the user's permissions cover this kind of action.
func (u *User) isAllowed(kind string) bool {
	if kind == actionAssign {
		return u.CanAct && u.CanAssign
	}
	return u.CanAct
}

// UserPages serves the page of an item to signed-in users.
type UserPages struct {
	handler *handler
	keys    signedlink.Keys
}

// NewUserPages returns the pages for the board. They sign their forms with key, and ignore options.Keys.
func NewUserPages(options Options, key []byte) *UserPages {
	return &UserPages{handler: newHandler(options), keys: signedlink.Keys{{Secret: key}}}
}

// Handle returns the page of an item. For a POST request, it first writes the submitted action. The caller must have
// checked that the user may read the item. item only identifies the WorkItem, which Handle reads again from the API server.
func (p *UserPages) Handle(w http.ResponseWriter, req *http.Request, item *v1alpha1.WorkItem, user *User) (status int, page ui.Page) {
	// The grant is part of the form's signature. With the user's name in the field Provider, the form is valid only for
	// this user.
	grant := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Provider: user.Name}
	who := actor{Grant: grant, keys: p.keys, user: user}
	resp := p.handler.handleActor(w, req, who, user.Name)
	if notice, isNotice := resp.page.(ui.Notice); isNotice {
		notice.Link = &ui.Link{Title: "Back to the item", URL: "?"} // The current path, without a query.
		return resp.status, notice
	}
	return resp.status, resp.page
}

// addUserControls adapts the page of an item to a signed-in user. A user who may only read the item gets no form.
func addUserControls(page *ui.Item, item *v1alpha1.WorkItem, user *User, now time.Time) {
	page.User = user.Name
	if user.CanAct {
		page.Form.IsFinished = !deadline.Of(item).IsActive()
		page.Form.CanUndoRenewal = action.FindUndoable(item, now) == history.UndoneRenewal
		if user.CanAssign && !page.Form.IsFinished {
			page.Form.Assignment = buildAssignmentField(item, page.Acknowledgement != nil)
		}
	} else {
		page.Form = nil
	}
	user.Decorate(item, page)
}

// buildAssignmentField returns the field that reassigns an item. An acknowledged item gets a warning, because a
// reassignment removes the acknowledgement unless the new assignee wrote it.
func buildAssignmentField(item *v1alpha1.WorkItem, isAcknowledged bool) *ui.Assignment {
	field := &ui.Assignment{Assignee: item.Spec.Assignee}
	if isAcknowledged {
		field.Warning = "a change can end the acknowledgement"
	}
	return field
}
