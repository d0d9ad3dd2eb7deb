// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// serveUserItem returns the page of an item, with the actions that the user's roles allow. A POST request submits one of those
// actions, which is applied before the page is built.
func (t *teamBoard) serveUserItem(
	w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey,
) (int, ui.Page, error) {
	ctx := req.Context()
	// As on the overview, a user may see an item if they may list the items of its namespace.
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{key.Namespace: true})
	if err != nil {
		return 0, nil, err
	}
	// The cached item only supplies the name and the UID. t.pages reads the current item from the API server.
	item := lookup[*v1alpha1.WorkItem](t.items, key)
	if item == nil || !readable[key.Namespace] {
		// A missing item and a forbidden item get the same response, so that the user cannot find out which items exist.
		return http.StatusNotFound, ui.Notice{
			Title:    "Work item not found",
			Message:  ui.Sentence{Before: "This work item does not exist, or your roles do not let you see it."},
			Advice:   "Nothing was changed.",
			BoardURL: "/",
		}, nil
	}

	// The verb patch lets a user act on the item, for example acknowledge it. Changing the assignee needs the verb update, which
	// the role workitem-editor has and workitem-responder lacks.
	canAct, err := t.access.isAllowed(ctx, user, "patch", itemsResource, key)
	if err != nil {
		return 0, nil, err
	}
	canAssign, err := t.access.isAllowed(ctx, user, "update", itemsResource, key)
	if err != nil {
		return 0, nil, err
	}
	permitted := &answers.User{Name: user.Name, CanAct: canAct, CanAssign: canAssign, Decorate: t.decorateItem}
	status, page := t.pages.Handle(w, req, item, permitted)
	if itemPage, isItem := page.(ui.Item); isItem {
		itemPage.Frame = t.buildUserFrame(user)
		itemPage.Result = cmp.Or(itemPage.Result, t.takeFlash(w, req, key))
		page = itemPage
	}
	return status, page, nil
}

// decorateItem adds the history to the page of an item. If the page lets the user change the assignee, decorateItem also warns
// when a manifest would revert that change, or when later items would not inherit it.
func (t *teamBoard) decorateItem(item *v1alpha1.WorkItem, page *ui.Item) {
	page.Records = new(buildHistory(item, t.Clock.Now()))
	if page.Form == nil || page.Form.Assignment == nil {
		return
	}
	field := page.Form.Assignment
	limit := describeAssignmentLimit(item)
	if field.Warning != "" && limit != "" {
		field.Warning += "; "
	}
	field.Warning += limit
}

// describeAssignmentLimit returns why a new assignee would not last, or "".
func describeAssignmentLimit(item *v1alpha1.WorkItem) string {
	// Check whether kubectl apply, Helm, Flux or Argo CD last wrote spec.assignee. If no manager owns the field,
	// write.Manager is empty.
	write, _ := snapshot.LastWrite(item, "spec", "assignee")
	if snapshot.IsManifestManager(write.Manager) {
		return "set by a manifest, whose next sync reverts a change here"
	}
	isFromScheduleOrSource := !deadline.CanReschedule(item)
	if isFromScheduleOrSource {
		return "for this item only, not for later ones of its schedule or source"
	}
	return ""
}
