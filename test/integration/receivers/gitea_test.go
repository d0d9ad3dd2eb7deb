// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"bytes"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// tracker is the name of the sample and of its provider.
const tracker = "gitea-issues"

const (
	// watcher is the user who watches the repositories.
	watcher = "wanda"
	// bystander is a user who gets mail only when mentioned.
	bystander = "bob"
	// bot is a user who has only the access that a test grants.
	bot = "robot"
)

// maxIssues is the number of issues in a repository whose comments the gateway forwards.
const maxIssues = 30

// gitea is a Gitea server. The user "acme" owns the repositories and the operator's token.
type gitea struct {
	*server
	mail *mailpit
	// token has only the scope that the sample names.
	token string
	// mu serializes writes, because SQLite may fail concurrent ones.
	mu sync.Mutex
}

func startGitea(t *testing.T) *gitea {
	t.Helper()
	g := &gitea{server: newServer(t, "gitea", true)}
	g.mail = startMailpit(t)
	host, port, err := net.SplitHostPort(g.address)
	if err != nil {
		t.Fatal(err)
	}
	// CI runs as root, which Gitea allows only with the first setting. Immediate queues keep it from writing to SQLite in
	// the background.
	common := []string{"--work-path", g.dir, "--config", g.writeFile("app.ini", `I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = `+host+`
HTTP_PORT = `+port+`
ROOT_URL = `+g.url()+`
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 60000
[security]
INSTALL_LOCK = true
[service]
ENABLE_NOTIFY_MAIL = true
[mailer]
ENABLED = true
FROM = gitea@example.com
PROTOCOL = smtp
SMTP_ADDR = `+g.mail.smtp.Addr().String()+`
SMTP_PORT = `+strconv.Itoa(int(g.mail.smtp.Port()))+`
[queue]
TYPE = immediate
[indexer]
ISSUE_INDEXER_TYPE = db
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Error
`)}
	if out, err := g.command(append(common, "migrate")...).CombinedOutput(); err != nil {
		t.Fatalf("creating the database: %v: %s", err, out)
	}
	g.authorization = "token " + g.run(append(common, "admin", "user", "create", "--username", "acme", "--email", "acme@example.com",
		"--admin", "--password", "a-test-password", "--must-change-password=false", "--access-token", "--access-token-scopes", "all")...)
	g.token = g.run(append(common, "admin", "user", "generate-access-token", "--username", "acme",
		"--token-name", "operator", "--scopes", "write:issue", "--raw")...)
	g.start("/api/healthz", append(common, "web")...)
	for _, name := range []string{watcher, bystander, bot} {
		g.write(t, http.MethodPost, "/api/v1/admin/users", map[string]any{
			"username": name, "email": name + "@example.com", "password": "a-test-password", "must_change_password": false,
		})
	}
	return g
}

// write makes a request that must succeed.
func (g *gitea) write(t *testing.T, method, path string, fields map[string]any) {
	t.Helper()
	body, err := json.Marshal(fields)
	if err != nil {
		t.Fatal(err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.call(t, method, path, string(body), nil)
}

// forward passes a manager's request to Gitea. Like a proxy, it does not follow redirects.
func (g *gitea) forward(call deliverytest.Call) deliverytest.Response {
	g.mu.Lock()
	defer g.mu.Unlock()
	req, err := http.NewRequestWithContext(g.t.Context(), call.Method, g.url()+call.Path, bytes.NewReader(call.Body))
	if err != nil {
		return deliverytest.Response{Drop: true}
	}
	req.URL.RawQuery = call.Query
	req.Header = call.Header
	resp, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		return deliverytest.Response{Drop: true}
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	return deliverytest.Response{Status: resp.StatusCode, Header: resp.Header, Body: string(body), Drop: err != nil}
}

// repository is the repository of one test. The manager reaches it through the test's gateway.
type repository struct {
	*framework.Env
	gitea *gitea
	name  string
	// creations counts the requests that create an issue.
	creations *deliverytest.Endpoint
}

// interceptor returns the response to a request, and calls forward to pass it to Gitea.
type interceptor func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response

// newRepository creates a repository that watcher watches, and applies the sample. intercept may be nil.
func (g *gitea) newRepository(t *testing.T, intercept interceptor) *repository {
	t.Helper()
	r := g.newRepositoryWith(t, samplesDir+tracker+".yaml", intercept)
	g.write(t, http.MethodPut, r.path()+"/subscription?sudo="+watcher, nil)
	return r
}

// newSilentRepository creates a repository and applies the sample of release 4, which adds no comments.
func (g *gitea) newSilentRepository(t *testing.T, intercept interceptor) *repository {
	t.Helper()
	return g.newRepositoryWith(t, "testdata/gitea-issues-2d021a5c.yaml", intercept)
}

func (g *gitea) newRepositoryWith(t *testing.T, manifest string, intercept interceptor) *repository {
	t.Helper()
	env := framework.New(t)
	applyManifest(env, manifest, env.Gateway.URL(""), "OWNER", "acme", "REPOSITORY", env.Namespace, "TOKEN", g.token)
	env.ChangeProvider(tracker, shortenWaits)
	return g.createRepository(env, env.Namespace, intercept)
}

func (g *gitea) createRepository(env *framework.Env, name string, intercept interceptor) *repository {
	env.T.Helper()
	g.write(env.T, http.MethodPost, "/api/v1/user/repos", map[string]any{"name": name})
	return g.serveRepository(env, name, intercept)
}

// serveRepository adds a repository to the test's gateway.
func (g *gitea) serveRepository(env *framework.Env, name string, intercept interceptor) *repository {
	r := &repository{Env: env, gitea: g, name: name}
	script := func(call deliverytest.Call) deliverytest.Response {
		if intercept == nil {
			return g.forward(call)
		}
		return intercept(call, func() deliverytest.Response { return g.forward(call) })
	}
	r.creations = env.Endpoint(r.issuesPath()[1:], deliverytest.None, script)
	env.Endpoint(r.issuesPath()[1:]+"/*", deliverytest.None, script)
	for number := 1; number <= maxIssues; number++ {
		env.Endpoint(r.issuePath(number)[1:]+"/comments", deliverytest.None, script)
	}
	return r
}

func (r *repository) path() string                { return "/api/v1/repos/acme/" + r.name }
func (r *repository) issuesPath() string          { return r.path() + "/issues" }
func (r *repository) apiURL() string              { return r.Gateway.URL(r.issuesPath()) }
func (r *repository) issuePath(number int) string { return r.issuesPath() + "/" + strconv.Itoa(number) }

type issue struct {
	Number, Comments   int
	State, Title, Body string
}

// listIssues returns the repository's issues, oldest first.
func (r *repository) listIssues() []issue {
	r.T.Helper()
	var all []issue
	r.gitea.call(r.T, http.MethodGet, r.issuesPath()+"?state=all", "", &all)
	slices.SortFunc(all, func(a, b issue) int { return a.Number - b.Number })
	return all
}

// wantIssues returns the repository's issues, oldest first, and fails the test unless they have these states.
func (r *repository) wantIssues(states ...string) []issue {
	r.T.Helper()
	all := r.listIssues()
	if !slices.EqualFunc(all, states, func(i issue, state string) bool { return i.State == state }) {
		r.T.Fatalf("the issues are %+v, want the states %v", all, states)
	}
	return all
}

func (r *repository) deleteIssue(number int) {
	r.T.Helper()
	r.gitea.write(r.T, http.MethodDelete, r.issuePath(number), nil)
}
