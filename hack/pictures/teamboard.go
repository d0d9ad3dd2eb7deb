// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"path/filepath"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// drawTeamBoard signs in to the team board and takes screenshots of its pages. The README shows the list.
func (s *environment) drawTeamBoard(tab context.Context) (err error) {
	binding := &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "ada"},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "oidc:ada@example.com"}},
	}
	if err := s.client.Create(tab, binding); err != nil {
		return err
	}
	ada := idp.Account{Claims: map[string]any{"email": "ada@example.com", "preferred_username": "ada"}}
	provider, err := idp.Start(map[string]idp.Account{"ada": ada})
	if err != nil {
		return err
	}
	defer provider.Close()
	address, err := launch.FreeAddress(tab)
	if err != nil {
		return err
	}
	url := "http://" + address
	board, err := launch.StartBoard(tab, launch.BoardOptions{
		Plugin: filepath.Join(s.dir, "kubectl-workitem"), Dir: s.dir, Kubeconfig: s.plane.Kubeconfig(), URL: url, Address: address,
		Issuer: provider.URL, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, SessionKey: rand.Text() + rand.Text(),
		Log: func(string) {},
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, board.Stop()) }()
	if _, err := captureViews(tab, url, "team-sign-in"); err != nil {
		return err
	}
	if err := chromedp.Do(tab, chromedp.Navigate(url+"/login"), chromedp.KeyEvent(kb.Tab)); err != nil {
		return err
	}
	if _, err := chromedp.RunResponse(tab, chromedp.KeyEvent(kb.Enter)); err != nil {
		return err
	}
	for name, path := range map[string]string{"mine": "/?mine=true", "months": "/months", "item": "/items/" + team + "/" + renewal} {
		if _, err := captureViews(tab, url+path, "team-"+name); err != nil {
			return err
		}
	}
	list, err := captureViews(tab, url, "team-board")
	if err != nil {
		return err
	}
	return save(list["desktop-light"], "team-board.png")
}
