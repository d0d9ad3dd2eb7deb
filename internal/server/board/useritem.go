// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/server/itempage"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// serveUserItem returns the page of an item, with the actions that the user's roles allow. A POST request submits one of those
// actions. If the action is saved, serveUserItem sends a redirect and returns no page.
func (t *teamBoard) serveUserItem(
	w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey,
) (int, ui.Page, error) {
	item, err := t.findVisibleItem(req.Context(), user, key)
	if err != nil {
		return 0, nil, err
	}
	if item == nil {
		page, err := t.explainMissingItem(req, user, key)
		return http.StatusNotFound, page, err
	}
	permitted, err := t.checkItemPermissions(req.Context(), user, key)
	if err != nil {
		return 0, nil, err
	}
	response := t.pages.ServeUser(w, req, item, permitted, t.key)
	switch page := response.Page.(type) {
	case ui.Notice:
		page.Link = &ui.Link{Title: "Back to the deadline", URL: keepList(req, formatItemPath(key))}
		response.Page = page
	case ui.Confirmation:
		page.Frame = t.buildUserFrame(req, user)
		response.Page = page
	case ui.Item:
		if page.Result == nil {
			page.Result = t.takeFlash(w, req, key)
		} else if page.Result.IsSuccess {
			t.redirectToItem(w, req, key, *page.Result)
			return 0, nil, nil
		}
		page.Frame = t.buildUserFrame(req, user)
		page.ListURL = findListURL(req)
		if permitted.CanEdit {
			page.EditURL = t.findEditURL(req, response.Item)
		}
		t.decorateItem(response.Item, &page)
		response.Page = page
	}
	return response.Status, response.Page, nil
}

// explainMissingItem returns the same page for a missing and a forbidden item, so that a user cannot find out which items exist.
func (t *teamBoard) explainMissingItem(req *http.Request, user *signin.User, key client.ObjectKey) (ui.Page, error) {
	page, err := t.explainNoAccess(req, user, key.Namespace)
	if page != nil || err != nil {
		return page, err
	}
	return ui.Notice{
		Title:    "Deadline not found",
		Message:  ui.Sentence{Before: "This deadline does not exist, or your roles do not let you see it."},
		Advice:   "Nothing was changed. If a message led you here, ask your administrator for access to its team.",
		BoardURL: findListURL(req),
	}, nil
}

// findVisibleItem returns an item, which may be out of date and lack its history. It returns nil if the item does not exist, or
// if the user may not list the items of its namespace.
func (t *teamBoard) findVisibleItem(ctx context.Context, user *signin.User, key client.ObjectKey) (*v1alpha1.WorkItem, error) {
	nameErrors := slices.Concat(validation.IsDNS1123Label(key.Namespace), validation.IsDNS1123Subdomain(key.Name))
	if len(nameErrors) > 0 {
		return nil, nil
	}
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{key.Namespace: true})
	if err != nil || !readable[key.Namespace] {
		return nil, err
	}
	if item := t.findItem(key); item != nil {
		return item, nil
	}

	// An item that was just added may not have reached the mirror.
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	item := &v1alpha1.WorkItem{}
	if err := t.Client.Get(ctx, key, item); err != nil {
		return nil, kube.IgnoreObjectNotFound(err)
	}
	return item, nil
}

// checkItemPermissions returns what a user may do with an item. The role workitem-responder has the verb patch, and
// workitem-editor also has update.
func (t *teamBoard) checkItemPermissions(ctx context.Context, user *signin.User, key client.ObjectKey) (*itempage.User, error) {
	canAct, err := t.access.isAllowed(ctx, user, "patch", itemsResource, key)
	if err != nil {
		return nil, err
	}
	canEdit, err := t.access.isAllowed(ctx, user, "update", itemsResource, key)
	if err != nil {
		return nil, err
	}
	permitted := &itempage.User{Name: user.Name, Prefix: t.userPrefix, CanAct: canAct, CanEdit: canEdit}
	if canEdit {
		permitted.Owners = t.listOwners(key.Namespace, user)
	}
	return permitted, nil
}

// decorateItem adds what only a signed-in user may see to the page of an item.
func (t *teamBoard) decorateItem(item *v1alpha1.WorkItem, page *ui.Item) {
	now := t.Clock.Now()
	page.Records = new(t.buildHistory(item))
	page.Details = append(page.Details, ui.Fact{Name: "History", Value: report.Notice})
	page.Origin = t.describeOrigin(item)
	page.Inherited = buildInherited(item)
	page.Problems = append(page.Problems, listProblems(item, now)...)
	page.Warnings = append(page.Warnings, listWarnings(item, now)...)
	page.SnoozeInZone = ui.DescribeInZone(page.SnoozedUntil, page.Calendar.Zone)
	for i, event := range page.Upcoming {
		page.Upcoming[i].InZone = ui.DescribeInZone(event.At, page.Calendar.Zone)
	}
}
