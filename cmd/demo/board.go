// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// boardUsers maps the test users to their roles.
var boardUsers = map[string]string{"ada": "responder", "bob": "editor", "cy": "viewer"}

// startBoard serves the team board at an address, with a test identity provider and some items.
func (s *environment) startBoard(ctx context.Context, address string) (stop func(), err error) {
	dir := filepath.Join(s.root, "bin", "board")
	plugin := filepath.Join(dir, "kubectl-workitem")
	s.out.printLine("Building the board.")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	buildErr := launch.BuildCached(ctx, s.root, "kubectl-workitem", plugin)
	samplesErr := s.createBoardSamples(ctx)
	if err := errors.Join(buildErr, samplesErr); err != nil {
		return nil, err
	}
	accounts := map[string]idp.Account{"eve": {Description: "no role", Claims: map[string]any{"email": "eve@example.com"}}}
	for name, role := range boardUsers {
		accounts[name] = idp.Account{Description: role, Claims: map[string]any{"email": name + "@example.com"}}
	}
	provider, err := idp.Start(accounts)
	if err != nil {
		return nil, err
	}
	board, err := launch.StartBoard(ctx, launch.BoardOptions{
		Plugin: plugin, Dir: dir, Kubeconfig: s.plane.Kubeconfig(), URL: "http://" + address, Address: address,
		Issuer: provider.URL, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, SessionKey: rand.Text() + rand.Text(),
		Log: func(line string) { s.out.printEntry("board", "%s", line) },
	})
	if err != nil {
		provider.Close()
		return nil, err
	}
	return func() {
		_ = board.Stop() // Ctrl-C and the signal from here together end it with an error.
		provider.Close()
	}, nil
}

// createBoardSamples creates the roles of the test users, and an item for each. They have their own namespace, which the
// tutorial does not list.
func (s *environment) createBoardSamples(ctx context.Context) error {
	var manifests strings.Builder
	manifests.WriteString("apiVersion: v1\nkind: Namespace\nmetadata: {name: board-demo}\n")
	samples := []struct{ user, title string }{
		{"ada", "Renew the support contract"},
		{"bob", "Rotate the signing key"},
		{"cy", "Review the access list"},
	}
	for i, sample := range samples {
		due := time.Now().AddDate(0, i, -2).UTC().Truncate(time.Hour)
		fmt.Fprintf(&manifests, `---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: %[1]s}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: workitem-%[2]s}
subjects: [{kind: User, name: "oidc:%[1]s@example.com"}]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: sample-for-%[1]s}
spec: {title: %[3]s, assignee: %[1]s@example.com, dueTime: %[4]q, renewal: {every: 1y}}
`, sample.user, boardUsers[sample.user], sample.title, due.Format(time.RFC3339))
	}
	if err := s.kubectl(ctx, nil, "apply", "-k", filepath.Join(s.root, "config", "rbac", "users")); err != nil {
		return err
	}
	return s.kubectl(ctx, strings.NewReader(manifests.String()), "-n", "board-demo", "apply", "-f", "-")
}
