// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package company

import (
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

const (
	domain = "example.com"
	// signInPrefix is the board's default for --oidc-prefix.
	signInPrefix = "oidc:"
)

// users can sign in. A role applies to all teams.
var users = []struct{ login, name, role, description string }{
	{"ada", "Ada Lovelace", "workitem-editor", "an editor, who can also add, edit and hand over deadlines"},
	{"bob", "Bob Okafor", "workitem-responder", "a responder, who can acknowledge, snooze, complete and renew"},
	{"cy", "Cy Lindqvist", "workitem-viewer", "a viewer, who can read and download"},
	{"eve", "Eve Moreau", "", "who has no access"},
}

func formatAddress(login string) string { return login + "@" + domain }

// Accounts returns the users for the test identity provider.
func Accounts() map[string]idp.Account {
	accounts := map[string]idp.Account{}
	for _, user := range users {
		accounts[user.login] = idp.Account{
			Description: user.name + ", " + user.description,
			Claims: map[string]any{
				"name": user.name, "email": formatAddress(user.login), "email_verified": true, "groups": []string{"staff"},
			},
		}
	}
	return accounts
}

func listBindings(namespace string) []client.Object {
	var bindings []client.Object
	for _, user := range users {
		if user.role == "" {
			continue
		}
		bindings = append(bindings, &rbacv1.RoleBinding{
			Namespace: namespace, Name: user.login,
			RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: user.role},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: signInPrefix + formatAddress(user.login)}},
		})
	}
	return bindings
}
