// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// expectSuspended checks the names of the suspended objects of a resource in the terminal's namespace.
func (term *terminal) expectSuspended(resource, when, want string) {
	term.T.Helper()
	got, err := term.Kubectl("", "get", resource, "-n", term.Namespace, "-o", "jsonpath={.items[?(@.spec.suspend==true)].metadata.name}")
	if err != nil || got != want {
		term.T.Fatalf("%s: got suspended %s %q, want %q (%v)", when, resource, got, want, err)
	}
}

func TestProviderSuspendAndResume(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("chat", nil)
	term.Provider("pager", nil, wrappers.Suspended)
	term.expect("kubectl workitem provider suspend chat --dry-run -o yaml", cmdutil.ExitOK, "suspend: true")
	term.record("kubectl workitem provider suspend chat --dry-run=server")
	term.expectSuspended("np", "after dry runs", "pager")
	term.record("kubectl workitem provider suspend chat pager")
	term.checkGolden("provider-suspend")
	term.expectSuspended("np", "after suspend", "chat pager")

	term.transcript.Reset()
	term.record("kubectl workitem provider resume misspelt chat")
	term.checkGolden("provider-resume")
	term.expectSuspended("np", "after resume", "pager")
	term.expect("kubectl workitem __complete provider resume p", cmdutil.ExitOK, "pager")

	tenant := openWithConfig(t, framework.New(t), framework.Config())
	tenant.expect("kubectl workitem provider resume "+term.Namespace+"/pager", cmdutil.ExitOK, "pager resumed")
	term.expectSuspended("np", "after resume from another namespace", "")

	for account, verbs := range map[string][]string{"viewer": {"get"}, "owner": {"get", "patch"}} {
		term.Token(account)
		term.Allow(account, rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"notificationproviders"}, Verbs: verbs})
	}
	term.login(term.Account(term.Namespace, "viewer"))
	term.expect("kubectl workitem provider suspend chat", 3, "permission to patch notificationproviders")
	term.login(term.Account(term.Namespace, "owner"))
	term.expect("kubectl workitem provider suspend chat", cmdutil.ExitOK, "chat suspended")
}

func TestSuspensionSurvivesAFluxSync(t *testing.T) {
	t.Parallel()
	for command, c := range map[string]struct{ kind, spec string }{
		"provider": {v1alpha1.KindNotificationProvider, `type: Webhook, webhook: {url: "https://hooks.example.com"}`},
		"schedule": {v1alpha1.KindWorkItemSchedule, `schedule: "@daily", template: {spec: {title: Review}}`},
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			term := openTerminal(t)
			syncAndExpect := func(inGit, when, want string) {
				t.Helper()
				flux.Kustomization{Client: term.Client, TargetNamespace: term.Namespace}.Sync(t,
					"apiVersion: workitem.dev/v1alpha1\nkind: "+c.kind+"\nmetadata: {name: ops}\nspec: {"+c.spec+inGit+"}")
				term.expectSuspended(c.kind, "sync after "+when, want)
			}
			run := func(verb string, shouldWarn bool) {
				t.Helper()
				output, code := term.run("kubectl workitem " + command + " " + verb + " ops")
				if code != cmdutil.ExitOK || strings.Contains(output, flux.FieldManager) != shouldWarn {
					t.Errorf("%s exits with %d; want a warning: %t\n%s", verb, code, shouldWarn, output)
				}
			}
			patch := "kubectl patch " + c.kind + ` ops --type=merge -p '{"spec":{"suspend":true}}'`

			syncAndExpect("", "nothing", "")
			term.expect(patch, 0)
			syncAndExpect("", "kubectl patch", "")
			run("suspend", false)
			syncAndExpect("", "suspend", "ops")
			run("resume", false)
			syncAndExpect("", "resume", "")

			term.expect(patch, 0)
			run("suspend", false)
			syncAndExpect("", "kubectl patch and suspend", "ops")
			run("resume", false)
			syncAndExpect("", "the second resume", "")

			syncAndExpect(", suspend: true", "a commit", "ops")
			run("resume", true)
			syncAndExpect(", suspend: true", "resume against Git", "ops")
			run("suspend", true)
			syncAndExpect("", "a commit that resumes", "")
			syncAndExpect(", suspend: false", "a commit with false", "")
			run("suspend", true)
			syncAndExpect(", suspend: false", "suspend against Git", "")
		})
	}
}
