// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/company"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// drawTeamBoard signs in to the team board and takes screenshots of its pages. The README shows the list.
func (s *environment) drawTeamBoard(tab context.Context) (err error) {
	mail, err := channels.StartMailServer(tab, channels.NoTLS)
	if err != nil {
		return err
	}
	defer mail.Close()
	manager, err := s.startManager(tab)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, manager.Stop()) }()
	if err := s.createCompany(tab, mail.Port()); err != nil {
		return err
	}
	provider, err := idp.Start(company.Accounts())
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
	for name, path := range map[string]string{"mine": "/?mine=true", "months": "/months", "new": "/new"} {
		if _, err := captureViews(tab, url+path, "team-"+name); err != nil {
			return err
		}
	}
	list, err := captureViews(tab, url+"/?mine=false", "team-board")
	if err != nil {
		return err
	}
	item, err := captureViews(tab, url+company.ShowcasePath, "team-item")
	if err != nil {
		return err
	}
	listErr := save(cropTop(list["desktop-light"], cropHeight), "team-board.png")
	return errors.Join(listErr, save(item["desktop-light"], "team-item.png"))
}

func (s *environment) createCompany(ctx context.Context, mailPort int32) error {
	//nolint:gosec // The arguments are this program's own.
	apply := exec.CommandContext(ctx, s.plane.KubectlPath(), "--kubeconfig", s.plane.Kubeconfig(), "apply", "-k", "config/rbac/users")
	if out, err := apply.CombinedOutput(); err != nil {
		return fmt.Errorf("creating the roles: %w\n%s", err, out)
	}
	return company.Create(ctx, s.client, mailPort)
}
