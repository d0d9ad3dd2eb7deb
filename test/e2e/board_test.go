// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const boardName, boardKey = "workitem-operator-board", "0123456789abcdef0123456789abcdef"

// TestBoard deploys the overlay of docs/guides/team-board.md. The cluster has no identity provider, so the test creates the session.
func TestBoard(t *testing.T) {
	deployWithComponent(t, "board", "team-board.md", func() {
		apply(t, fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: %s}, stringData: {client-secret: unused, session-key: %s}}",
			boardName, system, boardKey))
	})
	env := framework.In(t, cluster.config)
	env.Bind("workitem-responder", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "oidc:ada"})
	env.Item("renew")
	sessions, err := signin.New(signin.Options{
		URL: "https://board.example.com", Issuer: "https://login.example.com", ClientID: "board", ClientSecret: "unused", UsernameClaim: "email",
		Prefix: "oidc:", SessionKey: []byte(boardKey), Clock: clock.RealClock{},
	})
	signedIn := httptest.NewRecorder()
	if err == nil {
		err = sessions.StartSession(signedIn, &signin.User{Name: "oidc:ada"})
	}
	if err != nil {
		t.Fatal(err)
	}
	cookie, _, _ := strings.Cut(signedIn.Header().Get("Set-Cookie"), ";")
	request := func(method string) *rest.Request {
		return cluster.kube.CoreV1().RESTClient().Verb(method).Namespace(system).Resource("services").Name("http:"+boardName+":http").
			SubResource("proxy").Suffix("items", env.Namespace, "renew")
	}
	// Each replica's cache gets the item in its own time, and a repeated submission is written once.
	env.Eventually("the user completes the item", framework.Soon, func() error {
		page, err := request(http.MethodGet).SetHeader("Cookie", cookie).DoRaw(t.Context())
		seal := regexp.MustCompile(`name="seal" value="([^"]+)"`).FindSubmatch(page)
		if seal == nil {
			return fmt.Errorf("the page has no form: %w", err)
		}
		return request(http.MethodPost).SetHeader("Cookie", cookie).SetHeader("Content-Type", "application/x-www-form-urlencoded").
			Body([]byte("answer=done&seal=" + string(seal[1]))).Do(t.Context()).Error()
	})
	if c := env.GetItem("renew").Spec.Completion; c == nil || c.By != "oidc:ada" {
		t.Errorf("got the completion %+v", c)
	}
	if page, _ := request(http.MethodGet).DoRaw(t.Context()); !strings.Contains(string(page), "Sign in to see") {
		t.Errorf("without a session, the page is %s", page)
	}
	checkCronJobSamples(env)
}

// checkCronJobSamples runs each sample once. The cluster has no volumes, so the report goes to an emptyDir.
func checkCronJobSamples(env *framework.Env) {
	env.T.Helper()
	run := func(args ...string) { kubectl(env.T, "", append(args, "--namespace", env.Namespace)...) }
	run("create", "configmap", "expiries", "--from-literal=expiries.csv=Name,Expires\nContract,2090-01-10\n")
	run("apply", "-f", "config/samples/cronjobs")
	// A run at the scheduled hour would otherwise create Pods during a later test.
	defer run("delete", "cronjobs", "--all", "--cascade=foreground")
	run("patch", "cronjob", "workitem-export", "--type=json", "--patch",
		`[{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/volumes/0","value":{"name":"files","emptyDir":{}}}]`)
	for _, job := range []string{"import", "export"} {
		run("create", "job", job, "--from=cronjob/workitem-"+job)
		run("wait", "--for=condition=Complete", "job/"+job, "--timeout=120s")
	}
	if due := deadline.ManifestDueTime(env.GetItem("contract")); due.UTC().Hour() != 8 {
		env.T.Errorf("the item is due at %s, want 09:00 in Berlin", due)
	}
}
