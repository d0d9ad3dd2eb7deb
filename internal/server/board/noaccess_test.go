// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// rolesIn allows everything in some namespaces.
type rolesIn []string

func (r rolesIn) Create(
	_ context.Context, review *authorizationv1.SubjectAccessReview, _ metav1.CreateOptions,
) (*authorizationv1.SubjectAccessReview, error) {
	review.Status.Allowed = slices.Contains(r, review.Spec.ResourceAttributes.Namespace)
	return review, nil
}

func TestNoAccessDiffersFromAnEmptyBoardAndIsLoggedOnce(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		isEmpty      bool
		roles        rolesIn
		path         string
		wantNoAccess bool
	}{
		"no role": {path: "/", wantNoAccess: true},
		"role in the requested team, which has no items": {roles: rolesIn{"legal"}, path: "/?namespace=legal"},
		"link to a team's last item, which was deleted":  {roles: rolesIn{"legal"}, path: "/items/legal/contract"},
		"link to another team":                           {roles: rolesIn{"ops"}, path: "/items/legal/contract"},
		"empty board":                                    {isEmpty: true, roles: rolesIn{"ops"}, path: "/"},
		"empty board and a cluster-wide role":            {isEmpty: true, roles: rolesIn{metav1.NamespaceAll}, path: "/"},
		"empty board and a link":                         {isEmpty: true, path: "/items/ops/contract", wantNoAccess: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var items []client.Object
			if !tc.isEmpty {
				items = append(items, makeContract("contract", day(1)))
			}
			sh := clitest.NewShell(t, interceptor.Funcs{}, items...)
			var log strings.Builder
			o := board.TeamOptions{
				Client: sh.Client, Clock: sh.Clock, Warn: func(string, error) {},
				Reviewer: auth.New(nil, tc.roles),
				Log:      funcr.NewJSON(func(line string) { log.WriteString(line) }, funcr.Options{}),
			}
			handler, err := board.OpenTeam(t.Context(), o, &signin.User{Name: "oidc:ada", Groups: []string{"oidc:/finance"}})
			if err != nil {
				t.Fatal(err)
			}
			for range 3 {
				w := httptest.NewRecorder()
				handler(w, httptest.NewRequest(http.MethodGet, tc.path, http.NoBody))
				if got := strings.Contains(w.Body.String(), "No access"); got != tc.wantNoAccess {
					t.Fatalf("the page reports no access: %t, want %t", got, tc.wantNoAccess)
				}
				sh.Clock.SetTime(sh.Clock.Now().Add(time.Minute))
			}
			wantLines := 0
			if tc.wantNoAccess {
				wantLines = 1
			}
			if got := strings.Count(log.String(), `"user":"oidc:ada","groups":["oidc:/finance"]`); got != wantLines {
				t.Errorf("got %d log lines, want %d: %s", got, wantLines, log.String())
			}
		})
	}
}
