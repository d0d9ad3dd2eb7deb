// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path"
	"regexp"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const boardEditor = "editor@example.com"

// recordBoardItems adds an open, an overdue and an edited item on the team board of a plugin. The board copies their
// notifications from the existing items.
func (r *recorder) recordBoardItems(binary, kubeconfig string) {
	r.T.Helper()
	board := r.startBoard(binary, kubeconfig)
	tab := newBoardTab(r.Env)
	tab.open(board+"/login", "Signed in as")
	add := func(title, date string) string {
		tab.open(board+"/new", "Continue")
		tab.submit(url.Values{"title": {title}, "date": {date}, "owner": {"ada@example.com"}, "renewal": {"1y"}}, "Add deadline")
		tab.submit(url.Values{"step": {"add"}}, "Deadline added")
		name := path.Base(tab.address.Path)
		r.awaitDelivered(name)
		return name
	}
	add("Board open", formatDateIn(100*day))
	add("Board overdue", formatDateIn(-3*day))
	edited := add("Board edited", formatDateIn(100*day))
	tab.open(board+path.Join("/items", r.Namespace, edited, "edit"), "Edit deadline")
	tab.submit(url.Values{"title": {editedTitle}, "date": {formatDateIn(200 * day)}}, "Changes saved")
	r.awaitDelivered(edited)
}

// startBoard starts a team board on which boardEditor may add and edit items, and returns its URL.
func (r *recorder) startBoard(binary, kubeconfig string) string {
	r.T.Helper()
	r.Create(&rbacv1.ClusterRole{Name: "editor", Rules: []rbacv1.PolicyRule{{
		APIGroups: []string{v1alpha1.GroupName},
		Resources: []string{"workitems"},
		Verbs:     []string{"get", "list", "create", "update", "patch"},
	}}})
	r.Bind("editor", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "oidc:" + boardEditor})
	issuer, err := idp.Start(map[string]idp.Account{boardEditor: {Claims: map[string]any{"email": boardEditor}}})
	r.Await("starting the identity provider", err)
	r.T.Cleanup(issuer.Close)
	address := r.FreeAddress()
	board, err := launch.StartBoard(r.Within(framework.Later), launch.BoardOptions{
		Plugin: binary, Dir: r.T.TempDir(), Kubeconfig: kubeconfig, URL: "http://" + address, Address: address,
		Issuer: issuer.URL, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, SessionKey: "0123456789abcdef0123456789abcdef",
		Log: func(line string) { r.Journal.Add("board %s", line) },
	})
	r.Await("starting the board", err)
	r.T.Cleanup(func() { r.Await("stopping the board", board.Stop()) })
	return "http://" + address
}

// boardTab is boardEditor's browser tab.
type boardTab struct {
	env     *framework.Env
	client  *http.Client
	address *url.URL
	// form has the values that a browser would submit from the current page.
	form url.Values
}

func newBoardTab(env *framework.Env) *boardTab {
	jar, _ := cookiejar.New(nil) // This cannot fail.
	chooseAccount := func(req *http.Request, _ []*http.Request) error {
		if req.URL.Path == "/authorize" {
			req.URL.RawQuery += "&login_hint=" + url.QueryEscape(boardEditor)
		}
		return nil
	}
	return &boardTab{env: env, client: &http.Client{Jar: jar, CheckRedirect: chooseAccount, Timeout: framework.Soon}}
}

func (b *boardTab) open(address, want string) {
	b.env.T.Helper()
	resp, err := b.client.Get(address)
	b.env.Await("opening "+address, err)
	defer func() { _ = resp.Body.Close() }()
	b.load(resp, want)
}

func (b *boardTab) submit(entered url.Values, want string) {
	b.env.T.Helper()
	maps.Copy(b.form, entered)
	resp, err := b.client.PostForm(b.address.String(), b.form)
	b.env.Await("submitting the form", err)
	defer func() { _ = resp.Body.Close() }()
	b.load(resp, want)
}

var formControlPatterns = []*regexp.Regexp{
	regexp.MustCompile(`<input (?:type="(?:hidden|date)" )?name="([^"]+)"[^>]* value="([^"]*)"`),
	regexp.MustCompile(`<input type="radio" name="([^"]+)" value="([^"]*)"[^>]* checked`),
	regexp.MustCompile(`<select name="([^"]+)".*value="([^"]*)" selected`),
}

// load makes a response the current page, which must contain want.
func (b *boardTab) load(resp *http.Response, want string) {
	b.env.T.Helper()
	body, err := io.ReadAll(resp.Body)
	b.env.Await("reading the page", err)
	page := string(body)
	if resp.StatusCode != http.StatusOK || !strings.Contains(page, want) {
		b.env.T.Fatalf("%s: got %s, want a page with %q:\n%s", resp.Request.URL, resp.Status, want, page)
	}
	b.address = resp.Request.URL
	b.form = url.Values{}
	for _, pattern := range formControlPatterns {
		for _, match := range pattern.FindAllStringSubmatch(page, -1) {
			b.form.Set(match[1], html.UnescapeString(match[2]))
		}
	}
}
