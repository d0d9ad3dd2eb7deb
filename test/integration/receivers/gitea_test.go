// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// tracker is the name of the sample and of its provider.
const tracker = "gitea-issues"

// gitea is a Gitea server with the user "acme".
type gitea struct {
	*server
	// token has only the scope that the sample names.
	token string
	// mu serializes writes, because SQLite may fail concurrent ones.
	mu sync.Mutex
}

func startGitea(t *testing.T) *gitea {
	t.Helper()
	g := &gitea{server: newServer(t, "gitea", true)}
	host, port, err := net.SplitHostPort(g.address)
	if err != nil {
		t.Fatal(err)
	}
	// CI runs as root, which Gitea allows only with this setting.
	common := []string{"--work-path", g.dir, "--config", g.writeFile("app.ini", `I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = `+host+`
HTTP_PORT = `+port+`
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 60000
[security]
INSTALL_LOCK = true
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
		"--password", "a-test-password", "--must-change-password=false", "--access-token", "--access-token-scopes", "all")...)
	g.token = g.run(append(common, "admin", "user", "generate-access-token", "--username", "acme",
		"--token-name", "operator", "--scopes", "write:issue", "--raw")...)
	g.start("/api/healthz", append(common, "web")...)
	return g
}

// repository is the repository of one test. The manager reaches it through the test's gateway.
type repository struct {
	*framework.Env
	gitea *gitea
	path  string
	// creations counts the requests that create an issue.
	creations *deliverytest.Endpoint
}

// interceptor returns the response to a request, and calls forward to pass it to Gitea.
type interceptor func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response

// newRepository creates a repository and applies the sample. intercept may be nil.
func (g *gitea) newRepository(t *testing.T, intercept interceptor) *repository {
	t.Helper()
	env := framework.New(t)
	applySample(env, tracker, env.Gateway.URL(""), "OWNER", "acme", "REPOSITORY", env.Namespace, "TOKEN", g.token)
	env.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) {
		shortenWaits(p)
		p.Spec.LeaseDuration.Duration *= 2 // A claim that expires on a busy machine would hold the creation.
	})
	return g.serveRepository(env, env.Namespace, intercept)
}

// serveRepository creates a repository and adds it to the test's gateway.
func (g *gitea) serveRepository(env *framework.Env, name string, intercept interceptor) *repository {
	env.T.Helper()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.call(env.T, http.MethodPost, "/api/v1/user/repos", `{"name":`+strconv.Quote(name)+`}`, nil)
	r := &repository{Env: env, gitea: g, path: "/api/v1/repos/acme/" + name + "/issues"}
	script := func(call deliverytest.Call) deliverytest.Response {
		forward := func() deliverytest.Response {
			g.mu.Lock()
			defer g.mu.Unlock()
			status, body, err := g.request(g.t.Context(), call.Method, call.Path, call.Header.Get("Authorization"), string(call.Body))
			return deliverytest.Response{Status: status, Body: body, Drop: err != nil}
		}
		if intercept == nil {
			return forward()
		}
		return intercept(call, forward)
	}
	r.creations = env.Endpoint(r.path[1:], deliverytest.None, script)
	env.Endpoint(r.path[1:]+"/*", deliverytest.None, script)
	return r
}

type issue struct {
	Number             int
	State, Title, Body string
}

// wantIssues returns the repository's issues, oldest first, and fails the test unless they have these states.
func (r *repository) wantIssues(states ...string) []issue {
	r.T.Helper()
	var all []issue
	r.gitea.call(r.T, http.MethodGet, r.path+"?state=all", "", &all)
	slices.SortFunc(all, func(a, b issue) int { return a.Number - b.Number })
	if !slices.EqualFunc(all, states, func(i issue, state string) bool { return i.State == state }) {
		r.T.Fatalf("the issues are %+v, want the states %v", all, states)
	}
	return all
}

func (r *repository) deleteIssue(number int) {
	r.T.Helper()
	r.gitea.mu.Lock()
	defer r.gitea.mu.Unlock()
	r.gitea.call(r.T, http.MethodDelete, r.path+"/"+strconv.Itoa(number), "", nil)
}
