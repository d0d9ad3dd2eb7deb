// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net/http"

	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// editingKey identifies the result of isEditingEnabled in the authorizer's cache.
type editingKey struct{}

// isEditingEnabled reports whether the board's own account has the role for adding and editing.
func (t *teamBoard) isEditingEnabled(ctx context.Context) (bool, error) {
	if cached, ok := t.access.cache.Get(editingKey{}); ok {
		return cached == true, nil
	}
	ctx, cancel := context.WithTimeout(ctx, formTimeout)
	defer cancel()
	review := &authorizationv1.SelfSubjectAccessReview{}
	review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
		Group: v1alpha1.GroupVersion.Group, Resource: itemsResource, Verb: "create",
	}
	if err := t.Client.Create(ctx, review); err != nil {
		return false, fmt.Errorf("checking the board's permission to create items: %w", err)
	}
	t.access.cache.Set(editingKey{}, review.Status.Allowed, accessTTL)
	return review.Status.Allowed, nil
}

// canAdd reports whether the user gets the button "New deadline". readable has the namespaces that have items
// which the user may list. All checks are cached, and a failed one only hides the button.
func (t *teamBoard) canAdd(ctx context.Context, user *signin.User, readable map[string]bool) bool {
	if t.requireEditing(ctx) != nil {
		return false
	}
	teams, err := t.access.filterByVerb(ctx, user, "create", itemsResource, readable)
	if err == nil && len(teams) == 0 {
		// The user may be the editor of a team that has providers, but no items yet.
		teams, err = t.filterEditable(ctx, user, t.loadCachedProviders(ctx).addTeamsTo(nil))
	}
	return err == nil && len(teams) > 0
}

// filterEditable returns the subset of namespaces in which a user may add items and list them.
func (t *teamBoard) filterEditable(ctx context.Context, user *signin.User, namespaces map[string]bool) (map[string]bool, error) {
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, namespaces)
	if err != nil {
		return nil, err
	}
	return t.access.filterByVerb(ctx, user, "create", itemsResource, readable)
}

// findEditURL returns the link to an item's form, or "" if the board cannot edit the item. It is for users who may update the
// item, which must come from the API server, because the cache omits the managed fields.
func (t *teamBoard) findEditURL(req *http.Request, item *v1alpha1.WorkItem) string {
	if t.requireEditable(item) != nil || t.requireEditing(req.Context()) != nil {
		return ""
	}
	return keepList(req, formatItemPath(client.ObjectKeyFromObject(item))+editSuffix)
}

func (t *teamBoard) requireEditing(ctx context.Context) error {
	isEnabled, err := t.isEditingEnabled(ctx)
	if err != nil {
		return err
	}
	if !isEnabled {
		return &formError{http.StatusForbidden, "Adding and editing are turned off on this board. Your administrator can turn them on."}
	}
	return nil
}

// requireEditor checks that a user may apply a verb to an item or in a namespace. That check is not
// cached. The user must also be allowed to list, because the forms show the owners and settings of other items.
func (t *teamBoard) requireEditor(ctx context.Context, user *signin.User, verb string, key client.ObjectKey) error {
	canWrite, err := t.access.isAllowed(ctx, user, verb, itemsResource, key)
	if err != nil {
		return err
	}
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{key.Namespace: true})
	if err != nil {
		return err
	}
	if !canWrite || !readable[key.Namespace] {
		return &formError{http.StatusForbidden, "Only this team's editors can add or edit its deadlines. Ask one of them, or your administrator."}
	}
	return nil
}
