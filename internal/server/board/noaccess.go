// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// noAccessLogInterval is how often a replica logs that the same user has no access. An open list polls every few seconds.
const noAccessLogInterval = time.Hour

// noAccessKey marks a user in the access cache as logged. It is a hash of the name and the groups.
type noAccessKey [sha256.Size]byte

// explainNoAccess returns the "No access" page, or nil if the user may list items somewhere. The board cannot list role
// bindings, so it checks the whole cluster, the namespaces that have items, schedules or providers, and the requested namespace,
// which may be empty.
func (t *teamBoard) explainNoAccess(req *http.Request, user *signin.User, requested string) (ui.Page, error) {
	namespaces := map[string]bool{}
	for _, cached := range slices.Concat(t.items.Objects(), t.schedules.Objects()) {
		if obj, ok := cached.(metav1.Object); ok {
			namespaces[obj.GetNamespace()] = true
		}
	}
	if requested != "" {
		namespaces[requested] = true
	}
	isBoardEmpty := len(namespaces) == 0 // Never for a link to an item, where it would reveal that the item does not exist.
	namespaces = t.loadCachedProviders(req.Context()).addTeamsTo(namespaces)
	namespaces[metav1.NamespaceAll] = true
	readable, err := t.access.filterNamespaces(req.Context(), user, itemsResource, namespaces)
	if err != nil || len(readable) > 0 {
		return nil, err
	}

	if !isBoardEmpty {
		t.logNoAccess(user)
	}
	page := ui.NoAccess{
		Frame:        t.buildUserFrame(req, user),
		IsBoardEmpty: isBoardEmpty,
		User:         user.Name,
		Groups:       user.Groups,
	}
	page.Frame.Views = nil // Each would lead to this page.
	page.Cause, page.Remedy = describeGroupsProblem(user.GroupsProblem)
	return page, nil
}

func (t *teamBoard) logNoAccess(user *signin.User) {
	key := noAccessKey(sha256.Sum256(fmt.Appendf(nil, "%q%q%q", user.Name, user.Groups, user.GroupsProblem)))
	if _, isLogged := t.access.cache.Get(key); isLogged {
		return
	}
	t.access.cache.Set(key, true, noAccessLogInterval)
	t.log.Info("User has no access", "user", user.Name, "groups", user.Groups, "groupsProblem", user.GroupsProblem)
}

// describeGroupsProblem returns the cause for the user and the remedy for the administrator, or nothing if there is no problem.
func describeGroupsProblem(problem signin.GroupsProblem) (cause, remedy string) {
	switch problem {
	case signin.GroupsOverage:
		cause = "Your account is in too many groups, so your sign-in included none of them."
		remedy = "The identity provider sent a group overage claim. Have it send only the groups that are assigned to this application."
	case signin.GroupsUnavailable:
		cause = "Your groups could not be loaded when you signed in."
		remedy = "The request to the identity provider's UserInfo endpoint failed. The board's log has the cause."
	}
	return cause, remedy
}

// warnAboutMissingGroups tells a user without groups that an overview may be incomplete. A role that is bound to the user's name
// shows one team, for example, while the overdue work is in a team whose role is bound to a group. teams are those shown.
func (t *teamBoard) warnAboutMissingGroups(ctx context.Context, page *ui.Board, user *signin.User, teams map[string]bool) error {
	if len(user.Groups) > 0 {
		return nil
	}
	readable, err := t.access.filterNamespaces(ctx, user, itemsResource, map[string]bool{metav1.NamespaceAll: true})
	if err != nil || readable[metav1.NamespaceAll] {
		return err
	}
	if cause, _ := describeGroupsProblem(user.GroupsProblem); cause != "" {
		page.Alerts = append(page.Alerts, ui.Note{
			ID:       "groups",
			Text:     "Some of your deadlines may be missing. " + cause + " If this persists, tell your administrator.",
			LinkText: "Sign in again",
			URL:      "/login",
		})
		return nil
	}
	// With Google, no user ever has groups, so an alert would be permanent.
	text := "Your sign-in included no groups, so you see only the teams that you have personal access to"
	if len(teams) > 0 {
		text += ": " + strings.Join(slices.Sorted(maps.Keys(teams)), ", ")
	}
	page.Notes = append(page.Notes, ui.Note{ID: "groups", Text: text + ". If a team is missing, ask your administrator."})
	return nil
}
