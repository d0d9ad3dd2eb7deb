// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// paramList carries the query of a list through the pages that the user opens from it.
const paramList = "list"

// buildFrame returns the top bar and the footer of a page, without the links to the views.
func (b *server) buildFrame(homeURL string) ui.Frame {
	return ui.Frame{HomeURL: homeURL, Zone: report.FindZoneName(b.Clock.Now())}
}

// buildUserFrame returns the frame for a signed-in user. Its links keep the filters of the list from which the user came.
func (t *teamBoard) buildUserFrame(req *http.Request, user *signin.User) ui.Frame {
	frame := t.buildFrame("/")
	frame.Login = t.describeUser(user.Name)
	frame.User = cmp.Or(user.DisplayName, frame.Login)
	list, _ := url.ParseQuery(req.URL.Query().Get(paramList)) // A malformed query only loses filters.
	list.Del(paramPage)
	link := func(label, path string, isMine bool) ui.Choice {
		list.Set(paramMine, strconv.FormatBool(isMine))
		return ui.Choice{Label: label, Value: "/" + path + "?" + list.Encode()}
	}
	frame.Views = []ui.Choice{link("Mine", listPath, true), link("Team", listPath, false), link("Months", monthsPath, false)}
	return frame
}

// describeUser returns a user name without the sign-in prefix.
func (b *server) describeUser(name string) string { return strings.TrimPrefix(name, b.userPrefix) }

// findListURL returns the link back to the list from which the user came.
func findListURL(req *http.Request) string {
	query, err := url.ParseQuery(req.URL.Query().Get(paramList))
	if err != nil || len(query) == 0 {
		return "/"
	}
	return "/?" + query.Encode()
}

// keepList returns a link to path that remembers the list from which the user came.
func keepList(req *http.Request, path string) string {
	list := req.URL.Query().Get(paramList)
	if list == "" {
		return path
	}
	return path + "?" + url.Values{paramList: {list}}.Encode()
}

// formatItemPath returns the path of an item's page on the team board.
func formatItemPath(key client.ObjectKey) string { return "/items/" + key.Namespace + "/" + key.Name }
