// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// installation is an API server with the manifests applied, plus the processes that its Deployments would run, with
// their flags and ServiceAccount tokens.
type installation struct {
	*framework.Env

	manifests string
	// managerNamespace is the namespace of the Deployments.
	managerNamespace string
	deployments      []appsv1.Deployment
	// proxies holds the API server proxy of each process, by ServiceAccount.
	proxies map[string][]*launch.Proxy
}

// instance is a process of a Deployment.
type instance struct {
	*framework.Process

	proxy *launch.Proxy
	// metrics and health are the addresses of these endpoints.
	metrics, health string
}

func newInstallation(t *testing.T, manifests string) *installation {
	t.Helper()
	i := &installation{Env: framework.NewPlane(t).New(t), proxies: map[string][]*launch.Proxy{}}
	i.manifests = strings.ReplaceAll(manifests, "team-a", i.Namespace)
	apply(i.Env, i.manifests)
	i.deployments = decodeAll[appsv1.Deployment](t, i.manifests, "Deployment")
	i.managerNamespace = i.deployments[0].Namespace
	return i
}

// start runs the Deployment that has a controller, with additional flags, and waits until the process is ready.
func (i *installation) start(controller string, more ...string) *instance {
	i.T.Helper()
	for _, d := range i.deployments {
		args := d.Spec.Template.Spec.Containers[0].Args
		if o := parseFlags(i.T, args); o.Runs(controller) {
			return i.run(d.Spec.Template.Spec.ServiceAccountName, o, append(args, more...))
		}
	}
	i.T.Fatalf("no Deployment runs the controller %s", controller)
	return nil
}

func (i *installation) run(account string, o options.Options, args []string) *instance {
	i.T.Helper()
	name := fmt.Sprintf("%s-%d", account, len(i.proxies[account])+1)
	in := &instance{proxy: i.Proxy(name), metrics: i.FreeAddress(), health: i.FreeAddress()}
	if err := in.proxy.SetTarget(i.Account(i.managerNamespace, account)); err != nil {
		i.T.Fatal(err)
	}
	i.proxies[account] = append(i.proxies[account], in.proxy)
	local := []string{
		"--metrics-bind-address=" + in.metrics, "--health-probe-bind-address=" + in.health, "--leader-election-namespace=" + i.managerNamespace,
	}
	if o.HasTriggerAPI() {
		local = append(local, framework.TriggerFlag)
	}
	process, err := i.LaunchProcess(launch.Options{
		// Reset the framework's default of the test's namespace: a manifest without this flag watches all namespaces.
		Name: name, Proxy: in.proxy, Flags: append(append([]string{"--watch-namespaces="}, args...), local...),
		Env: watchListEnv(len(i.proxies[account]) > 1),
	})
	if err != nil {
		i.T.Fatal(err)
	}
	in.Process = process
	i.Eventually(name+" is ready", framework.Soon, func() error {
		status, body, err := sendRequest(i.T.Context(), http.MethodGet, "http://"+in.health+"/readyz", "")
		if err != nil || status != http.StatusOK {
			return fmt.Errorf("got status %d, %s: %w", status, body, err)
		}
		return nil
	})
	return in
}

// watchListEnv enables or disables streaming lists. The first process of a ServiceAccount fills its caches with list
// requests, as on an API server without WatchList, and later ones use only watches.
func watchListEnv(streams bool) []string {
	return []string{fmt.Sprintf("KUBE_FEATURE_WatchListClient=%t", streams)}
}

var insecureClient = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// sendRequest sends an HTTP request, with a bearer token if one is given.
func sendRequest(ctx context.Context, method, url, token string) (status int, body string, err error) {
	req, err := http.NewRequestWithContext(ctx, method, url, http.NoBody)
	if err != nil {
		return 0, "", fmt.Errorf("creating a request: %w", err)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := insecureClient.Do(req)
	if err != nil {
		return 0, "", fmt.Errorf("requesting %s: %w", url, err)
	}
	defer func() { _ = resp.Body.Close() }()
	raw, err := io.ReadAll(resp.Body)
	return resp.StatusCode, string(raw), err
}

// checkStatusCode fails the test unless a request returns the wanted status code.
func (i *installation) checkStatusCode(method, url, token string, want int) {
	i.T.Helper()
	status, body, err := sendRequest(i.Within(framework.Soon), method, url, token)
	if err != nil || status != want {
		i.T.Errorf("%s %s returned %d, want %d: %s %v", method, url, status, want, body, err)
	}
}

// uninstall removes the manager as described in docs/operations/install.md.
func (i *installation) uninstall() {
	i.T.Helper()
	if out, err := i.Kubectl(i.manifests, "delete", "--wait=false", "-f", "-", "-l", "app.kubernetes.io/name=workitem-operator"); err != nil {
		i.T.Fatalf("uninstalling: %v\n%s", err, out)
	}
	i.checkOnlyDataIsLeft()
}
