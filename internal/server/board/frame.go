// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"net/url"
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

// buildUserFrame returns the frame for a signed-in user.
func (t *teamBoard) buildUserFrame(user *signin.User) ui.Frame {
	frame := t.buildFrame("/")
	frame.Login = t.describeUser(user.Name)
	frame.User = cmp.Or(user.DisplayName, frame.Login)
	frame.Views = []ui.Choice{
		{Label: "Mine", Value: "/?" + paramMine + "=true"},
		{Label: "Team", Value: "/?" + paramMine + "=false"},
		{Label: "Months", Value: "/" + monthsPath},
	}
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
