// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"

	"github.com/workitem-operator/workitem-operator/test/util/company"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// startBoard serves the team board at an address, with a test identity provider. The board has the credentials of an
// administrator, so adding and editing are enabled.
func (s *environment) startBoard(ctx context.Context, address string) (stop func(), err error) {
	dir := filepath.Join(s.root, "bin", "board")
	plugin := filepath.Join(dir, "kubectl-workitem")
	s.out.printLine("Building the board.")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if err := launch.BuildCached(ctx, s.root, "kubectl-workitem", plugin); err != nil {
		return nil, err
	}
	provider, err := idp.Start(company.Accounts())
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

// createCompany creates the deadlines that the board shows. They have their own namespaces, which the tutorial does not list.
func (s *environment) createCompany(ctx context.Context, mailPort int32) error {
	if err := s.kubectl(ctx, "apply", "-k", filepath.Join(s.root, "config", "rbac", "users")); err != nil {
		return err
	}
	s.out.printLine("\nCreating the deadlines of an example company.")
	return company.Create(ctx, s.client, mailPort)
}
