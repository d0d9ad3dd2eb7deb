// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// pastSeparator joins an item's name and the Unix time of a past deadline in a path. No object can have such a name.
const pastSeparator = "@"

// parsePastPath parses the path of a past deadline's page.
func parsePastPath(path string) (key client.ObjectKey, due time.Time, ok bool) {
	itemPath, dueText, _ := strings.Cut(path, pastSeparator)
	seconds, err := strconv.ParseInt(dueText, 10, 64)
	if err != nil {
		return client.ObjectKey{}, time.Time{}, false
	}
	key, ok = parseItemPath(itemPath)
	return key, time.Unix(seconds, 0), ok
}

// loadPastDeadline returns the page of one of an item's past deadlines, without its frame and links. It is nil if the item or the
// deadline does not exist. The mirror lacks the records, so it reads the item from the API server.
func (b *server) loadPastDeadline(ctx context.Context, key client.ObjectKey, due time.Time) (*ui.PastDeadline, error) {
	ctx, stop := context.WithTimeout(ctx, readTimeout)
	defer stop()
	item := &v1alpha1.WorkItem{}
	if err := b.Client.Get(ctx, key, item); err != nil {
		return nil, kube.IgnoreObjectNotFound(err)
	}
	d := report.FindEnded(item, due, b.Clock.Now())
	if d == nil {
		return nil, nil
	}
	page := &ui.PastDeadline{
		Outcome: d.Outcome.Label(), Title: d.Title, Calendar: d.Calendar, Due: d.DueTime.Local(), NewDue: d.NewDueTime.Local(),
		End: d.OutcomeTime.Local(), By: apiutil.DescribeUser(b.describeUser(d.By), d.LinkUser), PostponedBy: b.describeUser(d.PostponedBy),
		Note: apiutil.OmitLinkName(d.Note, d.LinkUser),
	}
	if d.Assignee != "" {
		page.Facts = append(page.Facts, ui.Fact{Name: "Owner", Value: b.describeUser(d.Assignee)})
	}
	page.Facts = append(page.Facts, ui.Fact{Name: "Team", Value: item.Namespace})
	if d.Priority != v1alpha1.PriorityNormal {
		page.Facts = append(page.Facts, ui.Fact{Name: "Priority", Value: string(d.Priority)})
	}
	return page, nil
}

// servePast returns the local board's page of a past deadline. If its record is gone, as after an undo, it returns the item's page.
func (b *server) servePast(ctx context.Context, key client.ObjectKey, due time.Time, listURL string) (int, ui.Page) {
	page, err := b.loadPastDeadline(ctx, key, due)
	if page == nil || err != nil {
		return b.serveItem(ctx, key, listURL) // That page explains an error.
	}
	page.Frame = b.buildFrame(overviewLink)
	page.ListURL = listURL
	page.ItemURL = "./" + key.Name
	return http.StatusOK, *page
}

// serveUserPast is servePast for the team board.
func (t *teamBoard) serveUserPast(
	w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey, due time.Time,
) (int, ui.Page, error) {
	item, err := t.findVisibleItem(req.Context(), user, key)
	if err != nil {
		return 0, nil, err
	}
	var page *ui.PastDeadline
	if item != nil {
		page, err = t.loadPastDeadline(req.Context(), key, due)
	}
	if err != nil {
		return 0, nil, err
	}
	itemURL := keepList(req, formatItemPath(key))
	if page == nil {
		http.Redirect(w, req, itemURL, http.StatusSeeOther) //nolint:gosec // The path starts with /items/.
		return 0, nil, nil
	}
	page.Frame = t.buildUserFrame(req, user)
	page.ListURL = findListURL(req)
	page.ItemURL = itemURL
	return http.StatusOK, *page, nil
}
