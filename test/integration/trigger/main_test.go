// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package trigger tests the HTTP trigger against a real API server: authentication and authorization, responses, and
// that it neither duplicates nor loses work that the controller's timer also does.
package trigger

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	// commit is the status write that makes an item overdue.
	commit = wire.Is("update", "workitems/status").And(wire.BodyHas(`"phase":"Overdue"`))
	create = wire.Is("create", "notificationoutboxes")
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// response is a response of the trigger.
type response struct {
	trigger.Result

	status int
	header http.Header
	body   string
}

// postTrigger sends a trigger request. It returns an error if there is no valid response.
func postTrigger(ctx context.Context, url, token string) (response, error) {
	return send(ctx, http.MethodPost, url, token)
}

func send(ctx context.Context, method, url, token string) (response, error) {
	req, err := http.NewRequestWithContext(ctx, method, url, http.NoBody)
	if err != nil {
		return response{}, fmt.Errorf("creating a request: %w", err)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := caller.Do(req)
	if err != nil {
		return response{}, fmt.Errorf("sending the trigger request: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return response{}, fmt.Errorf("reading the response: %w", err)
	}
	out := response{status: resp.StatusCode, header: resp.Header, body: string(body)}
	if resp.StatusCode == http.StatusOK && resp.Header.Get("Content-Type") == "application/json" {
		err = json.Unmarshal(body, &out.Result)
	}
	return out, err
}

var caller = &http.Client{Transport: &http.Transport{
	TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
}}

// mustTrigger sends a trigger request and fails the test unless the status is 200.
func mustTrigger(env *framework.Env, url, token string) response {
	env.T.Helper()
	got, err := postTrigger(env.Within(framework.Later), url, token)
	if err != nil {
		env.T.Fatal(err)
	}
	if got.status != http.StatusOK {
		env.T.Fatalf("the trigger returned %d: %s", got.status, got.body)
	}
	return got
}

// wantResult fails the test unless a response has the given counts and failed items.
func wantResult(t *testing.T, got response, processed, notifications int, failed ...string) {
	t.Helper()
	if got.ProcessedCount != processed || got.NotificationCount != notifications || fmt.Sprint(got.FailedNotificationWorkItemIDs) != fmt.Sprint(append([]string{}, failed...)) {
		t.Errorf("the trigger returned %s, want %d, %d and %v", got.body, processed, notifications, failed)
	}
}

// createAuthorizedCaller creates a ServiceAccount that may use the trigger in the test's namespace.
func createAuthorizedCaller(env *framework.Env) (token string) {
	env.T.Helper()
	token = env.Token("caller")
	env.GrantTrigger("caller")
	return token
}

// createOverdueItem creates an overdue item and waits until the given managers have cached it.
func createOverdueItem(env *framework.Env, name, provider string, seenBy ...*framework.Manager) {
	env.T.Helper()
	env.Item(name, wrappers.Notify(provider))
	for _, m := range seenBy {
		m.AwaitCached(&v1alpha1.WorkItem{}, name)
	}
}

// startLeader starts a leader, which finishes the work that the trigger started and reports the results.
func startLeader(env *framework.Env) {
	env.T.Helper()
	env.StartManager(framework.Run(options.WorkItem))
}

// awaitSent waits until an item reports its only notification as sent.
func awaitSent(env *framework.Env, name string) {
	env.T.Helper()
	env.AwaitReported(name, v1alpha1.NotificationSent, 1)
}

// wantCalls fails the test unless a receiver has had n requests and n effects.
func wantCalls(t *testing.T, provider *deliverytest.Endpoint, n int) {
	t.Helper()
	if calls, effects := len(provider.Calls()), provider.Effects(); calls != n || effects != n {
		t.Errorf("the provider had %d requests and %d effects, want %d of each", calls, effects, n)
	}
}
