// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

const address = "ada@example.com"

func TestUserIsReadFromTheClaims(t *testing.T) {
	t.Parallel()
	graph := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("want no request to the endpoint of a distributed claim")
	}))
	t.Cleanup(graph.Close)
	sources := claims{"src1": claims{"endpoint": graph.URL}}
	finance := []string{"finance"}
	byUsername := func(o *signin.Options) { o.UsernameClaim = "preferred_username" }
	inGroups := func(groups ...string) *signin.User {
		return &signin.User{Name: "oidc:" + address, Groups: groups, Aliases: []string{address}}
	}
	withProblem := func(problem signin.GroupsProblem) *signin.User {
		return &signin.User{Name: "oidc:" + address, Aliases: []string{address}, GroupsProblem: problem}
	}

	for name, tc := range map[string]struct {
		token, userInfo claims
		failingPath     string
		configure       func(*signin.Options)
		// want is nil if the sign-in must fail.
		want    *signin.User
		wantLog string
	}{
		"complete token, which needs no UserInfo": {
			token:    claims{"email": address, "email_verified": true, "groups": finance},
			userInfo: claims{"name": "Eve", "groups": "admins"},
			want:     inGroups("oidc:finance"),
		},
		"no groups":  {token: claims{"email": address}, want: inGroups()},
		"group path": {token: claims{"email": address, "groups": []string{"/finance"}}, want: inGroups("oidc:/finance")},
		"groups prefix": {
			token:     claims{"email": address, "groups": []string{"finance", "system:masters"}},
			configure: func(o *signin.Options) { o.GroupsPrefix = "team:" },
			want:      inGroups("team:finance"),
		},
		"overage": {
			token:   claims{"email": address, "_claim_names": claims{"groups": "src1"}, "_claim_sources": sources},
			want:    withProblem(signin.GroupsOverage),
			wantLog: "overage",
		},
		"overage as a flag": {token: claims{"email": address, "hasgroups": true}, want: withProblem(signin.GroupsOverage)},
		"overage of a claim that is not used": {
			token:     claims{"email": address, "hasgroups": true, "_claim_names": claims{"groups": "src1"}, "_claim_sources": sources},
			configure: func(o *signin.Options) { o.GroupsClaim = "roles" },
			want:      inGroups(),
		},

		"verified as text":     {token: claims{"email": address, "email_verified": "true", "xms_edov": "1"}, want: inGroups()},
		"verification is null": {token: claims{"email": address, "email_verified": nil}, wantLog: "not verified"},
		"unverified domain":    {token: claims{"email": address, "xms_edov": false, "groups": finance}, wantLog: "not verified"},
		"directory user without an address": {
			token:     claims{"preferred_username": "ada", "email_verified": false, "groups": finance},
			configure: byUsername,
			want:      &signin.User{Name: "oidc:ada", Groups: []string{"oidc:finance"}, Aliases: []string{"ada"}},
		},
		"address of an unverified domain is no alias": {
			token:     claims{"preferred_username": "ada", "email": address, "xms_edov": false},
			configure: byUsername,
			want:      &signin.User{Name: "oidc:ada", Aliases: []string{"ada"}},
		},
		"unverified address is no alias in another claim either": {
			token:     claims{"preferred_username": "Ada@example.com", "email": address, "email_verified": false},
			configure: func(o *signin.Options) { o.UsernameClaim = "sub" },
			want:      &signin.User{Name: "oidc:ada", Aliases: []string{"ada"}},
		},

		"claims only in UserInfo": {
			userInfo: claims{"email": address, "email_verified": true, "groups": finance, "name": "Ada Lovelace"},
			want: &signin.User{
				Name: "oidc:" + address, DisplayName: "Ada Lovelace",
				Groups: []string{"oidc:finance"}, Aliases: []string{address, "Ada Lovelace"},
			},
		},
		"UserInfo adds groups but does not replace the address": {
			token:    claims{"email": address},
			userInfo: claims{"email": "eve@example.com", "email_verified": false, "groups": finance},
			want:     inGroups("oidc:finance"),
		},
		"UserInfo does not replace an empty list of groups": {
			token:    claims{"groups": []string{}},
			userInfo: claims{"email": address, "groups": finance},
			want:     inGroups(),
		},
		"UserInfo does not verify the token's address": {
			token:    claims{"email": address, "email_verified": false},
			userInfo: claims{"email": "eve@example.com", "email_verified": true},
			wantLog:  "not verified",
		},
		"only UserInfo reports the token's address as unverified": {
			token:    claims{"email": address},
			userInfo: claims{"email": address, "email_verified": false, "groups": finance},
			wantLog:  "not verified",
		},
		"UserInfo contradicts the token, in another spelling": {
			token:    claims{"email": address, "email_verified": true},
			userInfo: claims{"email": "Ada@Example.com", "email_verified": "false"},
			wantLog:  "not verified",
		},
		"only UserInfo reports an unverified domain": {
			token:    claims{"email": address},
			userInfo: claims{"email": address, "xms_edov": false},
			wantLog:  "not verified",
		},
		"address that UserInfo reports as unverified is no alias": {
			token:     claims{"preferred_username": "ada", "email": address},
			userInfo:  claims{"email": address, "email_verified": false},
			configure: byUsername,
			want:      &signin.User{Name: "oidc:ada", Aliases: []string{"ada"}},
		},
		"UserInfo is not requested for the verification alone": {
			token:    claims{"email": address, "groups": finance},
			userInfo: claims{"email": address, "email_verified": false},
			want:     inGroups("oidc:finance"),
		},
		"token does not verify the address in UserInfo": {
			token:    claims{"email_verified": true},
			userInfo: claims{"email": address, "email_verified": false},
			wantLog:  "not verified",
		},
		"name of another subject": {userInfo: claims{"sub": "eve", "email": address}, wantLog: "subject"},
		"no subject":              {token: claims{"sub": ""}, userInfo: claims{"sub": "", "email": address}, wantLog: "subject"},
		"groups of another subject": {
			token:    claims{"email": address},
			userInfo: claims{"sub": "eve", "groups": finance},
			want:     withProblem(signin.GroupsUnavailable),
			wantLog:  "subject",
		},
		"UserInfo fails, and the token has a name": {
			token:       claims{"email": address},
			failingPath: "/userinfo",
			want:        withProblem(signin.GroupsUnavailable),
			wantLog:     "has expired",
		},
		"UserInfo fails, and the token has no name": {failingPath: "/userinfo", wantLog: "has expired"},
		"token request fails":                       {failingPath: "/token", wantLog: "has expired"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, idp.Account{Claims: tc.token, UserInfo: tc.userInfo, FailingPath: tc.failingPath}, tc.configure)
			s.finishLogin(s.startLogin("/"))
			s.get("/")
			if diff := cmp.Diff(tc.want, s.user); diff != "" {
				t.Errorf("user (-want +got):\n%s", diff)
			}
			s.expectLog(tc.wantLog)
		})
	}
}
