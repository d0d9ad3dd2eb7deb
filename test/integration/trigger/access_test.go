// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestAuthenticationAndAuthorization(t *testing.T) {
	t.Parallel()
	env, other := framework.New(t), framework.New(t)
	env.Provider("ops", nil)
	m := env.StartTriggerOnlyManager(framework.AlsoWatch(other))
	createOverdueItem(env, "report", "ops", m)
	here, stranger := createAuthorizedCaller(env), env.Token("stranger")
	url := m.TriggerURL()

	for name, c := range map[string]struct {
		method, query, token string
		status               int
		detail               string
	}{
		"no token":             {status: http.StatusUnauthorized, detail: "Authorization: Bearer"},
		"invalid token":        {token: "x.y.z", status: http.StatusUnauthorized, detail: "Authorization: Bearer"},
		"without permission":   {query: "?namespace=" + env.Namespace, token: stranger, status: http.StatusForbidden, detail: "process"},
		"in another namespace": {query: "?namespace=" + other.Namespace, token: here, status: http.StatusForbidden, detail: other.Namespace},
		"in all namespaces":    {token: here, status: http.StatusForbidden, detail: other.Namespace},
		"unwatched namespace":  {query: "?namespace=default", token: here, status: http.StatusBadRequest, detail: "default"},
		"unknown parameter":    {query: "?namespaces=default", token: here, status: http.StatusBadRequest, detail: "namespaces"},
		"GET":                  {method: http.MethodGet, token: here, status: http.StatusMethodNotAllowed, detail: "POST"},
		"with permission":      {query: "?namespace=" + env.Namespace, token: here, status: http.StatusOK},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			method := http.MethodPost
			if c.method != "" {
				method = c.method
			}
			got, err := send(t.Context(), method, url+c.query, c.token)
			if err != nil {
				t.Fatal(err)
			}
			if got.status != c.status {
				t.Fatalf("the response is %d, want %d: %s", got.status, c.status, got.body)
			}
			if c.status != http.StatusOK {
				wantProblem(t, got, c.detail)
			}
		})
	}
}

// wantProblem fails the test unless a response is an RFC 9457 problem whose detail contains the given text.
func wantProblem(t *testing.T, got response, detail string) {
	t.Helper()
	var p struct {
		Type, Title, Detail string
		Status              int
	}
	if err := json.Unmarshal([]byte(got.body), &p); err != nil {
		t.Fatal(err)
	}
	if kind := got.header.Get("Content-Type"); kind != "application/problem+json" || p.Type != "about:blank" || p.Status != got.status || p.Title != http.StatusText(got.status) {
		t.Errorf("the response is %s %s", kind, got.body)
	}
	if !strings.Contains(p.Detail, detail) {
		t.Errorf("the problem detail %q does not contain %q", p.Detail, detail)
	}
}

func TestTokenIsDeniedAfterItsPermissionIsRevoked(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartTriggerOnlyManager()
	token := createAuthorizedCaller(env)
	url := m.TriggerURL()
	mustTrigger(env, url, token)
	env.RevokeTrigger("caller")
	env.Eventually("the caller is denied", framework.Soon, func() error {
		got, err := postTrigger(t.Context(), url, token)
		if err != nil {
			return err
		}
		if got.status != http.StatusForbidden {
			return errStatus(got.status)
		}
		return nil
	})
}
