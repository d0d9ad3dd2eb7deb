// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// User is a signed-in user of the board, with the permissions that the caller has checked for one item.
type User struct {
	// Name is the user's name in Kubernetes.
	Name              string
	CanAct, CanAssign bool
	// Decorate adds what only the board shows to the page of an item.
	Decorate func(*v1alpha1.WorkItem, *ui.Item)
}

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

// NewUserPages returns the pages. key seals their forms, so o.Keys is not used.
func NewUserPages(o Options, key []byte) *UserPages {
	return &UserPages{handler: newHandler(o), keys: signedlink.Keys{{Secret: key}}}
}

// Handle returns the page of an item that a user may read, after it has written the action of a POST request.
func (p *UserPages) Handle(w http.ResponseWriter, req *http.Request, item *v1alpha1.WorkItem, user *User) (status int, page ui.Page) {
	grant := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Provider: user.Name}
	r := p.handler.handleActor(w, req, actor{Grant: grant, keys: p.keys, user: user}, user.Name)
	if notice, ok := r.page.(ui.Notice); ok {
		notice.Link = &ui.Link{Title: "Back to the item", URL: "?"}
		return r.status, notice
	}
	return r.status, r.page
}

// addUserControls adapts the page of an item to a signed-in user.
func addUserControls(p *ui.Item, item *v1alpha1.WorkItem, who actor, now time.Time) {
	p.User = who.user.Name
	p.Form.IsFinished = !lifecycle.IsActive(item)
	p.Form.CanUndoRenewal = lifecycle.CanUndoRenewal(item, now)
	if who.user.CanAssign && !p.Form.IsFinished {
		p.Form.Assignment = &ui.Assignment{Assignee: item.Spec.Assignee}
		if p.Acknowledgement != nil {
			p.Form.Assignment.Warning = "a change can end the acknowledgement"
		}
	}
	if !who.user.CanAct {
		p.Form = nil
	}
	who.user.Decorate(item, p)
}
