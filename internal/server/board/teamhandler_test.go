// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// OpenTeam returns the team board as a user sees it after signing in.
func OpenTeam(ctx context.Context, o TeamOptions, user *signin.User) (http.HandlerFunc, error) {
	t := newTeamBoard(o)
	t.userPrefix = "oidc:"
	err := t.startMirrors(ctx, &client.ListOptions{LabelSelector: labels.Everything()})
	return func(w http.ResponseWriter, req *http.Request) { t.serveUser(w, req, user) }, err
}
