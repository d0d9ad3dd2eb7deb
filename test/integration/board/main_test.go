// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board tests the team board as a process with its shipped ServiceAccount, roles and admission policies.
package board

import (
	"cmp"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const (
	root, system = "../../..", "workitem-system"
	account      = "workitem-operator-board"
	sessionKey   = "0123456789abcdef0123456789abcdef"
	// startTimeout leaves time to list 10,000 items on a busy machine.
	startTimeout = 5 * time.Minute
)

func TestMain(m *testing.M) {
	if offset, err := time.ParseDuration(os.Getenv(clockOffsetVariable)); err == nil {
		os.Exit(runPlugin(offset)) //nolint:forbidigo // TestMain is the main of the test binary.
	}
	// Go reads TZ when it first needs the local zone. That must not happen in a test that sets TZ for its board.
	_ = time.Local.String()
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// site is a board in a cluster with the shipped manifests. Each test has its own namespace and users.
type site struct {
	*framework.Env
	url, issuer, plugin string
	// backend is where the first replica listens, if url is a proxy's.
	backend string
	// api carries the board's requests to the API server.
	api *launch.Proxy
	// flags are the additional flags of the replicas that start from now on.
	flags []string
}

var installation framework.SharedSetup

func newSite(t *testing.T) *site {
	t.Helper()
	s := &site{Env: framework.New(t), plugin: framework.BuildPlugin(t)}
	installation.Do(s.install)
	s.url, s.api = "http://"+s.FreeAddress(), s.Proxy("board")
	if err := s.api.SetTarget(s.Account(system, account)); err != nil {
		t.Fatal(err)
	}
	return s
}

// install applies the shipped manifests, and waits until they are in effect.
func (s *site) install() {
	s.T.Helper()
	s.runKubectl("", "apply", "--server-side", "--force-conflicts", "-f", root+"/dist/install.yaml")
	s.runKubectl("", "apply", "--server-side", "--force-conflicts", "-k", root+"/config/board/rbac")
	s.runKubectl(fmt.Sprintf("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: %s, namespace: %s}", account, system), "apply", "-f", "-")
	probe, board := s.Item("probe"), s.asBoard()
	s.Eventually("the role and the policies are in effect", framework.Soon, func() error {
		for change, want := range map[string]string{`{"title":"x"}`: "workitem-editor", `{"completion":{"by":"ada"}}`: "your own user name"} {
			err := board.Patch(s.T.Context(), probe.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`)), client.DryRunAll)
			if err == nil || !strings.Contains(err.Error(), want) {
				return fmt.Errorf("%s: %w", change, err)
			}
		}
		return nil
	})
	s.remove(probe)
}

func (s *site) remove(obj client.Object) {
	s.T.Helper()
	if err := s.Client.Delete(s.T.Context(), obj); err != nil {
		s.T.Fatal(err)
	}
}

// startReplica starts a board that listens on an address. Call it after creating the items, so that its cache has them.
func (s *site) startReplica(address string) *launch.Board {
	s.T.Helper()
	dir := s.T.TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	s.WriteKubeconfig(kubeconfig, s.api.Config())
	board, err := launch.StartBoard(s.Within(startTimeout), launch.BoardOptions{
		Plugin: s.plugin, Dir: dir, Kubeconfig: kubeconfig, URL: s.url, Address: strings.TrimPrefix(address, "http://"),
		Issuer: s.issuer, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, SessionKey: sessionKey, Args: s.flags,
		Log: func(line string) {
			s.T.Log(line)
			if strings.Contains(line, idp.ClientSecret) || strings.Contains(line, sessionKey) {
				s.T.Error("the log has a secret")
			}
		},
	})
	if err != nil {
		s.T.Fatal(err)
	}
	s.T.Cleanup(func() {
		if err := board.Stop(); err != nil {
			s.T.Errorf("stopping the board: %v", err)
		}
	})
	return board
}

// start starts the board with the test identity provider. It has an account for each role, which is bound in the test's namespace.
func (s *site) start(accounts map[string]idp.Account) (*idp.Provider, *launch.Board) {
	s.T.Helper()
	for _, role := range []string{"viewer", "responder", "editor", "outsider"} {
		accounts[role] = (idp.Account{Claims: map[string]any{"email": s.email(role)}})
		if role != "outsider" {
			s.bind(role, rbacv1.UserKind, s.email(role))
		}
	}
	provider, err := idp.Start(accounts)
	if err != nil {
		s.T.Fatal(err)
	}
	s.T.Cleanup(provider.Close)
	s.issuer = provider.URL
	return provider, s.startReplica(cmp.Or(s.backend, s.url))
}

func (s *site) email(name string) string { return name + "@" + s.Namespace + ".test" }

func (s *site) bind(role, kind, name string) {
	s.T.Helper()
	s.Bind("workitem-"+role, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: kind, Name: "oidc:" + name})
}

func (s *site) itemURL(name string) string { return s.url + "/items/" + s.Namespace + "/" + name }

// visitor is an HTTP client with cookies, which picks its account at the test identity provider.
type visitor struct {
	*http.Client
	t *testing.T
}

func (s *site) newVisitor(name string) visitor {
	jar, _ := cookiejar.New(nil) // This cannot fail.
	return visitor{t: s.T, Client: &http.Client{Jar: jar, CheckRedirect: func(req *http.Request, via []*http.Request) error {
		if req.URL.Hostname() != "127.0.0.1" || len(via) > 5 {
			return fmt.Errorf("unexpected redirect to %s", req.URL)
		}
		if req.URL.Path == "/authorize" {
			req.URL.RawQuery += "&login_hint=" + url.QueryEscape(name)
		}
		return nil
	}}}
}

func (s *site) signIn(name string) visitor {
	s.T.Helper()
	v := s.newVisitor(name)
	v.expect(s.url+"/login", nil, http.StatusOK, "Signed in as")
	return v
}

// expect gets a page or posts a form, checks the response and returns the page. headers are pairs of a name and a value.
func (v visitor) expect(address string, form url.Values, wantStatus int, want string, headers ...string) string {
	v.t.Helper()
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(v.t.Context(), method, address, strings.NewReader(form.Encode()))
	if err != nil {
		v.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := v.Do(req)
	if err != nil {
		v.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	page := html.UnescapeString(regexp.MustCompile(`(?s)<(style|script)>.*?</(style|script)>`).ReplaceAllString(string(body), ""))
	if err != nil || resp.StatusCode != wantStatus || !strings.Contains(page, want) {
		v.t.Fatalf("%s %s: got %d and %v, want %d with %q:\n%s", method, address, resp.StatusCode, err, wantStatus, want, page)
	}
	return page
}

// fillForm opens the page of an item and returns its form for an action. fields are pairs of a name and a value.
func (v visitor) fillForm(address, action string, fields ...string) url.Values {
	v.t.Helper()
	seal := regexp.MustCompile(`name="seal" value="([^"]+)"`).FindStringSubmatch(v.expect(address, nil, http.StatusOK, `name="seal"`))
	form := url.Values{"seal": {seal[1]}, "answer": {action}}
	for i := 0; i < len(fields); i += 2 {
		form.Set(fields[i], fields[i+1])
	}
	return form
}

// expectUnchanged fails if an item was edited since its creation.
func (s *site) expectUnchanged(name string) {
	s.T.Helper()
	if item := s.GetItem(name); item.Generation != 1 {
		s.T.Errorf("%s has changed: %+v", name, item.Spec)
	}
}
