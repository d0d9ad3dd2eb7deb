// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// serveUserOverview returns the list or the months for a signed-in user, or sends a download and returns no page.
func (t *teamBoard) serveUserOverview(w http.ResponseWriter, req *http.Request, user *signin.User, path string) (int, ui.Page, error) {
	ctx := req.Context()
	file, isDownload := findDownload(path)
	inv := t.loadInventory()
	viewer, err := t.authorize(ctx, user, inv)
	if err != nil {
		return 0, nil, err
	}
	if len(viewer.itemNamespaces) == 0 {
		page, err := t.explainNoAccess(req, user, req.URL.Query().Get(paramTeam))
		if err != nil {
			return 0, nil, err
		}
		if page != nil && isDownload {
			return http.StatusForbidden, page, nil // An empty file would suggest that nothing is due.
		}
		if page != nil {
			return http.StatusOK, page, nil // The user may have a role in a namespace that has no items yet.
		}
	}

	v, parseErr := parseView(path, req.URL.RawQuery, inv.now)
	inv = viewer.selectEntries(inv, v)
	t.addOwnerAliases(&v.query, inv, viewer)
	if isDownload && parseErr == nil {
		return 0, nil, t.sendDownload(ctx, w, file, inv, viewer, v)
	}
	status, page := t.serveOverview(ctx, inv, v, parseErr)
	page.Frame = t.buildUserFrame(req, user)
	viewer.personalize(&page, v)
	if t.canAdd(ctx, user, viewer.itemNamespaces) {
		page.NewURL = "/" + newPath + v.encodeReturnQuery()
	}
	err = t.warnAboutMissingGroups(ctx, &page, user, viewer.itemNamespaces)
	return status, page, err
}
