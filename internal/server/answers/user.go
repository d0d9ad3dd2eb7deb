// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// User is a signed-in user of the board, with the permissions that the caller has checked for one item.
type User struct {
	// Name is the user's name in Kubernetes.
	Name string
	// CanAct is true if the user may patch the item, and CanEdit if the user may update it.
	CanAct, CanEdit bool
	// Owners are the known assignees of the item's namespace.
	Owners []string
	// Decorate adds what only the board shows to the page of an item.
	Decorate func(*v1alpha1.WorkItem, *ui.Item)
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
	return resp.status, resp.page
}
